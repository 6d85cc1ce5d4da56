package files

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

// Store returns a client for a copy of the Cluster, its control plane and the Secrets, with which the providers' code runs without an
// API server.
func (b *Blueprint) Store() client.Client {
	stored := []client.Object{b.Cluster.DeepCopy(), b.ControlPlane.DeepCopy()}
	for _, secret := range b.Secrets {
		stored = append(stored, secret.DeepCopy())
	}
	for _, object := range stored {
		object.SetManagedFields(nil)
	}
	return fake.NewClientBuilder().WithScheme(scheme).WithObjects(stored...).Build()
}

// Keeper lets the providers' code write the cluster's Secrets to a client from [Blueprint.Store].
func (b *Blueprint) Keeper(store client.Client) clustersecret.Keeper {
	return clustersecret.Keeper{
		Client: store, APIReader: store, Recorder: &events.FakeRecorder{}, Cluster: b.Cluster, ControlPlane: b.ControlPlane, Now: time.Now(),
	}
}

// GenerateKeys adds the CAs, the token and the kubeconfig of a new cluster, unless the manifest supplies them. It returns the record
// with which the operator never generates any.
func (b *Blueprint) GenerateKeys(ctx context.Context) (*initialization.Record, error) {
	store := b.Store()
	keeper := b.Keeper(store)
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
	fingerprints := authorities.Fingerprints()
	fingerprints[certs.CAHashKey] = authorities.CAHash()
	record := &initialization.Record{FirstTime: now(), Network: clusternetwork.OfCluster(b.Cluster), Certificates: fingerprints}
	return record, b.PutSecretsOf(ctx, store)
}

// PutSecretsOf takes over the Secrets of a client from [Blueprint.Store].
func (b *Blueprint) PutSecretsOf(ctx context.Context, store client.Client) error {
	secrets := &corev1.SecretList{}
	err := store.List(ctx, secrets)
	for i := range secrets.Items {
		err = cmp.Or(err, b.Put(&secrets.Items[i]))
	}
	return cmp.Or(err, b.Reload())
}

func now() metav1.Time { return metav1.NewTime(time.Now().Truncate(time.Second)) }

// FirstServer describes the Machine that "up" bootstraps itself.
type FirstServer struct {
	Host string

	// Snapshot is empty for a new cluster. previous are the addresses of servers that must not respond before it is restored.
	Snapshot string
	Previous []netip.Addr

	// Source is the value of [SourceAnnotation], or empty for a new cluster.
	Source string
}

// AddFirstServer adds the objects that the providers would have created for the server, and completes the record.
func (b *Blueprint) AddFirstServer(ctx context.Context, first FirstServer, record *initialization.Record) error {
	builder := servermachine.Builder{Cluster: b.Cluster, ControlPlane: b.ControlPlane}
	if err := builder.Naming().Check(); err != nil {
		return err
	}
	name := builder.Naming().New()
	sshMachine := b.newSSHMachine(builder.ObjectMeta(name), first.Host)
	if first.Source != "" {
		sshMachine.Annotations[SourceAnnotation] = first.Source
	}
	config := builder.Config(name, servermachine.Bootstrap{Role: bootstrapv1.RoleInit, Snapshot: first.Snapshot, Network: record.Network})
	b.snapshotDefaults().Annotate(config)
	annotateCertificates(config)
	data, err := b.newDataSecret(ctx, config, first.Previous)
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
	if first.Snapshot != "" {
		record.Restore = &initialization.Restore{RequestedAt: record.Time, DecidedAt: record.Time, Snapshot: first.Snapshot}
	}
	annotation, err := record.Annotation()
	metav1.SetMetaDataAnnotation(&b.ControlPlane.ObjectMeta, controlplanev1.InitializedAnnotation, annotation)
	b.Find("KThreesControlPlane", b.ControlPlane.Name).SetAnnotations(b.ControlPlane.Annotations)
	return errors.Join(err, b.Put(data, config, sshMachine, machine), b.Reload())
}

// snapshotDefaults returns the first server's folder and retention in the bucket. It records the folder if the cluster needs one.
func (b *Blueprint) snapshotDefaults() k3s.SnapshotDefaults {
	spec := &b.ControlPlane.Spec.KThreesConfigSpec
	b.FindSnapshotFolder()
	if k3s.NeedsSnapshotFolder(spec) {
		snapshot.SetFolder(b.ControlPlane, snapshot.NewFolder(client.ObjectKeyFromObject(b.Cluster)))
	}
	return snapshot.DefaultsOf(b.ControlPlane, spec, nil)
}

// FindSnapshotFolder records the folder that the operator has given the cluster if the backup predates it.
func (b *Blueprint) FindSnapshotFolder() {
	if k3s.NeedsSnapshotFolder(&b.ControlPlane.Spec.KThreesConfigSpec) {
		snapshot.SetFolder(b.ControlPlane, snapshot.DerivedFolder(client.ObjectKeyFromObject(b.Cluster), b.Record))
	}
}

func (b *Blueprint) newSSHMachine(meta metav1.ObjectMeta, host string) *infrav1.KThreesSSHMachine {
	machine := &infrav1.KThreesSSHMachine{ObjectMeta: meta, Spec: infrav1.KThreesSSHMachineSpec{Pool: b.ServerPool()}}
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

// DataKey is the key of bootstrap data and of a kubeconfig in their Secrets.
const DataKey = "value"

func (b *Blueprint) newDataSecret(ctx context.Context, config *bootstrapv1.KThreesConfig, previous []netip.Addr) (*corev1.Secret, error) {
	if config.Annotations[bootstrapv1.RestoreSnapshotAnnotation] != "" {
		config = WithRecoveryTaint(config)
	}
	store := b.Store()
	data, err := rendered.ForFirstHost(ctx, store, b.Cluster, config, b.ControlPlane.Spec.Version, previous)
	if err != nil {
		return nil, err
	}
	tokens, err := token.Stored(ctx, store, client.ObjectKeyFromObject(b.Cluster))
	if err != nil {
		return nil, err
	}
	secret := &corev1.Secret{
		Namespace: config.Namespace, Name: config.Name,
		Labels: map[string]string{clusterv1.ClusterNameLabel: b.Cluster.Name, bootstrapv1.DataSecretLabel: ""},
		Type:   clusterv1.ClusterSecretType,
		Data:   map[string][]byte{DataKey: data, "format": []byte(bootstrapv1.CloudConfig)},
	}
	maps.Copy(secret.Data, tokens.Copy())
	return secret, nil
}

// Kubeconfig returns a kubeconfig with a new certificate, because the one in a backup may have expired.
func (b *Blueprint) Kubeconfig(ctx context.Context) ([]byte, error) {
	return b.kubeconfigAt(ctx, time.Now())
}

func (b *Blueprint) kubeconfigAt(ctx context.Context, now time.Time) ([]byte, error) {
	store := b.Store()
	authorities, err := certs.Lookup(ctx, store, client.ObjectKeyFromObject(b.Cluster))
	if err != nil {
		return nil, err
	}
	secret := &corev1.Secret{Namespace: b.Cluster.Namespace, Name: certs.KubeconfigSecretName(b.Cluster.Name)}
	if err := store.Delete(ctx, secret); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	keeper := b.Keeper(store)
	keeper.Now = now
	if err := certs.ReconcileKubeconfig(ctx, certs.KubeconfigInput{Keeper: keeper, Certificates: authorities}); err != nil {
		return nil, err
	}
	err = store.Get(ctx, client.ObjectKeyFromObject(secret), secret)
	return secret.Data[DataKey], err
}

// SourceAnnotation is on the first KThreesSSHMachine of a recovery. It has the checksum of the backup from which the recovery was planned.
const SourceAnnotation = "infrastructure.cluster.x-k8s.io/k3s-recovery-source"

// These mark a recovery until the stale objects of its snapshot are deleted.
const (
	RecoveryTaint  = "infrastructure.cluster.x-k8s.io/k3s-recovering"
	RecoveryDropIn = "/etc/rancher/k3s/config.yaml.d/zz-recovery.yaml"

	// RecoveringAnnotation marks the Cluster of the snapshot, which stays paused until the backup's objects are restored.
	RecoveringAnnotation = RecoveryTaint
)

// WithRecoveryTaint returns a copy of a config whose server registers with [RecoveryTaint].
func WithRecoveryTaint(config *bootstrapv1.KThreesConfig) *bootstrapv1.KThreesConfig {
	config = config.DeepCopy()
	config.Spec.Files = append(config.Spec.Files, bootstrapv1.File{Path: RecoveryDropIn, Content: "node-taint+:\n- " + RecoveryTaint + "=true:NoSchedule\n"})
	return config
}
