package controllers

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/snapshots"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
)

func (f *fixture) firstConfig(t *testing.T) *bootstrapv1.KThreesConfig {
	t.Helper()
	machines, config := f.listMachines(t), &bootstrapv1.KThreesConfig{}
	require.Len(t, machines, 1)
	require.NoError(t, env.Client.Get(t.Context(), client.ObjectKeyFromObject(&machines[0]), config))
	return config
}

func TestReconcile_EncryptsANewClusterAndKeepsTheChoice(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 3)
	config := f.firstConfig(t)
	assert.Equal(t, new(true), config.Spec.ServerConfig.SecretsEncryption)
	assert.Nil(t, f.controlPlane.Spec.KThreesConfigSpec.ServerConfig.SecretsEncryption, "the spec belongs to the user")
	assert.Equal(t, new(true), f.controlPlane.Status.SecretsEncryption)
	recorded := f.controlPlane.Annotations[controlplanev1.SecretsEncryptionAnnotation]
	require.Contains(t, recorded, `"enabled":true`)

	// As kubectl replace does.
	f.controlPlane.Annotations = nil
	require.NoError(t, env.Client.Update(t.Context(), f.controlPlane))
	f.run(t, 1)
	for _, field := range []*bool{new(true), nil} {
		f.changeSettings(t, func(c *bootstrapv1.ServerConfig) { c.SecretsEncryption = field })
		f.run(t, 2)
		assert.Equal(t, recorded, f.controlPlane.Annotations[controlplanev1.SecretsEncryptionAnnotation])
		assert.True(t, conditions.IsTrue(f.controlPlane, controlplanev1.SpecValidCondition))
		assert.True(t, conditions.IsTrue(&f.listMachines(t)[0], controlplanev1.MachineUpToDateCondition))
		assert.Equal(t, config.UID, f.firstConfig(t).UID)
	}
}

func TestReconcile_EncryptsAnExternalDatastoreOnlyWithANewToken(t *testing.T) {
	t.Parallel()
	restored := func(secret *corev1.Secret) {
		secret.Labels = map[string]string{controlplanev1.ManagedLabel: ""}
		secret.Annotations = map[string]string{controlplanev1.TokenGeneratedForAnnotation: "previous-uid"}
	}
	for name, tc := range map[string]struct {
		embedded bool
		token    func(*corev1.Secret)
		field    *bool
		want     *bool
		warns    bool
	}{
		"generated token":          {want: new(true)},
		"supplied token":           {token: func(*corev1.Secret) {}, warns: true},
		"restored token":           {token: restored, warns: true},
		"supplied token and true":  {token: restored, field: new(true), want: new(true)},
		"supplied token and false": {token: restored, field: new(false), want: new(false)},
		"embedded etcd":            {embedded: true, token: restored, want: new(true)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t, func(cp *controlplanev1.KThreesControlPlane) {
				cp.Spec.KThreesConfigSpec.ServerConfig.SecretsEncryption = tc.field
				if !tc.embedded {
					cp.Spec.KThreesConfigSpec.ServerConfig.Datastore.Endpoint = "postgres://db.invalid/k3s"
				}
			})
			if tc.token != nil {
				secret := envtest.Secret(f.cluster, token.SecretName(f.cluster.Name), map[string]string{"value": "0123456789abcdef0123456789abcdef"})
				tc.token(secret)
				env.Create(t, secret)
			}
			f.run(t, 3)
			assert.Equal(t, tc.want, f.firstConfig(t).Spec.ServerConfig.SecretsEncryption)
			assert.Equal(t, tc.want, f.controlPlane.Status.SecretsEncryption)
			assert.Equal(t, tc.warns, conditions.IsFalse(f.controlPlane, controlplanev1.SpecValidCondition))
			if tc.warns {
				assert.Contains(t, conditions.GetMessage(f.controlPlane, controlplanev1.SpecValidCondition), "Secrets are not encrypted")
			}
		})
	}
}

func recordEncryption(s *scope, record encryption.Record) {
	setAnnotation(s, controlplanev1.SecretsEncryptionAnnotation, record.Annotation())
}

func setEncryption(s *scope, value bool) {
	s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.SecretsEncryption = &value
}

func encryptServers(s *scope) {
	for _, config := range s.Configs {
		config.Spec.ServerConfig.SecretsEncryption = new(true)
	}
}

func TestEncryption_ExistingClustersKeepTheirSetting(t *testing.T) {
	earlier := testTime.Add(-time.Hour)
	on, off := encryption.NewRecord(true, earlier), encryption.NewRecord(false, earlier)
	nowOn, nowOff := encryption.NewRecord(true, testTime), encryption.NewRecord(false, testTime)
	assumed, later := nowOff, nowOn
	assumed.Assumed, later.EnabledLater = true, true
	initialized := func(s *scope, record string) { setAnnotation(s, controlplanev1.InitializedAnnotation, record) }
	const served, abandoned = `{"served":true,"clusterUID":"uid"}`, `{"machine":"gone","abandoned":true}`
	dropIn := func(s *scope, file bootstrapv1.File) {
		file.Path = k3s.DropInDir + "/a.yaml"
		s.ControlPlane.Spec.KThreesConfigSpec.Files = []bootstrapv1.File{file}
		for _, config := range s.Configs {
			config.Spec.Files = []bootstrapv1.File{file}
		}
	}
	for name, tc := range map[string]struct {
		servers int
		change  func(*scope)
		want    encryption.Record
		invalid bool
	}{
		"new":                           {0, func(*scope) {}, nowOn, false},
		"new, with false":               {0, func(s *scope) { setEncryption(s, false) }, nowOff, false},
		"new, off in a drop-in":         {0, func(s *scope) { dropIn(s, bootstrapv1.File{Content: "secrets-encryption: false"}) }, nowOff, false},
		"created by a release":          {3, func(*scope) {}, nowOff, false},
		"encrypted by a release":        {3, encryptServers, nowOn, false},
		"taken over":                    {3, func(s *scope) { initialized(s, ""); loseStatus(s) }, nowOff, false},
		"booting under a release":       {1, func(s *scope) { initialized(s, `{"machine":"m0"}`); neverJoined(s, "m0"); loseAPI(s) }, nowOff, false},
		"abandoned by a release":        {0, func(s *scope) { initialized(s, abandoned) }, nowOff, false},
		"lost under a release":          {0, func(s *scope) { initialized(s, served); requestRestore(s, testTime) }, nowOff, false},
		"lost, with a record":           {0, func(s *scope) { initialized(s, served); recordEncryption(s, on) }, on, false},
		"restored without records":      {0, func(s *scope) { requestRestore(s, testTime) }, assumed, false},
		"restored with true":            {0, func(s *scope) { requestRestore(s, testTime); setEncryption(s, true) }, nowOn, false},
		"encrypted while it ran":        {3, func(s *scope) { recordEncryption(s, off); encryptServers(s); setEncryption(s, true) }, later, false},
		"record of a different cluster": {3, func(s *scope) { recordEncryption(s, on) }, nowOff, false},
		"missing drop-in": {3, func(s *scope) {
			recordEncryption(s, on)
			dropIn(s, bootstrapv1.File{ContentFrom: bootstrapv1.FileSource{Secret: bootstrapv1.SecretFileSource{Name: "gone", Key: "file"}}})
		}, on, false},
		"true beside unencrypted servers": {3, func(s *scope) { recordEncryption(s, off); setEncryption(s, true) }, off, true},
		"profile beside unencrypted servers": {3, func(s *scope) {
			recordEncryption(s, off)
			s.ControlPlane.Spec.KThreesConfigSpec.Profile = bootstrapv1.ProfileCIS
		}, off, true},
		"false beside encrypted servers": {3, func(s *scope) { recordEncryption(s, on); encryptServers(s); setEncryption(s, false) }, on, true},
		"true with an unencrypted datastore": {0, func(s *scope) {
			useDatabase(s)
			initialized(s, served)
			recordEncryption(s, off)
			setEncryption(s, true)
		}, off, true},
		"true after a first server has written to a datastore": {0, func(s *scope) {
			useDatabase(s)
			initialized(s, abandoned)
			recordEncryption(s, off)
			setEncryption(s, true)
		}, off, true},
		"true corrects an assumption": {0, func(s *scope) {
			useDatabase(s)
			initialized(s, abandoned)
			recordEncryption(s, assumed)
			setEncryption(s, true)
		}, nowOn, false},
		"a token that was supplied after the choice": {0, func(s *scope) {
			useDatabase(s)
			initialized(s, abandoned)
			recordEncryption(s, on)
			s.tokenSupplied = true
		}, assumed, false},
		"true before etcd has data": {0, func(s *scope) { initialized(s, abandoned); recordEncryption(s, off); setEncryption(s, true) }, nowOn, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := testScope(tc.servers)
			tc.change(s)
			record, _ := s.encryption()
			assert.JSONEq(t, tc.want.Annotation(), record.Annotation())
			valid := specValidCondition(s, nil)
			assert.Equal(t, tc.invalid, valid.Reason == controlplanev1.SpecInvalidReason, valid.Message)
			for _, machine := range s.Machines {
				assert.Equal(t, tc.invalid, s.isOutdated(machine))
			}
		})
	}
}

func TestNewUpdate_KeepsTheDefaultEncryption(t *testing.T) {
	s := testScope(1)
	encryptServers(s)
	s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdExposeMetrics = new(true)
	assert.Equal(t, new(true), s.newUpdate(s.Machines["m0"]).Settings.ServerConfig.SecretsEncryption)
}

func TestDecide_RestoresOnlyASnapshotWithTheServersEncryption(t *testing.T) {
	since := testTime.Add(-time.Hour)
	older, newer := fmt.Sprint("/on-demand-m0-", since.Unix()-1, ".zip"), fmt.Sprint("/on-demand-m0-", since.Unix())
	for name, tc := range map[string]struct {
		snapshot     string
		enabledLater bool
		field        *bool
		refused      bool
	}{
		"older":                        {older, true, nil, true},
		"older, with true":             {older, true, new(true), true},
		"older, with false":            {older, true, new(false), false},
		"newer":                        {newer, true, nil, false},
		"newer, with false":            {newer, true, new(false), true},
		"unknown age":                  {"/snapshot", true, nil, false},
		"older than only the record":   {older, false, nil, false},
		"older than the record, false": {older, false, new(false), false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newLostCluster(3)
			encryptServers(s)
			recordEncryption(s, encryption.Record{Enabled: true, Since: metav1.NewTime(since), EnabledLater: tc.enabledLater})
			s.ControlPlane.Spec.Restore.Snapshot = tc.snapshot
			s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.SecretsEncryption = tc.field
			conditions.Set(s.ControlPlane, specValidCondition(s, nil))
			p := decide(s)
			if tc.refused {
				assert.Nil(t, p.record)
				assert.Empty(t, p.discard)
				assert.Equal(t, snapshots.IncompatibleReason, snapshotFitsEncryption(s).Reason)
				return
			}
			require.NotNil(t, p.record)
			setRecord(t, s, p.record)
			assert.NotNil(t, decide(s).create)
		})
	}
}

func TestDecide_StartsNoRolloutWithTheEncryptionOfARejectedRestore(t *testing.T) {
	s := testScope(3)
	encryptServers(s)
	recordEncryption(s, encryption.NewRecord(true, testTime))
	setEncryption(s, false)
	requestRestore(s, testTime)
	s.restore.EndpointResponds = true
	conditions.Set(s.ControlPlane, specValidCondition(s, nil))
	p := decide(s)
	assert.Nil(t, p.create)
	assert.Nil(t, p.delete)
}

func TestDecide_RestoresAnEncryptedSnapshotAfterAnUnencryptedOne(t *testing.T) {
	s := newLostCluster(3)
	recordEncryption(s, encryption.NewRecord(false, testTime))
	s.ControlPlane.Spec.Restore.Snapshot = fmt.Sprint("/on-demand-m0-", testTime.Unix()-1)
	setEncryption(s, true)
	conditions.Set(s.ControlPlane, specValidCondition(s, nil))
	require.NotNil(t, decide(s).record)
	assert.True(t, decide(s).record.Restores())
}

func TestEncryption_FollowsTheRestoredServerOnceItServes(t *testing.T) {
	s := newLostCluster(3)
	encryptServers(s)
	recordEncryption(s, encryption.NewRecord(true, testTime))
	setEncryption(s, false)
	started := decide(s).record
	setRecord(t, s, started)
	addServer(s, started.Machine)
	record, _ := s.encryption()
	assert.True(t, record.Enabled, "the previous servers may come back")

	started.Served = true
	setRecord(t, s, started)
	record, _ = s.encryption()
	assert.False(t, record.Enabled)
}
