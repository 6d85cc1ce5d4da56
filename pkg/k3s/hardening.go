package k3s

import (
	"encoding/json"
	"path"
	"slices"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// Files that a hardened server's settings name, below the data directory.
const (
	// AuditPolicyFile says what kube-apiserver writes to its audit log.
	AuditPolicyFile = "server/audit.yaml"

	// AdmissionFile configures kube-apiserver's admission plugins.
	AdmissionFile = "server/psa.yaml"

	// auditLogDir is the directory of the audit log.
	auditLogDir = "server/logs"
)

// strongCiphers are the cipher suites of TLS 1.2 that the CIS benchmark allows a kubelet.
const strongCiphers = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384," +
	"TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256," +
	"TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305,TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305"

// harden adds the settings of K3s' guide to the CIS benchmark, except those that the user has set. effective has the user's
// settings from all sources.
func (c Config) harden(effective Config, spec *bootstrapv1.KThreesConfigSpec, server bool) {
	c.fallback(effective, "protect-kernel-defaults", true)
	// A flag would override the user's KubeletConfiguration. The bootstrap data reports one that cannot be decoded.
	var kubelet map[string]json.RawMessage
	_ = json.Unmarshal(spec.AgentConfig.KubeletConfiguration.Raw, &kubelet)
	if kubelet["streamingConnectionIdleTimeout"] == nil {
		c.addArgs(effective, "kubelet-arg", "streaming-connection-idle-timeout=5m")
	}
	if kubelet["tlsCipherSuites"] == nil {
		c.addArgs(effective, "kubelet-arg", "tls-cipher-suites="+strongCiphers)
	}
	if !server {
		return
	}
	c.fallback(effective, "secrets-encryption", true)
	c.addArgs(effective, "kube-apiserver-arg",
		"enable-admission-plugins=NodeRestriction,EventRateLimit",
		"admission-control-config-file="+path.Join(c.DataDir(), AdmissionFile),
		"audit-log-path="+path.Join(c.DataDir(), auditLogDir, "audit.log"),
		"audit-policy-file="+path.Join(c.DataDir(), AuditPolicyFile),
		"audit-log-maxage=30",
		"audit-log-maxbackup=10",
		"audit-log-maxsize=100",
		"service-account-extend-token-expiration=false")
	c.addArgs(effective, "kube-controller-manager-arg", "terminated-pod-gc-threshold=100")
}

// fallback sets a key that effective does not have.
func (c Config) fallback(effective Config, key string, value bool) {
	if _, set := effective[key]; !set {
		c[key] = value
	}
}

// addArgs appends the flags, given as name=value, that effective does not have.
func (c Config) addArgs(effective Config, key string, flags ...string) {
	list := slices.Clone(c.Strings(key))
	for _, flag := range flags {
		if len(effective.argValues(key, argName(flag))) == 0 {
			list = append(list, flag)
		}
	}
	c.setList(key, list)
}
