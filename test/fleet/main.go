// The fleet program compares the resource use of this operator with that of KubeadmControlPlane and its bootstrap provider.
// Each provider has its own real management cluster. The workload clusters are simulated in this process.
//
// The real controllers create one cluster for each provider, and all other clusters are copies with their own keys. Cluster
// API's core controllers run only during the rollouts, and only for the clusters that roll.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"syscall"
	"time"
)

// options holds the command-line flags.
type options struct {
	clusters, servers, workers int
	gogc                       int
	rest                       time.Duration
	only, logs, operator       string
	profile, changes           bool

	// syncPeriod replaces the providers' default in tests. Zero keeps the default.
	syncPeriod time.Duration
}

func main() {
	var o options
	flag.IntVar(&o.clusters, "clusters", 10, "The number of clusters of each provider.")
	flag.IntVar(&o.servers, "servers", 1, "The number of servers in each cluster.")
	flag.IntVar(&o.workers, "workers", 1, "The number of workers in each cluster.")
	flag.IntVar(&o.gogc, "gogc", 50, "The GOGC of all provider processes. The default is the operator's default.")
	flag.DurationVar(&o.rest, "rest", fullRest, "How long to measure the idle clusters. A rest shorter than the default may contain no resync.")
	flag.StringVar(&o.only, "only", "", "The provider to measure: K3s or kubeadm. If empty, both are measured.")
	flag.StringVar(&o.logs, "logs", "", "The directory for logs and profiles. If empty, a temporary directory is created.")
	flag.StringVar(&o.operator, "operator", "", "The path of the operator's binary. If empty, the binary that make built is used.")
	flag.BoolVar(&o.profile, "profile", false, "Write CPU, heap and goroutine profiles of the operator's rest to the logs directory. "+
		"Profiling adds to the operator's CPU and memory.")
	flag.BoolVar(&o.changes, "changes", true, "After the rest, roll a tenth of the clusters, and take three tenths offline. It needs at least 10 clusters.")
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, o)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) (err error) {
	providers := slices.DeleteFunc([]provider{k3sProvider, kubeadmProvider}, func(p provider) bool { return o.only != "" && o.only != p.name })
	switch {
	case len(providers) == 0:
		return fmt.Errorf("-only: %q is unknown; use %s or %s", o.only, k3sProvider.name, kubeadmProvider.name)
	case o.clusters < 1 || o.servers < 1 || o.gogc < 1:
		return errors.New("-clusters, -servers and -gogc must be at least 1")
	case o.workers < 0:
		return errors.New("-workers must not be negative")
	case o.rest < time.Second:
		return errors.New("-rest must be at least 1s")
	}
	if err := checkFileLimit(o.clusters); err != nil {
		return err
	}
	if o.logs == "" {
		o.logs, err = os.MkdirTemp("", "fleet-logs-")
	} else {
		err = os.MkdirAll(o.logs, 0o700)
	}
	if err != nil {
		return fmt.Errorf("creating the directory for logs: %w", err)
	}
	return newBenchmark(ctx, o, providers).run(ctx)
}
