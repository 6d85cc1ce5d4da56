package certs

import (
	"context"
	"crypto/tls"
	"fmt"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// SupervisorCertificateTTL is the lifetime of a supervisor client's certificate, which is kept only in memory.
const SupervisorCertificateTTL = 24 * time.Hour

// NewSupervisor returns a client for the K3s supervisor at the Cluster's control plane endpoint. The client trusts only
// serverCAs (PEM), and authenticates as a K3s server and cluster administrator with a certificate signed by clientCA. If
// clientCA is nil, the client has no certificate, and only the methods that take a token work.
func NewSupervisor(cluster *clusterv1.Cluster, serverCAs []byte, clientCA *KeyPair, now time.Time) (*k3s.Supervisor, error) {
	return newSupervisor(cluster, serverCAs, clientCA, now, "capk3s-controlplane", k3s.ServerOrganization, adminOrganization)
}

// SupervisorOf returns a client for a cluster's K3s supervisor, using the CAs in the cluster's Secrets. It is meant for programs
// other than the operator. The client authenticates as a K3s server named commonName, without cluster administrator permissions.
func SupervisorOf(ctx context.Context, reader client.Reader, cluster *clusterv1.Cluster, commonName string, now time.Time) (*k3s.Supervisor, error) {
	key := client.ObjectKeyFromObject(cluster)
	serverCAs, err := LookupTrustedServerCAs(ctx, reader, key)
	if err != nil {
		return nil, err
	}
	clientCA, err := LookupPair(ctx, reader, key, ClientCA)
	if err != nil {
		return nil, err
	}
	return newSupervisor(cluster, serverCAs, &clientCA, now, commonName, k3s.ServerOrganization)
}

func newSupervisor(
	cluster *clusterv1.Cluster, serverCAs []byte, clientCA *KeyPair, now time.Time, commonName string, organizations ...string,
) (*k3s.Supervisor, error) {
	if !cluster.Spec.ControlPlaneEndpoint.IsValid() {
		return nil, fmt.Errorf("spec.controlPlaneEndpoint of Cluster %s is not set", cluster.Name)
	}
	var certificate tls.Certificate
	if clientCA != nil {
		var err error
		if certificate, err = NewClientCertificate(*clientCA, commonName, organizations, SupervisorCertificateTTL, now); err != nil {
			return nil, fmt.Errorf("creating a supervisor client for Cluster %s: %w", cluster.Name, err)
		}
	}
	return k3s.NewSupervisor(k3s.EndpointOf(cluster), serverCAs, certificate)
}
