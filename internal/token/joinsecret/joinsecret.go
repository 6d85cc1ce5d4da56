// Package joinsecret defines the Secret <machine>-k3s-join, which holds the bootstrap token of a worker with joinToken
// PerMachine. The control plane provider creates the Secret, and the bootstrap provider reads it.
package joinsecret

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	bootstraputil "k8s.io/cluster-bootstrap/token/util"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

const (
	// Key is the Secret key that holds the token, in the form <id>.<secret>.
	Key = "token"

	// MaxMachineName is the length of the longest Machine name that yields a valid Secret name.
	MaxMachineName = validation.DNS1123SubdomainMaxLength - len(suffix)

	suffix      = "-k3s-join"
	machineKind = "Machine"
)

// The errors of [Read] are written for conditions, and follow the words "Secret <name>".
var (
	errForeign = errors.New("already exists and does not hold this Machine's join token. Use a different name for the Machine or the Secret")
	errUsed    = errors.New("holds the join token of a previous Machine with the same name. Delete the Secret if the garbage collector does not")
)

// Token is a Kubernetes bootstrap token. Formatting it prints only the ID, which is public.
type Token struct {
	ID, Secret string
}

// Value returns the token in the form <id>.<secret>.
func (t Token) Value() string { return bootstraputil.TokenFromIDAndSecret(t.ID, t.Secret) }

// Format writes the ID and a placeholder for the secret, for every verb.
func (t Token) Format(f fmt.State, _ rune) { _, _ = io.WriteString(f, t.ID+".[redacted]") }

// IsRequestedBy reports whether the Machine of a KThreesConfig gets its own token, either by its spec or by the recorded default.
func IsRequestedBy(config *bootstrapv1.KThreesConfig) bool {
	recorded := bootstrapv1.JoinTokenMode(config.Annotations[bootstrapv1.DefaultJoinTokenAnnotation])
	return cmp.Or(config.Spec.JoinToken, recorded) == bootstrapv1.PerMachineJoinToken
}

// Name returns the name of the Secret with a Machine's token.
func Name(machine string) string { return machine + suffix }

// MachineName is the inverse of [Name]. It returns false if the name is not that of a join Secret.
func MachineName(secret string) (string, bool) { return strings.CutSuffix(secret, suffix) }

// Generate returns a join Secret with a random token. It is immutable, because the Machine's bootstrap data is rendered only once.
func Generate(machine *clusterv1.Machine) (*corev1.Secret, error) {
	token, err := bootstraputil.GenerateBootstrapToken()
	if err != nil {
		return nil, fmt.Errorf("generating a bootstrap token: %w", err)
	}
	secret := &corev1.Secret{
		Namespace: machine.Namespace, Name: Name(machine.Name), Labels: map[string]string{bootstrapv1.JoinSecretLabel: ""},
		Type:      clusterv1.ClusterSecretType,
		Immutable: new(true),
		Data:      map[string][]byte{Key: []byte(token)},
	}
	Adopt(secret, machine)
	return secret, nil
}

// Adopt sets the cluster name label of a join Secret and makes the Machine its controller, so that the Secret is cached, moved
// and deleted with the Machine. Call it only for a Secret that [Read] accepts.
func Adopt(secret *corev1.Secret, machine *clusterv1.Machine) {
	metav1.SetMetaDataLabel(&secret.ObjectMeta, clusterv1.ClusterNameLabel, machine.Spec.ClusterName)
	// blockOwnerDeletion is not set, because it would require permission to update the finalizers of Machines.
	owner := metav1.OwnerReference{
		APIVersion: clusterv1.GroupVersion.String(), Kind: machineKind, Name: machine.Name, UID: machine.UID, Controller: new(true),
	}
	for i, ref := range secret.OwnerReferences {
		if ref.Kind == machineKind && ref.Name == machine.Name {
			secret.OwnerReferences[i] = owner
			return
		}
	}
	secret.OwnerReferences = append(secret.OwnerReferences, owner)
}

// Read returns the token in a Machine's join Secret, or an error if the Secret is unrelated or belongs to a previous Machine with
// the same name. It accepts a missing owner reference, because a restore from backup drops it.
func Read(secret *corev1.Secret, machine *clusterv1.Machine) (Token, error) {
	_, marked := secret.Labels[bootstrapv1.JoinSecretLabel]
	cluster, controller := secret.Labels[clusterv1.ClusterNameLabel], metav1.GetControllerOf(secret)
	value := string(secret.Data[Key])
	isJoinSecret := marked && bootstraputil.IsValidBootstrapToken(value)
	ofOtherCluster := cluster != "" && cluster != machine.Spec.ClusterName
	ownedByMachine := controller != nil && controller.Kind == machineKind && controller.Name == machine.Name
	ofOtherOwner := controller != nil && !ownedByMachine
	if !isJoinSecret || ofOtherCluster || ofOtherOwner {
		return Token{}, errForeign
	}
	// The state is first recorded after the Machine has bootstrap data. A Machine without data must not get a token that has a
	// state, or that the garbage collector is about to delete.
	_, used := secret.Annotations[bootstrapv1.JoinStateAnnotation]
	ofPreviousMachine := controller != nil && controller.UID != machine.UID
	stale := used || ofPreviousMachine
	if machine.Spec.Bootstrap.DataSecretName == nil && stale {
		return Token{}, errUsed
	}
	id, password, _ := strings.Cut(value, ".")
	return Token{ID: id, Secret: password}, nil
}
