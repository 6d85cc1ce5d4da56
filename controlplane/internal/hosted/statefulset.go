package hosted

import (
	"cmp"
	_ "embed"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	networkingv1ac "k8s.io/client-go/applyconfigurations/networking/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/internal/spec/addons"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// DefaultImageRepository is the default of [PodOptions.ImageRepository].
const DefaultImageRepository = "docker.io/rancher/k3s"

// PodOptions holds the settings that only the management cluster's administrator may choose. A change restarts no server, and
// applies to each Pod when it is next replaced.
type PodOptions struct {
	// ImageRepository is the servers' image without a tag. Empty means [DefaultImageRepository].
	ImageRepository string

	// ImagePullSecret names a Secret in the namespace of each control plane. It may be empty, as may PriorityClassName.
	ImagePullSecret   string
	PriorityClassName string

	// Tolerations lists the taints that the servers tolerate.
	Tolerations []corev1.Toleration

	// ServiceAnnotations lists the annotation keys that a spec may set on its Services. A trailing * matches any suffix.
	ServiceAnnotations []string

	// LoadBalancerPorts lists the ports that a new control plane may have on a load balancer. Empty means all.
	LoadBalancerPorts []utilnet.PortRange

	// LoadBalancerClass is the class of a new control plane's Services. Empty means the default load balancer.
	LoadBalancerClass string

	// DNSPeers lists the destinations that the servers may reach on port 53. Empty means all.
	DNSPeers []*networkingv1ac.NetworkPolicyPeerApplyConfiguration

	// NodeSelector is added to the node selector of each new control plane.
	NodeSelector map[string]string
}

// The scripts in this package use these paths and variables.
const (
	containerName  = "k3s"
	kubeconfigPath = "/tmp/kubeconfig"

	seedVariable       = "SEED"
	clusterUIDVariable = "CLUSTER_UID"
	addressesVariable  = "ADDRESSES"
	uninstallVariable  = "UNINSTALL"

	// versionVariable records spec.version, because an admission webhook may rewrite the image.
	versionVariable = "SERVER_VERSION"
)

const (
	// user is the user and group ID of the servers.
	user = 65532

	// secretMode lets that group read the mounted Secrets.
	secretMode = 0o440
)

var (
	// startScript is the container's command. An init container would not run again when K3s restarts.
	//go:embed start.sh
	startScript string

	// readyScript and liveScript use kubectl, because /readyz needs authentication, and /ping succeeds without a datastore.
	//go:embed ready.sh
	readyScript string
	//go:embed live.sh
	liveScript string

	scratchSize     = resource.MustParse("2Gi")
	defaultRequests = corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("100m"), corev1.ResourceMemory: resource.MustParse("512Mi")}
)

// desiredStatefulSet returns the StatefulSet. It replaces no Pod by itself, so that a new operator version restarts nothing.
func (f *facts) desiredStatefulSet(want *servers, options *PodOptions) *appsv1ac.StatefulSetApplyConfiguration {
	container := f.container(want, options)
	pod := corev1ac.PodSpec().WithAutomountServiceAccountToken(false).WithEnableServiceLinks(false).WithNodeSelector(f.nodeSelector(want, options)).
		WithSecurityContext(corev1ac.PodSecurityContext().WithRunAsNonRoot(true).WithRunAsUser(user).WithRunAsGroup(user).WithFSGroup(user).
			WithSeccompProfile(corev1ac.SeccompProfile().WithType(corev1.SeccompProfileTypeRuntimeDefault)))
	for _, key := range []string{corev1.LabelHostname, corev1.LabelTopologyZone} {
		pod.WithTopologySpreadConstraints(corev1ac.TopologySpreadConstraint().WithTopologyKey(key).WithMaxSkew(1).
			WithWhenUnsatisfiable(corev1.ScheduleAnyway).WithLabelSelector(f.selector()))
	}
	options.applyTo(pod)
	mount := func(at string, volume *corev1ac.VolumeApplyConfiguration) {
		pod.WithVolumes(volume)
		container.WithVolumeMounts(corev1ac.VolumeMount().WithName(*volume.Name).WithMountPath(at))
	}
	// The scratch volumes hold keys, so Velero must not back them up.
	scratch := []string{"k3s", "etc", "tmp"}
	for i, at := range hostedserver.ScratchDirs() {
		mount(at, corev1ac.Volume().WithName(scratch[i]).WithEmptyDir(corev1ac.EmptyDirVolumeSource().WithSizeLimit(scratchSize)))
	}
	mount(hostedserver.ConfigDir, corev1ac.Volume().WithName("config").WithProjected(f.configVolume()))
	if f.usesSQLite() {
		mount(hostedserver.VolumeDir, corev1ac.Volume().WithName("data").WithPersistentVolumeClaim(
			corev1ac.PersistentVolumeClaimVolumeSource().WithClaimName(hostedserver.ClaimName(f.name()))))
	}
	labels := f.labels()
	if want.seed != nil {
		// Restored from a backup, such a Pod would start a second cluster with the same CAs.
		labels["velero.io/exclude-from-backup"] = "true"
		seed := corev1ac.SecretVolumeSource().WithSecretName(hostedserver.SeedSecretName(f.cluster.Name)).WithDefaultMode(secretMode)
		for _, key := range slices.Sorted(maps.Keys(want.seed)) {
			seed.WithItems(corev1ac.KeyToPath().WithKey(key).WithPath(seedPath(key)))
		}
		mount("/seed", corev1ac.Volume().WithName("seed").WithSecret(seed))
	}
	template := corev1ac.PodTemplateSpec().WithLabels(labels).WithSpec(pod.WithContainers(container)).WithAnnotations(map[string]string{
		controlplanev1.RevisionAnnotation: want.revision, "backup.velero.io/backup-volumes-excludes": strings.Join(scratch, ","),
	})
	return appsv1ac.StatefulSet(f.name(), f.cluster.Namespace).WithLabels(labels).WithOwnerReferences(f.ownerReference()).
		WithSpec(appsv1ac.StatefulSetSpec().WithReplicas(want.replicas).WithServiceName(f.name()).WithSelector(f.selector()).WithTemplate(template).
			WithPodManagementPolicy(appsv1.ParallelPodManagement).
			WithUpdateStrategy(appsv1ac.StatefulSetUpdateStrategy().WithType(appsv1.OnDeleteStatefulSetStrategyType)))
}

func (o *PodOptions) applyTo(pod *corev1ac.PodSpecApplyConfiguration) {
	if o.ImagePullSecret != "" {
		pod.WithImagePullSecrets(corev1ac.LocalObjectReference().WithName(o.ImagePullSecret))
	}
	if o.PriorityClassName != "" {
		pod.WithPriorityClassName(o.PriorityClassName)
	}
	for _, t := range o.Tolerations {
		toleration := corev1ac.Toleration().WithKey(t.Key).WithOperator(t.Operator).WithEffect(t.Effect)
		if t.Value != "" {
			toleration.WithValue(t.Value)
		}
		pod.WithTolerations(toleration)
	}
}

func (f *facts) container(want *servers, options *PodOptions) *corev1ac.ContainerApplyConfiguration {
	probe := func(period, failures int32, command ...string) *corev1ac.ProbeApplyConfiguration {
		return corev1ac.Probe().WithExec(corev1ac.ExecAction().WithCommand(command...)).WithPeriodSeconds(period).WithTimeoutSeconds(8).
			WithFailureThreshold(failures)
	}
	container := corev1ac.Container().WithName(containerName).
		WithImage(cmp.Or(options.ImageRepository, DefaultImageRepository)+":"+strings.ReplaceAll(f.spec().Version, "+", "-")).
		WithCommand("sh", "-c", startScript).
		WithPorts(corev1ac.ContainerPort().WithName("https").WithContainerPort(serverPort).WithProtocol(corev1.ProtocolTCP)).
		WithSecurityContext(corev1ac.SecurityContext().WithAllowPrivilegeEscalation(false).WithReadOnlyRootFilesystem(true).
			WithCapabilities(corev1ac.Capabilities().WithDrop("ALL"))).
		// The startup probe is frequent, so that a restarted server receives requests soon. It allows at least 15 minutes.
		WithStartupProbe(probe(2, 450, "kubectl", "--kubeconfig", kubeconfigPath, "get", "--raw", "/readyz")).
		WithReadinessProbe(probe(10, 3, "sh", "-c", readyScript)).
		// A server whose datastore was emptied still has the CAs, so it must stop at once. A timeout would also stop it, so the
		// script limits its own request, and the probe's limit is generous.
		WithLivenessProbe(probe(10, 1, "sh", "-c", liveScript).WithTerminationGracePeriodSeconds(1).WithTimeoutSeconds(60)).
		WithEnv(corev1ac.EnvVar().WithName("POD_NAME").WithValueFrom(
			corev1ac.EnvVarSource().WithFieldRef(corev1ac.ObjectFieldSelector().WithAPIVersion("v1").WithFieldPath("metadata.name"))))
	disabled := k3s.Config{"disable": f.spec().ServerConfig.DisableComponents}.Canonical().Strings("disable")
	variables := map[string]string{
		"HOME": path.Dir(kubeconfigPath), versionVariable: f.spec().Version, addressesVariable: strings.Join(want.addresses, " "),
		seedVariable: strconv.FormatBool(want.seed != nil), clusterUIDVariable: string(want.clusterUID),
		uninstallVariable: strings.Join(addons.Manifests(disabled), " "),
	}
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		variable := corev1ac.EnvVar().WithName(name)
		if variables[name] != "" {
			variable.WithValue(variables[name])
		}
		container.WithEnv(variable)
	}
	resources := corev1ac.ResourceRequirements()
	if given := f.spec().Resources; len(given.Requests)+len(given.Limits) == 0 {
		resources.WithRequests(defaultRequests)
	}
	if requests := f.spec().Resources.Requests; len(requests) > 0 {
		resources.WithRequests(requests)
	}
	if limits := f.spec().Resources.Limits; len(limits) > 0 {
		resources.WithLimits(limits)
	}
	return container.WithResources(resources)
}

// configVolume projects the config Secret, and its entries of spec.files once more into the directory files. These are optional,
// because the Secret loses a removed file before the Pods are replaced.
func (f *facts) configVolume() *corev1ac.ProjectedVolumeSourceApplyConfiguration {
	name := hostedserver.ConfigSecretName(f.cluster.Name)
	volume := corev1ac.ProjectedVolumeSource().WithDefaultMode(secretMode).
		WithSources(corev1ac.VolumeProjection().WithSecret(corev1ac.SecretProjection().WithName(name)))
	for _, file := range f.spec().Files {
		volume.WithSources(corev1ac.VolumeProjection().WithSecret(corev1ac.SecretProjection().WithName(name).WithOptional(true).
			WithItems(corev1ac.KeyToPath().WithKey(filePrefix + file.Name).WithPath(path.Join(path.Base(hostedserver.FilesDir), file.Name)))))
	}
	return volume
}
