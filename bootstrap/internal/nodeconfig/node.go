// Package nodeconfig assembles a K3s node's config.yaml and the files that it references. The bootstrap controller uses it to
// generate bootstrap data, and package rendered uses it to validate and compare specs, so the two always agree.
package nodeconfig

import (
	"fmt"
	"net/netip"
	"path"
	"time"

	"k8s.io/client-go/util/cert"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// Node holds the inputs for generating a K3s node's configuration. Callers that only validate a spec need to set just the Role,
// Version and Content fields.
type Node struct {
	Role     bootdata.Role
	Version  string
	Content  *Content
	Endpoint k3s.Endpoint

	// The node gets credentials only if both Token and Certs are set.
	Token *token.Token
	Certs *certs.Set

	// WithheldToken is the cluster's token if the node joins with its own. The node never gets it, but the spec must not expose it
	// either. It may be nil.
	WithheldToken *token.Token

	// Network holds the network settings that a server inherits from the Cluster's spec.clusterNetwork.
	Network clusternetwork.Network

	// Snapshots holds a server's defaults for the bucket.
	Snapshots k3s.SnapshotDefaults

	// Peers lists the addresses of the other servers. It is used only for a server that joins or restores a cluster.
	Peers []netip.Addr

	// WorkerTaints lists the taints that a worker registers with, in addition to those in the spec.
	WorkerTaints []string
}

// EffectiveSpec returns the spec with the Cluster's network settings and snapshot defaults applied. The result also contains any
// K3s config drop-in files that were read from Secrets, so never store or log it.
func (n *Node) EffectiveSpec() *bootstrapv1.KThreesConfigSpec {
	return n.Snapshots.Apply(clusternetwork.Apply(n.Network, &n.Content.spec))
}

// Assemble returns the node's settings and files, or a [*SpecError] if the spec is invalid. Only the first server receives the CAs'
// keys.
func (n *Node) Assemble() (bootdata.Machine, error) {
	spec := n.EffectiveSpec()
	m := bootdata.FromSpec(spec)
	m.Role, m.Version, m.Endpoint, m.Peers = n.Role, n.Version, n.Endpoint, n.Peers
	m.Registries, m.SettingsFiles, m.Files = n.Content.Registries, n.Content.settingsFiles, n.Content.Files
	m.OwnSnapshotFolder = n.Snapshots.AppliesTo(&n.Content.spec)
	joinToken, agentToken, err := n.tokens()
	if err != nil {
		return m, err
	}
	if n.Role == bootdata.Worker {
		m.Config, err = k3s.AgentConfig(k3s.Agent{Endpoint: n.Endpoint, Token: joinToken, Taints: n.WorkerTaints}, spec)
	} else {
		m.Config, err = k3s.ServerConfig(k3s.Server{
			Init: n.Role == bootdata.FirstServer, Endpoint: n.Endpoint, Token: joinToken, AgentToken: agentToken, Secret: n.Content.settings,
		}, spec)
	}
	if err != nil {
		return m, invalid("%v", err)
	}
	m.Disabled = m.Config.WithDropIns(spec).Canonical().Strings("disable")
	if n.Certs == nil {
		return m, nil
	}
	m.ServerCA = n.Certs.ServerCABundle()
	if n.Role == bootdata.FirstServer {
		for _, file := range n.Certs.SeedFiles() {
			seed := bootdata.File{Path: path.Join(m.Config.DataDir(), file.Path), Content: file.Content}
			// The default is omitted, because the data of the first server is close to Amazon EC2's limit.
			if file.Mode != 0o644 {
				seed.Permissions = fmt.Sprintf("%04o", file.Mode)
			}
			m.CAFiles = append(m.CAFiles, seed)
		}
	}
	return m, nil
}

// tokens returns two tokens. The first is the token that this node joins with, in the K3s secure format (K10...). The second is
// the cluster's agent token, which servers use to authenticate workers. Workers join with the agent token if the cluster has one,
// and otherwise with the server token.
func (n *Node) tokens() (join, agent string, err error) {
	if n.Token == nil {
		return "", "", nil
	}
	if n.WithheldToken != nil {
		if err := checkTokenNotExposed(&n.Content.spec.AgentConfig, n.WithheldToken); err != nil {
			return "", "", err
		}
	}
	if err := checkTokenNotExposed(&n.Content.spec.AgentConfig, n.Token); err != nil || n.Certs == nil {
		return "", "", err
	}
	user := k3s.ServerUser
	if n.Role == bootdata.Worker {
		user = k3s.NodeUser
	}
	if join, err = k3s.FullToken(n.Certs.ServerCABundle(), user, n.Token.Of(user)); err != nil {
		return "", "", fmt.Errorf("building the join token for a %s: %w", n.Role, err)
	}
	return join, n.Token.Agent, nil
}

// SpecError is a problem in a spec or in a Secret that the spec references. It never quotes the content of a Secret.
type SpecError struct {
	// Missing describes a referenced Secret or Secret key that does not exist, and Field is the spec field that references it. Both
	// are empty for other kinds of errors.
	Missing, Field string

	message string
}

// Error returns a message that begins with a field path relative to the spec.
func (e *SpecError) Error() string { return e.message }

func invalid(format string, args ...any) error {
	return &SpecError{message: fmt.Sprintf(format, args...)}
}

func missing(field, object string) error {
	return &SpecError{Missing: object, Field: field, message: field + ": " + object + " does not exist"}
}

// ValidFrom returns the time from which the server CA is valid, or zero if there is none yet.
func (n *Node) ValidFrom() time.Time {
	if n.Certs == nil {
		return time.Time{}
	}
	bundle, err := cert.ParseCertsPEM(n.Certs.ServerCABundle())
	if err != nil {
		return time.Time{}
	}
	return bundle[0].NotBefore
}
