package integration

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/plugin"
	"github.com/capk3s/capk3s/test/releases"
)

// A failure means that a change breaks existing installations. Fix the operator, never the fixtures.
func TestOperator_ContinuesWithTheStateOfEveryRelease(t *testing.T) {
	t.Parallel()
	// The subtests run in turn: their Nodes have the same names, and all backups have the same namespace.
	for _, release := range releases.All() {
		t.Run(release.Version+"/objects", func(t *testing.T) {
			c := newReleasedCluster(t, release, env.Namespace(t))
			c.load()
			c.requireContinues()
		})
		if !release.HasBackup() {
			continue
		}
		t.Run(release.Version+"/backup", func(t *testing.T) {
			c := newReleasedCluster(t, release, releases.FixtureNamespace)
			c.restoreBackup()
			c.requireContinues()
		})
		if release.HasHosted() {
			t.Run(release.Version+"/hosted", func(t *testing.T) { requireHostedContinues(t, release) })
		}
	}
	t.Run("settings that new clusters may not have", func(t *testing.T) {
		c := newReleasedCluster(t, releases.Latest(), env.Namespace(t))
		for kind, path := range map[string][]string{"KThreesControlPlane": {"spec", "kthreesConfigSpec"}, "KThreesConfig": {"spec"}} {
			for _, object := range c.stored.OfKind(kind) {
				for field, value := range map[string]string{"kubeAPIServerArg": "cloud-provider=external", "disableComponents": "metrics-server"} {
					require.NoError(t, unstructured.SetNestedStringSlice(object.Object, []string{value}, append(path, "serverConfig", field)...))
				}
			}
		}
		c.load()
		c.requireContinues()
		valid := conditions.Get(c.releasedControlPlane(), controlplanev1.SpecValidCondition)
		require.Equal(t, controlplanev1.SettingsIgnoredReason, valid.Reason)
		require.Contains(t, valid.Message, "cloud-provider")
	})
}

// load creates the objects, and resumes the Cluster.
func (c *releasedCluster) load() {
	c.Helper()
	c.createPaused()
	c.resume(c.releasedControlPlane())
}

// createPaused creates the objects as the release stored them, in its API version. Every field of a spec must survive.
func (c *releasedCluster) createPaused() {
	c.Helper()
	strict := client.FieldValidation(metav1.FieldValidationStrict)
	created := map[string]*unstructured.Unstructured{}
	for i := range c.stored.Objects {
		want := c.relocated(&c.stored.Objects[i])
		object, owners := want.DeepCopy(), want.GetOwnerReferences()
		for j := range owners {
			owners[j].UID = created[string(owners[j].UID)].GetUID()
		}
		object.SetOwnerReferences(owners)
		object.SetManagedFields(nil)
		if object.GetKind() == clusterv1.ClusterKind {
			// Cluster API must not act on half of the objects.
			require.NoError(c, unstructured.SetNestedField(object.Object, true, "spec", "paused"))
		}
		require.NoError(c, env.Client.Create(background, object, strict), "creating %s", describe(want))
		created[string(c.stored.Objects[i].GetUID())] = object
		if strings.HasPrefix(want.GetKind(), "KThrees") {
			require.Equal(c, want.Object["spec"], object.Object["spec"], "the spec of %s", describe(want))
		}
		c.patch(object, map[string]any{"metadata": map[string]any{"managedFields": want.GetManagedFields()}})
		c.restoreStatus(want)
	}
}

func (c *releasedCluster) resume(controlPlane client.Object) {
	c.Helper()
	// Conditions that the release wrote must not pass for the result of a reconcile.
	forget := client.RawPatch("application/merge-patch+json", []byte(`{"status":{"conditions":null}}`))
	require.NoError(c, env.Client.Status().Patch(background, controlPlane, forget))
	c.patch(c.only(clusterv1.ClusterKind), map[string]any{"spec": map[string]any{"paused": false}})
}

// restoreBackup restores the release's backup file with the plugin.
func (c *releasedCluster) restoreBackup() {
	c.Helper()
	// The restore keeps a Secret that exists, so no controller ever sees the captured endpoint in a kubeconfig.
	kubeconfig := c.relocated(c.storedSecret(releases.FixtureCluster + "-kubeconfig"))
	kubeconfig.SetOwnerReferences(nil)
	kubeconfig.SetManagedFields(nil)
	env.Create(c, kubeconfig)

	var output bytes.Buffer
	code := plugin.Run(background, []string{
		"backup", "--restore", c.stored.Backup, "--passphrase-file", c.stored.Passphrase, "--yes", "--kubeconfig", c.managementKubeconfig(),
	}, &output, &output)
	require.Zero(c, code, output.String())

	for i := range c.stored.Objects {
		object := c.relocated(&c.stored.Objects[i])
		require.NoError(c, env.Client.Get(background, client.ObjectKeyFromObject(object), object.DeepCopy()), "%s was not restored", describe(object))
		if endpoint, found, _ := unstructured.NestedMap(object.Object, "spec", "controlPlaneEndpoint"); found {
			c.patch(object, map[string]any{"spec": map[string]any{"controlPlaneEndpoint": endpoint}})
		}
	}
	// The infrastructure provider would report the status of its objects again.
	for i := range c.stored.Objects {
		if object := c.relocated(&c.stored.Objects[i]); strings.HasPrefix(object.GetKind(), "Sandbox") {
			c.restoreStatus(object)
		}
	}
}

// requireContinues runs the operator until it is idle, and checks that it took the cluster as it was.
func (c *releasedCluster) requireContinues() {
	c.Helper()
	o := newOperator(c.fixture, &schedule{})
	step := func() {
		o.schedule.writes = 0
		o.reconcile(o.controlPlane, c.clusterKey())
		for _, config := range list(c.fixture, &bootstrapv1.KThreesConfigList{}).Items {
			o.reconcile(o.configs, client.ObjectKeyFromObject(&config))
		}
		c.requireUnchanged()
	}

	// No server runs yet, so only the stored records can show that the keys are right.
	keys := []string{controlplanev1.TokenAvailableCondition, controlplanev1.CertificatesAvailableCondition}
	c.await("the conditions of the keys", step, func() error {
		if cp := c.releasedControlPlane(); !conditions.Has(cp, keys[0]) || !conditions.Has(cp, keys[1]) {
			return fmt.Errorf("conditions: %s", summary(cp))
		}
		return nil
	})
	require.NoError(c, c.conditionsTrue(keys...))

	c.startMachines()
	c.await("an idle operator", step, func() error {
		if err := c.isAvailable(); err != nil || o.schedule.writes == 0 {
			return err
		}
		return fmt.Errorf("%d writes", o.schedule.writes)
	})
	require.NoError(c, c.conditionsTrue(append(keys, controlplanev1.MachinesUpToDateCondition)...))
	c.requireRecordKept()
	for _, machine := range list(c.fixture, &clusterv1.MachineList{}).Items {
		config := &bootstrapv1.KThreesConfig{ObjectMeta: c.metaOf(machine.Spec.Bootstrap.ConfigRef.Name)}
		env.Refresh(c, config)
		require.True(c, conditions.IsTrue(config, bootstrapv1.ReadyCondition), "KThreesConfig %s is ready", config.Name)
		if util.IsControlPlaneMachine(&machine) {
			require.True(c, conditions.IsTrue(&machine, controlplanev1.MachineUpToDateCondition), "Machine %s is up to date", machine.Name)
			require.NotEmpty(c, legacy.BootstrapRole(config), "the role of KThreesConfig %s", config.Name)
		}
	}
}

func (c *releasedCluster) conditionsTrue(types ...string) error {
	cp := c.releasedControlPlane()
	for _, conditionType := range types {
		if !conditions.IsTrue(cp, conditionType) {
			return fmt.Errorf("condition %s is not true: %s", conditionType, summary(cp))
		}
	}
	return nil
}

func (c *releasedCluster) isAvailable() error {
	for _, machine := range list(c.fixture, &clusterv1.MachineList{}).Items {
		if !conditions.IsTrue(&machine, clusterv1.MachineNodeReadyCondition) {
			return fmt.Errorf("the Node of Machine %s is not ready", machine.Name)
		}
	}
	return c.conditionsTrue(controlplanev1.AvailableCondition, controlplanev1.EtcdClusterHealthyCondition)
}

// requireUnchanged checks that the Machines are those of the release, and that no value in its Secrets has changed. The operator
// may add values, and renew the kubeconfig.
func (c *releasedCluster) requireUnchanged() {
	c.Helper()
	var want, found []string
	for _, machine := range c.stored.OfKind("Machine") {
		want = append(want, machine.GetName())
	}
	for _, machine := range list(c.fixture, &clusterv1.MachineList{}).Items {
		require.Nil(c, machine.DeletionTimestamp, "Machine %s is being deleted", machine.Name)
		require.False(c, conditions.IsFalse(&machine, controlplanev1.MachineUpToDateCondition),
			"Machine %s is outdated: %s", machine.Name, conditions.GetMessage(&machine, controlplanev1.MachineUpToDateCondition))
		found = append(found, machine.Name)
	}
	require.ElementsMatch(c, want, found, "the Machines")

	current := map[string]map[string][]byte{}
	for _, secret := range list(c.fixture, &corev1.SecretList{}).Items {
		current[secret.Name] = secret.Data
	}
	for _, object := range c.stored.OfKind("Secret") {
		if name := object.GetName(); !strings.HasSuffix(name, "-kubeconfig") && !strings.HasSuffix(name, "-k3s-records") {
			for key, value := range typed[corev1.Secret](c, &object).Data {
				require.True(c, bytes.Equal(value, current[name][key]), "key %s of Secret %s changed", key, name)
			}
		}
	}
}

// requireRecordKept checks that the initialization record has lost nothing, although the operator has written it again.
func (c *releasedCluster) requireRecordKept() {
	c.Helper()
	before, after := c.recordOf(c.only(controlplanev1.KThreesControlPlaneKind)), c.recordOf(c.releasedControlPlane())
	var certificatesBefore, certificatesAfter map[string]string
	require.NoError(c, json.Unmarshal(before["certificates"], &certificatesBefore))
	require.NoError(c, json.Unmarshal(after["certificates"], &certificatesAfter), "the record has no certificates")
	require.Subset(c, certificatesAfter, certificatesBefore)
	require.NotContains(c, after, "token", "the digest of the token is removed")
	for field, value := range before {
		if field != "certificates" && field != "token" {
			require.Equal(c, string(value), string(after[field]), "field %s of the record", field)
		}
	}
}

// recordOf returns the fields of the initialization record. It uses no name or type of the operator, which could change.
func (c *releasedCluster) recordOf(controlPlane client.Object) map[string]json.RawMessage {
	c.Helper()
	var fields map[string]json.RawMessage
	require.NoError(c, json.Unmarshal([]byte(controlPlane.GetAnnotations()["controlplane.cluster.x-k8s.io/k3s-initialized"]), &fields))
	return fields
}
