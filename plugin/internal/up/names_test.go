package up

import corev1 "k8s.io/api/core/v1"

// These are the names and settings that the scenarios expect in the cluster and in the environment.
const (
	certManager            = "cert-manager"
	certManagerWebhook     = "cert-manager-webhook"
	coreProvider           = "cluster-api"
	infrastructureProvider = "infrastructure-k3s"
	localPathAccount       = "local-path-provisioner-service-account"
	leaseDurationFlag      = "--leader-elect-lease-duration"

	applicationLabel    = "app.kubernetes.io/name"
	helmJobLabel        = "helmcharts.helm.cattle.io/chart"
	serverLabel         = "node-role.kubernetes.io/control-plane"
	helmAnnotation      = "meta.helm.sh/release-name"
	restartedAnnotation = "kubectl.kubernetes.io/restartedAt"

	endpointVariable  = "CONTROL_PLANE_ENDPOINT_IP"
	versionVariable   = "KUBERNETES_VERSION"
	virtualIPVariable = "VIRTUAL_IP"
)

var (
	k3sProviders = []string{"bootstrap-k3s", "control-plane-k3s", infrastructureProvider}
	allProviders = append([]string{coreProvider}, k3sProviders...)
	shortLease   = []string{leaseDurationFlag + "=20s", "--leader-elect-renew-deadline=15s"}
	dnsLabels    = map[string]string{"k8s-app": "kube-dns"}

	leaveDeadHost = corev1.Toleration{
		Key: corev1.TaintNodeUnreachable, Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoExecute, TolerationSeconds: new(int64(0)),
	}
)
