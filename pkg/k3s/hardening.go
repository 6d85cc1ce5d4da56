package k3s

import (
	"encoding/json"
	"path"
	"slices"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// These paths are used by the CIS profile. They are relative to K3s' data directory.
const (
	// AuditPolicyFile is kube-apiserver's audit policy.
	AuditPolicyFile = "server/audit.yaml"

	// AdmissionFile configures kube-apiserver's admission plugins.
	AdmissionFile = "server/psa.yaml"

	// auditLogDir is the directory of the audit log.
	auditLogDir = "server/logs"
)

// strongCiphers lists the TLS 1.2 cipher suites that the CIS benchmark allows for the kubelet.
const strongCiphers = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384," +
	"TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256," +
	"TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305,TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305"

// harden adds the settings of K3s' CIS hardening guide, except those that the user has set. effective holds the user's settings from all
// sources.
func (c Config) harden(effective Config, spec *bootstrapv1.KThreesConfigSpec, server bool) {
	c.setIfUnset(effective, "protect-kernel-defaults", true)
	// Skip the flags that would override a field of the user's KubeletConfiguration. A decoding error can be ignored here,
	// because it is reported when the bootstrap data is rendered.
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
	c.setIfUnset(effective, "secrets-encryption", true)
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

// setIfUnset sets a key in c, unless the user has set that key. The effective argument holds the user's settings.
func (c Config) setIfUnset(effective Config, key string, value bool) {
	if _, set := effective[key]; !set {
		c[key] = value
	}
}

// addArgs appends flags of the form name=value to the list c[key]. It skips each flag that the user has set. The effective
// argument holds the user's settings.
func (c Config) addArgs(effective Config, key string, flags ...string) {
	list := slices.Clone(c.Strings(key))
	for _, flag := range flags {
		if len(effective.argValues(key, argName(flag))) == 0 {
			list = append(list, flag)
		}
	}
	c.setList(key, list)
}
