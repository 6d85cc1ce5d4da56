package controllers

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/hostpool"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// newRollout returns three outdated servers, of which m0 is deleted first.
func newRollout(maxSurge int32) *scope {
	s := testScope(3)
	s.ControlPlane.Spec.Version = newVersion
	s.ControlPlane.Spec.Rollout.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(maxSurge))
	return s
}

func encryptDatastore(s *scope, tokens ...string) {
	result := etcdprobe.Result{State: etcdprobe.Healthy}
	for _, token := range tokens {
		result.TokenHashes = append(result.TokenHashes, k3s.TokenHash(token))
	}
	s.probes = etcdprobe.Results{memberOf("m0"): result}
}

// onHosts gives the Machine mN the host hN.
func onHosts(s *scope) *scope {
	s.hosts = &hostpool.Pool{Name: "pool", Now: s.now}
	for i := range len(s.Machines) {
		name := fmt.Sprint("h", i)
		s.InfraMachines[fmt.Sprint("m", i)] = sshMachine(name)
		addHost(s, name, infrav1.HostClaimed)
	}
	return s
}

func addHost(s *scope, name string, state infrav1.HostState) {
	s.hosts.Hosts = append(s.hosts.Hosts, infrav1.KThreesSSHHost{
		Name: name, Annotations: map[string]string{},
		Spec: infrav1.KThreesSSHHostSpec{Pool: "pool"}, Status: infrav1.KThreesSSHHostStatus{State: state},
	})
}

func failLogin(host *infrav1.KThreesSSHHost) {
	conditions.Set(host, condition(clusterv1.ReadyCondition, metav1.ConditionFalse, infrav1.LoginFailedReason, "The key was refused"))
}

// logIn responds to the plan's requests as the provider does after a successful login, and returns the names of the hosts.
func logIn(s *scope) (names []string) {
	for _, host := range decide(s).logins {
		host.Annotations[infrav1.CheckAnnotation] = s.now.Format(time.RFC3339)
		host.Annotations[infrav1.CheckedAnnotation] = s.now.Format(time.RFC3339)
		names = append(names, host.Name)
	}
	return names
}

func TestDecide_ContinuesARolloutOnlyIfTheTokenOpensTheDatastore(t *testing.T) {
	surged := func() *scope {
		s := newRollout(1)
		addServer(s, "new").Spec.Version = newVersion
		return s
	}
	for name, newScope := range map[string]func() *scope{
		"maxSurge 0": func() *scope { return newRollout(0) }, "maxSurge 1": func() *scope { return newRollout(1) }, "after the surge": surged,
	} {
		for _, tokens := range [][]string{nil, {"secret"}, {"rotated", "secret"}} {
			s := newScope()
			encryptDatastore(s, tokens...)
			assert.NotZero(t, decide(s).machineChange, "%s, %v", name, tokens)
		}
		s := newScope()
		encryptDatastore(s, "rotated")
		assert.Zero(t, decide(s).machineChange, name)
		assert.Equal(t, controlplanev1.TokenDriftedReason, s.credentialsReport().TokenCondition().Reason)
	}
}

func TestDecide_ReplacesNoServerWhileASecretOfItsSuccessorIsMissing(t *testing.T) {
	for name, newScope := range map[string]func() *scope{
		"maxSurge 0": func() *scope { return newRollout(0) },
		"maxSurge 1": func() *scope { return newRollout(1) },
		"a remediation": func() *scope {
			s := testScope(3)
			markUnhealthy(s, "m1")
			return s
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScope()
			spec := bootstrapv1.KThreesConfigSpec{Files: []bootstrapv1.File{{
				Path: "/etc/site.conf", ContentFrom: bootstrapv1.FileSource{Secret: bootstrapv1.SecretFileSource{Name: "site", Key: "conf"}},
			}}}
			s.ControlPlane.Spec.KThreesConfigSpec = spec
			for _, config := range s.Configs {
				config.Spec = spec
			}
			api := fake.NewClientBuilder().Build()
			r := &Reconciler{APIReader: api}
			r.readRendering(t.Context(), s)
			p := decide(s)
			assert.Zero(t, p.machineChange)
			assert.Contains(t, rollingOutCondition(s, &p).Message+remediatingCondition(s, &p).Message, "Secret site")
			assert.Positive(t, p.requeueAfter)

			secret := &corev1.Secret{Namespace: "ns", Name: "site", Data: map[string][]byte{"conf": []byte("a")}}
			require.NoError(t, api.Create(t.Context(), secret))
			r.readRendering(t.Context(), s)
			assert.NotZero(t, decide(s).machineChange)
		})
	}
}

func TestDecide_RemediatesAndDeletesWithoutASuccessor(t *testing.T) {
	newScope := func() *scope {
		s := onHosts(testScope(3))
		encryptDatastore(s, "rotated")
		failLogin(&s.hosts.Hosts[1])
		s.dataSize.joining = "too large"
		return s
	}
	s := newScope()
	markUnhealthy(s, "m1")
	assert.NotNil(t, decide(s).remediate)

	s = newScope()
	markDeleting(s, "m1")
	assert.NotNil(t, decide(s).remove)

	s = newScope()
	*s.ControlPlane.Spec.Replicas = 1
	assert.NotNil(t, decide(s).delete)
}

func TestDecide_DeletesAServerOnlyIfItsSuccessorGetsAHost(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*scope)
		// login is the host that is checked, or empty if the rollout is blocked with the message.
		login, message string
	}{
		"its own host":   {change: func(*scope) {}, login: "h0"},
		"a failed login": {change: func(s *scope) { failLogin(&s.hosts.Hosts[0]) }, message: "Host h0: The key was refused"},
		"a deleted host": {change: func(s *scope) { s.hosts.Hosts[0].DeletionTimestamp = new(metav1.Now()) }, message: "h0 is being deleted"},
		"a missing host": {change: func(s *scope) { s.hosts.Hosts = s.hosts.Hosts[1:] }, message: "h0 does not exist"},
		"a paused host":  {change: func(s *scope) { s.hosts.Hosts[0].Annotations[clusterv1.PausedAnnotation] = "" }, message: "h0 is paused"},
		"a new pool":     {change: func(s *scope) { s.hosts.Name = "empty" }, message: "Pool empty has no usable host"},
		"a free host": {login: "free", change: func(s *scope) {
			failLogin(&s.hosts.Hosts[0])
			addHost(s, "free", infrav1.HostAvailable)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := onHosts(newRollout(0))
			tc.change(s)
			require.Nil(t, decide(s).delete)
			if tc.login == "" {
				assert.Contains(t, waitMessages(decide(s)), tc.message)
				assert.Empty(t, logIn(s))
				setNode(s, "m0", corev1.NodeReady, corev1.ConditionUnknown)
			} else {
				assert.Equal(t, []string{tc.login}, logIn(s))
			}
			assert.Equal(t, s.Machines["m0"], decide(s).delete)
		})
	}
}

func TestDecide_WaitsForALoginOnlyBriefly(t *testing.T) {
	for age, want := range map[time.Duration]struct{ deletes, requests bool }{
		time.Second: {}, time.Minute: {deletes: true}, time.Hour: {requests: true}, -time.Hour: {requests: true},
	} {
		s := onHosts(newRollout(0))
		s.hosts.Hosts[0].Annotations[infrav1.CheckAnnotation] = s.now.Add(-age).Format(time.RFC3339)
		p := decide(s)
		assert.Equal(t, want.deletes, p.delete != nil, age)
		assert.Equal(t, want.requests, len(p.logins) > 0, age)
	}

	s := onHosts(newRollout(0))
	s.Template = nil
	assert.Empty(t, decide(s).logins, "a blocked rollout must not keep connecting to a host")
}

func TestDecide_RollsBackOnlyIfTheRestoredServerCanBeCreated(t *testing.T) {
	s := onHosts(newDiscardingCluster())
	encryptDatastore(s, "rotated")
	require.Empty(t, decide(s).discard)
	assert.ElementsMatch(t, []string{"h0", "h1", "h2"}, logIn(s))
	assert.Len(t, decide(s).discard, 3, "a restore needs only the snapshot's token")

	for name, change := range map[string]func(*scope){
		"a server that would keep running": func(s *scope) { failLogin(&s.hosts.Hosts[2]) },
		"no host in the pool":              func(s *scope) { s.hosts.Name = "empty" },
		"too much data":                    func(s *scope) { s.dataSize.restored = "too large" },
	} {
		s := onHosts(newDiscardingCluster())
		logIn(s)
		change(s)
		p := decide(s)
		assert.Empty(t, p.discard, name)
		require.NotNil(t, p.record, name)
		assert.Equal(t, initialization.RestoreRefused, p.record.Restore.Result, name)
	}
}

func TestSpecValid_WarnsOfDataThatExceedsTheLimitOfTheCloud(t *testing.T) {
	s := newRollout(0)
	s.Template = &unstructured.Unstructured{Object: map[string]any{"kind": "HCloudMachineTemplate"}}
	// A placeholder keeps a file from being compressed.
	s.ControlPlane.Spec.KThreesConfigSpec.Files = []bootstrapv1.File{{Path: "/f", Content: fmt.Sprintf("PROVIDER_ID%32768s", "")}}
	(&Reconciler{}).readDataSize(t.Context(), s)
	c := specValidCondition(s, nil)
	assert.Equal(t, controlplanev1.SettingsIgnoredReason, c.Reason, "health checks treat every other reason as a failure")
	assert.Contains(t, c.Message, "Hetzner Cloud")
	assert.Nil(t, decide(s).delete)
}

func TestDecide_KeepsAServerWhoseHostCannotRunTheNewVersion(t *testing.T) {
	for _, needsCgroupV2 := range []bool{true, false} {
		s := onHosts(newRollout(0))
		s.hosts.NeedsCgroupV2 = needsCgroupV2
		conditions.Set(&s.hosts.Hosts[0], condition(infrav1.CgroupV2Condition, metav1.ConditionFalse, "CgroupV1", ""))
		require.NotEmpty(t, logIn(s), "the host may have been rebooted since its last login")
		p := decide(s)
		if assert.Equal(t, needsCgroupV2, p.delete == nil, waitMessages(p)) && needsCgroupV2 {
			assert.Contains(t, waitMessages(p), "Host h0 has cgroup v1")
		}
	}
}

// After a move, the status is empty, so the spec is validated again. The webhook of KThreesConfigs may not respond yet.
func TestDecide_ReplacesNoServerIfAFailedDryRunSkipsTheRendering(t *testing.T) {
	s := newRollout(0)
	spec := bootstrapv1.KThreesConfigSpec{Files: []bootstrapv1.File{{
		Path: "/etc/site.conf", ContentFrom: bootstrapv1.FileSource{Secret: bootstrapv1.SecretFileSource{Name: "site", Key: "conf"}},
	}}}
	s.ControlPlane.Spec.KThreesConfigSpec = spec
	for _, config := range s.Configs {
		config.Spec = spec
	}
	s.ControlPlane.Status.Conditions = nil
	down := apierrors.NewInternalError(errors.New("failed calling webhook"))
	api := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
		Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error { return down },
		Apply: func(context.Context, client.WithWatch, runtime.ApplyConfiguration, ...client.ApplyOption) error {
			return down
		},
	}).Build()
	r := &Reconciler{Client: api, APIReader: api, Recorder: &events.FakeRecorder{}}
	require.ErrorIs(t, r.checkSpec(t.Context(), s), down)
	// [Reconciler.run] continues after that error.
	assert.False(t, decide(s).delete != nil, "a server is deleted although Secret site is missing")
}
