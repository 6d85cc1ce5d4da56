package files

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

// Blueprint is the objects of a cluster on existing hosts. Its other fields are copies, which [Blueprint.Reload] refreshes.
type Blueprint struct {
	Objects

	// File is the backup that has the objects. It is empty for a manifest.
	File string

	Cluster      *clusterv1.Cluster
	ControlPlane *controlplanev1.KThreesControlPlane

	// Record is nil for a manifest.
	Record *initialization.Record

	serverTemplate *infrav1.KThreesSSHMachineTemplate

	// Workers is the MachineDeployment that uses new worker hosts. It is nil if there is none, or if that is ambiguous.
	Workers    *clusterv1.MachineDeployment
	WorkerPool string

	// WorkerSpec is nil if the objects lack the workers' KThreesConfigTemplate.
	WorkerSpec *bootstrapv1.KThreesConfigSpec

	Hosts       []*infrav1.KThreesSSHHost
	Machines    []*clusterv1.Machine
	SSHMachines []*infrav1.KThreesSSHMachine
	Secrets     []*corev1.Secret
}

// NewBlueprint returns an error unless the objects describe one cluster of that name on existing hosts.
func NewBlueprint(o Objects, name string) (*Blueprint, error) {
	b := &Blueprint{Objects: o}
	if err := b.Reload(); err != nil {
		return nil, err
	}
	if b.Cluster.Name != name {
		return nil, fmt.Errorf("it has the Cluster %s, not %s", b.Cluster.Name, name)
	}
	return b, nil
}

// Reload decodes the objects again. Call it after changing them.
func (b *Blueprint) Reload() error {
	var errs [9]error
	var clusters []*clusterv1.Cluster
	var controlPlanes []*controlplanev1.KThreesControlPlane
	var templates []*infrav1.KThreesSSHMachineTemplate
	var deployments []*clusterv1.MachineDeployment
	var configs []*bootstrapv1.KThreesConfigTemplate
	clusters, errs[0] = DecodeAll[clusterv1.Cluster](b.Objects)
	controlPlanes, errs[1] = DecodeAll[controlplanev1.KThreesControlPlane](b.Objects)
	templates, errs[2] = DecodeAll[infrav1.KThreesSSHMachineTemplate](b.Objects)
	deployments, errs[3] = DecodeAll[clusterv1.MachineDeployment](b.Objects)
	b.Hosts, errs[4] = DecodeAll[infrav1.KThreesSSHHost](b.Objects)
	b.Machines, errs[5] = DecodeAll[clusterv1.Machine](b.Objects)
	b.SSHMachines, errs[6] = DecodeAll[infrav1.KThreesSSHMachine](b.Objects)
	b.Secrets, errs[7] = DecodeAll[corev1.Secret](b.Objects)
	configs, errs[8] = DecodeAll[bootstrapv1.KThreesConfigTemplate](b.Objects)
	if err := cmp.Or(errs[:]...); err != nil {
		return err
	}
	if len(clusters) != 1 {
		return errors.New("it must have exactly one Cluster")
	}
	b.Cluster = clusters[0]
	b.ControlPlane = Named(controlPlanes, b.Cluster.Spec.ControlPlaneRef.Name)
	switch {
	case b.Cluster.Spec.Topology.IsDefined():
		return errors.New("the Cluster uses a ClusterClass, which this command does not support")
	case b.ControlPlane == nil:
		return errors.New("it lacks the Cluster's KThreesControlPlane")
	case !b.Cluster.Spec.ControlPlaneEndpoint.IsValid():
		return errors.New("the Cluster has no spec.controlPlaneEndpoint")
	}
	// The code that generates keys needs an owner with a UID. No object keeps that reference.
	b.ControlPlane.UID = "unsaved"
	if b.serverTemplate = Named(templates, b.ControlPlane.Spec.MachineTemplate.Spec.InfrastructureRef.Name); b.serverTemplate == nil {
		return errors.New("it lacks a KThreesSSHMachineTemplate for the servers")
	}
	b.findWorkers(deployments, templates, configs)
	var err error
	b.Record, err = initialization.RecordOf(b.ControlPlane)
	return err
}

// findWorkers selects the only MachineDeployment, or else the one that has the flavor's name.
func (b *Blueprint) findWorkers(
	deployments []*clusterv1.MachineDeployment, templates []*infrav1.KThreesSSHMachineTemplate,
	configs []*bootstrapv1.KThreesConfigTemplate,
) {
	b.Workers = nil
	b.WorkerSpec = nil
	candidate := Named(deployments, b.Cluster.Name+"-md-0")
	if len(deployments) == 1 {
		candidate = deployments[0]
	}
	if candidate == nil {
		return
	}
	if template := Named(templates, candidate.Spec.Template.Spec.InfrastructureRef.Name); template != nil {
		b.Workers = candidate
		b.WorkerPool = template.Spec.Template.Spec.Pool
	}
	if config := Named(configs, candidate.Spec.Template.Spec.Bootstrap.ConfigRef.Name); config != nil {
		b.WorkerSpec = &config.Spec.Template.Spec
	}
}

// QualifiedName returns NAMESPACE/NAME, under which hosts keep the cluster's volumes.
func (b *Blueprint) QualifiedName() string { return b.Cluster.Namespace + "/" + b.Cluster.Name }

// ServerPool returns the pool of the servers' hosts.
func (b *Blueprint) ServerPool() string { return b.serverTemplate.Spec.Template.Spec.Pool }

// Unfinished reports whether "up" has written the backup for a first server that it had yet to start. The operator records the UID as
// soon as it has seen the cluster.
func (b *Blueprint) Unfinished() bool {
	return b.Record != nil && b.Record.Served && b.Record.ClusterUID == ""
}

// Snapshot returns the snapshot that the first server of an unfinished backup restores, or "".
func (b *Blueprint) Snapshot() string {
	if !b.Unfinished() || !b.Record.Restores() {
		return ""
	}
	return b.Record.Restore.Snapshot
}

// MachineWith returns the machine that has a claim, or nil.
func (b *Blueprint) MachineWith(claim string) *infrav1.KThreesSSHMachine {
	for _, machine := range b.SSHMachines {
		if claim != "" && machine.Spec.ProviderID == claim {
			return machine
		}
	}
	return nil
}

// WorkerClaims returns the claims of the workers.
func (b *Blueprint) WorkerClaims() (claims []string) {
	for _, machine := range b.SSHMachines {
		if _, isServer := machine.Labels[clusterv1.MachineControlPlaneLabel]; !isServer && machine.Spec.ProviderID != "" {
			claims = append(claims, machine.Spec.ProviderID)
		}
	}
	return claims
}

// OwnHosts omits the hosts of other clusters in the namespace, which a backup has too.
func (b *Blueprint) OwnHosts() []*infrav1.KThreesSSHHost {
	return slices.DeleteFunc(slices.Clone(b.Hosts), func(object *infrav1.KThreesSSHHost) bool { return !b.UsesPool(object.Spec.Pool) })
}

// UsesPool reports whether the cluster takes hosts from a pool.
func (b *Blueprint) UsesPool(pool string) bool {
	isUsed := slices.ContainsFunc(b.SSHMachines, func(machine *infrav1.KThreesSSHMachine) bool { return machine.Spec.Pool == pool })
	return isUsed || pool == b.ServerPool() || pool == b.WorkerPool
}

// IsSameCluster reports whether two backups are of the same cluster.
func (b *Blueprint) IsSameCluster(other *Blueprint) bool {
	if b.ID() != "" && other.ID() != "" {
		return b.ID() == other.ID()
	}
	return b.HasServerCA(other.ServerCA())
}

// ServerCA returns the bundle of the server CA, or nil.
func (b *Blueprint) ServerCA() []byte {
	return b.Data(certs.ServerCA.SecretName(b.Cluster.Name), corev1.TLSCertKey)
}

// HasServerCA reports whether a bundle has the cluster's server CA. Its root counts only if that was generated for this cluster.
func (b *Blueprint) HasServerCA(bundle []byte) bool {
	if root := Named(b.Secrets, certs.Root.SecretName(b.Cluster.Name)); root != nil && clustersecret.IsMarked(root) {
		return b.SharesRoot(bundle)
	}
	own, other := parseBundle(b.ServerCA()), parseBundle(bundle)
	return len(own) > 0 && slices.ContainsFunc(other, own[0].Equal)
}

// SharesRoot reports whether a bundle has the root of the cluster's server CA, which a CA rotation keeps.
func (b *Blueprint) SharesRoot(bundle []byte) bool {
	own, other := parseBundle(b.ServerCA()), parseBundle(bundle)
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

// Data returns a value of a Secret, or nil.
func (b *Blueprint) Data(secret, key string) []byte {
	if found := Named(b.Secrets, secret); found != nil {
		return bytes.Clone(found.Data[key])
	}
	return nil
}

// ServerToken returns the password of the server token, or "" if the backup has no valid one.
func (b *Blueprint) ServerToken(ctx context.Context) string {
	tokens, err := token.Stored(ctx, b.Store(), client.ObjectKeyFromObject(b.Cluster))
	if err != nil {
		return ""
	}
	return tokens.Server
}

// FirstMachine returns the machine that an unfinished backup starts with. It is empty if the backup lacks it.
func (b *Blueprint) FirstMachine() *infrav1.KThreesSSHMachine {
	return cmp.Or(Named(b.SSHMachines, b.Record.Machine), &infrav1.KThreesSSHMachine{})
}

// HideSecrets adds the values of the cluster's Secrets to a redaction, and the passwords that its specs have inline.
func (b *Blueprint) HideSecrets(redactor *redact.Redactor) {
	for _, secret := range b.Secrets {
		redactor.AddSecret(secret)
	}
	for _, spec := range []*bootstrapv1.KThreesConfigSpec{b.ServerSpec(), b.WorkerSpec} {
		settings, _ := yaml.Marshal(spec) // A decoded object can be encoded.
		redactor.AddSettings(string(settings))
	}
}

// UserOf returns the account for SSH, with the API's default.
func UserOf(spec infrav1.KThreesSSHHostSpec) string { return cmp.Or(spec.User, "root") }

// CommandWithHosts returns the command "up" with all hosts of a backup.
func (b *Blueprint) CommandWithHosts() string {
	var servers, workers []string
	for _, object := range b.OwnHosts() {
		argument := object.Name + "=" + UserOf(object.Spec) + "@" + strings.TrimSuffix(object.Spec.Address, ":22")
		if object.Spec.Pool == b.ServerPool() {
			servers = append(servers, argument)
		} else {
			workers = append(workers, argument)
		}
	}
	words := []string{b.Cluster.Name, "--servers", strings.Join(servers, ",")}
	if len(workers) > 0 {
		words = append(words, "--workers", strings.Join(workers, ","))
	}
	return "clusterctl k3s up " + output.ShellWords(words...)
}

// HasCA reports whether a bundle equals the cluster's CA for a purpose.
func (b *Blueprint) HasCA(purpose certs.Purpose, bundle []byte) bool {
	return bytes.Equal(bytes.TrimSpace(b.Data(purpose.SecretName(b.Cluster.Name), corev1.TLSCertKey)), bytes.TrimSpace(bundle))
}

// HasVerifiedToken reports whether a server's bootstrap data may have the backup's token.
func (b *Blueprint) HasVerifiedToken(ctx context.Context) bool {
	store, cluster := b.Store(), client.ObjectKeyFromObject(b.Cluster)
	serverCA, err := certs.LookupPair(ctx, store, cluster, certs.ServerCA)
	if err == nil {
		_, err = token.LookupInSecret(ctx, store, cluster, serverCA)
	}
	return err == nil
}

// IsUnfinishedCreation is like [Blueprint.Unfinished], and false for a recovery.
func (b *Blueprint) IsUnfinishedCreation() bool { return b.Unfinished() && b.Snapshot() == "" }

// WasRemoved reports whether a backup is that of an unfinished creation that "down" has removed.
func (b *Blueprint) WasRemoved() bool {
	return b.IsUnfinishedCreation() && Exists(RemovalRecordOf(b.File))
}
