package credentials

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

const (
	// copiesKey is the key of the recovery Secret that holds the cluster's Secrets, as a List for kubectl create.
	copiesKey = "secrets.json"

	encryptionKey = "secrets-encryption"
)

// Recovery maintains the recovery Secret: a copy of the keys that a cluster's snapshots in a bucket or its external datastore need.
// That Secret has no owner, so it outlives the Cluster like the data. It is written while the cluster runs, because a foreground
// deletion of the Cluster removes the originals before any finalizer can read them.
type Recovery struct {
	Keeper clustersecret.Keeper
	Record *initialization.Record

	// External is true if the cluster has snapshots in a bucket or an external datastore.
	External bool

	// InUse is true if a server has started with the cluster's Secrets and spec. Otherwise they may come from an outdated backup or
	// manifest, and replace nothing in the recovery Secret.
	InUse bool

	// Bucket is the location of the snapshots. It is nil if there is none, or if it is unknown.
	Bucket *k3s.SnapshotBucket

	// Version is the K3s version, and Encrypted is the servers' setting secrets-encryption.
	Version   string
	Encrypted bool

	// EncryptionField is the spec's serverConfig.secretsEncryption, or nil if it is not set.
	EncryptionField *bool
}

// Name returns the name of the recovery Secret. Its suffix identifies the data and its keys, so it is the same after a move or a
// restore, and differs for a new cluster with the same name.
func (r *Recovery) Name() string {
	keys := cmp.Or(r.Record.Certificates[string(certs.Root)], r.Record.Certificates[string(certs.ServerCA)], string(r.Keeper.Cluster.UID))
	identity := sha256.Sum256([]byte(keys + "/" + string(r.Record.ClusterUID)))
	return fmt.Sprintf("%s-recovery-%x", r.Keeper.Cluster.Name, identity[:5])
}

// Update keeps the recovery Secret of a running cluster current. A token or a CA that the result shows to be unusable does not
// replace its copy.
func (r *Recovery) Update(ctx context.Context, result *Result) error {
	if r.Record.ClusterUID == "" || len(r.Record.Certificates) == 0 {
		return nil
	}
	_, err := r.write(ctx, r.Keeper.Client, verified{token: result.TokenSecretUsable() || result.Rotating(), cas: result.caSecretsUsable()})
	if apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) {
		// The cache is stale, and its update starts the next reconcile.
		return nil
	}
	return err
}

// Leave completes the recovery Secret of a Cluster that is being deleted, and names it in an event.
func (r *Recovery) Leave(ctx context.Context) error {
	exists, err := r.write(ctx, r.Keeper.APIReader, verified{})
	if err == nil && exists {
		r.Keeper.Recorder.Eventf(r.Keeper.EffectiveOwner().Object, nil, corev1.EventTypeNormal, "KeysKept", "Delete",
			"Kept the tokens and the CAs in Secret %s, because snapshots in a bucket and an external datastore cannot be used without them. "+
				"Delete that Secret together with the data. See https://github.com/capk3s/capk3s/blob/main/docs/deletion.md#restore-a-deleted-cluster", r.Name())
	}
	return err
}

// verified says which Secrets are known to hold the cluster's keys.
type verified struct{ token, cas bool }

// write creates or updates the recovery Secret, and reports whether it exists. It is created only for external data, but then stays
// current even if the spec no longer names the bucket. A namespace that is being deleted gets none.
func (r *Recovery) write(ctx context.Context, reader client.Reader, v verified) (exists bool, _ error) {
	stored, err := r.read(ctx, reader, r.Name())
	needless := stored == nil && !r.External
	if err != nil || needless {
		return false, err
	}
	wanted := &corev1.Secret{Namespace: r.Keeper.Cluster.Namespace, Name: r.Name(), Type: clusterv1.ClusterSecretType}
	if stored != nil {
		wanted = stored.DeepCopy()
	}
	copies, err := r.copies(ctx, reader, wanted.Data[copiesKey], v)
	if err != nil || copies == nil {
		return false, err
	}
	r.fill(wanted, copies)
	switch {
	case stored == nil:
		err = r.Keeper.Client.Create(ctx, wanted)
	case !maps.EqualFunc(stored.Data, wanted.Data, bytes.Equal) || !maps.Equal(stored.Labels, wanted.Labels):
		err = r.Keeper.Client.Patch(ctx, wanted, client.MergeFromWithOptions(stored, client.MergeFromWithOptimisticLock{}))
	}
	if apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("keeping the keys of the cluster's external data in Secret %s: %w", wanted.Name, err)
	}
	return true, nil
}

// read returns nil if the Secret does not exist.
func (r *Recovery) read(ctx context.Context, reader client.Reader, name string) (*corev1.Secret, error) {
	secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: r.Keeper.Cluster.Namespace, Name: name}, reader)
	return secret, client.IgnoreNotFound(err)
}

func (r *Recovery) fill(secret *corev1.Secret, copies []byte) {
	for key, value := range map[string]string{
		clusterv1.ClusterNameLabel: r.Keeper.Cluster.Name, clusterctlv1.ClusterctlMoveLabel: "",
		controlplanev1.ManagedLabel: "", controlplanev1.RecoveryLabel: "",
	} {
		metav1.SetMetaDataLabel(&secret.ObjectMeta, key, value)
	}
	if secret.Data == nil {
		secret.Data = map[string][]byte{}
	}
	secret.Data[copiesKey] = copies
	// The Secret with a drop-in file can be deleted before the Cluster, so a missing setting does not end the encryption. Only a
	// restore of an unencrypted snapshot does, and that needs the field.
	wasEncrypted := string(secret.Data[encryptionKey]) == "true"
	staysEncrypted := wasEncrypted && ptr.Deref(r.EncryptionField, true)
	encrypted := r.Encrypted || staysEncrypted
	settings := map[string]string{"version": r.Version, encryptionKey: strconv.FormatBool(encrypted)}
	if r.Bucket != nil {
		settings["bucket"], settings["folder"] = r.Bucket.Bucket, r.Bucket.Folder
	}
	for key, value := range settings {
		if _, found := secret.Data[key]; r.InUse || !found {
			secret.Data[key] = []byte(value)
		}
	}
}

// secretList is a List of Secrets that kubectl can create.
type secretList struct {
	metav1.TypeMeta `json:",inline"`

	Items []corev1.Secret `json:"items"`
}

// copies returns the new value of [copiesKey], or nil if the cluster has no Secret. It drops nothing from the previous value: a lost
// Secret keeps its copy, and the token history only grows. The records make a new control plane wait for the data, instead of
// starting an empty cluster with these keys.
func (r *Recovery) copies(ctx context.Context, reader client.Reader, previous []byte, v verified) ([]byte, error) {
	var before secretList
	if json.Unmarshal(previous, &before) != nil {
		before.Items = nil
	}
	cluster := r.Keeper.Cluster.Name
	replaces := map[string]bool{token.SecretName(cluster): v.token, token.SnapshotSecretName(cluster): true, clustersecret.RecordsSecretName(cluster): true}
	for _, name := range certs.SecretNames(cluster) {
		replaces[name] = v.cas
	}
	delete(replaces, certs.KubeconfigSecretName(cluster))
	// The CA Secrets may have been overwritten before they were first copied here.
	replaces[certs.CopySecretName(cluster)] = v.cas

	list := secretList{APIVersion: "v1", Kind: "List"}
	for _, name := range slices.Sorted(maps.Keys(replaces)) {
		current, err := r.read(ctx, reader, name)
		if err != nil {
			return nil, err
		}
		usable := current != nil && r.Keeper.Check(current) == nil
		switch i := slices.IndexFunc(before.Items, func(s corev1.Secret) bool { return s.Name == name }); {
		case i < 0 && usable:
			list.Items = append(list.Items, portable(current, nil))
		case i < 0:
		case !usable || !replaces[name] || !r.InUse:
			list.Items = append(list.Items, before.Items[i])
		case name == token.SnapshotSecretName(cluster):
			list.Items = append(list.Items, portable(current, before.Items[i].Data))
		default:
			list.Items = append(list.Items, portable(current, nil))
		}
	}
	if len(list.Items) == 0 {
		return nil, nil
	}
	return json.Marshal(list)
}

// portable returns a Secret without its namespace and owners. Its data also has the entries of earlier that it lacks.
func portable(secret *corev1.Secret, earlier map[string][]byte) corev1.Secret {
	data := map[string][]byte{}
	maps.Copy(data, earlier)
	maps.Copy(data, secret.Data)
	annotations := maps.Clone(secret.Annotations)
	delete(annotations, corev1.LastAppliedConfigAnnotation)
	return corev1.Secret{
		APIVersion: "v1", Kind: "Secret",
		Name: secret.Name, Labels: secret.Labels, Annotations: annotations,
		Type: secret.Type,
		Data: data,
	}
}
