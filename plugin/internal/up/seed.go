package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/netip"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/internal/spec/renewal"
	"github.com/capk3s/capk3s/internal/spec/servermachine"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// store returns a client for a copy of the Cluster, its control plane and the Secrets, with which the providers' code runs without an
// API server.
func (b *blueprint) store() client.Client {
	stored := []client.Object{b.cluster.DeepCopy(), b.controlPlane.DeepCopy()}
	for _, secret := range b.secrets {
		stored = append(stored, secret.DeepCopy())
	}
	for _, object := range stored {
		object.SetManagedFields(nil)
	}
	return fake.NewClientBuilder().WithScheme(scheme).WithObjects(stored...).Build()
}

func (b *blueprint) keeper(store client.Client) clustersecret.Keeper {
	return clustersecret.Keeper{
		Client: store, APIReader: store, Recorder: &events.FakeRecorder{}, Cluster: b.cluster, ControlPlane: b.controlPlane, Now: time.Now(),
	}
}

// generateKeys adds the CAs, the token and the kubeconfig of a new cluster, unless the manifest supplies them. It returns the record
// with which the operator never generates any.
func (b *blueprint) generateKeys(ctx context.Context) (*initialization.Record, error) {
	store := b.store()
	keeper := b.keeper(store)
	authorities, err := certs.Reconcile(ctx, certs.Input{Keeper: keeper})
	if err != nil {
		return nil, err
	}
	serverCA, _ := authorities.Pair(certs.ServerCA)
	if _, err := token.Reconcile(ctx, token.Input{Keeper: keeper, ServerCA: serverCA, Checks: &token.Checks{}}); err != nil {
		return nil, err
	}
	if err := certs.ReconcileKubeconfig(ctx, certs.KubeconfigInput{Keeper: keeper, Certificates: authorities}); err != nil {
		return nil, err
	}
	secrets := &corev1.SecretList{}
	err = store.List(ctx, secrets)
	for i := range secrets.Items {
		err = cmp.Or(err, b.put(&secrets.Items[i]))
	}
	fingerprints := authorities.Fingerprints()
	fingerprints[certs.CAHashKey] = authorities.CAHash()
	record := &initialization.Record{FirstTime: now(), Network: clusternetwork.OfCluster(b.cluster), Certificates: fingerprints}
	return record, cmp.Or(err, b.reload())
}

func now() metav1.Time { return metav1.NewTime(time.Now().Truncate(time.Second)) }

// firstServer describes the Machine that "up" bootstraps itself.
type firstServer struct {
	host string

	// snapshot is empty for a new cluster. previous are the addresses of servers that must not respond before it is restored.
	snapshot string
	previous []netip.Addr

	// source is the value of [sourceAnnotation], or empty for a new cluster.
	source string
}

// addFirstServer adds the objects that the providers would have created for the server, and completes the record.
func (b *blueprint) addFirstServer(ctx context.Context, first firstServer, record *initialization.Record) error {
	builder := servermachine.Builder{Cluster: b.cluster, ControlPlane: b.controlPlane}
	if err := builder.Naming().Check(); err != nil {
		return err
	}
	name := builder.Naming().New()
	sshMachine := b.newSSHMachine(builder.ObjectMeta(name), first.host)
	if first.source != "" {
		sshMachine.Annotations[sourceAnnotation] = first.source
	}
	config := builder.Config(name, servermachine.Bootstrap{Role: bootstrapv1.RoleInit, Snapshot: first.snapshot, Network: record.Network})
	b.snapshotDefaults().Annotate(config)
	annotateCertificates(config)
	data, err := b.newDataSecret(ctx, config, first.previous)
	if err != nil {
		return fmt.Errorf("the bootstrap data of the first server cannot be rendered: %w", err)
	}
	machine := builder.Machine(name, infrav1.GroupVersion.WithKind(infrav1.MachineKind).GroupKind())
	machine.Spec.ProviderID = sshMachine.Spec.ProviderID
	machine.Spec.Bootstrap.DataSecretName = &data.Name
	// The objects are restored only into the running server, so the operator must never initialize the cluster again.
	record.Served = true
	record.Time = now()
	record.Machine = name
	if first.snapshot != "" {
		record.Restore = &initialization.Restore{RequestedAt: record.Time, DecidedAt: record.Time, Snapshot: first.snapshot}
	}
	annotation, err := record.Annotation()
	metav1.SetMetaDataAnnotation(&b.controlPlane.ObjectMeta, controlplanev1.InitializedAnnotation, annotation)
	b.find("KThreesControlPlane", b.controlPlane.Name).SetAnnotations(b.controlPlane.Annotations)
	return errors.Join(err, b.put(data, config, sshMachine, machine), b.reload())
}

// snapshotDefaults returns the first server's folder and retention in the bucket. It records the folder if the cluster needs one.
func (b *blueprint) snapshotDefaults() k3s.SnapshotDefaults {
	spec := &b.controlPlane.Spec.KThreesConfigSpec
	b.findSnapshotFolder()
	if k3s.NeedsSnapshotFolder(spec) {
		snapshot.SetFolder(b.controlPlane, snapshot.NewFolder(client.ObjectKeyFromObject(b.cluster)))
	}
	return snapshot.DefaultsOf(b.controlPlane, spec, nil)
}

// findSnapshotFolder records the folder that the operator has given the cluster if the backup predates it.
func (b *blueprint) findSnapshotFolder() {
	if k3s.NeedsSnapshotFolder(&b.controlPlane.Spec.KThreesConfigSpec) {
		snapshot.SetFolder(b.controlPlane, snapshot.DerivedFolder(client.ObjectKeyFromObject(b.cluster), b.record))
	}
}

func (b *blueprint) newSSHMachine(meta metav1.ObjectMeta, host string) *infrav1.KThreesSSHMachine {
	machine := &infrav1.KThreesSSHMachine{ObjectMeta: meta, Spec: infrav1.KThreesSSHMachineSpec{Pool: b.serverPool()}}
	machine.Annotations = map[string]string{
		clusterv1.TemplateClonedFromNameAnnotation:      b.serverTemplate.Name,
		clusterv1.TemplateClonedFromGroupKindAnnotation: b.serverTemplate.GroupVersionKind().GroupKind().String(),
	}
	machine.UID = uuid.NewUUID()
	machine.Spec.ProviderID = claim.IDFor(machine, host)
	machine.Spec.Host = host
	return machine
}

// annotateCertificates records when the server's certificates expire and whether it renews them, as the bootstrap provider does when
// it renders the data.
func annotateCertificates(config *bootstrapv1.KThreesConfig) {
	expiry := time.Now().Add(k3s.CertificateLifetime).UTC().Format(time.RFC3339)
	metav1.SetMetaDataAnnotation(&config.ObjectMeta, clusterv1.MachineCertificatesExpiryDateAnnotation, expiry)
	metav1.SetMetaDataAnnotation(&config.ObjectMeta, renewal.Annotation, strconv.FormatBool(renewal.EnabledBy(&config.Spec)))
}

// dataKey is the key of bootstrap data and of a kubeconfig in their Secrets.
const dataKey = "value"

func (b *blueprint) newDataSecret(ctx context.Context, config *bootstrapv1.KThreesConfig, previous []netip.Addr) (*corev1.Secret, error) {
	if config.Annotations[bootstrapv1.RestoreSnapshotAnnotation] != "" {
		config = withRecoveryTaint(config)
	}
	store := b.store()
	data, err := rendered.ForFirstHost(ctx, store, b.cluster, config, b.controlPlane.Spec.Version, previous)
	if err != nil {
		return nil, err
	}
	tokens, err := token.Stored(ctx, store, client.ObjectKeyFromObject(b.cluster))
	if err != nil {
		return nil, err
	}
	secret := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: config.Namespace, Name: config.Name,
			Labels: map[string]string{clusterv1.ClusterNameLabel: b.cluster.Name, bootstrapv1.DataSecretLabel: ""},
		},
		Type: clusterv1.ClusterSecretType,
		Data: map[string][]byte{dataKey: data, "format": []byte(bootstrapv1.CloudConfig)},
	}
	maps.Copy(secret.Data, tokens.Copy())
	return secret, nil
}

// kubeconfig returns a kubeconfig with a new certificate, because the one in a backup may have expired.
func (b *blueprint) kubeconfig(ctx context.Context) ([]byte, error) {
	store := b.store()
	authorities, err := certs.Lookup(ctx, store, client.ObjectKeyFromObject(b.cluster))
	if err != nil {
		return nil, err
	}
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: b.cluster.Namespace, Name: certs.KubeconfigSecretName(b.cluster.Name)}}
	if err := store.Delete(ctx, secret); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	if err := certs.ReconcileKubeconfig(ctx, certs.KubeconfigInput{Keeper: b.keeper(store), Certificates: authorities}); err != nil {
		return nil, err
	}
	err = store.Get(ctx, client.ObjectKeyFromObject(secret), secret)
	return secret.Data[dataKey], err
}

// sourceAnnotation is on the first KThreesSSHMachine of a recovery. It has the checksum of the backup from which the recovery was planned.
const sourceAnnotation = "infrastructure.cluster.x-k8s.io/k3s-recovery-source"

const (
	recoveryTaint  = "infrastructure.cluster.x-k8s.io/k3s-recovering"
	recoveryDropIn = "/etc/rancher/k3s/config.yaml.d/zz-recovery.yaml"

	// recoveringAnnotation marks the Cluster of the snapshot, which stays paused until the backup's objects are restored.
	recoveringAnnotation = recoveryTaint
)

func withRecoveryTaint(config *bootstrapv1.KThreesConfig) *bootstrapv1.KThreesConfig {
	config = config.DeepCopy()
	config.Spec.Files = append(config.Spec.Files, bootstrapv1.File{Path: recoveryDropIn, Content: "node-taint+:\n- " + recoveryTaint + "=true:NoSchedule\n"})
	return config
}
