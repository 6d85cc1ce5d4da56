package main

import (
	"fmt"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// ownedReasons explains why the operator manages a setting. Settings without an entry get a generic explanation.
var ownedReasons = map[string]string{
	"token":                      "the token is in the Secret CLUSTER-token, which you may create before the cluster",
	"token-file":                 "the token is in the Secret CLUSTER-token, which you may create before the cluster",
	"agent-token":                "the workers' token is the key agent-token of the Secret CLUSTER-token",
	"agent-token-file":           "the workers' token is the key agent-token of the Secret CLUSTER-token",
	"server":                     "machines join at the Cluster's spec.controlPlaneEndpoint",
	"cluster-init":               "the operator decides which machine initializes the cluster",
	"cluster-reset":              "it would remove all other servers from etcd",
	"cluster-reset-restore-path": "it would remove all other servers from etcd",
	"supervisor-port":            "the supervisor uses the port of kube-apiserver, serverConfig.httpsListenPort",
}

// forbiddenKeys returns the keys that are forbidden in the extraConfig of serverConfig or agentConfig.
func forbiddenKeys(parent string) map[string]forbiddenKey {
	known, others := k3s.ServerKeys(), k3s.AgentKeys()
	if parent == "agentConfig" {
		known, others = others, known
	}
	refused := map[string]forbiddenKey{}
	add := func(key k3s.Key, why string) {
		refused[key.Name] = forbiddenKey{schema: schemaOf(key.Type), message: why}
		if key.Short != "" {
			refused[key.Short] = refused[key.Name]
		}
	}
	for _, key := range others {
		add(key, wrongRoleMessage(key, parent))
	}
	for _, key := range known {
		switch {
		case key.OperatorOwned():
			add(key, fmt.Sprintf("remove %s: %s", key.Name, ownedReason(key)))
		case key.Owner != "" && !key.InExtra:
			add(key, fmt.Sprintf("use %s instead of %s", key.Owner, key.Name))
		default:
			delete(refused, key.Name)
			delete(refused, key.Short)
		}
	}
	return refused
}

// wrongRoleMessage returns the message for a server-only setting in agentConfig, or an agent-only setting in serverConfig.
func wrongRoleMessage(key k3s.Key, parent string) string {
	switch {
	case key.OperatorOwned():
		return fmt.Sprintf("remove %s: %s", key.Name, ownedReason(key))
	case parent == "serverConfig":
		return fmt.Sprintf("%s is an agent setting; move it to agentConfig.extraConfig", key.Name)
	case key.Owner != "":
		return fmt.Sprintf("%s is a server setting that keeps an agent from starting; use %s instead", key.Name, key.Owner)
	}
	return fmt.Sprintf("%s is a server setting that keeps an agent from starting; move it to serverConfig.extraConfig", key.Name)
}

func ownedReason(key k3s.Key) string {
	if why, found := ownedReasons[key.Name]; found {
		return why
	}
	return "the operator manages this setting"
}

// visibleKeys returns the extraConfig keys that must be declared in the schema because other CEL rules read them.
func visibleKeys(parent string) map[string]apiextensionsv1.JSONSchemaProps {
	if parent != "serverConfig" {
		return nil
	}
	endpoint := schemaOf(k3s.String)
	endpoint.XValidations = apiextensionsv1.ValidationRules{{
		Rule:    "self != ''",
		Message: "datastore-endpoint must not be empty; remove it to use the embedded etcd",
	}}
	return map[string]apiextensionsv1.JSONSchemaProps{"datastore-endpoint": endpoint}
}

// schemaOf returns the schema of a setting's value. The size limits exist only to bound the estimated cost of CEL rules.
func schemaOf(kind k3s.Type) apiextensionsv1.JSONSchemaProps {
	text := apiextensionsv1.JSONSchemaProps{Type: "string", MaxLength: new(int64(4096))}
	switch kind {
	case k3s.Bool:
		return apiextensionsv1.JSONSchemaProps{Type: "boolean"}
	case k3s.Int:
		return apiextensionsv1.JSONSchemaProps{Type: "integer"}
	case k3s.List:
		return apiextensionsv1.JSONSchemaProps{
			Type:     "array",
			MaxItems: new(int64(256)),
			Items:    &apiextensionsv1.JSONSchemaPropsOrArray{Schema: &text},
		}
	default:
		return text
	}
}
