package outdated

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestCompare_ClassifiesEveryReason(t *testing.T) {
	now := time.Date(2026, time.December, 1, 0, 0, 0, 0, time.UTC)
	type spec = controlplanev1.KThreesControlPlaneSpec
	restart := func(field string) rendered.Difference { return rendered.Difference{Restart: []string{field}} }
	replace := func(field string) rendered.Difference { return rendered.Difference{Replace: []string{field}} }
	expires := func(days int, sp *spec, s *Server) {
		sp.Rollout.Before.CertificatesExpiryDays, s.Machine.Status.CertificatesExpiryDate = 200, metav1.NewTime(now.AddDate(0, 0, days))
	}
	renewed := func(sp *spec, s *Server) {
		expires(10, sp, s)
		s.Config.Annotations = map[string]string{
			controlplanev1.LastInPlaceUpdateAnnotation: "id", clusterv1.MachineCertificatesExpiryDateAnnotation: now.AddDate(1, 0, 0).Format(time.RFC3339),
		}
	}
	for name, tc := range map[string]struct {
		change func(*spec, *Server)
		want   rendered.Difference
	}{
		"nothing": {change: func(*spec, *Server) {}},
		"version": {func(sp *spec, _ *Server) { sp.Version = "v1.36.4+k3s1" }, restart("spec.version")},
		"version in an air gap": {func(sp *spec, s *Server) {
			sp.Version, sp.KThreesConfigSpec.Install.AirGapped, s.Config.Spec.Install.AirGapped = "v1.36.4+k3s1", new(true), new(true)
		}, replace("spec.version (with install.airGapped)")},
		"a setting": {func(sp *spec, _ *Server) { sp.KThreesConfigSpec.ServerConfig.TLSSan = []string{"a"} }, restart("spec.kthreesConfigSpec.serverConfig.tlsSan")},
		"a command": {func(sp *spec, _ *Server) { sp.KThreesConfigSpec.PreK3sCommands = []string{"a"} }, replace("spec.kthreesConfigSpec.preK3sCommands")},
		"infrastructure": {func(_ *spec, s *Server) {
			s.Infrastructure = &unstructured.Unstructured{}
			s.Infrastructure.SetAnnotations(map[string]string{clusterv1.TemplateClonedFromNameAnnotation: "a", clusterv1.TemplateClonedFromGroupKindAnnotation: "A"})
		}, replace("spec.machineTemplate.spec.infrastructureRef")},
		"rollout.after": {
			func(sp *spec, _ *Server) { sp.Rollout.After = metav1.NewTime(now.Add(-time.Hour)) },
			restart("spec.rollout.after"),
		},
		"previous CAs":                            {func(_ *spec, s *Server) { s.PreviousCAs = true }, restart("spec.rollout.rotateCAsAfter")},
		"certificates that a restart renews":      {func(sp *spec, s *Server) { expires(89, sp, s) }, restart(RenewalField)},
		"certificates that no restart renews yet": {change: func(sp *spec, s *Server) { expires(91, sp, s) }},
		"a renewal that the status lacks":         {change: renewed},
		"a renewal, but the Machine has its own date": {func(sp *spec, s *Server) {
			renewed(sp, s)
			s.Machine.Annotations = map[string]string{clusterv1.MachineCertificatesExpiryDateAnnotation: "soon"}
		}, restart(RenewalField)},
	} {
		t.Run(name, func(t *testing.T) {
			sp := &spec{Version: "v1.36.3+k3s1"}
			sp.Rollout.Strategy.Type = controlplanev1.InPlace
			server := Server{Machine: &clusterv1.Machine{Spec: clusterv1.MachineSpec{Version: sp.Version}}, Config: &bootstrapv1.KThreesConfig{}}
			tc.change(sp, &server)
			assert.Equal(t, tc.want, Compare(sp, server, now))
			assert.Len(t, Reasons(sp, server, now), len(tc.want.Restart)+len(tc.want.Replace))
		})
	}
}
