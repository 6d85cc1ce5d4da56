package compatibility

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/releases"
)

// The flavor forbids a replacement, because that would erase the hosts.
func TestExistingHostsTemplate_AppliesInPlaceToAClusterOfTheLatestRelease(t *testing.T) {
	t.Parallel()
	update := rendered.Update{Current: serverSpec(t, sourceOf(t, releases.Latest())), Desired: serverSpec(t, root)}
	require.Empty(t, rendered.Compare(update.Current, update.Desired, "v1.36.3+k3s1").Replace)

	// A command of the flavor has written the host's interface into kube-vip's file.
	withInterface := strings.NewReplacer(`vip_interface, value: ""`, `vip_interface, value: "eth1"`).Replace
	pod := update.Desired.Files[0]
	want := withInterface(pod.Content)
	require.NotEqual(t, pod.Content, want)
	host := map[string][]byte{k3s.ConfigPath: []byte("token: t\n"), pod.Path: []byte(withInterface(update.Current.Files[0].Content))}
	for _, attempt := range []string{"first attempt", "second attempt"} {
		files, err := update.Changes(t.Context(), fake.NewClientBuilder().Build(), host)
		require.NoError(t, err, attempt)
		for _, file := range files {
			host[file.Path] = file.Content
		}
		assert.Equal(t, want, string(host[pod.Path]), attempt)
	}
}

// serverSpec returns the spec of the servers in a source tree's flavor existing-hosts, with the defaults of its variables.
func serverSpec(t *testing.T, source string) *bootstrapv1.KThreesConfigSpec {
	t.Helper()
	template := readAll(t, source, "config/templates/cluster-template-existing-hosts.yaml")
	template = regexp.MustCompile(`\$\{\w+:=([^}]*)\}`).ReplaceAllString(template, "$1")
	template = strings.ReplaceAll(template, "${CONTROL_PLANE_ENDPOINT_IP}", "192.0.2.10")
	var controlPlane controlplanev1.KThreesControlPlane
	for document := range strings.SplitSeq(template, "\n---\n") {
		if strings.Contains(document, "\nkind: KThreesControlPlane\n") {
			require.NoError(t, yaml.Unmarshal([]byte(document), &controlPlane))
		}
	}
	require.NotEmpty(t, controlPlane.Spec.KThreesConfigSpec.Files)
	return &controlPlane.Spec.KThreesConfigSpec
}
