package integration

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/test/fakek3s"
	"github.com/capk3s/capk3s/test/releases"
)

// requireHostedContinues runs the operator on a release's hosted cluster, which must keep its objects, its keys and the data on its
// volume. The server restarts, because the test's endpoint differs; "make test-upgrade" checks that an upgrade alone restarts nothing.
func requireHostedContinues(t *testing.T, release releases.Release) {
	requireCore(t)
	stored, err := release.Fixtures()
	require.NoError(t, err)
	// A hostedCluster has the name of its namespace.
	s := &fixture{TB: t, env: env, name: releases.FixtureHostedCluster, moreKinds: hostedKinds, secrets: map[string]map[string][]byte{}}
	h := &hostedCluster{fixture: s, node: newHostingNode(s), schedule: &schedule{}}
	s.servers = &workload{id: s.name, k3s: fakek3s.New(fakek3s.Options{}), hosted: h.node.endpoint, port: h.node.endpoint.port}
	c := &releasedCluster{fixture: s, stored: &releases.Fixtures{Objects: stored.Hosted}}
	c.prepareNamespace()
	t.Cleanup(s.deleteObjects)
	t.Cleanup(c.remove)
	t.Cleanup(s.requireNoSecretsLeaked)

	c.createPaused()
	keys, uids := s.readSecrets(), h.objectUIDs()
	require.Len(t, keys, len(keptSuffixes))
	volume := h.node.datastore(list(s, &corev1.PersistentVolumeClaimList{}).Items[0].Spec.VolumeName)
	data := c.hostedData(keys)
	volume.write(data)
	c.resume(h.controlPlane())

	h.settle("the release's hosted cluster")
	h.requireAtRest()
	assert.Equal(t, keys, s.readSecrets())
	assert.Subset(t, h.objectUIDs(), uids, "no object was created again")
	for _, object := range append(onlyKinds(h.backup(), "NetworkPolicy"), onlyKinds(h.backup(), "Secret")...) {
		outlives := object.GetKind() == "NetworkPolicy" || slices.Contains(hostedserver.SecretNames(h.name), object.GetName())
		assert.Equal(t, outlives, len(object.GetOwnerReferences()) == 0, describe(object))
	}
	assert.Same(t, volume, h.store())
	assert.Equal(t, data.uid, volume.read().uid)
	assert.Equal(t, c.recordOf(c.only(controlplanev1.KThreesHostedControlPlaneKind)), c.recordOf(h.controlPlane()))
}

// hostedData returns the content of the release's volume: a cluster with the recorded UID, the CAs, and the tokens of config.yaml.
func (c *releasedCluster) hostedData(keys map[string]map[string][]byte) storedCluster {
	c.Helper()
	files := fakek3s.Files{"service.key": keys[c.name+"-sa"][corev1.TLSPrivateKeyKey]}
	for suffix, file := range caFiles {
		files[file+".crt"], files[file+".key"] = keys[c.name+suffix][corev1.TLSCertKey], keys[c.name+suffix][corev1.TLSPrivateKeyKey]
	}
	var settings serverSettings
	require.NoError(c, yaml.Unmarshal(typed[corev1.Secret](c, c.storedSecret(c.name+"-hosted-config")).Data["config.yaml"], &settings))
	server := fakek3s.New(fakek3s.Options{})
	require.NoError(c, server.Init(fakek3s.Config{Name: firstServer, Token: settings.Token, AgentToken: settings.AgentToken, Files: files}))
	data := storedCluster{keys: server.Backup()}
	require.NoError(c, json.Unmarshal(c.recordOf(c.only(controlplanev1.KThreesHostedControlPlaneKind))["clusterUID"], &data.uid))
	return data
}

// objectUIDs returns the UID of each object except the Pods, by its kind and name.
func (h *hostedCluster) objectUIDs() map[string]types.UID {
	uids := map[string]types.UID{}
	for _, object := range h.backup() {
		if object.GetKind() != "Pod" {
			uids[describe(object)] = object.GetUID()
		}
	}
	return uids
}
