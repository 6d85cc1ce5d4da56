package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/encrypt"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
)

const encryptionPrompt = `Cluster %s stores its Secrets in clear text, including its token, its CA keys and its SSH key.
This command can encrypt them. It pauses the control plane, and restarts K3s twice on each server, one at a time. Pods keep running, but
some servers cannot read Secrets for a few minutes. Suspend any tool that applies the control plane from Git.
`

// offerEncryption encrypts the Secrets of a cluster that stores them in clear text, if the user confirms that. It follows the backup,
// so that neither a prompt nor a refusal keeps new hosts out of that file.
func (r *run) offerEncryption(ctx context.Context) error {
	switch spec := r.written.RecordedSpec(); {
	case encryption.Enabled(spec) || k3s.UsesDatastore(spec):
		return nil
	case !encrypt.IsWanted(spec) && r.yes:
		const turnedOff = "the Secrets were not encrypted, because the control plane's spec turns that off. Remove secretsEncryption: false, or --yes. See "
		return errors.New(turnedOff + encrypt.Manual)
	case !encrypt.IsWanted(spec):
		return nil
	case !r.yes && r.confirm == nil:
		r.progress.Say(r.name, "To encrypt the cluster's Secrets, run this command on a terminal, or add --yes")
		return nil
	}
	procedure, err := r.checkEncryption(ctx)
	switch {
	case err != nil && r.yes:
		return fmt.Errorf("the Secrets cannot be encrypted, because %w. Correct that, or remove --yes", err)
	case err != nil:
		r.progress.Warn("the Secrets cannot be encrypted, because %v", err)
		return ctx.Err()
	case !r.yes:
		fmt.Fprintf(r.progress, encryptionPrompt, r.name)
		if isConfirmed := r.confirm(ctx) == nil; !isConfirmed {
			return ctx.Err()
		}
	}
	// The cluster can have changed during the prompt.
	if err := errors.Join(r.reservations.Reserve(ctx, r.hosts), procedure.Check(ctx)); err != nil {
		return fmt.Errorf("the Secrets were not encrypted, because %w", err)
	}
	if err := r.runEncryption(ctx, procedure); err != nil {
		return err
	}
	// The operator dates the encryption at its next reconcile, and refuses to restore an older snapshot.
	if err := r.awaitCluster(ctx); err != nil {
		return err
	}
	return r.finish(ctx)
}

// checkEncryption returns the procedure if it can begin. The last backup must have a snapshot.
func (r *run) checkEncryption(ctx context.Context) (*encrypt.Procedure, error) {
	if saved, _ := r.outcome.(*result); saved.Snapshot == "" {
		return nil, fmt.Errorf("no snapshot was saved: %s", cmp.Or(saved.SnapshotProblem, "--keys-only is set"))
	}
	procedure, err := r.encryptionOf(r.live)
	if err != nil {
		return nil, err
	}
	return procedure, procedure.Check(ctx)
}

// resumeEncryption precedes every phase that reads a Secret, because some servers may lack the key. The user has already confirmed it.
func (r *run) resumeEncryption(ctx context.Context) error {
	var live *livecluster.State
	err := r.await(ctx, "Reading the cluster", func() (err error) {
		live, err = livecluster.Read(ctx, r.client, r.name)
		return err
	})
	if err != nil || !encrypt.IsUnfinished(live.KThrees()) {
		return err
	}
	procedure, err := r.encryptionOf(live)
	if err != nil {
		return fmt.Errorf("the encryption of the Secrets cannot be resumed, because %w. To finish it by hand, continue at step %s of %s", err,
			live.KThrees().Annotations[controlplanev1.EncryptionStepAnnotation], encrypt.Manual)
	}
	return r.runEncryption(ctx, procedure)
}

// encryptionOf returns an error unless the command has the host of each server.
func (r *run) encryptionOf(live *livecluster.State) (*encrypt.Procedure, error) {
	procedure := &encrypt.Procedure{Client: r.client, ControlPlane: client.ObjectKeyFromObject(live.KThrees()), Warn: r.progress.Warn}
	var servers access.Hosts
	for i := range live.Machines.Items {
		machine := &live.Machines.Items[i]
		if !livecluster.IsServer(machine) || localvolume.IsRetired(machine) {
			continue
		}
		h := r.hosts.Find(live.HostWith(machine.Spec.ProviderID))
		if h == nil {
			return nil, fmt.Errorf("the host of Machine %s is not in --servers", machine.Name)
		}
		operations := hostops.Encryption{Shell: h.Shell(), Claim: machine.Spec.ProviderID, Port: r.blueprint.ServerPort()}
		procedure.Servers = append(procedure.Servers, encrypt.Server{Host: operations, Name: h.Name})
		servers = append(servers, h)
	}
	if len(procedure.Servers) == 0 {
		return nil, errors.New("the cluster has no Machine of a server")
	}
	slices.SortFunc(procedure.Servers, func(a, b encrypt.Server) int { return cmp.Compare(a.Name, b.Name) })
	procedure.Await = func(ctx context.Context, state string, attempt func() error) error {
		// The procedure can outlast a reservation.
		if err := r.renewReservations(ctx, servers); err != nil {
			return fmt.Errorf("the encryption of the Secrets has stopped, because the servers' reservations could not be renewed:\n%w\n%s", err, r.resumeAdvice())
		}
		return r.await(ctx, state, attempt)
	}
	return procedure, nil
}

// renewReservations waits for an unreachable server, because an encryption that stops leaves the control plane paused, and may leave servers
// unable to read Secrets. It returns an error if a server refuses the reservation, or if ctx ends.
func (r *run) renewReservations(ctx context.Context, servers access.Hosts) error {
	var refusal error
	renew := func() error {
		err := r.reservations.Reserve(ctx, servers)
		if _, isRefused := errors.AsType[access.ScriptError](err); isRefused {
			refusal = err
			return nil
		}
		return err
	}
	if renew() != nil {
		if err := r.await(ctx, "Waiting for the servers to be reachable", renew); err != nil {
			return err
		}
	}
	return refusal
}

func (r *run) runEncryption(ctx context.Context, procedure *encrypt.Procedure) error {
	r.progress.Log.Open()
	r.encrypts = true
	if err := procedure.Run(ctx); err != nil {
		return err
	}
	r.encrypts = false
	r.progress.Say(r.name, "Encrypted the Secrets. Set secretsEncryption: true in your own manifests too")
	r.progress.Warn("earlier snapshots still contain the keys in clear text. To delete them, see %s", encrypt.Manual)
	return nil
}
