package up

import (
	"bytes"
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/util/cert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/redact"
)

// blueprint is the objects of a cluster on existing hosts. Its other fields are copies, which [blueprint.reload] refreshes.
type blueprint struct {
	objects

	// file is the backup that has the objects. It is empty for a manifest.
	file string

	cluster      *clusterv1.Cluster
	controlPlane *controlplanev1.KThreesControlPlane

	// record is nil for a manifest.
	record *initialization.Record

	serverTemplate *infrav1.KThreesSSHMachineTemplate

	// workers is the MachineDeployment that uses new worker hosts. It is nil if there is none, or if that is ambiguous.
	workers    *clusterv1.MachineDeployment
	workerPool string

	// workerSpec is nil if the objects lack the workers' KThreesConfigTemplate.
	workerSpec *bootstrapv1.KThreesConfigSpec

	hosts       []*infrav1.KThreesSSHHost
	machines    []*clusterv1.Machine
	sshMachines []*infrav1.KThreesSSHMachine
	secrets     []*corev1.Secret
}

func newBlueprint(o objects, name string) (*blueprint, error) {
	b := &blueprint{objects: o}
	if err := b.reload(); err != nil {
		return nil, err
	}
	if b.cluster.Name != name {
		return nil, fmt.Errorf("it has the Cluster %s, not %s", b.cluster.Name, name)
	}
	return b, nil
}

func (b *blueprint) reload() error {
	var errs [9]error
	var clusters []*clusterv1.Cluster
	var controlPlanes []*controlplanev1.KThreesControlPlane
	var templates []*infrav1.KThreesSSHMachineTemplate
	var deployments []*clusterv1.MachineDeployment
	var configs []*bootstrapv1.KThreesConfigTemplate
	clusters, errs[0] = decodeAll[clusterv1.Cluster](b.objects)
	controlPlanes, errs[1] = decodeAll[controlplanev1.KThreesControlPlane](b.objects)
	templates, errs[2] = decodeAll[infrav1.KThreesSSHMachineTemplate](b.objects)
	deployments, errs[3] = decodeAll[clusterv1.MachineDeployment](b.objects)
	b.hosts, errs[4] = decodeAll[infrav1.KThreesSSHHost](b.objects)
	b.machines, errs[5] = decodeAll[clusterv1.Machine](b.objects)
	b.sshMachines, errs[6] = decodeAll[infrav1.KThreesSSHMachine](b.objects)
	b.secrets, errs[7] = decodeAll[corev1.Secret](b.objects)
	configs, errs[8] = decodeAll[bootstrapv1.KThreesConfigTemplate](b.objects)
	if err := cmp.Or(errs[:]...); err != nil {
		return err
	}
	if len(clusters) != 1 {
		return errors.New("it must have exactly one Cluster")
	}
	b.cluster = clusters[0]
	b.controlPlane = named(controlPlanes, b.cluster.Spec.ControlPlaneRef.Name)
	switch {
	case b.cluster.Spec.Topology.IsDefined():
		return errors.New("the Cluster uses a ClusterClass, which this command does not support")
	case b.controlPlane == nil:
		return errors.New("it lacks the Cluster's KThreesControlPlane")
	case !b.cluster.Spec.ControlPlaneEndpoint.IsValid():
		return errors.New("the Cluster has no spec.controlPlaneEndpoint")
	}
	// The code that generates keys needs an owner with a UID. No object keeps that reference.
	b.controlPlane.UID = "unsaved"
	if b.serverTemplate = named(templates, b.controlPlane.Spec.MachineTemplate.Spec.InfrastructureRef.Name); b.serverTemplate == nil {
		return errors.New("it lacks a KThreesSSHMachineTemplate for the servers")
	}
	b.findWorkers(deployments, templates, configs)
	var err error
	b.record, err = initialization.RecordOf(b.controlPlane)
	return err
}

// findWorkers selects the only MachineDeployment, or else the one that has the flavor's name.
func (b *blueprint) findWorkers(deployments []*clusterv1.MachineDeployment, templates []*infrav1.KThreesSSHMachineTemplate, configs []*bootstrapv1.KThreesConfigTemplate) {
	b.workers = nil
	b.workerSpec = nil
	candidate := named(deployments, b.cluster.Name+"-md-0")
	if len(deployments) == 1 {
		candidate = deployments[0]
	}
	if candidate == nil {
		return
	}
	if template := named(templates, candidate.Spec.Template.Spec.InfrastructureRef.Name); template != nil {
		b.workers = candidate
		b.workerPool = template.Spec.Template.Spec.Pool
	}
	if config := named(configs, candidate.Spec.Template.Spec.Bootstrap.ConfigRef.Name); config != nil {
		b.workerSpec = &config.Spec.Template.Spec
	}
}

func (b *blueprint) serverPool() string { return b.serverTemplate.Spec.Template.Spec.Pool }

// unfinished reports whether "up" has written the backup for a first server that it had yet to start. The operator records the UID as
// soon as it has seen the cluster.
func (b *blueprint) unfinished() bool {
	return b.record != nil && b.record.Served && b.record.ClusterUID == ""
}

// snapshot returns the snapshot that the first server of an unfinished backup restores, or "".
func (b *blueprint) snapshot() string {
	if !b.unfinished() || !b.record.Restores() {
		return ""
	}
	return b.record.Restore.Snapshot
}

// machineWith returns the machine that has a claim, or nil.
func (b *blueprint) machineWith(claim string) *infrav1.KThreesSSHMachine {
	for _, machine := range b.sshMachines {
		if claim != "" && machine.Spec.ProviderID == claim {
			return machine
		}
	}
	return nil
}

// ownHosts omits the hosts of other clusters in the namespace, which a backup has too.
func (b *blueprint) ownHosts() []*infrav1.KThreesSSHHost {
	return slices.DeleteFunc(slices.Clone(b.hosts), func(object *infrav1.KThreesSSHHost) bool { return !b.usesPool(object.Spec.Pool) })
}

func (b *blueprint) usesPool(pool string) bool {
	isUsed := slices.ContainsFunc(b.sshMachines, func(machine *infrav1.KThreesSSHMachine) bool { return machine.Spec.Pool == pool })
	return isUsed || pool == b.serverPool() || pool == b.workerPool
}

// isSameCluster reports whether two backups are of the same cluster.
func (b *blueprint) isSameCluster(other *blueprint) bool {
	if b.id() != "" && other.id() != "" {
		return b.id() == other.id()
	}
	return b.hasServerCA(other.serverCA())
}

func (b *blueprint) serverCA() []byte {
	return b.data(certs.ServerCA.SecretName(b.cluster.Name), corev1.TLSCertKey)
}

// hasServerCA reports whether a bundle has the cluster's server CA. Its root counts only if that was generated for this cluster.
func (b *blueprint) hasServerCA(bundle []byte) bool {
	if root := named(b.secrets, certs.Root.SecretName(b.cluster.Name)); root != nil && clustersecret.IsMarked(root) {
		return b.sharesRoot(bundle)
	}
	own, other := parseBundle(b.serverCA()), parseBundle(bundle)
	return len(own) > 0 && slices.ContainsFunc(other, own[0].Equal)
}

// sharesRoot reports whether a bundle has the root of the cluster's server CA, which a CA rotation keeps.
func (b *blueprint) sharesRoot(bundle []byte) bool {
	own, other := parseBundle(b.serverCA()), parseBundle(bundle)
	return len(own) > 0 && slices.ContainsFunc(other, own[len(own)-1].Equal)
}

// parseBundle returns nil for an invalid bundle.
func parseBundle(bundle []byte) []*x509.Certificate {
	certificates, err := cert.ParseCertsPEM(bundle)
	if err != nil {
		return nil
	}
	return certificates
}

// data returns a value of a Secret, or nil.
func (b *blueprint) data(secret, key string) []byte {
	if found := named(b.secrets, secret); found != nil {
		return bytes.Clone(found.Data[key])
	}
	return nil
}

// serverToken returns the password of the server token, or "" if the backup has no valid one.
func (b *blueprint) serverToken(ctx context.Context) string {
	tokens, err := token.Stored(ctx, b.store(), client.ObjectKeyFromObject(b.cluster))
	if err != nil {
		return ""
	}
	return tokens.Server
}

// firstMachine returns the machine that an unfinished backup starts with. It is empty if the backup lacks it.
func (b *blueprint) firstMachine() *infrav1.KThreesSSHMachine {
	return cmp.Or(named(b.sshMachines, b.record.Machine), &infrav1.KThreesSSHMachine{})
}

// hideSecrets adds the values of the cluster's Secrets to a redaction, and the passwords that its specs have inline.
func (b *blueprint) hideSecrets(redactor *redact.Redactor) {
	for _, secret := range b.secrets {
		redactor.AddSecret(secret)
	}
	for _, spec := range []*bootstrapv1.KThreesConfigSpec{b.serverSpec(), b.workerSpec} {
		settings, _ := yaml.Marshal(spec) // A decoded object can be encoded.
		redactor.AddSettings(string(settings))
	}
}

// userOf returns the account for SSH, with the API's default.
func userOf(spec infrav1.KThreesSSHHostSpec) string { return cmp.Or(spec.User, "root") }

// commandWithHosts returns the command "up" with all hosts of a backup.
func (b *blueprint) commandWithHosts() string {
	var servers, workers []string
	for _, object := range b.ownHosts() {
		argument := object.Name + "=" + userOf(object.Spec) + "@" + strings.TrimSuffix(object.Spec.Address, ":22")
		if object.Spec.Pool == b.serverPool() {
			servers = append(servers, argument)
		} else {
			workers = append(workers, argument)
		}
	}
	words := []string{b.cluster.Name, "--servers", strings.Join(servers, ",")}
	if len(workers) > 0 {
		words = append(words, "--workers", strings.Join(workers, ","))
	}
	return "clusterctl k3s up " + output.ShellWords(words...)
}

func (b *blueprint) hasCA(purpose certs.Purpose, bundle []byte) bool {
	return bytes.Equal(bytes.TrimSpace(b.data(purpose.SecretName(b.cluster.Name), corev1.TLSCertKey)), bytes.TrimSpace(bundle))
}

// hasVerifiedToken reports whether a server's bootstrap data may have the backup's token.
func (b *blueprint) hasVerifiedToken(ctx context.Context) bool {
	store, cluster := b.store(), client.ObjectKeyFromObject(b.cluster)
	serverCA, err := certs.LookupPair(ctx, store, cluster, certs.ServerCA)
	if err == nil {
		_, err = token.Lookup(ctx, store, cluster, serverCA)
	}
	return err == nil
}

func (b *blueprint) isUnfinishedCreation() bool { return b.unfinished() && b.snapshot() == "" }

// wasRemoved reports whether a backup is that of an unfinished creation that "down" has removed.
func (b *blueprint) wasRemoved() bool {
	return b.isUnfinishedCreation() && fileExists(removalRecordOf(b.file))
}
