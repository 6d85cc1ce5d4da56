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
	"github.com/capk3s/capk3s/bootstrap/internal/nodeconfig"
	"github.com/capk3s/capk3s/bootstrap/internal/userdata"
	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// inputsAnnotation is set on a MachinePool's bootstrap data Secret. It holds a digest of the bootstrap data and its inputs, which
// is used to detect when the data must be rendered again.
const inputsAnnotation = "bootstrap.cluster.x-k8s.io/k3s-inputs"

// poolIsCurrent reports whether a MachinePool's stored bootstrap data is up to date. It compares the inputs rather than only the
// rendered output, which can differ between operator versions. This avoids needless updates, which would make some infrastructure
// providers replace the pool's instances.
func poolIsCurrent(s *scope, node *nodeconfig.Node, rendered map[string][]byte) bool {
	if s.secret == nil {
		return false
	}
	stored := s.secret.Data
	if maps.EqualFunc(stored, rendered, bytes.Equal) {
		return true
	}
	if digest, recorded := s.secret.Annotations[inputsAnnotation]; recorded {
		return digest == poolDigest(s, node, stored)
	}
	return bytes.Equal(stored[formatKey], rendered[formatKey]) && legacy.SameWorker(stored[valueKey], renderAsEarlierRelease(s, node))
}

// renderAsEarlierRelease renders a worker's bootstrap data the way earlier releases did: with their config.yaml, and ignoring
// spec.compatibility. Those releases stored no input digest, so their Secrets can only be checked by comparing the data. It
// returns nil if rendering fails.
func renderAsEarlierRelease(s *scope, node *nodeconfig.Node) []byte {
	machine, err := assemble(s, node)
	if err != nil {
		return nil
	}
	machine.ClusterAPIK3s = false
	agent := k3s.Agent{Endpoint: node.Endpoint, Token: machine.Config.Effective("token"), Taints: node.WorkerTaints}
	if machine.Config, err = legacy.WorkerConfig(agent, s.config.Spec); err != nil {
		return nil
	}
	data, _ := userdata.Render(&s.config.Spec, machine)
	return data
}

// annotatePoolData sets [inputsAnnotation] on a MachinePool's bootstrap data Secret. It does nothing for a Machine.
func annotatePoolData(s *scope, node *nodeconfig.Node, secret *corev1.Secret) {
	if s.owner.kind == machinePoolKind {
		metav1.SetMetaDataAnnotation(&secret.ObjectMeta, inputsAnnotation, poolDigest(s, node, secret.Data))
	}
}

// poolDigest hashes a MachinePool's bootstrap data and its inputs, for [inputsAnnotation]. It uses an HMAC so that the annotation
// cannot be used to brute-force secret inputs. The HMAC key is the cluster's service account key, which is never rotated.
//
// The digest is persisted, so changing how it is computed would regenerate the bootstrap data of every MachinePool. A new input
// is safe to add only if it does not affect the digest when it is empty.
func poolDigest(s *scope, node *nodeconfig.Node, data map[string][]byte) string {
	key, _ := node.Certs.Pair(certs.ServiceAccount)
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
	add("ca-hash", []byte(node.Certs.CAHash()))
	add("token", []byte(node.Token.Of(k3s.NodeUser)))
	add("registries", node.Content.Registries)
	for _, file := range node.Content.Files {
		add("file "+file.Path, file.Content)
	}
	return hex.EncodeToString(mac.Sum(nil))
}

// workerSpec returns the part of a spec that workers use, as JSON with sorted keys.
func workerSpec(spec bootstrapv1.KThreesConfigSpec) []byte {
	spec.ServerConfig = bootstrapv1.ServerConfig{}
	// Ignore spec.compatibility, because the conversion webhook may set it when an unchanged manifest is reapplied.
	spec.Compatibility = ""
	// Errors are ignored, because a spec that was decoded from JSON can always be encoded again.
	fields, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&spec)
	encoded, _ := json.Marshal(fields)
	return encoded
}
