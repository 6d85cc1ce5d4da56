package main

import (
	"fmt"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/pkg/k3s"
)

func isHosted(kind string) bool {
	return strings.HasPrefix(kind, controlplanev1.KThreesHostedControlPlaneKind)
}

// These CEL expressions allow corrections while a hosted cluster is being created.
var (
	// neverReady is true until a server has been ready, and has therefore written data.
	neverReady = "!" + isSet("self", ".status.version")

	// notInitialized is true until workers can be configured with the endpoint.
	notInitialized = "!" + isSet("self", ".status.initialization.controlPlaneInitialized")
)

var hostedServers = servers{
	path:        ".spec",
	unsetValues: map[string]string{"disable-cloud-controller": "true", "egress-selector-mode": "'cluster'", "secrets-encryption": recordedEncryption},
	exceptions:  []string{neverReady},
}

const (
	noEtcd     = "hosted servers have no embedded etcd; back up the volume or the external datastore instead"
	noListen   = "hosted servers always listen on port 6443; set the Services' port in controlPlaneEndpoint"
	noAgent    = "hosted servers run no agent; set it in the workers' KThreesConfigTemplate"
	podManaged = "the operator manages the files of the servers' Pods"
)

// hostedFieldRules holds the rules for the fields of serverConfig that hosted servers restrict.
var hostedFieldRules = map[string]apiextensionsv1.ValidationRule{
	"etcdArgs":          {Rule: "false", Message: "remove etcdArgs: " + noEtcd},
	"etcdSnapshots":     {Rule: "false", Message: "remove etcdSnapshots: " + noEtcd},
	"etcdExposeMetrics": {Rule: "false", Message: "remove etcdExposeMetrics: " + noEtcd},
	"bindAddress":       {Rule: "false", Message: "remove bindAddress: " + noListen},
	"httpsListenPort":   {Rule: "false", Message: "remove httpsListenPort: " + noListen},
	"advertiseAddress":  {Rule: "false", Message: "use service.advertiseAddresses instead of advertiseAddress"},
	"advertisePort":     {Rule: "false", Message: "use controlPlaneEndpoint.port or service.nodePort instead of advertisePort"},
	"embeddedRegistry":  {Rule: "!self", Message: "remove embeddedRegistry: K3s does not start the registry on a server without an agent"},
	"egressSelectorMode": {
		Rule: "self == 'cluster'", Message: "remove egressSelectorMode: hosted servers reach Nodes and Pods only through the tunnels of the mode cluster",
	},
	"datastore": {
		Rule:    "!has(self.endpoint) || self.endpoint.matches('" + hostedserver.DatastorePattern + "')",
		Message: "endpoint " + hostedserver.DatastoreAdvice,
	},
}

// forbidMachineSettings rejects the settings in each serverConfig of the schema that apply only to servers on Machines.
func forbidMachineSettings(schema *apiextensionsv1.JSONSchemaProps) {
	for name, property := range schema.Properties {
		if name != "serverConfig" {
			forbidMachineSettings(&property)
			continue
		}
		for field, rule := range hostedFieldRules {
			restricted := property.Properties[field]
			restricted.XValidations = append(restricted.XValidations, rule)
			property.Properties[field] = restricted
		}
		for _, key := range k3s.ServerKeys() {
			if message := hostedKeyMessage(key); message != "" {
				forbidKey(property.Properties["extraConfig"], key, message)
			}
		}
	}
}

// hostedKeyMessage returns why a hosted server's extraConfig may not have a setting, or "" if the usual rules apply.
func hostedKeyMessage(key k3s.Key) string {
	var why string
	switch name := key.Name; {
	case strings.HasPrefix(name, "datastore-"):
		return fmt.Sprintf("use %s instead of %s", key.Owner, name)
	case strings.HasPrefix(name, "etcd-"):
		why = noEtcd
	case strings.HasPrefix(name, "apiserver-") || name == "supervisor-port":
		why = noListen
	case name == "data-dir" || name == "write-kubeconfig":
		why = podManaged
	case strings.HasPrefix(key.Owner, "agentConfig."):
		why = noAgent
	default:
		return hostedFieldRules[strings.TrimPrefix(key.Owner, "serverConfig.")].Message
	}
	return fmt.Sprintf("remove %s: %s", key.Name, why)
}

func forbidKey(extraConfig apiextensionsv1.JSONSchemaProps, key k3s.Key, message string) {
	property := schemaOf(key.Type)
	property.XValidations = apiextensionsv1.ValidationRules{{Rule: "false", Message: message}}
	extraConfig.Properties[key.Name] = property
	if key.Short != "" {
		extraConfig.Properties[key.Short] = property
	}
}

// keepHostedFields protects the fields on which a running hosted cluster's address and data depend.
func keepHostedFields(schema *apiextensionsv1.JSONSchemaProps) {
	value := func(object, path, unset string) string {
		return "(" + isSet(object, path) + " ? " + object + path + " : " + unset + ")"
	}
	same := func(path, unset string) string {
		return value("self", path, unset) + " == " + value("oldSelf", path, unset)
	}
	add := func(path, rule, message string) {
		schema.XValidations = append(schema.XValidations, apiextensionsv1.ValidationRule{Rule: rule, Message: message, FieldPath: path})
	}
	const (
		endpoint, class, size = ".spec.controlPlaneEndpoint", ".spec.storage.storageClassName", ".spec.storage.size"
		serviceType, nodePort = ".spec.service.type", ".spec.service.nodePort"
		addressAdvice         = " is immutable, because workers are configured with the endpoint. Restore the previous value, or create a new cluster"
		defaultSize           = "'" + controlplanev1.DefaultHostedStorageSize + "'"
	)
	// The endpoint or its host may be removed, so that kubectl replace accepts the original manifest. The operator then sets it again.
	add(endpoint, notInitialized+" || !has(self"+endpoint+") || !has(oldSelf"+endpoint+") || self"+endpoint+" == oldSelf"+endpoint+
		" || "+same(endpoint+".port", "0")+" && !(has(self"+endpoint+".host) && has(oldSelf"+endpoint+".host))",
		"controlPlaneEndpoint"+addressAdvice)
	add(serviceType, notInitialized+" || "+same(serviceType, "'LoadBalancer'"), "service.type"+addressAdvice)
	add(nodePort, notInitialized+" || "+same(nodePort, "0"), "service.nodePort"+addressAdvice)
	add(class, neverReady+" || "+same(class, "''"),
		"storage.storageClassName is immutable, because it applies only when the claim is created. Restore the previous value")
	before, after := value("oldSelf", size, defaultSize), value("self", size, defaultSize)
	add(size, neverReady+" || !isQuantity("+after+") || !quantity("+after+").isLessThan(quantity("+before+"))",
		"storage.size cannot be lowered, because a claim cannot shrink. Restore the previous size, or use a larger one")
}
