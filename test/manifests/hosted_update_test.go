package manifests

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

const withEndpoint = `controlPlaneEndpoint: {host: a.example.com, port: 6443}`

// hostedUpdateCases change the spec of a control plane that is initialized. All are accepted until a server has been ready.
var hostedUpdateCases = []struct {
	name, from, to string
	want           refusal
}{
	{"endpoint set by the operator", ``, withEndpoint, refusal{}},
	{"kubectl replace without the endpoint", withEndpoint, ``, refusal{}},
	{"host set by the operator", `controlPlaneEndpoint: {port: 6443}`, withEndpoint, refusal{}},
	{"kubectl replace with only the port", withEndpoint, `controlPlaneEndpoint: {port: 6443}`, refusal{}},
	{
		"different port without a host", withEndpoint, `controlPlaneEndpoint: {port: 443}`,
		refusal{"spec.controlPlaneEndpoint", "controlPlaneEndpoint is immutable"},
	},
	{
		"different host", withEndpoint, `controlPlaneEndpoint: {host: b.example.com, port: 6443}`,
		refusal{"spec.controlPlaneEndpoint", "controlPlaneEndpoint is immutable"},
	},
	{
		"different port", withEndpoint, `controlPlaneEndpoint: {host: a.example.com, port: 443}`,
		refusal{"spec.controlPlaneEndpoint", "controlPlaneEndpoint is immutable"},
	},

	{"explicit default type", ``, `service: {type: LoadBalancer}`, refusal{}},
	{"different type", ``, `service: {type: ClusterIP}`, refusal{"spec.service.type", "service.type is immutable"}},
	{"removed type", `service: {type: ClusterIP}`, ``, refusal{"spec.service.type", "service.type is immutable"}},
	{
		"different nodePort", withNodePort, `service: {type: NodePort, nodePort: 30444, advertiseAddresses: [192.0.2.1]}`,
		refusal{"spec.service.nodePort", "service.nodePort is immutable"},
	},
	{"different advertised address", withNodePort, `service: {type: NodePort, nodePort: 30443, advertiseAddresses: [192.0.2.2]}`, refusal{}},

	{"added StorageClass", ``, `storage: {storageClassName: fast}`, refusal{"spec.storage.storageClassName", "storageClassName is immutable"}},
	{"removed StorageClass", `storage: {storageClassName: fast}`, ``, refusal{"spec.storage.storageClassName", "storageClassName is immutable"}},
	{"explicit default size", ``, `storage: {size: 5Gi}`, refusal{}},
	{"larger size", `storage: {size: 9Gi}`, `storage: {size: 10Gi}`, refusal{}},
	{"same size in a different unit", `storage: {size: 1Gi}`, `storage: {size: 1024Mi}`, refusal{}},
	{"smaller size", `storage: {size: 1Ti}`, `storage: {size: 999Gi}`, refusal{"spec.storage.size", "a claim cannot shrink"}},
	{"size below the default", ``, `storage: {size: 1Gi}`, refusal{"spec.storage.size", "a claim cannot shrink"}},
	{"removed size above the default", `storage: {size: 10Gi}`, ``, refusal{"spec.storage.size", "a claim cannot shrink"}},

	{"different database", withPostgres, `serverConfig: {datastore: {endpoint: "postgres://restored"}}`, refusal{}},
	{"scaled to zero", `replicas: 3, ` + withPostgres, `replicas: 0, ` + withPostgres, refusal{}},
	{"explicit egress mode", ``, `serverConfig: {egressSelectorMode: cluster}`, refusal{}},
	{
		"other settings", ``,
		`serverConfig: {tlsSan: [a]}, files: [{name: a, content: x}], resources: {limits: {cpu: 1}}, nodeSelector: {a: b}, service: {annotations: {a: b}}`,
		refusal{},
	},
}

// readyWith returns the status of an initialized control plane whose servers run the versions, lowest first.
func readyWith(versions ...string) *controlplanev1.KThreesHostedControlPlaneStatus {
	status := &controlplanev1.KThreesHostedControlPlaneStatus{Version: versions[0], SecretsEncryption: new(false)}
	status.Initialization.ControlPlaneInitialized = new(true)
	for _, version := range versions {
		status.Versions = append(status.Versions, clusterv1.StatusVersion{Version: version, Replicas: 1})
	}
	return status
}

// replaceHosted creates a control plane with the spec from and a status, which may be nil, and replaces it with the spec to.
func replaceHosted(t *testing.T, namespace, from, to string, status *controlplanev1.KThreesHostedControlPlaneStatus) error {
	t.Helper()
	created := hosted(t, hostedKind, namespace, from)
	require.NoError(t, createStrictly(t, created))
	obj := &controlplanev1.KThreesHostedControlPlane{}
	convert(t, created.Object, obj)
	if status != nil {
		obj.Status = *status
		require.NoError(t, env.Client.Status().Update(t.Context(), obj))
	}
	// Like a user's manifest, the replacement has no status.
	replacement := hosted(t, hostedKind, namespace, to)
	replacement.SetName(obj.Name)
	replacement.SetResourceVersion(obj.ResourceVersion)
	return env.Client.Update(t.Context(), replacement)
}

func TestHosted_AddressAndVolumeAreFixedOnceInitialized(t *testing.T) {
	t.Parallel()
	namespace := env.Namespace(t)
	for _, c := range hostedUpdateCases {
		t.Run(c.name, func(t *testing.T) {
			require.NoError(t, replaceHosted(t, namespace, c.from, c.to, nil), "before a server was ready")
			requireRefusal(t, c.want, replaceHosted(t, namespace, c.from, c.to, readyWith("v1.36.3+k3s1")))
		})
	}
}

// A server can be ready behind an endpoint that does not work. No worker has that endpoint yet, but the claim has data.
func TestHosted_OnlyTheAddressCanBeCorrectedUntilTheInitialization(t *testing.T) {
	t.Parallel()
	namespace := env.Namespace(t)
	for _, c := range hostedUpdateCases {
		t.Run(c.name, func(t *testing.T) {
			want := refusal{}
			if strings.HasPrefix(c.want.field, "spec.storage") {
				want = c.want
			}
			status := readyWith("v1.36.3+k3s1")
			status.Initialization.ControlPlaneInitialized = nil
			requireRefusal(t, want, replaceHosted(t, namespace, c.from, c.to, status))
		})
	}
}

var hostedDatastoreRefusal = refusal{"spec", "cannot switch between SQLite and an external datastore"}

func TestHosted_DatastoreKindIsImmutable(t *testing.T) {
	t.Parallel()
	namespace := env.Namespace(t)
	requireRefusal(t, hostedDatastoreRefusal, replaceHosted(t, namespace, ``, withPostgres, readyWith("v1.36.3+k3s1")))
	requireRefusal(t, hostedDatastoreRefusal, replaceHosted(t, namespace, withPostgres, ``, readyWith("v1.36.3+k3s1")))
}

func hostedCriticalRefusal(field string) refusal {
	return refusal{"spec.serverConfig." + field, field + " is immutable"}
}

func TestHosted_CriticalSettingsAreFixedOnceAServerWasReady(t *testing.T) {
	t.Parallel()
	namespace := env.Namespace(t)
	for _, c := range criticalCases {
		t.Run(c.field, func(t *testing.T) {
			spec := func(change func(*bootstrapv1.ServerConfig)) string {
				config := bootstrapv1.ServerConfig{}
				change(&config)
				return "serverConfig: " + toJSON(t, config)
			}
			requireRefusal(t, hostedCriticalRefusal(c.field), replaceHosted(t, namespace, ``, spec(c.others), readyWith("v1.36.3+k3s1")))
			if c.field == "egressSelectorMode" || c.field == "embeddedRegistry" {
				return // Hosted servers allow only one value.
			}
			require.NoError(t, replaceHosted(t, namespace, ``, spec(c.others), nil), "before a server was ready")
			require.NoError(t, replaceHosted(t, namespace, ``, spec(c.usual), readyWith("v1.36.3+k3s1")), "explicit default")
		})
	}
}

func TestHosted_VersionGoesUpByOneMinor(t *testing.T) {
	t.Parallel()
	namespace := env.Namespace(t)
	for _, c := range versionCases {
		t.Run(c.name, func(t *testing.T) {
			running := c.running
			if running == nil {
				running = []string{c.from}
			}
			requireRefusal(t, c.want, replaceHosted(t, namespace, "version: "+c.from, "version: "+c.to, readyWith(running...)))
			require.NoError(t, replaceHosted(t, namespace, "version: "+c.from, "version: "+c.to, nil), "before a server was ready")
		})
	}
}

// refusedHostedCases returns the refusals that the tests of this package expect for a hosted kind.
func refusedHostedCases(t *testing.T, kind string) []refusal {
	t.Helper()
	var cases []refusal
	for _, c := range hostedCases(t, kind) {
		cases = append(cases, c.want.below(hostedPaths[kind]))
	}
	if kind == hostedTemplateKind {
		return cases
	}
	for _, c := range hostedUpdateCases {
		cases = append(cases, c.want)
	}
	for _, c := range criticalCases {
		cases = append(cases, hostedCriticalRefusal(c.field))
	}
	return append(cases, hostedNameRefusal, hostedDatastoreRefusal, downgrade, skip)
}
