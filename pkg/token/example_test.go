package token_test

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// The control plane takes over a token Secret that a KThreesConfig controls. The bootstrap controller can then read the token.
func Example() {
	ctx := context.Background()
	controlPlane := &controlplanev1.KThreesControlPlane{Namespace: "default", Name: "lab", UID: "1"}
	cluster := &clusterv1.Cluster{Namespace: "default", Name: "lab", UID: "2"}
	cluster.Spec.ControlPlaneRef = clusterv1.ContractVersionedObjectReference{
		APIGroup: controlplanev1.GroupVersion.Group, Kind: "KThreesControlPlane", Name: controlPlane.Name,
	}
	config := &bootstrapv1.KThreesConfig{Namespace: "default", Name: "lab-first-server", UID: "3"}
	secret := &corev1.Secret{
		Namespace: "default", Name: token.SecretName(cluster.Name),
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(config, bootstrapv1.GroupVersion.WithKind("KThreesConfig"))},
		Type:            clusterv1.ClusterSecretType,
		Data:            map[string][]byte{"value": []byte("example-token")},
	}
	management := fake.NewClientBuilder().WithObjects(secret).Build()
	ca := certs.KeyPair{Key: []byte("example key")} // A controller gets the server CA from certs.LookupPair.

	// Until the control plane has verified the token, the bootstrap controller waits.
	_, err := token.Lookup(ctx, management, client.ObjectKeyFromObject(cluster), ca)
	fmt.Println("before:", metav1.GetControllerOf(secret).Kind, refusal.In(err).Reason)

	// The KThreesControlPlane controller reconciles the Secret.
	_, err = token.Reconcile(ctx, token.Input{
		Client: management, APIReader: management, Recorder: &events.FakeRecorder{},
		Cluster: cluster, ControlPlane: controlPlane, Initialized: true, Now: time.Now(),
		ServerCA: ca,
		Checks:   &token.Checks{},
		// A controller passes k3s.Supervisor.AcceptsToken, and also sets Copies and Recover to restore a lost token.
		CheckToken: func(_ context.Context, _, value string) (bool, error) { return value == "example-token", nil },
	})
	if err != nil {
		panic(err)
	}

	// The bootstrap controller only reads the token.
	joinToken, err := token.Lookup(ctx, management, client.ObjectKeyFromObject(cluster), ca)
	if err != nil {
		panic(err)
	}
	if err := management.Get(ctx, client.ObjectKeyFromObject(secret), secret); err != nil {
		panic(err)
	}
	fmt.Println("after:", metav1.GetControllerOf(secret).Kind, joinToken.Server)

	// Output:
	// before: KThreesConfig TokenUnverified
	// after: KThreesControlPlane example-token
}
