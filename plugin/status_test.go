package plugin_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/fakek3s"
)

// status holds the fields of the JSON output that the tests read.
type status struct {
	Cluster, ControlPlane, Version string
	Paused                         bool
	Replicas                       struct{ Desired, Current, Ready *int32 }
	Servers                        []struct {
		Machine, Node, Version, Ready, UpToDate, EtcdMember, EtcdMemberHealthy, EtcdMemberMessage string
	}
	Etcd struct {
		ExternalDatastore       bool
		Healthy, Message        string
		Members, HealthyMembers int
		Database                struct {
			Leader, Error         string
			SizeBytes, QuotaBytes int64
			Alarms                []string
		}
	}
	Secrets    []kept
	Conditions []metav1.Condition
}

type kept struct {
	Secret                           string
	Exists, ControlledByControlPlane bool
	Controller                       string
	Expires                          *time.Time
}

func (s *status) secret(t *testing.T, name string) kept {
	t.Helper()
	for _, k := range s.Secrets {
		if k.Secret == name {
			return k
		}
	}
	require.Failf(t, "no such Secret", "%s isn't in %+v", name, s.Secrets)
	return kept{}
}

func TestStatus_ShowsServersWithTheirEtcdMembers(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.server(t, "m0", map[string]metav1.ConditionStatus{
		"Ready": "True", "UpToDate": "True", controlplanev1.MachineEtcdMemberHealthyCondition: "True",
	})
	f.server(t, "m1", map[string]metav1.ConditionStatus{"Ready": "False", controlplanev1.MachineEtcdMemberHealthyCondition: "False"})
	env.Create(t, envtest.Machine(f.cluster, "worker"))

	f.controlPlane.Status.Conditions = []metav1.Condition{{
		Type: controlplanev1.EtcdClusterHealthyCondition, Status: "False", Reason: "NotHealthy", Message: "* one\n* two", LastTransitionTime: metav1.Now(),
	}, {
		Type: controlplanev1.AvailableCondition, Status: "False", Reason: "NotAvailable", Message: "* two\n* three", LastTransitionTime: metav1.Now(),
	}}
	require.NoError(t, env.Client.Status().Update(context.Background(), f.controlPlane))

	result, r := runJSON[status](t, f, "status", "c")
	require.Zero(t, r.code, r.err)
	require.Len(t, result.Servers, 2, "the worker is no server")
	m0, m1 := result.Servers[0], result.Servers[1]
	assert.Equal(t, []string{"m0", "m0-node", envtest.Version, "True", "True", "m0-member", "True"},
		[]string{m0.Machine, m0.Node, m0.Version, m0.Ready, m0.UpToDate, m0.EtcdMember, m0.EtcdMemberHealthy})
	assert.Equal(t, []string{"False", "Unknown", "False", "because of EtcdMemberHealthy"},
		[]string{m1.Ready, m1.UpToDate, m1.EtcdMemberHealthy, m1.EtcdMemberMessage})
	assert.Equal(t, "False", result.Etcd.Healthy)
	assert.Equal(t, []int{2, 1}, []int{result.Etcd.Members, result.Etcd.HealthyMembers})
	require.Len(t, result.Conditions, 2)

	text := f.run(t, "status", "c")
	require.Zero(t, text.code, text.err)
	for _, wanted := range []string{
		`m0 +m0-node +` + `v1\.36\.3\+k3s1 +True +True +m0-member +True`, `m1 .+ False +Unknown +m1-member +False`,
		`EtcdClusterHealthy +False +NotHealthy +\S+ +one\n +two\nAvailable +False +NotAvailable +\S+ +three\n`,
	} {
		assert.Regexp(t, wanted, text.out)
	}
}

func TestStatus_PrintsTheInitializationMessageOnce(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	booting := "Waiting for the first server, Machine m0, to start"
	for conditionType, message := range map[string]string{
		controlplanev1.InitializedCondition: booting, controlplanev1.EtcdClusterHealthyCondition: booting, controlplanev1.AvailableCondition: booting,
		controlplanev1.ScalingUpCondition: "Scaling up from 1 to 3 replicas\n* " + booting,
	} {
		conditions.Set(f.controlPlane, metav1.Condition{Type: conditionType, Status: "False", Reason: "Test", Message: message})
	}
	require.NoError(t, env.Client.Status().Update(context.Background(), f.controlPlane))
	text := f.run(t, "status", "c")
	require.Zero(t, text.code, text.err)
	assert.Equal(t, 1, strings.Count(text.out, booting), text.out)
	assert.Regexp(t, "(?m)^Initializing: +"+booting+"$", text.out)
	assert.Regexp(t, "Scaling up from 1 to 3 replicas\n", text.out)
}

func TestStatus_WithAnExternalDatastoreHasNoMembers(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.cluster = envtest.Cluster(f.cluster.Namespace, "external")
	env.Create(t, f.cluster)
	f.controlPlane = envtest.ControlPlane(f.cluster, func(c *controlplanev1.KThreesControlPlane) {
		c.Spec.KThreesConfigSpec.ServerConfig.Datastore = bootstrapv1.DatastoreSpec{Endpoint: "https://db.example.com:2379"}
	})
	env.Create(t, f.controlPlane)
	f.server(t, "m0", nil)
	conditions.Set(f.controlPlane, metav1.Condition{
		Type: controlplanev1.EtcdClusterHealthyCondition, Status: "True", Reason: "Healthy", Message: "The servers use an external datastore",
	})
	require.NoError(t, env.Client.Status().Update(context.Background(), f.controlPlane))
	result, r := runJSON[status](t, f, "status", "external")
	require.Zero(t, r.code, r.err)
	assert.True(t, result.Etcd.ExternalDatastore)
	require.Len(t, result.Servers, 1)
	assert.Empty(t, result.Servers[0].EtcdMember+result.Servers[0].EtcdMemberHealthy)
	assert.Contains(t, f.run(t, "status", "external").out, "external datastore")
}

func TestStatus_ShowsSecretControllersAndExpiry(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.createSecrets(t)
	result, r := runJSON[status](t, f, "status", "c")
	require.Zero(t, r.code, r.err)
	year := 365 * 24 * time.Hour
	inOneYear, inTenYears, inThirtyYears := time.Now().Add(year), time.Now().Add(10*year), time.Now().Add(30*year)
	for name, expiry := range map[string]*time.Time{
		"c-token": nil, "c-sa": nil, "c-ca": &inTenYears, "c-cca": &inTenYears, "c-etcd": &inTenYears, "c-etcd-peer": &inTenYears,
		"c-proxy": &inTenYears, "c-root": &inThirtyYears, "c-kubeconfig": &inOneYear,
	} {
		k := result.secret(t, name)
		assert.Truef(t, k.Exists && k.ControlledByControlPlane, "%+v", k)
		assert.Equal(t, "KThreesControlPlane/c-control-plane", k.Controller)
		if expiry == nil {
			assert.Nil(t, k.Expires, name)
			continue
		}
		require.NotNil(t, k.Expires, name)
		assert.WithinDuration(t, *expiry, *k.Expires, time.Minute, name)
	}
}

func TestStatus_ShowsSecretProblems(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.createSecrets(t)
	f.remove(t, "c-token")
	f.change(t, "c-etcd", func(s *corev1.Secret) { s.OwnerReferences = nil })
	f.change(t, "c-cca", func(s *corev1.Secret) { s.OwnerReferences[0].UID = "older" })
	f.change(t, "c-ca", func(s *corev1.Secret) { s.Data["tls.crt"] = bundleOf(newAuthority(t, time.Now().Add(-time.Hour))) })
	f.change(t, "c-proxy", func(s *corev1.Secret) {
		s.Data["tls.crt"] = bundleOf(newAuthority(t, time.Now().Add(30*24*time.Hour+time.Hour)))
	})

	result, r := runJSON[status](t, f, "status", "c")
	require.Zero(t, r.code, r.err)
	assert.False(t, result.secret(t, "c-token").Exists)
	assert.Empty(t, result.secret(t, "c-etcd").Controller)
	assert.Equal(t, "KThreesControlPlane/c-control-plane", result.secret(t, "c-cca").Controller)
	assert.False(t, result.secret(t, "c-cca").ControlledByControlPlane)

	text := f.run(t, "status", "c")
	require.Zero(t, text.code, text.err)
	for _, wanted := range []string{
		`c-token +no +- +-\n`, `c-etcd +yes +none`, `c-cca +yes +KThreesControlPlane/c-control-plane \(not this control plane\)`,
		`c-ca +yes .+\(expired\)\n`, `c-proxy +yes .+\(in 30d\)\n`,
	} {
		assert.Regexp(t, wanted, text.out)
	}
}

func TestStatus_ReportsAPausedControlPlane(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	assert.NotContains(t, f.run(t, "status", "c").out, "Paused:")
	require.Zero(t, f.run(t, "rollout", "pause", "c").code)
	assert.Contains(t, f.run(t, "status", "c").out, "Paused: ")
	result, _ := runJSON[status](t, f, "status", "c")
	assert.True(t, result.Paused)
}

func TestStatus_WritesNothing(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.createSecrets(t)
	machine := f.server(t, "m0", nil)
	versions := func() (versions []string) {
		for _, obj := range []client.Object{f.cluster, f.controlPlane, machine} {
			env.Refresh(t, obj)
			versions = append(versions, obj.GetResourceVersion())
		}
		return versions
	}
	before := versions()
	require.Zero(t, f.run(t, "status", "c").code)
	assert.Equal(t, before, versions())
	list := &clusterv1.MachineList{}
	require.NoError(t, env.Client.List(context.Background(), list, client.InNamespace(f.cluster.Namespace)))
	assert.Len(t, list.Items, 1)
}

func TestStatus_NeedsNoAccessToSecrets(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	groups := []string{clusterv1.GroupVersion.Group, controlplanev1.GroupVersion.Group}
	readOnly := rbacv1.PolicyRule{APIGroups: groups, Resources: []string{"*"}, Verbs: []string{"get", "list"}}
	reader := f.limited(t, readOnly)
	r := reader.run(t, "status", "c")
	assert.Zero(t, r.code, r.err)
	assert.Regexp(t, `c-token +unknown +- +-\n`, r.out)
}

func TestStatus_ReadsTheDatabaseFromTheMembers(t *testing.T) {
	t.Parallel()
	f, servers := newServersFixture(t)
	f.server(t, "s1", nil)
	servers.start(t)
	servers.k3s.SetDatabaseSize(fakek3s.Quota / 4)
	assert.Regexp(t, `etcd leader: +s1-\w+\netcd database: +512 MiB of 2048 MiB \(25%\), 512 MiB in use\n`, f.run(t, "status", "c").out)

	servers.k3s.SetDatabaseSize(fakek3s.Quota)
	result, _ := runJSON[status](t, f, "status", "c")
	assert.Equal(t, fakek3s.MemberName("s1"), result.Etcd.Database.Leader)
	assert.EqualValues(t, fakek3s.Quota, result.Etcd.Database.QuotaBytes)
	assert.Equal(t, []string{"NOSPACE"}, result.Etcd.Database.Alarms)

	require.NoError(t, servers.listener.Close())
	result, r := runJSON[status](t, f, "status", "c")
	assert.Zero(t, r.code)
	assert.Contains(t, result.Etcd.Database.Error, "connection refused")
	assert.Len(t, result.Servers, 1)
}
