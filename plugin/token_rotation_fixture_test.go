package plugin_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/token"
)

// ago returns a past time in whole seconds.
func ago(d time.Duration) metav1.Time {
	return metav1.NewTime(time.Now().Add(-d).Truncate(time.Second))
}

// newRotatableFixture returns a cluster whose tokens are 40 days old.
func newRotatableFixture(t *testing.T) *fixture {
	t.Helper()
	return newRotatableFixtureWith(t, func(*servers) {})
}

// newRotatableFixtureWith is newRotatableFixture with a change to the servers before they start.
func newRotatableFixtureWith(t *testing.T, change func(*servers)) *fixture {
	t.Helper()
	f, s := newServersFixture(t)
	change(s)
	s.start(t)
	f.changeTokenStatus(t, func(s *controlplanev1.TokenStatus) { s.CreatedAt = ago(40 * 24 * time.Hour) })
	return f
}

// changeTokenStatus changes status.token, and marks the current spec as observed.
func (f *fixture) changeTokenStatus(t *testing.T, mutate func(*controlplanev1.TokenStatus)) {
	t.Helper()
	f.rotationRequest(t)
	before := f.controlPlane.DeepCopy()
	mutate(&f.controlPlane.Status.Token)
	f.controlPlane.Status.ObservedGeneration = f.controlPlane.Generation
	require.NoError(t, env.Client.Status().Patch(context.Background(), f.controlPlane, client.MergeFrom(before)))
}

// reportRotation reports a phase for the request in the spec.
func (f *fixture) reportRotation(t *testing.T, phase controlplanev1.TokenRotationPhase, message string) {
	t.Helper()
	f.changeTokenStatus(t, func(s *controlplanev1.TokenStatus) {
		s.Rotation = controlplanev1.TokenRotationStatus{RequestedAt: f.controlPlane.Spec.Rollout.RotateTokensAfter, Phase: phase, Message: message}
		if phase == controlplanev1.TokenRotationCompleted {
			s.CreatedAt = s.Rotation.RequestedAt
		}
	})
}

// rotationRequest reads the control plane again and returns spec.rollout.rotateTokensAfter.
func (f *fixture) rotationRequest(t *testing.T) time.Time {
	t.Helper()
	current := &controlplanev1.KThreesControlPlane{}
	require.NoError(t, env.Client.Get(context.Background(), client.ObjectKeyFromObject(f.controlPlane), current))
	f.controlPlane = current
	return current.Spec.Rollout.RotateTokensAfter.Time
}

func (f *fixture) changeControlPlane(t *testing.T, mutate func(*controlplanev1.KThreesControlPlane)) {
	t.Helper()
	f.rotationRequest(t)
	before := f.controlPlane.DeepCopy()
	mutate(f.controlPlane)
	require.NoError(t, env.Client.Patch(context.Background(), f.controlPlane, client.MergeFrom(before)))
}

func (f *fixture) requestRotation(t *testing.T, at metav1.Time) {
	t.Helper()
	f.changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) { cp.Spec.Rollout.RotateTokensAfter = at })
}

// applySpec applies spec fields of the control plane as the given field manager.
func (f *fixture) applySpec(t *testing.T, manager, apiVersion string, spec map[string]any) {
	t.Helper()
	object := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
	object.SetAPIVersion(controlplanev1.GroupVersion.Group + "/" + apiVersion)
	object.SetKind(controlplanev1.KThreesControlPlaneKind)
	object.SetNamespace(f.controlPlane.Namespace)
	object.SetName(f.controlPlane.Name)
	applied := client.ApplyConfigurationFromUnstructured(object)
	require.NoError(t, env.Client.Apply(context.Background(), applied, client.FieldOwner(manager), client.ForceOwnership))
}

func (f *fixture) keeper() clustersecret.Keeper {
	return clustersecret.Keeper{Client: env.Client, APIReader: env.Client, Cluster: f.cluster, ControlPlane: f.controlPlane, Now: time.Now()}
}

func (f *fixture) tokenSecret(t *testing.T) *token.Secret {
	t.Helper()
	secret, err := token.ReadSecret(context.Background(), env.Client, client.ObjectKeyFromObject(f.cluster))
	require.NoError(t, err)
	return secret
}

// prepareTokens generates the next tokens with the operator's code, and returns them.
func (f *fixture) prepareTokens(t *testing.T) *token.Token {
	t.Helper()
	secret := f.tokenSecret(t)
	assert.NoError(t, token.KeepForSnapshots(context.Background(), f.keeper(), secret.Current))
	assert.NoError(t, secret.Prepare(context.Background(), f.keeper()))
	return secret.Next
}

// settleTokens ends a rotation with the operator's code, so that the Secret holds only the given tokens.
func (f *fixture) settleTokens(t *testing.T, current *token.Token) {
	t.Helper()
	require.NoError(t, f.tokenSecret(t).Set(context.Background(), f.keeper(), current, nil))
	require.NoError(t, token.KeepForSnapshots(context.Background(), f.keeper(), current))
}

func (f *fixture) recordRotation(t *testing.T, record string) {
	t.Helper()
	f.changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) {
		metav1.SetMetaDataAnnotation(&cp.ObjectMeta, controlplanev1.TokenRotationAnnotation, record)
	})
}
