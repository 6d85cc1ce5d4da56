package up

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
)

// The tests in this file are not parallel, because they use clusterctlStandIn.

// createUntilEnd creates an object that is deleted when the test ends.
func (s *installedSite) createUntilEnd(manifest string) *unstructured.Unstructured {
	object := &unstructured.Unstructured{}
	require.NoError(s.t, yaml.Unmarshal([]byte(manifest), object))
	require.NoError(s.t, env.Client.Create(s.t.Context(), object))
	s.t.Cleanup(func() { assert.NoError(s.t, client.IgnoreNotFound(env.Client.Delete(context.Background(), object))) })
	return object
}

func TestUp_WaitsForAnAPIServiceOnlyBeforeAnUpgrade(t *testing.T) {
	s := newInstalledSite(t, 1)
	api := s.createUntilEnd(`{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1beta1.metrics.k8s.io},
spec: {group: metrics.k8s.io, version: v1beta1, groupPriorityMinimum: 1, versionPriority: 1, service: {namespace: kube-system, name: metrics-server}}}`)
	s.create("-f ./lab.yaml --servers pi1")

	s.makeUp(newerBuild)
	systems := s.systems()
	systems.clusterctl = s.clusterctl.run
	output, err := s.executeWith((&run{systems: systems}).command, "--servers pi1", "", func(text string) bool {
		return strings.Contains(text, "metrics.k8s.io") || strings.Contains(text, "Upgrading")
	})
	require.ErrorContains(t, err, "interrupted")
	assert.Contains(t, output, "Waiting for the APIServices: v1beta1.metrics.k8s.io")
	assert.Empty(t, s.clusterctl.takeCommands())

	s.delete(api)
	s.requireUp("--servers pi1", upgradeToBuild)
}

func TestUp_NamesAProvidersCertificateThatIsNotYetValid(t *testing.T) {
	s := newInstalledSite(t, 1)
	s.create("-f ./lab.yaml --servers pi1")
	issuedIn := func(d time.Duration) string { return time.Now().Add(d).Format(time.RFC3339) }
	certificate := s.createUntilEnd(fmt.Sprintf(`{apiVersion: cert-manager.io/v1, kind: Certificate, status: {notBefore: %q},
metadata: {namespace: %s, name: capi-serving-cert, labels: {cluster.x-k8s.io/provider: cluster-api}}}`, issuedIn(time.Hour), s.namespace))
	s.requireRefusal("--servers pi1", "capi-serving-cert is not yet valid")
	assert.Contains(t, s.requireUp(""), access.WrongClockProcedure, "a backup needs no webhook")

	require.NoError(t, livecluster.MergePatch(t.Context(), env.Client, certificate, `{"status":{"notBefore":%q}}`, issuedIn(time.Minute)))
	s.requireUp("--servers pi1")
}
