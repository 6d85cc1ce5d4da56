package existinghost

import (
	_ "embed"
	"errors"
	"regexp"
	"slices"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
)

//go:embed sshmachine.sh
var sshMachineSteps string

var identityFlag = regexp.MustCompile(`^-*(provider[-_]id|hostname[-_]override)\b`)

// forSSHMachine returns a shell script. It fails if the spec names the Node, which the infrastructure provider does.
func forSSHMachine(spec *bootstrapv1.KThreesConfigSpec, m bootdata.Machine, plan bootdata.Plan) ([]byte, error) {
	config := m.Config.WithDropIns(spec)
	if config["node-name"] != nil || config["with-node-id"] == true || slices.ContainsFunc(config.Strings("kubelet-arg"), identityFlag.MatchString) {
		return nil, errors.New("agentConfig: a KThreesSSHMachine sets the Node's name and provider ID. Remove nodeName, withNodeID and providerID, " +
			"also from kubeletArgs and drop-in files")
	}
	plan.Files = append(plan.Files, checkFile(spec, m))
	begin := hostscript.Words("begin", settings(m))
	return []byte(hostscript.Marker + settings(m) + hostscript.Common + script(m, plan, sshMachineSteps, begin)), nil
}
