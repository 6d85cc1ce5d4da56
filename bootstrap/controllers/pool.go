package controllers

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/userdata"
	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// inputsAnnotation on a MachinePool's bootstrap data Secret is the digest of the data and of the inputs that it was rendered from.
const inputsAnnotation = "bootstrap.cluster.x-k8s.io/k3s-inputs"

// poolIsCurrent reports whether a MachinePool can keep its stored bootstrap data instead of the newly rendered data. It compares
// inputs, because the rendering changes with the operator's version, and some providers replace instances when the data changes.
func (in *inputs) poolIsCurrent(s *scope, rendered map[string][]byte) bool {
	if s.secret == nil {
		return false
	}
	stored := s.secret.Data
	if maps.EqualFunc(stored, rendered, bytes.Equal) {
		return true
	}
	if digest, recorded := s.secret.Annotations[inputsAnnotation]; recorded {
		return digest == in.poolDigest(s, stored)
	}
	return bytes.Equal(stored[formatKey], rendered[formatKey]) && legacy.SameWorker(stored[valueKey], in.asReleased(s))
}

// asReleased returns a worker's bootstrap data with the config.yaml of the releases without digests, and without
// spec.compatibility, which they lacked. It returns nil if the data cannot be rendered.
func (in *inputs) asReleased(s *scope) []byte {
	machine, err := in.machine(s, bootdata.Worker)
	if err != nil {
		return nil
	}
	machine.ClusterAPIK3s = false
	if machine.Config, err = legacy.WorkerConfig(agentOf(s, machine.Config.Effective("token")), s.config.Spec); err != nil {
		return nil
	}
	data, _ := userdata.Render(&s.config.Spec, machine)
	return data
}

// annotatePoolData records that the data in the Secret matches the inputs. It does nothing for a Machine.
func (in *inputs) annotatePoolData(s *scope, secret *corev1.Secret) {
	if s.owner.kind == machinePoolKind {
		metav1.SetMetaDataAnnotation(&secret.ObjectMeta, inputsAnnotation, in.poolDigest(s, secret.Data))
	}
}

// poolDigest returns the value of [inputsAnnotation]. It is an HMAC, so that a reader of the annotation cannot test guesses of a
// secret. Its key is the service account key, which no rotation changes.
//
// The digest is stored: a change to its computation renders the data of every MachinePool again. A new input may be added only
// if it is left out when empty.
func (in *inputs) poolDigest(s *scope, data map[string][]byte) string {
	key, _ := in.certs.Pair(certs.ServiceAccount)
	mac := hmac.New(sha256.New, key.Key)
	add := func(name string, value []byte) {
		if len(value) > 0 {
			fmt.Fprintf(mac, "%s:%d:%s", name, len(value), value)
		}
	}
	add("data", data[valueKey])
	add("format", data[formatKey])
	add("spec", workerSpec(s.config.Spec))
	add("version", []byte(s.owner.version))
	add("infrastructure", []byte(s.owner.infrastructure))
	add("endpoint", []byte(k3s.EndpointOf(s.cluster).URL()))
	add("ca-hash", []byte(in.certs.CAHash()))
	add("token", []byte(in.token.Of(k3s.NodeUser)))
	add("registries", in.content.registries)
	for _, file := range in.content.files {
		add("file "+file.Path, file.Content)
	}
	return hex.EncodeToString(mac.Sum(nil))
}

// workerSpec returns the part of a spec that workers use, as JSON with sorted keys.
func workerSpec(spec bootstrapv1.KThreesConfigSpec) []byte {
	spec.ServerConfig = bootstrapv1.ServerConfig{}
	// The conversion may add this field when an unchanged manifest is applied again.
	spec.Compatibility = ""
	// Neither call can fail for a spec that was decoded from JSON.
	fields, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&spec)
	encoded, _ := json.Marshal(fields)
	return encoded
}
