//go:build e2e

// Package e2e tests the operator in the test environment: a real management cluster, machines that real cloud-init boots,
// and K3s servers that are emulated but for their real etcd and kube-apiserver, or real ones.
package e2e

import (
	"context"
	"fmt"
	"os"
	"testing"

	"github.com/go-logr/logr"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/capk3s/capk3s/test/environment"
)

var (
	// here is the environment that the tests run in.
	here *environment.Env

	// management is the management cluster that the tests share.
	management *environment.Management
)

// realK3s reports whether the servers are those of K3S_BINARY, and not emulated.
func realK3s() bool { return management.Host.K3sBinary != "" }

func TestMain(m *testing.M) {
	ctrl.SetLogger(logr.Discard())
	// clusterctl reads these variables when it installs the operator.
	for _, gate := range []string{"EXP_K3S_TOKEN_ROTATION", "EXP_K3S_IN_PLACE_UPDATES", "EXP_K3S_HOSTED_CONTROL_PLANE"} {
		if err := os.Setenv(gate, "true"); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
	}
	here, management = environment.EnterWithManagement()
	if err := guard.Watch(context.Background(), management.Config); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	code := m.Run()
	passed := code == 0
	for name, check := range map[string]func() ([]string, error){
		"permissions": func() ([]string, error) { return checkPermissions(context.Background(), passed) },
		"secretscan":  checkNoSecretsLeaked,
	} {
		problems, err := check()
		if err != nil {
			problems = append(problems, err.Error())
		}
		for _, problem := range problems {
			fmt.Printf("FAIL: %s: %s\n", name, problem)
			code = 1
		}
	}
	management.Stop()
	os.Exit(code)
}
