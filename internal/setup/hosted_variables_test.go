package setup

import (
	"bytes"
	"io"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/cluster-api/cmd/clusterctl/client/yamlprocessor"

	controlplanecontrollers "github.com/capk3s/capk3s/controlplane/controllers"
	"github.com/capk3s/capk3s/hack/release"
)

func TestHostedFlags_EachHasAVariableWithTheSameDefault(t *testing.T) {
	files, err := releaseFiles()
	require.NoError(t, err)
	components := files[release.ControlPlaneComponents]
	// The Deployment follows the large CRDs.
	components = components[bytes.Index(components, []byte("apiVersion: apps/v1")):]
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	addHostedFlags(flags, &controlplanecontrollers.HostedPodOptions{})
	flags.VisitAll(func(flag *pflag.Flag) {
		const value = "example.com/*,a=b:NoSchedule"
		processed, err := yamlprocessor.NewSimpleProcessor().Process(components, func(name string) (string, error) {
			if name != "CAPK3S_"+strings.ToUpper(strings.ReplaceAll(flag.Name, "-", "_")) {
				return "", io.EOF
			}
			return value, nil
		})
		require.NoError(t, err)
		assert.Contains(t, argsIn(t, processed), "--"+flag.Name+"="+value)
		assert.Contains(t, argsIn(t, components), "--"+flag.Name+"="+strings.TrimPrefix(flag.DefValue, "[]"))
	})
}
