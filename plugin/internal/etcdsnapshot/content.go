package etcdsnapshot

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// These are the prefixes of the keys that [Read] keeps.
const (
	bootstrapPrefix = "/bootstrap/"
	nodePrefix      = "/registry/minions/"
	providerPrefix  = "/registry/clusterctl.cluster.x-k8s.io/providers/"
)

// Content describes the cluster at the time of a snapshot.
type Content struct {
	// Version is the newest K3s version of the servers, or "" if the snapshot has no server's Node.
	Version string

	// HasProviders is true if clusterctl had installed a provider in the cluster.
	HasProviders bool

	// bootstrap maps a [k3s.TokenHash] to the data that K3s has encrypted with that token.
	bootstrap map[string][]byte
}

// Read returns the content of an uncompressed snapshot that has passed [Verify]. It considers only the keys that existed when the
// snapshot was saved. The bytes of a deleted key stay in the file, even after a compaction.
func Read(file string) (*Content, error) {
	values, err := liveValues(file, bootstrapPrefix, nodePrefix, providerPrefix)
	if err != nil {
		return nil, fmt.Errorf("its database cannot be read: %w", err)
	}
	content := &Content{bootstrap: map[string][]byte{}}
	for key, value := range values {
		switch {
		case strings.HasPrefix(key, bootstrapPrefix):
			content.bootstrap[strings.TrimPrefix(key, bootstrapPrefix)] = value
		case strings.HasPrefix(key, providerPrefix):
			content.HasProviders = true
		default:
			content.Version = Newest(content.Version, serverVersion(value))
		}
	}
	return content, nil
}

// Newest returns the highest of the valid K3s versions, or "" if there is none.
func Newest(versions ...string) (newest string) {
	for _, version := range versions {
		if _, err := k3s.ParseVersion(version); err != nil {
			continue
		}
		if newest == "" || k3s.Compare(version, newest) > 0 {
			newest = version
		}
	}
	return newest
}

// liveValues replays etcd's revisions of the keys that have one of the prefixes.
func liveValues(file string, prefixes ...string) (map[string][]byte, error) {
	database, err := bbolt.Open(file, 0o400, &bbolt.Options{ReadOnly: true})
	if err != nil {
		return nil, err
	}
	defer database.Close()
	values := map[string][]byte{}
	return values, database.View(func(transaction *bbolt.Tx) error {
		revisions := transaction.Bucket([]byte("key"))
		if revisions == nil {
			return errors.New("it has no keys")
		}
		return revisions.ForEach(func(revision, encoded []byte) error {
			var entry mvccpb.KeyValue
			if err := proto.Unmarshal(encoded, &entry); err != nil {
				return err
			}
			key := string(entry.Key)
			switch {
			case isDeletion(revision):
				delete(values, key)
			case slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(key, prefix) }):
				values[key] = entry.Value
			}
			return nil
		})
	})
}

// isDeletion reports whether a revision has the mark that etcd appends to the 17 bytes of its number.
func isDeletion(revision []byte) bool { return len(revision) == 18 && revision[17] == 't' }

// serverVersion returns the version of a stored Node. It returns "" for a worker, and for a Node that is encrypted.
func serverVersion(stored []byte) string {
	var envelope runtime.Unknown
	var node corev1.Node
	encoded, isProtobuf := bytes.CutPrefix(stored, []byte("k8s\x00"))
	if !isProtobuf || envelope.Unmarshal(encoded) != nil || node.Unmarshal(envelope.Raw) != nil {
		return ""
	}
	for _, role := range []string{"etcd", "control-plane"} {
		if _, found := node.Labels["node-role.kubernetes.io/"+role]; found {
			return node.Status.NodeInfo.KubeletVersion
		}
	}
	return ""
}
