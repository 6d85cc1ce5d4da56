package bootdata

import (
	_ "embed"
	"slices"
)

const dockerScriptPath = Dir + "/docker.sh"

//go:embed docker.sh
var dockerSource []byte

var dockerScript = compact(dockerSource)

// forDockerProvider wraps the plan's command, so that Cluster API's Docker provider runs it only once per machine, and finds
// the Node when it ends.
func (p Plan) forDockerProvider() Plan {
	return Plan{
		Files:   slices.Concat(p.Files, []File{SecretFile(dockerScriptPath, dockerScript)}),
		Command: slices.Concat([]string{"sh", dockerScriptPath}, p.Command),
	}
}
