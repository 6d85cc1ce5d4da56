package node

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/test/k3s/internal/config"
)

// serveLogs serves the kubelet's log endpoint until the context ends, with the certificates that the agent has written.
func (k *Kubelet) serveLogs(ctx context.Context) error {
	path := func(name string) string { return filepath.Join(k.spec.agentDir, name) }
	cert, err := tls.LoadX509KeyPair(path("serving-kubelet.crt"), path("serving-kubelet.key"))
	if err != nil {
		return err
	}
	bundle, err := os.ReadFile(path("client-ca.crt"))
	if err != nil {
		return err
	}
	clientCAs := x509.NewCertPool()
	clientCAs.AppendCertsFromPEM(bundle)
	listener, err := net.Listen("tcp", fmt.Sprintf(":%d", config.KubeletPort))
	if err != nil {
		return err
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /containerLogs/{namespace}/{pod}/{container}", k.containerLogs)
	server := &http.Server{
		Handler:           mux,
		ErrorLog:          log.New(io.Discard, "", 0),
		ReadHeaderTimeout: requestTimeout,
		TLSConfig: &tls.Config{
			Certificates: []tls.Certificate{cert}, ClientCAs: clientCAs, ClientAuth: tls.RequireAndVerifyClientCert, MinVersion: tls.VersionTLS12,
		},
	}
	go func() { _ = server.ServeTLS(listener, "", "") }()
	context.AfterFunc(ctx, func() { _ = server.Close() })
	return nil
}

// containerLogs returns one line that names the container and this Node, because no container runs. Only the group
// system:masters has access, which includes kube-apiserver.
func (k *Kubelet) containerLogs(w http.ResponseWriter, r *http.Request) {
	if !slices.Contains(r.TLS.PeerCertificates[0].Subject.Organization, "system:masters") {
		http.Error(w, "Forbidden", http.StatusForbidden)
		return
	}
	pod, err := k.kube.CoreV1().Pods(r.PathValue("namespace")).Get(r.Context(), r.PathValue("pod"), metav1.GetOptions{})
	if err != nil || pod.Spec.NodeName != k.spec.Name {
		http.Error(w, fmt.Sprintf("pod %q does not exist", r.PathValue("pod")), http.StatusNotFound)
		return
	}
	w.Header().Set("Content-Type", "text/plain")
	_, _ = fmt.Fprintf(w, "%s/%s/%s on %s\n", pod.Namespace, pod.Name, r.PathValue("container"), k.spec.Name)
}
