package bootdata

import (
	_ "embed"
	"slices"
)

const dockerScriptPath = Dir + "/docker.sh"

//go:embed docker.sh
var dockerSource []byte

var dockerScript = compact(dockerSource)

// forDockerProvider returns a plan that Cluster API's docker provider runs only once on a machine.
func (p Plan) forDockerProvider() Plan {
	return Plan{
		Files:   slices.Concat(p.Files, []File{SecretFile(dockerScriptPath, dockerScript)}),
		Command: slices.Concat([]string{"sh", dockerScriptPath}, p.Command),
	}
}
