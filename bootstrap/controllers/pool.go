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

// inputsAnnotation is set on a MachinePool's bootstrap data Secret. Its value is a digest of the bootstrap data and of the inputs
// that produced it. If the digest no longer matches, the data is rendered again.
const inputsAnnotation = "bootstrap.cluster.x-k8s.io/k3s-inputs"

// poolIsCurrent reports whether a MachinePool's bootstrap data Secret is up to date. The Secret stays up to date as long as the
// inputs are unchanged, even if a newer operator would render them differently. Otherwise an operator upgrade would rewrite the
// Secret, and some infrastructure providers would replace the pool's instances.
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

// renderAsEarlierRelease returns the worker bootstrap data that earlier operator releases would have rendered, or nil if
// rendering fails. Secrets from those releases lack [inputsAnnotation], so comparing them with this data is the only way to
// detect changed inputs.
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

// poolDigest returns the value of [inputsAnnotation]: a digest of a MachinePool's bootstrap data and its inputs.
//
// Do not change how the digest is computed. The stored digests would no longer match, and every MachinePool's bootstrap data
// would be regenerated.
func poolDigest(s *scope, node *nodeconfig.Node, data map[string][]byte) string {
	// Use an HMAC, so that the digest cannot be used to brute-force secret inputs. The cluster's service account key is a
	// suitable HMAC key, because it is never rotated. A different provider's control plane supplies only the token.
	key, caHash := []byte(s.joinToken), ""
	if node.Certs != nil {
		pair, _ := node.Certs.Pair(certs.ServiceAccount)
		key, caHash = pair.Key, node.Certs.CAHash()
	}
	mac := hmac.New(sha256.New, key)
	// Empty inputs are left out of the digest, so adding a new optional input does not invalidate the stored digests.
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
	add("ca-hash", []byte(caHash))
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
	// Ignore spec.compatibility. The conversion webhook may set it when a user reapplies an unchanged manifest, which must not
	// regenerate the bootstrap data.
	spec.Compatibility = ""
	// A MachinePool can only use the default of spec.joinToken, and writing the default out must not regenerate the data either.
	spec.JoinToken = ""
	// Errors are ignored, because a spec that was decoded from JSON can always be encoded again.
	fields, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&spec)
	encoded, _ := json.Marshal(fields)
	return encoded
}
