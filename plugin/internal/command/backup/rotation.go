package backup

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/token/tokentext"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/plugin/internal/manifest"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// These are the keys of the token Secret that hold the server token in use and, during a rotation, the new server token.
const (
	serverTokenKey = "value"
	nextTokenKey   = "next-value"
)

// collectAttempts limits how often a backup reads the objects while a token rotation or an in-place update is advancing.
const collectAttempts = 5

// ObjectsOf returns the cluster's objects, with Secrets and a token rotation record that belong together. The kinds are
// listed one after another, so a rotation can advance in between. The record could then require tokens that the backup lacks.
// Likewise, the record of an in-place update must belong to the Machines and KThreesConfigs.
func ObjectsOf(ctx context.Context, s *target.Scope) ([]unstructured.Unstructured, error) {
	record := func() [2]string {
		annotations := s.Fields().Meta.Annotations
		return [2]string{annotations[controlplanev1.TokenRotationAnnotation], annotations[controlplanev1.InPlaceUpdateAnnotation]}
	}
	for range collectAttempts {
		before := record()
		objects, err := collectObjects(ctx, s)
		if err != nil {
			return nil, err
		}
		if err := s.Refresh(ctx); err != nil {
			return nil, err
		}
		if record() == before {
			return objects, nil
		}
	}
	return nil, fmt.Errorf("nothing was backed up: a token rotation or an in-place update of Cluster %s advanced during each of %d attempts. "+
		"Run the command again", s.Cluster.Name, collectAttempts)
}

// hasBothTokens reports whether the objects have the previous and the new token of a rotation.
func hasBothTokens(s *target.Scope, objects []unstructured.Unstructured) bool {
	return slices.ContainsFunc(objects, func(o unstructured.Unstructured) bool {
		_, found, _ := unstructured.NestedString(o.Object, "data", nextTokenKey)
		return found && nameOf(&o) == "Secret/"+token.SecretName(s.Cluster.Name)
	})
}

// rotationWarnings returns a warning if a token rotation will soon make a new backup outdated.
func rotationWarnings(s *target.Scope, objects []unstructured.Unstructured) []string {
	switch {
	case hasBothTokens(s, objects):
		return []string{"A token rotation is in progress. The backup contains both the previous and the new tokens. Create a new backup when the rotation has ended."}
	case target.IsCancelable(s.RotationPhase()):
		return []string{"A token rotation is about to replace the tokens in this backup. Create a new backup when the rotation has ended."}
	}
	return nil
}

// updateWarnings returns a warning if an in-place update will soon make the versions and settings in a new backup outdated.
func updateWarnings(s *target.Scope) []string {
	if c := conditions.Get(s.Fields().Object, controlplanev1.UpdatingInPlaceCondition); c == nil || c.Status == metav1.ConditionFalse {
		return nil
	}
	return []string{"The servers are being updated in place. Create a new backup when the rollout has ended."}
}

func hasNextTokens(secret *corev1.Secret) bool { return len(secret.Data[nextTokenKey]) > 0 }

// savedTokens holds the tokens that a backup contains.
type savedTokens struct {
	// secret is the token Secret, and history is the Secret with all tokens that the cluster has used. Either may be empty.
	secret, history corev1.Secret
}

// read stores the object if it is one of the cluster's two Secrets with tokens.
func (t *savedTokens) read(cluster string, object *unstructured.Unstructured) error {
	into := &t.secret
	switch nameOf(object) {
	case "Secret/" + token.SecretName(cluster):
	case "Secret/" + token.SnapshotSecretName(cluster):
		into = &t.history
	default:
		return nil
	}
	return manifest.Redact(runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, into), object)
}

// contains reports whether the backup has the given server token, in any of its Secrets' keys.
func (t *savedTokens) contains(server string) bool {
	for _, data := range []map[string][]byte{t.secret.Data, t.history.Data} {
		for _, value := range data {
			if tokentext.Same(value, []byte(server)) {
				return true
			}
		}
	}
	return false
}

// checkNotOutdated returns an error if the management cluster shows that the tokens were rotated after the backup was taken. It
// uses the token history if the token Secret is lost, because the restore would otherwise recreate that Secret with a previous token.
func (b *backup) checkNotOutdated(ctx context.Context, m *target.Management, saved *savedTokens) error {
	cluster := client.ObjectKey{Namespace: b.Namespace, Name: b.Cluster}
	history, err := token.ReadKept(ctx, cluster, m)
	if err != nil {
		return err
	}
	isSaved := func(server []byte) bool { return tokentext.Same(server, saved.secret.Data[serverTokenKey]) }
	var sameCluster, newer bool
	for hash, kept := range history.ByHash {
		currentInBackup := isSaved([]byte(kept.Server))
		generatedSince := !saved.contains(kept.Server)
		committedSince := hash == history.Current && !currentInBackup
		sameCluster = sameCluster || currentInBackup
		newer = newer || generatedSince || committedSince
	}
	// An existing token Secret is more reliable than the history, which also contains the unused tokens of a canceled rotation.
	live, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: b.Namespace, Name: token.SecretName(b.Cluster)}, m)
	if client.IgnoreNotFound(err) != nil {
		return err
	}
	if err == nil {
		rotatedSince := newer && !isSaved(live.Data[serverTokenKey])
		startedSince := hasNextTokens(live) && !saved.contains(string(live.Data[nextTokenKey]))
		newer = rotatedSince || startedSince
	}
	if !sameCluster || !newer {
		return nil
	}
	return fmt.Errorf("nothing was restored: %s is outdated, because a token rotation of Cluster %s has started or advanced since the backup was taken. "+
		"Keep the Secrets %s and %s, which hold the newer tokens, and restore a newer backup",
		b.File, cluster, token.SecretName(b.Cluster), token.SnapshotSecretName(b.Cluster))
}
