package main

import (
	"context"
	"hash/fnv"
	"net/http"
	"strconv"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	cloudv1 "sigs.k8s.io/cluster-api/test/infrastructure/inmemory/pkg/cloud/api/v1alpha1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var kubeadmProvider = provider{
	name:    "kubeadm",
	kind:    schema.GroupVersionKind{Group: "controlplane.cluster.x-k8s.io", Version: "v1beta2", Kind: "KubeadmControlPlane"},
	config:  schema.GroupVersionKind{Group: "bootstrap.cluster.x-k8s.io", Version: "v1beta2", Kind: "KubeadmConfig"},
	version: "v1.36.3", upgrade: "v1.36.4", controller: "kubeadmcontrolplane",
	programs: []program{
		{name: "kubeadm-bootstrap", file: "kubeadm-bootstrap-manager"},
		{name: "kubeadm-control-plane", file: "kubeadm-control-plane-manager"},
	},
	reconnect: 30 * time.Second,
	boot:      bootKubeadm,
	endpoint:  func(_ *workload, api http.Handler) http.Handler { return api },
	nodeWritten: func(ctx context.Context, w *workload, node string) {
		if apierrors.IsNotFound(w.client.Get(ctx, client.ObjectKey{Name: node}, &corev1.Node{})) {
			for _, component := range components {
				_ = w.client.Delete(ctx, staticPod(component, node)) // gone already
			}
		}
	},
}

// components of the control plane are static pods on every server.
var components = []string{"etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"}

// bootKubeadm starts a server with the static pods that KubeadmControlPlane looks at.
func bootKubeadm(ctx context.Context, f *fleet, w *workload, machine *clusterv1.Machine) error {
	ca, err := f.secret(ctx, w.name, "-ca")
	if err != nil {
		return err
	}
	etcdCA, err := f.secret(ctx, w.name, "-etcd")
	if err != nil {
		return err
	}
	if err := w.create(ctx, addons(machine.Spec.Version)...); err != nil {
		return err
	}
	err = w.register(ctx, machine, func(node *corev1.Node) {
		node.Spec.Taints = []corev1.Taint{{Key: "node-role.kubernetes.io/control-plane", Effect: corev1.TaintEffectNoSchedule}}
	})
	if err != nil {
		return err
	}
	for _, component := range components {
		pod := staticPod(component, machine.Name)
		if component == "etcd" {
			pod.Annotations[cloudv1.EtcdClusterIDAnnotationName] = "1"
			pod.Annotations[cloudv1.EtcdMemberIDAnnotationName] = strconv.FormatUint(number(machine.Name), 10)
			pod.Annotations[cloudv1.EtcdLeaderFromAnnotationName] = time.Now().Format(time.RFC3339)
			if err := w.answerAs(pod.Name, etcdCA); err != nil {
				return err
			}
		}
		if err := w.create(ctx, pod); err != nil {
			return err
		}
	}
	return w.answerAs(apiServer, ca)
}

// number derives the ID of an etcd member from a name.
func number(name string) uint64 {
	hash := fnv.New32a()
	_, _ = hash.Write([]byte(name))
	return uint64(hash.Sum32())
}

func staticPod(component, node string) *corev1.Pod {
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: metav1.NamespaceSystem, Name: component + "-" + node,
			Labels: map[string]string{"component": component, "tier": "control-plane"},
			// A drain leaves these alone.
			Annotations: map[string]string{corev1.MirrorPodAnnotationKey: component},
		},
		Spec: corev1.PodSpec{NodeName: node},
		Status: corev1.PodStatus{
			Phase:      corev1.PodRunning,
			Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}},
		},
	}
}

// addons are what kubeadm installs and KubeadmControlPlane keeps up to date.
func addons(version string) []client.Object {
	meta := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: metav1.NamespaceSystem, Name: name}
	}
	pod := func(name, image string) corev1.PodTemplateSpec {
		return corev1.PodTemplateSpec{Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: name, Image: image}}}}
	}
	return []client.Object{
		&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: metav1.NamespaceSystem}},
		&corev1.ConfigMap{ObjectMeta: meta("kubeadm-config"), Data: map[string]string{"ClusterConfiguration": ""}},
		&corev1.ConfigMap{ObjectMeta: meta("coredns"), Data: map[string]string{"Corefile": ""}},
		&appsv1.DaemonSet{ObjectMeta: meta("kube-proxy"), Spec: appsv1.DaemonSetSpec{Template: pod("kube-proxy", "registry.k8s.io/kube-proxy:"+version)}},
		&appsv1.Deployment{ObjectMeta: meta("coredns"), Spec: appsv1.DeploymentSpec{Template: pod("coredns", "registry.k8s.io/coredns/coredns:v1.12.1")}},
	}
}
