package setup

import (
	"cmp"
	"maps"
	"net"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	"sigs.k8s.io/controller-runtime/pkg/controller"
)

// flagAliases maps the names that the Cluster API Operator and cluster-api-k3s use to the flags with the same meaning.
var flagAliases = map[string]string{
	"enable-leader-election":    "leader-elect",
	"max-concurrent-reconciles": "concurrency",
	"metrics-addr":              "metrics-bind-addr",
}

// etcdTimeoutFlags are flags of cluster-api-k3s that have no equivalent.
var etcdTimeoutFlags = []string{"etcd-call-timeout-duration", "etcd-dial-timeout-duration"}

// concurrencyFlag matches a flag that the Cluster API Operator derives from a key of groupKindConcurrency, which is KIND or
// KIND.GROUP. The groups of the expression are the flag's name and the kind.
var concurrencyFlag = regexp.MustCompile(`^--(([a-z0-9-]+)(?:\.[a-z0-9.-]+)?-concurrency)(?:=|$)`)

// These kinds have their own concurrency flag. They are in lower case, as in the flag.
const (
	configKind             = "kthreesconfig"
	controlPlaneKind       = "kthreescontrolplane"
	hostedControlPlaneKind = "kthreeshostedcontrolplane"
)

// providerOfKind maps those kinds to the value of --controllers that runs their controller.
var providerOfKind = map[string]string{
	configKind:             bootstrapControllers,
	controlPlaneKind:       controlPlaneControllers,
	hostedControlPlaneKind: controlPlaneControllers,
}

// installerFlags are the flags that exist only because an installer sets them. An installer keeps its settings when it replaces
// cluster-api-k3s with these providers, so an unknown flag would stop them.
type installerFlags struct {
	set *pflag.FlagSet
	// kinds maps the name of each concurrency flag in the arguments to its kind.
	kinds       map[string]string
	metricsAddr string
}

// addInstallerFlags adds the flags to a set. It needs the arguments, because the names of the concurrency flags are arbitrary.
func addInstallerFlags(fs *pflag.FlagSet, args []string) *installerFlags {
	f := &installerFlags{set: fs, kinds: map[string]string{}}
	fs.SetNormalizeFunc(func(_ *pflag.FlagSet, name string) pflag.NormalizedName {
		if flag, isAlias := flagAliases[name]; isAlias {
			return pflag.NormalizedName(flag)
		}
		return pflag.NormalizedName(name)
	})
	hidden := pflag.NewFlagSet("", pflag.ContinueOnError)
	hidden.StringVar(&f.metricsAddr, "metrics-bind-addr", "", "")
	for _, name := range etcdTimeoutFlags {
		hidden.Duration(name, 0, "")
	}
	for _, arg := range args {
		if match := concurrencyFlag.FindStringSubmatch(arg); match != nil {
			f.kinds[match[1]] = match[2]
		}
	}
	for name := range f.kinds {
		hidden.Int(name, 0, "")
	}
	hidden.VisitAll(func(flag *pflag.Flag) { flag.Hidden = true })
	fs.AddFlagSet(hidden)
	return f
}

// apply copies the parsed values into the options, and adds one warning for each flag that has no effect.
func (f *installerFlags) apply(o *options) error {
	f.applyMetricsAddr(o)
	// The Cluster API Operator writes the Lease as NAMESPACE/NAME.
	if namespace, name, found := strings.Cut(o.leaderElectionID, "/"); found {
		o.leaderElectionNamespace, o.leaderElectionID = namespace, name
	}
	for _, name := range etcdTimeoutFlags {
		if f.set.Changed(name) {
			o.warnings = append(o.warnings, "Ignoring --"+name+", because the timeouts for etcd adapt to each cluster's latency. Remove the flag")
		}
	}
	o.kindConcurrency = map[string]int{}
	for _, name := range slices.Sorted(maps.Keys(f.kinds)) {
		kind := f.kinds[name]
		if !o.runs(providerOfKind[kind]) {
			o.warnings = append(o.warnings, "Ignoring --"+name+", because this provider has no such setting. Use --concurrency instead")
			continue
		}
		concurrency, err := f.set.GetInt(name)
		if err != nil {
			return err
		}
		o.kindConcurrency[kind] = concurrency
	}
	return nil
}

// applyMetricsAddr moves the diagnostics endpoint. Both installers mean an endpoint without TLS or authentication, but it has the names
// and conditions of all clusters, so only a loopback address is served in that way.
func (f *installerFlags) applyMetricsAddr(o *options) {
	if f.metricsAddr == "" {
		return
	}
	o.manager.DiagnosticsAddress = f.metricsAddr
	host, _, _ := net.SplitHostPort(f.metricsAddr) // The server reports an invalid address.
	switch isLocal := host == "localhost" || net.ParseIP(host).IsLoopback(); {
	case f.set.Changed("insecure-diagnostics") || f.metricsAddr == "0":
	case isLocal:
		o.manager.InsecureDiagnostics = true
	default:
		o.warnings = append(o.warnings, "Serving the metrics at "+f.metricsAddr+" with TLS and authentication, because that address is not a loopback address. "+
			"To serve them to every client, add --insecure-diagnostics")
	}
}

// controllerFor returns the options of the controller for a kind that has its own concurrency flag.
func (o *options) controllerFor(kind string) controller.Options {
	return controller.Options{MaxConcurrentReconciles: cmp.Or(o.kindConcurrency[kind], o.concurrency)}
}
