package plugin_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"filippo.io/age"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/test/envtest"
)

// backupFixture holds a cluster with its referenced objects, a backup of it, and unrelated objects.
type backupFixture struct {
	*fixture
	own, foreign              []client.Object
	file, identity, recipient string
}

func newBackupFixture(t *testing.T) *backupFixture {
	t.Helper()
	f := newFixture(t)
	f.createSecrets(t)
	f.controlPlane.Annotations = map[string]string{controlplanev1.InitializedAnnotation: `{"served":true}`, controlplanev1.SnapshotsAnnotation: "[]"}
	f.controlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3 = bootstrapv1.SnapshotS3Spec{
		Bucket: "b", Secret: bootstrapv1.SecretReference{Name: "credentials"},
	}
	require.NoError(t, env.Client.Update(context.Background(), f.controlPlane))

	named := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: f.cluster.Namespace, Name: name}
	}
	workers := &clusterv1.MachineDeployment{ObjectMeta: named("workers")}
	workers.Spec.ClusterName, workers.Spec.Template.Spec = "c", envtest.Machine(f.cluster, "workers").Spec
	workers.Spec.Template.Spec.Bootstrap.ConfigRef.Kind = "KThreesConfigTemplate"
	workers.Spec.Selector.MatchLabels = map[string]string{clusterv1.ClusterNameLabel: "c"}
	workers.Labels = workers.Spec.Selector.MatchLabels
	used := []client.Object{
		workers, &bootstrapv1.KThreesConfigTemplate{ObjectMeta: named("workers")},
		&corev1.Secret{ObjectMeta: named("credentials"), Data: map[string][]byte{"key": []byte("of the bucket")}},
	}
	other := envtest.Cluster(f.cluster.Namespace, "other")
	b := f.withBackupKey(t)
	b.foreign = []client.Object{
		other, envtest.Secret(other, "other-token", map[string]string{"value": "other"}),
		envtest.Secret(f.cluster, "c-recovery-0123456789", nil, func(s *corev1.Secret) { s.Labels[controlplanev1.RecoveryLabel] = "" }),
		&corev1.Secret{ObjectMeta: named("unused")}, &bootstrapv1.KThreesConfigTemplate{ObjectMeta: named("unused")},
	}
	env.Create(t, append(used, b.foreign...)...)
	b.own = append(used, f.cluster, f.controlPlane, f.server(t, "server", nil), envtest.Secret(f.cluster, "c-token", nil), envtest.Secret(f.cluster, "c-ca", nil))

	b.backUp(t)
	return b
}

func (b *backupFixture) backUp(t *testing.T) {
	t.Helper()
	r := b.run(t, "backup", "c", "--keys-only", "--file", b.file, "--recipient", b.recipient)
	require.Zero(t, r.code, r.err)
	// The backup has recorded itself. A hosted fixture has no KThreesControlPlane.
	if b.controlPlane != nil {
		env.Refresh(t, b.controlPlane)
	}
}

func (b *backupFixture) restore(t *testing.T) ran {
	t.Helper()
	return b.run(t, "backup", "--restore", b.file, "--identity", b.identity, "--yes")
}

// lose deletes the objects in the namespace.
func (b *backupFixture) lose(t *testing.T) {
	t.Helper()
	for _, object := range append(b.own, b.foreign...) {
		require.NoError(t, env.Client.DeleteAllOf(context.Background(), object, client.InNamespace(b.cluster.Namespace)))
	}
}

func TestBackup_RestoresOnlyTheClustersObjects(t *testing.T) {
	t.Parallel()
	b := newBackupFixture(t)
	info, err := os.Stat(b.file)
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o600), info.Mode())
	content, err := os.ReadFile(b.file)
	require.NoError(t, err)
	b.requireNoSecrets(t, string(content))
	before := map[client.Object]client.Object{}
	for _, object := range b.own {
		env.Refresh(t, object)
		before[object] = object.DeepCopyObject().(client.Object)
	}

	b.lose(t)
	r := b.restore(t)
	require.Zero(t, r.code, r.err)
	assert.Contains(t, r.err, "no other management cluster")
	for _, object := range b.own {
		env.Refresh(t, object)
		old := before[object]
		assert.NotEqual(t, old.GetUID(), object.GetUID())
		assert.Equal(t, managersOf(old), managersOf(object))
		assert.Empty(t, object.GetOwnerReferences(), "the owners' UIDs no longer exist")
		assert.Equal(t, old.GetLabels(), object.GetLabels())
		assert.Equal(t, old.GetAnnotations(), object.GetAnnotations(), "including the record of this backup")
		if secret, is := object.(*corev1.Secret); is {
			assert.True(t, assert.ObjectsAreEqual(old.(*corev1.Secret).Data, secret.Data), secret.Name)
		}
	}
	for _, object := range b.foreign {
		err := env.Client.Get(context.Background(), client.ObjectKeyFromObject(object), object)
		assert.True(t, apierrors.IsNotFound(err), "%T %s: %v", object, object.GetName(), err)
	}

	r = b.restore(t)
	assert.Zero(t, r.code, r.err)
	assert.Contains(t, r.out, "Secret/c-token")
	assert.Contains(t, r.out, "0 objects were created")
}

func TestBackup_PromptsBeforeRestoring(t *testing.T) {
	for name, tt := range map[string]struct {
		typed   string
		fromGit bool
		refusal string
	}{
		"yes":                                  {typed: "y\n"},
		"no":                                   {typed: "n\n", refusal: "did not confirm"},
		"only the enter key":                   {typed: "\n", refusal: "did not confirm"},
		"a script":                             {refusal: "see the --yes flag in clusterctl k3s backup --help"},
		"yes, after Git was applied meanwhile": {typed: "y\n", fromGit: true, refusal: "exists and is not paused"},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBackupFixture(t)
			b.lose(t)
			answer(t, tt.typed)
			r := b.runWatched(t, "Continue?", func(context.CancelFunc) {
				if tt.fromGit {
					env.Create(t, envtest.Cluster(b.cluster.Namespace, "c"))
				}
			}, "backup", "--restore", b.file, "--identity", b.identity)

			assert.Contains(t, r.err, "In the management cluster "+strings.TrimSuffix(env.Config.Host, "/"))
			assert.Contains(t, r.err, tt.refusal)
			assert.Equal(t, tt.refusal == "", r.code == 0, r.err)
			secrets := &corev1.SecretList{}
			require.NoError(t, env.Client.List(context.Background(), secrets, client.InNamespace(b.cluster.Namespace)))
			assert.Equal(t, tt.refusal == "", len(secrets.Items) > 0, "whether Secrets were created")
		})
	}
}

// Metal3 reprovisions a host that has neither a status nor this annotation.
func TestBackup_KeepsMachinesOfMetal3Running(t *testing.T) {
	t.Parallel()
	b := newBackupFixture(t)
	host := &unstructured.Unstructured{Object: map[string]any{"status": map[string]any{
		"provisioning": map[string]any{"state": "provisioned"}, "hardware": map[string]any{"hostname": "m0"},
	}}}
	host.SetGroupVersionKind(schema.GroupVersionKind{Group: "metal3.io", Version: "v1alpha1", Kind: "BareMetalHost"})
	host.SetNamespace(b.cluster.Namespace)
	host.SetName("host")
	host.SetLabels(map[string]string{clusterv1.ClusterNameLabel: "c"})
	status := host.DeepCopy()
	env.Create(t, host)
	status.SetResourceVersion(host.GetResourceVersion())
	require.NoError(t, env.Client.Status().Update(context.Background(), status))
	b.file += ".new"
	b.backUp(t)

	b.lose(t)
	require.NoError(t, env.Client.Delete(context.Background(), host))
	r := b.restore(t)
	require.Zero(t, r.code, r.err)
	env.Refresh(t, host)
	assert.Equal(t, map[string]string{"baremetalhost.metal3.io/status": `{"provisioning":{"state":"provisioned"}}`}, host.GetAnnotations())
}

// managersOf returns an object's field managers, except those of its status and of the backup's own record.
func managersOf(object client.Object) []string {
	var names []string
	for _, entry := range object.GetManagedFields() {
		if entry.Subresource == "" && entry.Manager != "clusterctl-k3s-backup" {
			names = append(names, entry.Manager+" "+string(entry.Operation))
		}
	}
	return names
}

func TestBackup_DoesNotRestoreOverDifferentOrActiveClusters(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		before func(*testing.T, *backupFixture)
		says   string
	}{
		"other keys": {func(t *testing.T, b *backupFixture) {
			b.change(t, "c-token", func(secret *corev1.Secret) { secret.Data["value"] = []byte("another") })
		}, "restore a newer backup"},
		"a Cluster with another control plane": {func(t *testing.T, b *backupFixture) {
			b.cluster.Spec.Paused, b.cluster.Spec.ControlPlaneRef.Name = new(true), "another"
			require.NoError(t, env.Client.Update(context.Background(), b.cluster))
		}, "references KThreesControlPlane another"},
		"an active cluster": {func(*testing.T, *backupFixture) {}, "is not paused"},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBackupFixture(t)
			lost := b.own[0]
			require.NoError(t, env.Client.Delete(context.Background(), lost))
			tt.before(t, b)
			r := b.restore(t)
			assert.Equal(t, 2, r.code)
			assert.Contains(t, r.err, "nothing was restored")
			assert.Contains(t, r.err, tt.says)
			assert.True(t, apierrors.IsNotFound(env.Client.Get(context.Background(), client.ObjectKeyFromObject(lost), lost)))
		})
	}
}

func TestBackup_CompletesAPausedClusterFromGit(t *testing.T) {
	t.Parallel()
	b := newBackupFixture(t)
	b.lose(t)
	saved := b.cluster.Spec
	cluster := envtest.Cluster(b.cluster.Namespace, "c", func(c *clusterv1.Cluster) { c.Spec.Paused = new(true) })
	controlPlane := envtest.ControlPlane(cluster, func(cp *controlplanev1.KThreesControlPlane) { cp.Spec.Replicas = new(int32(3)) })
	// With a topology, the Cluster in Git has no references to its control plane and infrastructure.
	cluster.Spec.ControlPlaneRef, cluster.Spec.ControlPlaneEndpoint = clusterv1.ContractVersionedObjectReference{}, clusterv1.APIEndpoint{}
	env.Create(t, cluster, controlPlane)

	r := b.restore(t)
	require.Zero(t, r.code, r.err)
	assert.Contains(t, r.out, "set its spec.paused to false")
	env.Refresh(t, cluster)
	env.Refresh(t, controlPlane)
	assert.True(t, *cluster.Spec.Paused)
	assert.Equal(t, saved.ControlPlaneRef, cluster.Spec.ControlPlaneRef)
	assert.Equal(t, saved.ControlPlaneEndpoint, cluster.Spec.ControlPlaneEndpoint)
	assert.EqualValues(t, 3, *controlPlane.Spec.Replicas)
	assert.Equal(t, `{"served":true}`, controlPlane.Annotations[controlplanev1.InitializedAnnotation])
	env.Refresh(t, b.own[0])
}

func TestBackup_NeedsAKey(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	directory := t.TempDir()
	file, passphrase, wrong := filepath.Join(directory, "c.age"), filepath.Join(directory, "passphrase"), filepath.Join(directory, "wrong")
	require.NoError(t, os.WriteFile(passphrase, []byte("correct horse\n"), 0o600))
	require.NoError(t, os.WriteFile(wrong, []byte("battery staple\n"), 0o600))
	released := writeEmptyBackup(t, "\ufeffcorrect horse") // A release kept the byte order mark of the passphrase file.
	assert.Contains(t, f.run(t, "backup", "c", "--file", file, "--passphrase-file", passphrase).err, "Secret c-token is missing")
	f.createSecrets(t)
	for _, step := range []struct {
		args []string
		says string
	}{
		{[]string{"c"}, "use --passphrase-file"},
		{[]string{"c", "--recipient", "me"}, "--recipient must be a public key"},
		{[]string{"c", "--passphrase-file", passphrase, "--file", "-"}, "cannot be written to standard output"},
		{[]string{"c", "--passphrase-file", passphrase, "--keys-only"}, ""},
		{[]string{"c", "--passphrase-file", passphrase}, "already exists"},
		{[]string{"--restore", released, "--passphrase-file", wrong}, "the passphrase is wrong"},
		{[]string{"--restore", released, "--passphrase-file", passphrase}, "contains no Cluster"},
		{[]string{"--restore", passphrase, "--passphrase-file", passphrase}, "is not a backup"},
		{[]string{"--restore", file, "--passphrase-file", passphrase}, ""},
	} {
		r := f.run(t, append([]string{"backup", "--file", file}, step.args...)...)
		assert.Equal(t, step.says == "", r.code == 0, "%v: %s", step.args, r.err)
		assert.Contains(t, r.err, step.says)
	}
	f.cluster.Namespace = "another"
	assert.Contains(t, f.run(t, "backup", "--restore", file, "--passphrase-file", passphrase).err, "remove -n")
}

// An attacker needs only the public key to encrypt a forged backup.
func TestBackup_RestoresNothingOutsideOfTheNamespace(t *testing.T) {
	t.Parallel()
	b := newBackupFixture(t)
	private, err := os.ReadFile(b.identity)
	require.NoError(t, err)
	identity, err := age.ParseHybridIdentity(string(private))
	require.NoError(t, err)
	file, err := os.Create(b.file)
	require.NoError(t, err)
	content, err := age.Encrypt(file, identity.Recipient())
	require.NoError(t, err)
	_, err = fmt.Fprintf(content, `{"apiVersion": "v1", "kind": "List", "items": [
		{"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster", "metadata": {"namespace": %q, "name": "new"}},
		{"apiVersion": "v1", "kind": "Secret", "metadata": {"namespace": "kube-system", "name": "forged"}}]}`, b.cluster.Namespace)
	require.NoError(t, err)
	require.NoError(t, errors.Join(content.Close(), file.Close()))

	r := b.restore(t)
	require.Equal(t, 2, r.code)
	require.Contains(t, r.err, "Secret/forged is outside namespace "+b.cluster.Namespace)
	require.True(t, apierrors.IsNotFound(env.Client.Get(context.Background(), client.ObjectKey{Namespace: "kube-system", Name: "forged"}, &corev1.Secret{})))
}

func TestBackup_DoesNotRestoreDuringADeletion(t *testing.T) {
	t.Parallel()
	b := newBackupFixture(t)
	b.cluster.Finalizers = []string{"test/keep"}
	require.NoError(t, env.Client.Update(context.Background(), b.cluster))
	require.NoError(t, env.Client.Delete(context.Background(), b.cluster))
	r := b.restore(t)
	assert.Equal(t, 2, r.code)
	assert.Contains(t, r.err, "nothing was restored: Cluster/c is being deleted")
}

func TestBackup_NeedsTheTokenAndAllCertificateAuthorities(t *testing.T) {
	t.Parallel()
	for _, secret := range []string{"c-token", "c-ca", "c-sa"} {
		t.Run(secret, func(t *testing.T) {
			f := newFixture(t)
			f.createSecrets(t)
			f.remove(t, "c-root") // Only CAs that the operator generated have a root.
			f.remove(t, secret)
			r := f.run(t, "backup", "c", "--file", filepath.Join(t.TempDir(), "c.age"))
			assert.Equal(t, 2, r.code)
			assert.Contains(t, r.err, "nothing was backed up: Secret "+secret+" is missing")
		})
	}
}

func TestBackup_WarnsThatItLacksTheReservationsOfExistingHosts(t *testing.T) {
	t.Parallel()
	b, remote := newBackupFixture(t), &unstructured.Unstructured{}
	require.NoError(t, remote.UnmarshalJSON([]byte(`{"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2","kind":"RemoteMachine",
		"metadata":{"namespace":"`+b.cluster.Namespace+`","name":"m0","labels":{"cluster.x-k8s.io/cluster-name":"c"}}}`)))
	env.Create(t, remote)
	r := b.run(t, "backup", "c", "--keys-only", "--file", b.file+".new", "--recipient", b.recipient)
	assert.Zero(t, r.code)
	assert.Contains(t, r.err, "nor their reservations")
}

func TestBackup_HasTheSpareHostsOfItsPoolsAndTheirSecrets(t *testing.T) {
	t.Parallel()
	b := newBackupFixture(t)
	for _, plural := range []string{"kthreessshhosts", "kthreessshmachines"} {
		crd := &apiextensionsv1.CustomResourceDefinition{Name: plural + "." + infrav1.GroupVersion.Group}
		label := `{"metadata":{"labels":{"` + clusterv1.ProviderNameLabel + `":"infrastructure-k3s"}}}`
		require.NoError(t, env.Client.Patch(t.Context(), crd, client.RawPatch(types.MergePatchType, []byte(label))))
	}
	named := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: b.cluster.Namespace, Name: name}
	}
	machine := &infrav1.KThreesSSHMachine{ObjectMeta: named("m"), Spec: infrav1.KThreesSSHMachineSpec{Pool: "own"}}
	machine.Labels = map[string]string{clusterv1.ClusterNameLabel: "c"}
	env.Create(t, machine)
	for _, pool := range []string{"own", "foreign"} {
		env.Create(t, &corev1.Secret{ObjectMeta: named(pool + "-ssh")},
			&infrav1.KThreesSSHHost{ObjectMeta: named(pool + "-spare"), Spec: infrav1.KThreesSSHHostSpec{Pool: pool, Address: "a", SecretName: pool + "-ssh"}})
	}
	deleted := &infrav1.KThreesSSHHost{ObjectMeta: named("own-deleted"), Spec: infrav1.KThreesSSHHostSpec{Pool: "own", Address: "b", SecretName: "own-ssh"}}
	deleted.Finalizers = []string{infrav1.Finalizer}
	env.Create(t, deleted)
	require.NoError(t, env.Client.Delete(t.Context(), deleted))
	r := b.run(t, "backup", "c", "--keys-only", "--file", b.file+".new", "--recipient", b.recipient, "-o", "json")
	assert.Contains(t, r.out, "KThreesSSHHost/own-deleted", "its Machine may still run")
	assert.Regexp(t, `(?s)Secret/own-ssh.*KThreesSSHHost/own-spare`, r.out, r.err)
	assert.NotContains(t, r.out, "foreign")
}
