package controllers

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/sirupsen/logrus"
	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// AddressPrefix is where each server keeps a key with its address alive, as kube-apiserver does. kine expires only keys that
// begin with a slash.
const AddressPrefix = "/registry/masterleases/"

const (
	addressTTL      = 15
	addressInterval = 10 * time.Second
)

// publishAddress keeps advertise-address in the EndpointSlice default/kubernetes. It follows Kubernetes'
// pkg/controlplane/reconcilers/lease.go, which the emulator disables because only K3s' fork has an advertise-port.
//
// A server corrects the published port only once, when it starts.
//
// A server that stops does not remove its address, because K3s exits before it stops kube-apiserver. The lease expires,
// and a different server removes the address.
func (c *Controllers) publishAddress(ctx context.Context) {
	resetPort := true
	for {
		if err := c.publishOnce(ctx, resetPort); err != nil {
			logrus.Debugf("Failed to publish server address: %v", err)
		} else {
			resetPort = false
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(addressInterval):
		}
	}
}

func (c *Controllers) publishOnce(ctx context.Context, resetPort bool) error {
	ctx, cancel := context.WithTimeout(ctx, addressInterval)
	defer cancel()
	if err := c.renewAddress(ctx); err != nil {
		return err
	}
	resp, err := c.etcd.Client().Get(ctx, AddressPrefix, clientv3.WithPrefix())
	if err != nil {
		return err
	}
	var addresses []string
	for _, kv := range resp.Kvs {
		addresses = append(addresses, strings.TrimPrefix(string(kv.Key), AddressPrefix))
	}
	return c.setEndpoints(ctx, addresses, resetPort)
}

// renewAddress writes this server's lease. It uses a transaction, because kine's plain Put can silently fail to update a key.
func (c *Controllers) renewAddress(ctx context.Context) error {
	store, key := c.etcd.Client(), AddressPrefix+c.cfg.Server.Control.AdvertiseIP
	current, err := store.Get(ctx, key)
	if err != nil {
		return err
	}
	var revision int64
	if len(current.Kvs) > 0 {
		revision = current.Kvs[0].ModRevision
	}
	lease, err := store.Grant(ctx, addressTTL)
	if err != nil {
		return err
	}
	result, err := store.Txn(ctx).
		If(clientv3.Compare(clientv3.ModRevision(key), "=", revision)).
		Then(clientv3.OpPut(key, "", clientv3.WithLease(lease.ID))).
		Else(clientv3.OpGet(key)).
		Commit()
	if err != nil {
		return err
	}
	if !result.Succeeded {
		return errors.New("the lease expired or was renewed by a server with the same address")
	}
	return nil
}

// setEndpoints writes the addresses. An existing port is kept unless resetPort is set.
func (c *Controllers) setEndpoints(ctx context.Context, addresses []string, resetPort bool) error {
	wanted := &discoveryv1.EndpointSlice{
		ObjectMeta: metav1.ObjectMeta{
			Name: "kubernetes", Namespace: metav1.NamespaceDefault,
			Labels: map[string]string{discoveryv1.LabelServiceName: "kubernetes"},
		},
		AddressType: discoveryv1.AddressTypeIPv4,
		Ports: []discoveryv1.EndpointPort{
			{Name: new("https"), Port: new(int32(c.cfg.Server.Control.AdvertisePort)), Protocol: new(corev1.ProtocolTCP)},
		},
	}
	for _, address := range slices.Sorted(slices.Values(addresses)) {
		wanted.Endpoints = append(wanted.Endpoints, discoveryv1.Endpoint{
			Addresses: []string{address}, Conditions: discoveryv1.EndpointConditions{Ready: new(true)},
		})
	}
	client := c.kube.DiscoveryV1().EndpointSlices(metav1.NamespaceDefault)
	current, err := client.Get(ctx, wanted.Name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		_, err = client.Create(ctx, wanted, metav1.CreateOptions{})
		return err
	}
	if err != nil {
		return err
	}
	if !resetPort {
		wanted.Ports = current.Ports
	}
	if equality.Semantic.DeepEqual(current.Endpoints, wanted.Endpoints) && equality.Semantic.DeepEqual(current.Ports, wanted.Ports) {
		return nil
	}
	wanted.ResourceVersion = current.ResourceVersion
	_, err = client.Update(ctx, wanted, metav1.UpdateOptions{})
	return err
}
