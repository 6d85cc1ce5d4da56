package providers

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// Installer installs and checks the providers of a cluster whose API is reachable.
type Installer struct {
	Name      string
	Source    Source
	Blueprint *files.Blueprint
	Hosts     access.Hosts
	// Restored is the first server of a recovery, which must have the image of the snapshot's providers. It is nil otherwise.
	Restored *access.Host
	Client   *target.Management
	Access   *access.Client
	Progress *progress.Printer
}

// Install installs, repairs or upgrades cert-manager, Cluster API and the K3s providers with clusterctl, and keeps them and K3s'
// add-ons on the servers.
func (in Installer) Install(ctx context.Context) error {
	var found installation
	var servers serverPool
	var early *certificate
	err := in.Progress.Await(ctx, in.Name, "Checking the providers", func() (err error) {
		if err = in.checkNamespaces(ctx); err != nil {
			return err
		}
		if servers, err = in.readServerPool(ctx); err != nil {
			return err
		}
		if early, err = in.findEarlyCertificate(ctx); err != nil {
			return err
		}
		found, err = in.readInstallation(ctx)
		return err
	})
	if err != nil {
		return err
	}
	if early != nil {
		return early.notYetValid()
	}
	wanted, err := in.selectImage(ctx, found, servers)
	if err != nil {
		return err
	}
	placement, err := in.startPlacement(ctx, servers)
	if err != nil {
		return err
	}
	stop := in.keepPlacing(ctx, placement)
	err = in.runInstallation(ctx, found, wanted)
	stop()
	if err != nil {
		return err
	}
	err = in.Progress.Await(ctx, in.Name, "Waiting for the providers", func() (err error) {
		if found, err = in.place(ctx, placement); err != nil {
			return err
		}
		return in.checkRolledOut(found.active())
	})
	if err != nil {
		return err
	}
	in.warnOfCertManager(found)
	if err := in.Progress.Await(ctx, in.Name, "Protecting the cluster from its own deletion", func() error { return in.applyPolicy(ctx) }); err != nil {
		return err
	}
	return in.PlaceAddOns(ctx)
}

// runInstallation adds what clusterctl's inventory lacks, and then reinstalls what is damaged or outdated. Only "upgrade apply" can do
// the latter, because "init" skips a provider that is listed, and a cert-manager whose webhook works or has no configuration.
func (in Installer) runInstallation(ctx context.Context, found installation, wanted existinghosts.Build) error {
	kubeconfig, closeRoute, err := in.Access.KubeconfigForClusterctl(ctx, k3s.EndpointOf(in.Blueprint.Cluster))
	if err != nil {
		return fmt.Errorf("preparing the connection of clusterctl: %w", err)
	}
	defer closeRoute()
	flags := []string{"--kubeconfig=" + kubeconfig}
	if in.Source.Build != "" && !isRelease(cmp.Or(wanted.Version, found.newest().Version)) {
		flags = append(flags, "--config="+filepath.Join(in.Source.Build, existinghosts.BuildConfig))
	}
	if arguments := found.initArguments(wanted); arguments != nil {
		if err := in.awaitCertManager(ctx); err != nil {
			return err
		}
		state := "Installing cert-manager, Cluster API and the K3s providers"
		if len(found.versions) > 0 {
			state = "Installing " + strings.Join(found.uninstalled(), ", ")
		}
		in.Progress.Say(in.Name, "%s", state)
		if err := in.Source.Clusterctl(ctx, append(arguments, flags...)...); err != nil {
			return err
		}
		err := in.Progress.Await(ctx, in.Name, state, func() (err error) {
			found, err = in.readInstallation(ctx)
			return err
		})
		if err != nil {
			return err
		}
	}
	arguments := found.upgradeArguments(wanted)
	if arguments == nil {
		return nil
	}
	if found.usersCertManager != nil {
		if err := in.checkAdoption(ctx); err != nil {
			return err
		}
	}
	if err := in.awaitCertManager(ctx); err != nil {
		return err
	}
	if err := in.awaitAPIServices(ctx); err != nil {
		return err
	}
	if slices.ContainsFunc(k3sProviders, func(provider string) bool { return found.isOutdated(provider, wanted) }) {
		in.Progress.Say(in.Name, "Upgrading the K3s providers to this build")
	} else {
		in.Progress.Say(in.Name, "Reinstalling %s", strings.Join(found.damaged(), ", "))
	}
	return in.Source.Clusterctl(ctx, append(arguments, flags...)...)
}

// providerFlag returns clusterctl's flag for a provider. wanted is the version of the K3s providers. Cluster API keeps its version.
func (i installation) providerFlag(provider string, wanted existinghosts.Build) string {
	if provider == coreProvider {
		return "--core=" + coreProvider + ":" + cmp.Or(i.versions[coreProvider], ClusterAPIVersion)
	}
	return "--" + strings.TrimSuffix(provider, "-k3s") + "=k3s:" + wanted.Version
}

// uninstalled returns the components for "clusterctl init".
func (i installation) uninstalled() (components []string) {
	if i.usersCertManager == nil && !i.hasDeploymentNamed(certManagerWebhook) {
		components = append(components, certManager)
	}
	return append(components, slices.DeleteFunc(slices.Clone(allProviders), i.isListed)...)
}

// initArguments returns nil if there is nothing to install.
func (i installation) initArguments(wanted existinghosts.Build) []string {
	if len(i.uninstalled()) == 0 {
		return nil
	}
	arguments := []string{"init"}
	for _, provider := range allProviders {
		switch {
		case !i.isListed(provider):
			arguments = append(arguments, i.providerFlag(provider, wanted))
		case provider != coreProvider && provider != infrastructureProvider:
			// Without Cluster API in the inventory, an omitted flag selects the kubeadm provider.
			arguments = append(arguments, "--"+strings.TrimSuffix(provider, "-k3s")+"=-")
		}
	}
	return arguments
}

// isOutdated reports whether a provider has a different image from "make up" than the wanted one. No other image is ever replaced.
func (i installation) isOutdated(provider string, wanted existinghosts.Build) bool {
	running := i.build(provider)
	return wanted.Hash != "" && running.Hash != "" && running != wanted
}

// damaged returns the components that only "clusterctl upgrade apply" restores.
func (i installation) damaged() (components []string) {
	if !i.isComplete(certManager) {
		components = append(components, certManager)
	}
	for _, provider := range allProviders {
		if i.isListed(provider) && i.needsRepair(provider) {
			components = append(components, provider)
		}
	}
	return components
}

// upgradeArguments returns nil if there is nothing to reinstall.
func (i installation) upgradeArguments(wanted existinghosts.Build) []string {
	var flags []string
	damaged := i.damaged()
	for _, provider := range allProviders {
		if slices.Contains(damaged, provider) || i.isOutdated(provider, wanted) {
			flags = append(flags, i.providerFlag(provider, wanted))
		}
	}
	// clusterctl restores cert-manager only together with a provider. Cluster API needs no image from this computer.
	if len(flags) == 0 && len(damaged) > 0 && i.isListed(coreProvider) {
		flags = append(flags, i.providerFlag(coreProvider, wanted))
	}
	if len(flags) == 0 {
		return nil
	}
	return append([]string{"upgrade", "apply"}, flags...)
}

// warnOfCertManager reports a cert-manager that Install has left unusable.
func (in Installer) warnOfCertManager(found installation) {
	switch users := found.usersCertManager; {
	case users != nil && len(users.deployments) == 0:
		in.Progress.Warn("%v", errUsersCertManagerGone)
	case found.missing() == certManager:
		in.Progress.Warn("cert-manager is incomplete, and clusterctl has not reinstalled it, possibly because its version is newer than clusterctl's. " +
			"Apply the manifest of that version again")
	}
}

// WarnOfProviders names the command for each problem that Install would correct. It changes nothing.
func (in Installer) WarnOfProviders(ctx context.Context, b *files.Blueprint) {
	found, err := in.readInstallation(ctx)
	if err != nil {
		in.Progress.Warn("the providers could not be checked: %v", err)
		return
	}
	switch d := unavailable(found.active()); {
	case found.missing() != "":
		in.Progress.Warn("%s is not installed completely. To install it, run: %s", describeComponent(found.missing()), b.CommandWithHosts())
	case d != nil && isScaledToZero(d) && componentOf(d) != certManager:
		in.Progress.Warn("the Deployment %s has no ready Pod, because it is scaled to zero. To reinstall it, run: %s", d.Name, b.CommandWithHosts())
	case d != nil:
		in.Progress.Warn("the Deployment %s has no ready Pod. To find the cause, run: %s", d.Name, in.describeCommand(d))
	}
	if found.usersCertManager != nil {
		in.warnOfCertManager(found)
	}
	in.warnOfEarlyCertificate(ctx)
	in.warnOfPlacement(ctx, b, found)
	in.warnOfAddOns(ctx, b)
}

func describeComponent(component string) string {
	if component == certManager {
		return component
	}
	return fmt.Sprint("the provider ", component)
}
