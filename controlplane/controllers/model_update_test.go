package controllers

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// This file models the management cluster's part of in-place updates.

const (
	// The servers that are created in the first minutes stand for old ones: their certificates expire after oldCertificateDays. The
	// user requests a renewal with renewalDays.
	oldServersUntil    = 10 * time.Minute
	oldCertificateDays = 50
	renewalDays        = 60
)

// modelUpdates is the state of a cluster that starts with the strategy InPlace.
type modelUpdates struct {
	// gateOff reports whether the operator runs without the feature gate.
	gateOff bool

	// record is the update's record as the controller last wrote it.
	record inplace.Record

	// request and previous are the user's last two requests. requests counts them, including the retries.
	request, previous updateRequest
	requests          int

	// levels counts the changes of the settings. brokenLevels are the settings with which K3s does not become healthy.
	levels       int
	brokenLevels map[int]defect

	// failedOn is the server of the last switch that failed after it had stopped K3s, and failedRequest is the request behind it.
	// The deletion of that Machine lets the rollout continue, and sets failedOn to nil.
	failedOn      *modelServer
	failedRequest int

	// staleUntil is the time until which Cluster API copies nothing to the Machines' status.
	staleUntil time.Time
}

// updateRequest holds the fields of the spec with which the user asks for a rollout.
type updateRequest struct {
	build      modelBuild
	commands   int
	expiryDays int32
	strategy   controlplanev1.RolloutStrategyType
	options    controlplanev1.InPlaceSpec
}

// useInPlaceUpdates gives the cluster the strategy InPlace.
func (m *model) useInPlaceUpdates(options controlplanev1.InPlaceSpec) {
	m.updates = &modelUpdates{brokenLevels: map[int]defect{}}
	m.controlPlane.Spec.Rollout.Strategy = controlplanev1.RolloutStrategy{Type: controlplanev1.InPlace, InPlace: options}
	m.setLevel(0)
	m.countRequests()
	m.updates.previous = m.updates.request
	m.logf("the cluster is updated in place, with %+v", options)
}

func (m *model) setLevel(level int) {
	m.controlPlane.Spec.KThreesConfigSpec.ServerConfig.KubeSchedulerArgs = []string{"v=" + strconv.Itoa(level)}
}

func buildOf(version string, spec *bootstrapv1.KThreesConfigSpec) modelBuild {
	return modelBuild{version: version, level: mustAtoi(spec.ServerConfig.KubeSchedulerArgs[0][len("v="):])}
}

// wantedBuild returns the build in the control plane's spec.
func (m *model) wantedBuild() modelBuild {
	return buildOf(m.controlPlane.Spec.Version, &m.controlPlane.Spec.KThreesConfigSpec)
}

// declaredBuild returns the build in a server's Machine and KThreesConfig.
func (s *modelServer) declaredBuild() modelBuild {
	return buildOf(s.machine.Spec.Version, &s.config.Spec)
}

// defectOf returns why a build does not become healthy on any host, or else the given defect.
func (m *model) defectOf(build modelBuild, otherwise defect) defect {
	return cmp.Or(m.brokenVersions[build.version], m.updates.brokenLevels[build.level], otherwise)
}

// countRequests notes a change of the spec.
func (m *model) countRequests() {
	u, spec := m.updates, &m.controlPlane.Spec
	request := updateRequest{
		build: m.wantedBuild(), commands: len(spec.KThreesConfigSpec.PreK3sCommands), expiryDays: spec.Rollout.Before.CertificatesExpiryDays,
		strategy: spec.Rollout.Strategy.Type, options: spec.Rollout.Strategy.InPlace,
	}
	if request != u.request {
		u.previous, u.request = u.request, request
		u.requests++
	}
}

// installBuild gives a new server the build of its Machine, as its bootstrap data will.
func (m *model) installBuild(s *modelServer) {
	if m.updates == nil {
		return
	}
	build, expiry := s.declaredBuild(), m.now.Add(k3s.CertificateLifetime)
	if m.now.Sub(testTime) < oldServersUntil {
		expiry = m.now.AddDate(0, 0, oldCertificateDays)
	}
	s.files, s.defect = modelDisk{bootstrapped: build, installed: build, certificatesExpire: expiry}, m.defectOf(build, "")
	metav1.SetMetaDataAnnotation(&s.config.ObjectMeta, clusterv1.MachineCertificatesExpiryDateAnnotation, expiry.Format(time.RFC3339))
}

// declaredExpiry returns the certificate expiry in a server's KThreesConfig.
func (s *modelServer) declaredExpiry() time.Time {
	expiry, err := time.Parse(time.RFC3339, s.config.Annotations[clusterv1.MachineCertificatesExpiryDateAnnotation])
	utilruntime.Must(err)
	return expiry
}

func (m *model) needsRenewal(expiry time.Time) bool {
	return m.updates.request.expiryDays > 0 && !expiry.IsZero() && expiry.Before(m.now.AddDate(0, 0, renewalDays))
}

// staysInRollout reports whether a rollout must keep a server's Machine.
func (m *model) staysInRollout(s *modelServer) bool {
	request := m.updates.request
	restartSuffices := len(s.config.Spec.PreK3sCommands) == request.commands && !slices.Contains(m.record().FormerCAs, s.name)
	if request.strategy == controlplanev1.InPlace {
		return restartSuffices || request.options.Fallback != controlplanev1.FallbackReplace
	}
	staysDue := m.needsRenewal(s.declaredExpiry()) && m.needsRenewal(s.machine.Status.CertificatesExpiryDate.Time)
	return restartSuffices && s.declaredBuild() == request.build && !staysDue
}

// copyToMachineStatus copies the Node's version and the KThreesConfig's certificate expiry to a Machine, with Cluster API's delay.
func (m *model) copyToMachineStatus(s *modelServer) {
	if m.updates == nil || s.node == nil || !s.machine.Status.NodeRef.IsDefined() || m.now.Before(m.updates.staleUntil) || !m.chance(3) {
		return
	}
	status := &s.machine.Status
	if version := s.node.version; (status.NodeInfo == nil || status.NodeInfo.KubeletVersion != version) && m.connected() {
		status.NodeInfo = &corev1.NodeSystemInfo{KubeletVersion: version}
		m.logf("Machine %s shows kubelet %s", s.name, version)
		m.controller.wake()
	}
	if expiry := s.declaredExpiry(); !status.CertificatesExpiryDate.Time.Equal(expiry) {
		status.CertificatesExpiryDate = metav1.NewTime(expiry)
		m.controller.wake()
	}
}

// syncAnnotations applies the desired annotations of a Machine. Server-side apply also removes skip-remediation and the record
// of a failed start.
func (m *model) syncAnnotations(machine *clusterv1.Machine, desired map[string]string) {
	const skip = clusterv1.MachineSkipRemediationAnnotation
	before := machine.Annotations[skip]
	delete(machine.Annotations, skip)
	delete(machine.Annotations, controlplanev1.FailedStartAnnotation)
	if maps.Copy(machine.Annotations, desired); before != desired[skip] {
		m.recordWrite("sets skip-remediation of Machine %s to %q", machine.Name, desired[skip])
	}
}

// applyUpdate stores the version and the restart time of an applied Machine, and puts the stored Machine into the response.
func (m *model) applyUpdate(s *modelServer, applied *clusterv1.Machine, response runtime.Unstructured) error {
	version := applied.Spec.Version
	s.machine.Spec.Version = version
	if restarted, found := applied.Annotations[controlplanev1.RestartedAfterAnnotation]; found {
		s.machine.Annotations[controlplanev1.RestartedAfterAnnotation] = restarted
	}
	if version != s.files.installed.version {
		m.fail(declaredWrongBuild)
	}
	m.recordWrite("sets the version of Machine %s to %s", s.name, version)
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(s.machine)
	response.SetUnstructuredContent(content)
	return err
}

// patchConfig stores a KThreesConfig that the controller has changed.
func (m *model) patchConfig(config *bootstrapv1.KThreesConfig) {
	s := m.server(config.Name)
	s.config = config.DeepCopy()
	if !metav1.HasAnnotation(config.ObjectMeta, controlplanev1.LastInPlaceUpdateAnnotation) {
		m.recordWrite("assigns the role %s to Machine %s", config.Annotations[bootstrapv1.BootstrapRoleAnnotation], s.name)
		return
	}
	if s.declaredBuild().level != s.files.installed.level {
		m.fail(declaredWrongBuild)
	}
	m.recordWrite("writes settings %d to KThreesConfig %s", s.declaredBuild().level, s.name)
}

// noteUpdateRecord logs a change of the update's record.
func (m *model) noteUpdateRecord(annotation string) {
	if m.updates == nil {
		return
	}
	last, next := m.updates.record, inplace.Parse(annotation)
	if m.updates.record = next; next.ID == last.ID && next.Phase == last.Phase {
		return
	}
	m.logf("the update of %s is in phase %q. %s", cmp.Or(next.Machine, last.Machine), next.Phase, next.Failure.Message)
	m.noteIf(next.Failure.Reason == controlplanev1.UpdateRefusedReason, updateRefused)
	m.noteIf(next.Phase == inplace.CleaningUp && next.Failure.Reason == "" && last.Phase != inplace.Committing, updateCanceled)
}

// reportUpdate sets the versions in the control plane's status.
func (m *model) reportUpdate(s *scope) {
	if m.updates == nil {
		return
	}
	reportVersions(s)
	if version := s.ControlPlane.Status.Version; version != m.controlPlane.Status.Version {
		m.controlPlane.Status.Version = version
		m.logf("status.version is %q", version)
	}
	m.checkReportedVersion()
	m.noteIf(m.controller.plan.update.Status.Reason == controlplanev1.UpdateOverdueReason, updateOverdue)
}
