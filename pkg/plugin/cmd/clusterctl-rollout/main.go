// Command clusterctl-rollout is a clusterctl plugin. When it is on PATH, clusterctl runs it for "clusterctl rollout".
package main

import (
	"os"

	_ "k8s.io/client-go/plugin/pkg/client/auth" // for kubeconfigs with an auth-provider
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/capk3s/capk3s/plugin"
)

func main() {
	os.Exit(plugin.RunRollout(ctrl.SetupSignalHandler(), os.Args[1:], os.Stdout, os.Stderr))
}
