//go:build linux

package main

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// goal is the cluster size that the demo waits for. The number of workers is fixed.
type goal struct{ servers int32 }

// reached returns "" if the Nodes, the etcd members and the control plane's status match the goal exactly, and otherwise describes the
// difference.
func (g goal) reached(ctx context.Context, d *demo) (string, error) {
	if err := d.open(ctx); err != nil {
		return "", err
	}
	nodes, err := d.workload.Nodes(ctx)
	if err != nil {
		return "", errors.New("the workload API server is not reachable yet")
	}
	// K3s keeps the Node of a deleted server until that server's Leases have expired. Nothing depends on that Node.
	nodes = slices.DeleteFunc(nodes, func(node corev1.Node) bool { return !node.DeletionTimestamp.IsZero() })
	var servers, agents int32
	for _, node := range nodes {
		ready := k3s.NodeReady(&node) == "True"
		switch {
		case ready && k3s.IsControlPlaneNode(&node):
			servers++
		case ready:
			agents++
		}
	}
	members, err := d.workload.Members(ctx)
	if err != nil {
		return "", errors.New("etcd is not reachable yet")
	}
	var voters int32
	for _, member := range members {
		if member.Started() && !member.IsLearner {
			voters++
		}
	}
	if servers != g.servers || agents != workers || len(nodes) != int(g.servers)+workers || voters != g.servers || len(members) != int(g.servers) {
		return fmt.Sprintf("%d of %d servers and %d of %d workers Ready, %d Nodes, %d etcd voters, %d members",
			servers, g.servers, agents, workers, len(nodes), voters, len(members)), nil
	}
	controlPlane := &controlplanev1.KThreesControlPlane{}
	if err := d.get(ctx, controlPlane); err != nil {
		return "", err
	}
	status := controlPlane.Status
	if ptr.Deref(status.Replicas, 0) != g.servers || ptr.Deref(status.ReadyReplicas, 0) != g.servers {
		return fmt.Sprintf("%d of %d Machines of the control plane are Ready", ptr.Deref(status.ReadyReplicas, 0), ptr.Deref(status.Replicas, 0)), nil
	}
	return "", nil
}

// checkToken verifies that the token is unchanged, and that the control plane is the only controller of the token Secret.
func (d *demo) checkToken(ctx context.Context) error {
	secret := &corev1.Secret{}
	key := client.ObjectKey{Namespace: name, Name: name + "-token"}
	if err := d.management.Client.Get(ctx, key, secret); err != nil {
		return fmt.Errorf("reading the token's Secret: %w", err)
	}
	var controllers []string
	for _, reference := range secret.OwnerReferences {
		if ptr.Deref(reference.Controller, false) {
			controllers = append(controllers, reference.Kind)
		}
	}
	if len(controllers) != 1 || controllers[0] != "KThreesControlPlane" {
		return fmt.Errorf("the token's Secret is controlled by %v, want one KThreesControlPlane", controllers)
	}
	digest := sha256.Sum256(secret.Data["value"])
	short := hex.EncodeToString(digest[:6])
	state := "unchanged"
	if d.digest == "" {
		d.digest, state = short, "created"
	}
	if d.digest != short {
		return errors.New("the token has changed")
	}
	d.detail("Join token %s: its Secret is controlled only by %s %s, SHA-256 prefix %s", state, controllers[0], metav1.GetControllerOf(secret).Name, short)
	return nil
}
