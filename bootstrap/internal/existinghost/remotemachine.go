package existinghost

import (
	_ "embed"
	"encoding/base64"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// nodeLabel lets the provider find the Node of a Machine whose SSH address is not one of the host's own, as behind NAT.
const nodeLabel = "k0smotron.io/machine-name"

//go:embed remotemachine.sh
var remoteMachineSteps string

// forRemoteMachine returns a cloud-config. k0smotron uploads its files before it runs any command, and ignores their encodings and
// owners. It therefore has a single file: a script that checks that the host is unused before it writes the other files.
func forRemoteMachine(m bootdata.Machine, plan bootdata.Plan) ([]byte, error) {
	host := m.ExistingHost
	if name := host.Name; len(validation.IsValidLabelValue(name)) == 0 {
		label, err := k3s.Config{"node-label+": []string{nodeLabel + "=" + name}}.YAML()
		if err != nil {
			return nil, err
		}
		plan.Files = append(plan.Files, bootdata.SecretFile(k3s.ConfigPath+".d/zz-machine.yaml", label))
	}
	header := "machine=" + hostscript.Words(host.Namespace+"/"+host.Name+" ("+host.UID+")") + "\n" + settings(m) + hostscript.Common
	claim := hostscript.Words("claim", base64.StdEncoding.EncodeToString([]byte(header+hostscript.Cleanup)))
	content := header + script(m, plan, remoteMachineSteps, hostChecks(m), claim)
	// The provider creates the directory with the mode of the file.
	return cloudconfig.RenderScript(bootdata.File{Path: "/run/cluster-api-k3s/" + host.UID + ".sh", Permissions: "0700", Content: []byte(content)})
}
