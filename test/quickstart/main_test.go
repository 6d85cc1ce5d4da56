//go:build e2e

package quickstart

import (
	"os"
	"testing"

	"github.com/go-logr/logr"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/capk3s/capk3s/test/environment"
)

var here *environment.Env

func TestMain(m *testing.M) {
	ctrl.SetLogger(logr.Discard())
	here = environment.Enter()
	os.Exit(m.Run())
}
