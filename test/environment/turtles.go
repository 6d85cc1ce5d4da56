//go:build linux

package environment

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/util/cert"
)

// needCertificate is the annotation with which a Service requests a certificate from Rancher. Its value is the name of the Secret.
const needCertificate = "need-a-cert.cattle.io/secret-name"

// installLikeTurtles installs the providers in the default namespaces of the Cluster API Operator's chart, and replaces their
// Certificates as Turtles v0.28 does (internal/provider/wrangler.go). Turtles ignores the conversion webhooks of CRDs.
func (m *Management) installLikeTurtles(ctx context.Context, core, k3s string) error {
	for _, args := range []string{
		"--core=cluster-api:" + core + " --bootstrap=- --control-plane=-",
		"--bootstrap=k3s:" + k3s + " --target-namespace=k3s-bootstrap-system",
		"--control-plane=k3s:" + k3s + " --target-namespace=k3s-control-plane-system",
	} {
		// clusterctl probes cert-manager in this namespace, and hangs if that of the previous call is still terminating.
		if _, err := m.Kubectl(ctx, "wait", "--for=delete", "namespace/cert-manager-test", "--timeout="+startPatience.String()); err != nil {
			return err
		}
		if _, err := m.Clusterctl(ctx, strings.Fields("init "+args)...); err != nil {
			return err
		}
	}
	configurations := &admissionv1.ValidatingWebhookConfigurationList{}
	if err := m.Client.List(ctx, configurations); err != nil {
		return err
	}
	for _, configuration := range configurations.Items {
		namespace, name, annotated := strings.Cut(configuration.Annotations["cert-manager.io/inject-ca-from"], "/")
		if !annotated || len(configuration.Webhooks) == 0 {
			continue
		}
		secret, err := m.Kubectl(ctx, "get", "certificate", name, "--namespace="+namespace, "--output=jsonpath={.spec.secretName}")
		if err != nil {
			return err
		}
		service := configuration.Webhooks[0].ClientConfig.Service
		if _, err := m.Kubectl(ctx, "annotate", "service", service.Name, "--namespace="+service.Namespace, needCertificate+"="+secret); err != nil {
			return err
		}
	}
	_, err := m.Kubectl(ctx, "delete", "certificates,issuers", "--all", "--all-namespaces")
	return err
}

// issueLikeRancher creates the Secret that a Service requests, as Rancher does (wrangler's pkg/needacert), and writes it to folder.
// It returns the CA bundle, or an error if the Deployment mounts a different Secret.
func (m *Management) issueLikeRancher(
	ctx context.Context, service *corev1.Service, deployment *appsv1.Deployment, address netip.Addr, folder string,
) ([]byte, error) {
	name := deployment.Spec.Template.Spec.Volumes[0].Secret.SecretName
	if service.Annotations[needCertificate] != name {
		return nil, fmt.Errorf("the Pod cannot start, because no Service requests Secret %s", name)
	}
	// Unlike Rancher's, the certificate has the Pod's address, because the environment has no cluster DNS.
	chain, key, err := cert.GenerateSelfSignedCertKey(service.Name+"."+service.Namespace+".svc", []net.IP{address.AsSlice()}, nil)
	if err != nil {
		return nil, err
	}
	secret := &corev1.Secret{
		Namespace: service.Namespace, Name: name, Type: corev1.SecretTypeTLS,
		Data: map[string][]byte{corev1.TLSCertKey: chain, corev1.TLSPrivateKeyKey: key},
	}
	if err := m.Client.Create(ctx, secret); err != nil {
		return nil, err
	}
	return chain, writeFiles(folder, secret.Data)
}
