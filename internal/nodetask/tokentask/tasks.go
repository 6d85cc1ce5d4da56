// Package tokentask builds the node tasks that change the tokens of a K3s server.
//
// The server can start at every instant, including after a power cut during any of the tasks. Stage installs a selector that runs
// before each start of K3s, and tries other tokens if the previous start failed. So the server finds the token that decrypts the
// datastore without the operator.
package tokentask

import (
	_ "embed"
	"fmt"
	"maps"

	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/k3sunit"
	"github.com/capk3s/capk3s/internal/nodetask/virtualip"
)

// These are the reasons of failed tasks.
const (
	// UnsupportedConfigReason means that the server's tokens are configured in a way that the tasks cannot change safely.
	UnsupportedConfigReason = "UnsupportedConfig"
	// NotStagedReason means that the server does not have the new tokens.
	NotStagedReason = "NotStaged"
	// FellBackReason means that K3s last became ready with tokens other than the new ones.
	FellBackReason = "FellBack"
	// InUseReason means that the new tokens cannot be removed, because the server or the datastore may depend on them.
	InUseReason = "InUse"
)

var (
	//go:embed state.sh
	stateFunctions string
	//go:embed common.sh
	commonFunctions string
	//go:embed config.sh
	configFunctions string
	//go:embed service.sh
	serviceFunctions string

	//go:embed selector.sh
	selectorScript string
	//go:embed selector.conf
	selectorDropIn string

	//go:embed stage.sh
	stageScript string
	//go:embed restart.sh
	restartScript string
	//go:embed finish.sh
	finishScript string
	//go:embed unstage.sh
	unstageScript string
)

// script returns a task's script, preceded by the functions that all tasks share.
func script(text string) []byte { return []byte(stateFunctions + commonFunctions + text) }

// Pair holds tokens as they are written into the K3s configuration (full K10 form). Hash is k3s.TokenHash of the server password.
// Agent may be empty.
type Pair struct{ Hash, Server, Agent string }

// Format implements fmt.Formatter. It never prints a token.
func (p Pair) Format(state fmt.State, _ rune) { fmt.Fprintf(state, "tokens with hash %s", p.Hash) }

// MarshalText implements encoding.TextMarshaler, so that structured logs omit the tokens too.
func (p Pair) MarshalText() ([]byte, error) { return fmt.Append(nil, p), nil }

// inputs returns the task inputs ROLE-hash, ROLE-server and ROLE-agent.
func (p Pair) inputs(role string) map[string][]byte {
	return map[string][]byte{role + "-hash": []byte(p.Hash), role + "-server": []byte(p.Server), role + "-agent": []byte(p.Agent)}
}

func both(previous, next Pair) map[string][]byte {
	inputs := previous.inputs("previous")
	maps.Copy(inputs, next.inputs("next"))
	return inputs
}

// Stage enables the server to start with either pair, without restarting it. It keeps the pairs of earlier rotations. It fails with
// UnsupportedConfigReason, and changes nothing, if the selected pair would not take effect or if Finish could not store it.
func Stage(id string, previous, next Pair) nodetask.Task {
	inputs := both(previous, next)
	inputs["selector.sh"] = []byte(nodetask.FileFunctions + stateFunctions + selectorScript)
	inputs["selector.conf"] = []byte(selectorDropIn)
	return nodetask.Task{ID: id, Script: script(k3sunit.Functions + configFunctions + serviceFunctions + stageScript), Inputs: inputs}
}

// Restart restarts K3s with next, unless it already runs with next, and waits until it is ready. It fails with NotStagedReason or
// FellBackReason.
func Restart(id string, next Pair) nodetask.Task {
	return nodetask.Task{ID: id, Script: script(virtualip.Function + virtualip.PinNodeIP + restartScript), Inputs: next.inputs("next")}
}

// Finish writes next into the K3s configuration, and removes the selector and all pairs. It succeeds on a server that was never
// staged, and fails with NotStagedReason or FellBackReason unless K3s last became ready with next.
func Finish(id string, next Pair) nodetask.Task {
	return nodetask.Task{ID: id, Script: script(configFunctions + finishScript), Inputs: next.inputs("next")}
}

// Unstage reverts Stage. It fails with InUseReason, and changes nothing, if K3s runs with next or the re-encryption has begun.
// It keeps previous if K3s runs with that pair or if the pairs of an earlier rotation remain.
func Unstage(id string, previous, next Pair) nodetask.Task {
	return nodetask.Task{ID: id, Script: script(unstageScript), Inputs: both(previous, next)}
}
