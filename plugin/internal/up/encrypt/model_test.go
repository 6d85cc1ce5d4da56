package encrypt

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// The encryption configurations. A server that finds none at its start generates its own key.
const (
	withoutKey = "identity"
	sharedKey  = "shared"
)

// cluster models K3s' handling of the encryption configuration, and an operator that reports a pause. The group "encryption" of
// "make test-real" runs the procedure with the real ones.
type cluster struct {
	t       *testing.T
	api     client.WithWatch
	servers []*server

	// stored is the configuration in the datastore.
	stored string

	// hasClearSecret is true while a Secret is stored in clear text.
	hasClearSecret bool
	refusesUpdates bool
	warnings       []string

	// changes counts the changes. The command is interrupted at number interruptAt, after that change has taken effect.
	changes, interruptAt int
	interrupt            context.CancelFunc
}

type server struct {
	*cluster
	name string

	hasSetting, runsWithSetting bool
	file, stage                 string
	hasAcceptedEnable           bool
	hasClearHistory             bool

	// run counts the starts. starting and encrypting count the observations until K3s has finished that work.
	run, starting, encrypting int
}

var controlPlaneKey = client.ObjectKey{Namespace: "lab", Name: "lab-control-plane"}

func newCluster(t *testing.T, servers int) *cluster {
	c := &cluster{t: t, hasClearSecret: true}
	record, err := (&initialization.Record{Machine: "first", Served: true}).Annotation()
	require.NoError(t, err)
	controlPlane := &controlplanev1.KThreesControlPlane{
		Namespace: controlPlaneKey.Namespace, Name: controlPlaneKey.Name, Annotations: map[string]string{controlplanev1.InitializedAnnotation: record},
	}
	controlPlane.Spec.KThreesConfigSpec.Files = []bootstrapv1.File{{Path: "/etc/own"}}
	controlPlane.Status.Replicas = new(int32(servers))
	objects := []client.Object{
		controlPlane,
		&corev1.Secret{Namespace: "app", Name: "password"},
		&bootstrapv1.KThreesConfig{Namespace: "lab", Name: "worker"},
	}
	for n := range servers {
		s := &server{cluster: c, name: fmt.Sprint("pi", n+1), hasClearHistory: true}
		c.servers = append(c.servers, s)
		labels := map[string]string{clusterv1.MachineControlPlaneNameLabel: controlPlaneKey.Name}
		objects = append(objects, &bootstrapv1.KThreesConfig{Namespace: "lab", Name: s.name, Labels: labels})
	}
	c.api = fake.NewClientBuilder().WithScheme(target.Scheme()).WithObjects(objects...).Build()
	return c
}

func (c *cluster) procedure() *Procedure {
	p := &Procedure{
		Client: interceptor.NewClient(c.api, interceptor.Funcs{Patch: c.patch}), ControlPlane: controlPlaneKey, Await: c.await,
		Warn: func(format string, args ...any) { c.warnings = append(c.warnings, fmt.Sprintf(format, args...)) },
	}
	for _, s := range c.servers {
		p.Servers = append(p.Servers, Server{Host: s, Name: s.name})
	}
	return p
}

// runUntil runs the procedure, and interrupts it at a change of this call. Zero means never.
func (c *cluster) runUntil(change int) error {
	ctx, cancel := context.WithCancel(c.t.Context())
	defer cancel()
	c.changes, c.interruptAt, c.interrupt = 0, change, cancel
	return c.procedure().Run(ctx)
}

// await gives up where the command would wait until its timeout.
func (c *cluster) await(ctx context.Context, state string, attempt func() error) (err error) {
	for range 20 {
		if err = attempt(); err == nil || ctx.Err() != nil {
			return ctx.Err()
		}
		c.reportPause()
	}
	return fmt.Errorf("%s: %w", state, err)
}

func (c *cluster) controlPlane() *controlplanev1.KThreesControlPlane {
	controlPlane := &controlplanev1.KThreesControlPlane{}
	require.NoError(c.t, c.api.Get(c.t.Context(), controlPlaneKey, controlPlane))
	return controlPlane
}

func (c *cluster) edit(edit func(*controlplanev1.KThreesControlPlane)) {
	controlPlane := c.controlPlane()
	edit(controlPlane)
	require.NoError(c.t, c.api.Update(c.t.Context(), controlPlane))
}

func (c *cluster) setCondition(condition string) {
	c.edit(func(controlPlane *controlplanev1.KThreesControlPlane) {
		conditions.Set(controlPlane, metav1.Condition{Type: condition, Status: metav1.ConditionTrue})
	})
}

func (c *cluster) reportPause() {
	if annotations.HasPaused(c.controlPlane()) {
		c.setCondition(clusterv1.PausedCondition)
	}
}

// changed ends each change. It loses the response if the command is interrupted.
func (c *cluster) changed() error {
	if c.changes++; c.changes == c.interruptAt {
		c.interrupt()
		return context.Canceled
	}
	return nil
}

func (c *cluster) patch(ctx context.Context, api client.WithWatch, object client.Object, patch client.Patch, options ...client.PatchOption) error {
	if _, isSecret := object.(*metav1.PartialObjectMetadata); !isSecret {
		if err := api.Patch(ctx, object, patch, options...); err != nil {
			return err
		}
		return c.changed()
	}
	switch {
	case c.refusesUpdates:
		return errors.New("a webhook has denied the request")
	case len(options) > 0:
		return nil
	}
	c.hasClearSecret = slices.ContainsFunc(c.servers, func(s *server) bool { return s.file != sharedKey })
	return c.changed()
}

// disturb checks what must hold before a server is interrupted.
func (s *server) disturb() {
	controlPlane := s.controlPlane()
	isPaused := annotations.HasPaused(controlPlane) && conditions.IsTrue(controlPlane, clusterv1.PausedCondition)
	assert.True(s.t, isPaused, "the control plane is paused before %s is interrupted", s.name)
	for _, other := range s.servers {
		assert.Zero(s.t, other.starting, "%s is starting while %s is interrupted", other.name, s.name)
		assert.Zero(s.t, other.encrypting, "%s is encrypting while %s is interrupted", other.name, s.name)
	}
}

func (s *server) State(context.Context) (hostops.EncryptionState, error) {
	state := hostops.EncryptionState{
		Version: "v1.36.7+k3s1", HasCurl: true, Checksum: s.file, HasKey: s.file == sharedKey, Run: fmt.Sprint(s.run), IsReady: s.starting == 0,
	}
	if state.IsReady {
		state.Stage = s.stage
	}
	s.starting = max(0, s.starting-1)
	if s.encrypting == 1 {
		s.stage = "reencrypt_finished"
	}
	s.encrypting = max(0, s.encrypting-1)
	return state, nil
}

func (s *server) StoreConfiguration(context.Context) error {
	if s.hasAcceptedEnable || s.runsWithSetting {
		return errors.New("EOF")
	}
	s.hasAcceptedEnable = true
	s.file, s.stored = withoutKey, withoutKey
	return s.changed()
}

func (s *server) AddSetting(context.Context) error {
	s.hasSetting = true
	return s.changed()
}

func (s *server) Restart(_ context.Context, run string) error {
	if run != fmt.Sprint(s.run) {
		return nil
	}
	s.disturb()
	s.run++
	s.starting = 2
	s.hasAcceptedEnable = false
	s.runsWithSetting = s.hasSetting
	if s.hasSetting {
		require.NotEmpty(s.t, s.stored, "%s generates its own key", s.name)
		s.file = s.stored
		s.stage = map[string]string{withoutKey: "start", sharedKey: "reencrypt_finished"}[s.stored]
	}
	return s.changed()
}

func (s *server) CreateKey(context.Context) error {
	require.Equal(s.t, withoutKey, s.stored, "a second key is created")
	for _, other := range s.servers {
		require.True(s.t, other.runsWithSetting, "%s lacks the setting when the key is created", other.name)
	}
	s.file, s.stored, s.stage = sharedKey, sharedKey, stageEncrypting
	s.hasClearSecret = len(s.servers) > 1 // The other servers keep writing in clear text.
	s.encrypting = 2
	if err := s.changed(); err != nil {
		return err
	}
	s.encrypting, s.stage = 0, "reencrypt_finished"
	return nil
}

func (s *server) PurgeHistory(context.Context) error {
	s.disturb()
	s.hasClearHistory = s.hasClearSecret
	return s.changed()
}

func (s *server) HasPrivateKeys(context.Context) (bool, error) { return s.hasClearHistory, nil }
