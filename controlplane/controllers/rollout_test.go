package controllers

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

type jsonValue = apiextensionsv1.JSON

func TestOutdatedReasons_NameEachDifference(t *testing.T) {
	cases := []struct {
		name   string
		change func(*scope)
		want   string
	}{
		{name: "up to date"},
		{name: "a different build of the same version", change: func(s *scope) { s.ControlPlane.Spec.Version = "v1.36.3+k3s2" }, want: "v1.36.3+k3s2 required"},
		{name: "configuration", change: func(s *scope) {
			s.ControlPlane.Spec.KThreesConfigSpec.PreK3sCommands = []string{"true"}
		}, want: "KThreesConfig"},
		{name: "infrastructure template", change: func(s *scope) {
			infra := &unstructured.Unstructured{Object: map[string]any{}}
			infra.SetAnnotations(map[string]string{
				clusterv1.TemplateClonedFromNameAnnotation:      "old",
				clusterv1.TemplateClonedFromGroupKindAnnotation: "SandboxMachineTemplate.infrastructure.cluster.x-k8s.io",
			})
			s.InfraMachines["m0"] = infra
		}, want: "SandboxMachineTemplate"},
		{name: "rollout.after has passed", change: func(s *scope) {
			s.ControlPlane.Spec.Rollout.After = metav1.NewTime(s.now.Add(-time.Minute))
			s.Machines["m0"].CreationTimestamp = metav1.NewTime(s.now.Add(-time.Hour))
		}, want: "spec.rollout.after"},
		{name: "rollout.after is in the future", change: func(s *scope) {
			s.ControlPlane.Spec.Rollout.After = metav1.NewTime(s.now.Add(time.Minute))
			s.Machines["m0"].CreationTimestamp = metav1.NewTime(s.now.Add(-time.Hour))
		}},
		{name: "created after rollout.after", change: func(s *scope) {
			s.ControlPlane.Spec.Rollout.After = metav1.NewTime(s.now.Add(-time.Hour))
			s.Machines["m0"].CreationTimestamp = metav1.NewTime(s.now.Add(-time.Minute))
		}},
		{name: "certificates expire soon", change: func(s *scope) {
			s.ControlPlane.Spec.Rollout.Before.CertificatesExpiryDays = 30
			s.Machines["m0"].Status.CertificatesExpiryDate = metav1.NewTime(s.now.AddDate(0, 0, 29))
		}, want: "certificates expire"},
		{name: "certificates expire later", change: func(s *scope) {
			s.ControlPlane.Spec.Rollout.Before.CertificatesExpiryDays = 30
			s.Machines["m0"].Status.CertificatesExpiryDate = metav1.NewTime(s.now.AddDate(0, 0, 31))
		}},
		{name: "the server has the previous CAs", change: func(s *scope) {
			setAnnotation(s, controlplanev1.InitializedAnnotation, `{"served":true,"formerCAs":["m0"]}`)
		}, want: "CAs were rotated"},
		{name: "metadata is ignored", change: func(s *scope) {
			s.ControlPlane.Spec.MachineTemplate.ObjectMeta.Labels = map[string]string{"a": "b"}
		}},
		{name: "a missing KThreesConfig is ignored", change: func(s *scope) { delete(s.Configs, "m0") }},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(1)
			if tc.change != nil {
				tc.change(s)
			}
			reasons := s.outdatedReasons(s.Machines["m0"])
			if tc.want == "" {
				assert.Empty(t, reasons)
				return
			}
			require.Len(t, reasons, 1)
			assert.Contains(t, reasons[0], tc.want)
		})
	}
}

// Deleting an object that belongs to a running server must not cause the server to be replaced.
func TestDecide_KeepsServerWhoseObjectsWereDeleted(t *testing.T) {
	for name, change := range map[string]func(*scope){
		"the KThreesConfig":          func(s *scope) { delete(s.Configs, "m1") },
		"the infrastructure machine": func(s *scope) { delete(s.InfraMachines, "m1") },
		"the Node":                   func(s *scope) { delete(s.workload.Nodes, "m1") },
	} {
		for _, replicas := range []int32{3, 5} {
			t.Run(fmt.Sprintf("%s, of %d", name, replicas), func(t *testing.T) {
				s := testScope(3)
				s.ControlPlane.Spec.Replicas = new(replicas)
				for name := range s.Machines {
					s.InfraMachines[name] = &unstructured.Unstructured{Object: map[string]any{}}
				}
				change(s)
				p := decide(s)
				assert.Nil(t, p.delete)
				assert.Nil(t, p.remove)
				assert.Nil(t, p.remediate)
				assert.Nil(t, p.placeholder)
				assert.Empty(t, s.outdated())
				switch {
				case replicas == 3:
					assert.Nil(t, p.create)
				case name == "the Node":
					assert.Nil(t, p.create, "no member is added while the health of another member is unknown")
					assert.Contains(t, waitMessages(p), "m1")
				default:
					assert.NotNil(t, p.create, "the cluster still scales up")
				}
			})
		}
	}
}

func TestDecide_RequeuesForTheNextScheduledRollout(t *testing.T) {
	cases := []struct {
		name   string
		change func(*scope)
		want   time.Duration
	}{
		{name: "no rollout is scheduled"},
		{name: "rollout.after", want: time.Hour + time.Second, change: func(s *scope) {
			s.ControlPlane.Spec.Rollout.After = metav1.NewTime(s.now.Add(time.Hour))
		}},
		{name: "rollout.after has passed", change: func(s *scope) {
			s.ControlPlane.Spec.Rollout.After = metav1.NewTime(s.now.Add(-time.Hour))
			for _, machine := range s.Machines {
				machine.CreationTimestamp = metav1.NewTime(s.now)
			}
		}},
		{name: "the earliest certificate expiry", want: 24*time.Hour + time.Second, change: func(s *scope) {
			s.ControlPlane.Spec.Rollout.Before.CertificatesExpiryDays = 30
			s.Machines["m0"].Status.CertificatesExpiryDate = metav1.NewTime(s.now.AddDate(0, 0, 300))
			s.Machines["m1"].Status.CertificatesExpiryDate = metav1.NewTime(s.now.AddDate(0, 0, 31))
		}},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(3)
			if tc.change != nil {
				tc.change(s)
			}
			assert.Equal(t, tc.want, decide(s).requeueAfter)
		})
	}
}
