package backup

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/backuprecord"
	"github.com/capk3s/capk3s/internal/input"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// Saved is a backup whose keys and objects are on the disk. [Saved.AddData] completes it.
type Saved struct {
	File string

	// Objects is the content of the file, including the Secrets.
	Objects []unstructured.Unstructured

	// Warnings reports problems that leave the file usable, such as a token that the operator has not verified.
	Warnings []string

	scope *target.Scope
	key   *backupKey

	// tokenHash identifies the file's server token. It is empty if that token is not verified, or is being rotated.
	tokenHash string

	// isRecorded is true if the control plane has the record of this backup.
	isRecorded bool
}

// saveKeys writes a cluster's keys and objects into a new file. It adds each of the Secrets in fallbacks that the cluster lacks.
func saveKeys(ctx context.Context, s *target.Scope, file string, key *backupKey, fallbacks ...unstructured.Unstructured) (*Saved, error) {
	if file == "-" {
		return nil, errors.New("nothing was backed up: a backup cannot be written to standard output. Set --file to a file name")
	}
	// Both are read before the objects, so that a rotation in between cannot make the file look newer than it is.
	saved := &Saved{File: file, scope: s, key: key, tokenHash: VerifiedTokenHash(ctx, s)}
	fingerprints, fingerprintsErr := backuprecord.ReadKeys(ctx, s.Client, client.ObjectKeyFromObject(s.Cluster))
	if err := saved.collect(ctx, fallbacks); err != nil {
		return nil, err
	}
	if fingerprintsErr != nil {
		return nil, fmt.Errorf("nothing was backed up: %w", fingerprintsErr)
	}
	record := backuprecord.Record{KeysSavedAt: metav1.NewTime(s.Client.Now()), Keys: fingerprints}
	if err := saved.write(ctx, record); err != nil {
		return nil, err
	}
	switch err := backuprecord.Save(ctx, s.Client, s.Fields().Object, record); {
	case apierrors.IsForbidden(err):
		saved.Warnings = append(saved.Warnings, "The cluster's status does not show this backup, because you lack permission to patch its control plane.")
	case err != nil:
		saved.Warnings = append(saved.Warnings, "The cluster's status does not show this backup: "+output.OneLine(err.Error()))
	default:
		saved.isRecorded = true
	}
	return saved, nil
}

// VerifiedTokenHash returns the hash of the cluster's server token. It returns "" if the operator has not verified the token, during a
// rotation, and if the token cannot be read. A backup then gets no snapshot.
func VerifiedTokenHash(ctx context.Context, s *target.Scope) string {
	cluster := client.ObjectKeyFromObject(s.Cluster)
	serverCA, err := certs.LookupPair(ctx, s.Client, cluster, certs.ServerCA)
	if err != nil {
		return ""
	}
	verified, err := token.LookupInSecret(ctx, s.Client, cluster, serverCA)
	if err != nil {
		return ""
	}
	return verified.Hash()
}

// collect sets the objects, and returns an error if they could not restore the cluster.
func (b *Saved) collect(ctx context.Context, fallbacks []unstructured.Unstructured) error {
	s := b.scope
	if !s.Cluster.DeletionTimestamp.IsZero() {
		return fmt.Errorf("nothing was backed up: Cluster %s is being deleted", s.Cluster.Name)
	}
	objects, err := ObjectsOf(ctx, s)
	if err != nil {
		return err
	}
	if err := checkHostedBackup(objects); err != nil {
		return err
	}
	for _, secret := range append(keySecrets(s.Cluster.Name), s.ControlPlane.ExtraSecrets(s.Cluster.Name)...) {
		// Require every Secret except the one for the root CA that signs the other CAs. A cluster with user-supplied CAs does not
		// have that Secret.
		isThisSecret := func(o unstructured.Unstructured) bool { return nameOf(&o) == "Secret/"+secret }
		if secret != certs.Root.SecretName(s.Cluster.Name) && !slices.ContainsFunc(objects, isThisSecret) {
			return fmt.Errorf("nothing was backed up: Secret %s is missing, and the cluster cannot be restored without it. The operator restores the Secret "+
				"unless the control plane is paused. For details, run: %s", secret, s.Command("status"))
		}
	}
	warnings, err := verifyKeys(ctx, s)
	if err != nil {
		return fmt.Errorf("nothing was backed up: %w", err)
	}
	if err := checkBackupComplete(ctx, s, objects); err != nil {
		return err
	}
	for _, fallback := range fallbacks {
		if !slices.ContainsFunc(objects, func(o unstructured.Unstructured) bool { return nameOf(&o) == nameOf(&fallback) }) {
			objects = slices.Insert(objects, 0, fallback)
		}
	}
	if hasBothTokens(s, objects) {
		b.tokenHash = ""
	}
	b.Objects = objects
	b.Warnings = slices.Concat(warnings, rotationWarnings(s, objects), updateWarnings(s))
	if slices.ContainsFunc(objects, func(o unstructured.Unstructured) bool { return o.GetKind() == "RemoteMachine" }) {
		b.Warnings = append(b.Warnings, "The backup has neither the pools of existing hosts nor their reservations. Before you restore it, read "+
			"https://github.com/capk3s/capk3s/blob/main/docs/k0smotron.md#limits")
	}
	return nil
}

// write creates the file. Its control plane gets the record, so that a restored cluster shows the backup that it came from.
func (b *Saved) write(ctx context.Context, record backuprecord.Record) error {
	controlPlane := b.scope.Fields()
	for i := range b.Objects {
		if nameOf(&b.Objects[i]) != controlPlane.Kind.Name+"/"+controlPlane.Meta.Name {
			continue
		}
		if err := backuprecord.Annotate(&b.Objects[i], record); err != nil {
			return err
		}
	}
	encrypted, err := b.key.encrypt(ctx, b.Objects)
	if err != nil {
		return err
	}
	switch err := output.CreateFile(b.File, encrypted); {
	case errors.Is(err, fs.ErrExist):
		return fmt.Errorf("%s already exists and was not overwritten: choose a different file with --file", b.File)
	case err != nil:
		return fmt.Errorf("creating the backup: %w", err)
	}
	if len(encrypted) > input.MaxBackup || len(b.Objects) > input.MaxObjects {
		b.Warnings = append(b.Warnings, "The backup exceeds the size limit of --restore. Restore it with: age --decrypt FILE | kubectl create --filename=-")
	}
	return nil
}

// keySecrets returns the names of the Secrets with the token and the keys that all servers of a cluster share.
func keySecrets(cluster string) []string {
	names := append([]string{token.SecretName(cluster)}, certs.SecretNames(cluster)...)
	return slices.DeleteFunc(names, func(name string) bool { return name == certs.KubeconfigSecretName(cluster) })
}
