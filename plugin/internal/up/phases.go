package up

import (
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
	"github.com/capk3s/capk3s/plugin/internal/up/podnet"
	"github.com/capk3s/capk3s/plugin/internal/up/providers"
	"github.com/capk3s/capk3s/plugin/internal/up/stall"
)

// phase is one step of a mode. Each is safe to repeat.
type phase struct {
	title  string
	effect effect
	run    func(context.Context) error
}

type effect int

const (
	// checks change nothing, and also run with --dry-run.
	checks effect = iota
	changes
	erases
)

// phases returns the mode's description and its steps. Until the backup is written, the hosts are only reserved.
func (r *run) phases() (description string, _ []phase) {
	var (
		checkHosts     = phase{"Check the hosts", checks, r.checkHosts}
		checkNetwork   = phase{"Check the network, and choose the addresses of new hosts", checks, r.checkNetwork}
		checkResumable = phase{"Check that the unfinished command can continue", checks, r.checkResumable}
		writeKeys      = phase{"Write the keys and the first server's Machine to a backup", changes, r.writeKeys}
		reserveHosts   = phase{"Reserve the hosts", changes, r.reserveHosts}
		resumeKey      = phase{"Read the cluster's SSH key, if the cluster already manages itself", changes, r.adoptKeyAfterHandOver}
		assignHosts    = phase{"Assign the hosts to the cluster", changes, r.assignToCluster}
		replaceKey     = phase{"Back up a new SSH key of the cluster, if it has one, and revoke the previous key", changes, r.finishKeyReplacement}
		revokeKeys     = phase{"Revoke previous SSH keys of the cluster, and its key on hosts that have left", changes, r.revokeStaleKeys}
		prepareHosts   = phase{"Give the hosts the cluster's SSH key and the providers' image", changes, r.watched(stall.Upload, r.prepareHosts)}
		limitVXLAN     = phase{"Limit VXLAN to the cluster's hosts, if one has a public address", changes, step(r.vxlanFilter, podnet.VXLANFilter.Apply)}
		openCluster    = phase{"Wait for the API", changes, r.openCluster}
		install        = phase{"Install or upgrade the providers", changes, r.watched(stall.Providers, step(r.installer, providers.Installer.Install))}
		addHosts       = phase{"Add the new hosts", changes, r.watched(stall.Cluster, r.addHosts)}
		awaitCluster   = phase{"Wait for all hosts to join", changes, r.watched(stall.Cluster, r.awaitCluster)}
		checkAPI       = phase{"Check the API", checks, r.checkAPI}
		compare        = phase{"Compare --version and --filename with the cluster", checks, step(r.comparison, clusterspec.Comparison.Report)}
		backUp         = phase{"Write a backup and a copy of a snapshot", changes, r.finish}
		backUpAtOnce   = phase{backUp.title, changes, r.backUpAtOnce}
		checkRecovery  = phase{"Check the state of the unfinished recovery", checks, r.checkRecovery}
	)
	endRecovery := []phase{{backUp.title, changes, r.endRecovery(r.finish)}, revokeKeys}
	create := []phase{
		prepareHosts, assignHosts, limitVXLAN,
		{"Start the first server", changes, r.startFirstServer},
		openCluster,
		install,
		{"Let Cluster API update the workers in place", changes, r.watched(stall.Cluster, step(r.installer, providers.Installer.RegisterExtension))},
		{"Hand the cluster over to its own providers", changes, r.watched(stall.Cluster, r.handOver)},
		addHosts, replaceKey, awaitCluster,
		{"Keep K3s' add-ons on the servers", changes, r.watched(stall.Cluster, step(r.installer, providers.Installer.PlaceAddOns))},
		backUp, revokeKeys,
	}
	switch r.mode {
	case creation:
		return "create the cluster", slices.Concat([]phase{
			{"Check that the providers can run with the spec", checks, r.checkSpec},
			checkHosts,
			{"Check the network and the endpoint, choose the hosts' addresses, and fetch the providers' manifests", checks, r.checkSurroundings},
			{"Generate the keys", changes, r.planCreation},
			reserveHosts,
		}, r.startOverPhases(), []phase{writeKeys}, create)
	case resumedCreation:
		return "resume the creation of the cluster", slices.Concat([]phase{checkHosts, checkResumable, checkNetwork, reserveHosts, resumeKey}, create)
	case hostAddition:
		return "add hosts to the cluster, and update its providers", []phase{
			{"Check the endpoint", checks, r.checkEndpoint},
			checkHosts,
			{"Compare the hosts with the cluster", checks, r.checkConflicts},
			checkNetwork,
			compare,
			reserveHosts,
			{"Finish an interrupted encryption of the Secrets", changes, r.resumeEncryption},
			{"Read the cluster's SSH key, or generate one if its Secret was deleted", changes, r.adoptKey},
			prepareHosts, assignHosts, limitVXLAN, install, addHosts, replaceKey, awaitCluster, backUp, revokeKeys,
			{"After a confirmation, encrypt Secrets that are stored in clear text, which restarts K3s on the servers", changes, r.offerEncryption},
		}
	case backupOnly:
		return "back up the cluster", []phase{checkAPI, compare, backUpAtOnce, limitVXLAN, revokeKeys}
	case recoveryEnd:
		return "end the recovery of the cluster", slices.Concat([]phase{checkRecovery}, r.recoveryPhases(), []phase{
			{backUp.title, changes, r.endRecovery(r.backUpAtOnce)}, limitVXLAN, revokeKeys,
		})
	case newRecovery:
		return "recover the cluster", slices.Concat([]phase{
			{"Read the snapshot, and select its backup", checks, r.selectBackup},
			checkHosts,
			checkNetwork,
			{"Check the previous servers, the K3s version and the tools", checks, r.planRecovery},
			reserveHosts,
			{writeKeys.title, changes, r.writeAttempt},
		}, r.recoveryPhases(), endRecovery)
	case resumedRecovery:
		return "resume the recovery of the cluster", slices.Concat([]phase{checkRecovery, checkHosts, reserveHosts, resumeKey}, r.recoveryPhases(), endRecovery)
	default:
		return "cancel the recovery of the cluster", slices.Concat([]phase{checkRecovery}, r.recoveryPhases())
	}
}

// recoveryPhases returns the outline of the recovery. Its first phase runs all steps, because the recovery plans their order itself.
func (r *run) recoveryPhases() (phases []phase) {
	for _, stage := range r.recovery.Outline() {
		next := phase{stage.Title, changes, func(context.Context) error { return nil }}
		if stage.Erases {
			next.effect = erases
		}
		phases = append(phases, next)
	}
	phases[0].run = r.runRecovery
	return phases
}

func printPhases(w io.Writer, description string, phases []phase) {
	fmt.Fprintf(w, "Without --dry-run, this command would %s:\n", description)
	for i, p := range phases {
		mark := ""
		if p.effect == erases {
			mark = " (ERASES DATA)"
		}
		fmt.Fprintf(w, "%3d. %s%s\n", i+1, p.title, mark)
	}
}
