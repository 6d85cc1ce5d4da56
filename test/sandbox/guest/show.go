//go:build linux

package guest

import (
	"fmt"
	"strconv"
	"strings"
)

// show prints properties of a unit. As with systemctl, an unknown property prints nothing.
func (m *Manager) show(c call, unit string) Response {
	names := c.properties
	if len(names) == 0 {
		names = []string{"Id", "LoadState", "ActiveState", "SubState", "Result", "MainPID", "NRestarts", "ExecMainStatus"}
	}
	properties := m.properties(unit)
	var out strings.Builder
	for _, name := range names {
		for _, line := range properties[name] {
			if !c.value {
				out.WriteString(name + "=")
			}
			out.WriteString(line + "\n")
		}
	}
	return Response{Stdout: out.String()}
}

// properties returns the lines that systemctl prints for each property.
func (m *Manager) properties(name string) map[string][]string {
	state := m.state(name)
	properties := map[string][]string{
		"Id": {name}, "ActiveState": {state.Active}, "SubState": {state.Sub}, "Result": {state.Result},
		"MainPID": {strconv.Itoa(state.MainPID)}, "NRestarts": {strconv.Itoa(state.Restarts)},
		"ExecMainStatus": {strconv.Itoa(state.ExitStatus)}, "ExecMainCode": {strconv.Itoa(state.ExitCode)},
		"ExecMainStartTimestamp": {""}, "LoadState": {"not-found"},
	}
	if !state.MainStarted.IsZero() {
		// systemctl uses its caller's time zone, which is always UTC in the sandbox.
		properties["ExecMainStartTimestamp"] = []string{state.MainStarted.UTC().Format("Mon 2006-01-02 15:04:05 MST")}
	}
	s, err := m.get(name)
	if err != nil {
		return properties
	}
	unit := s.loaded()
	properties["LoadState"] = []string{"loaded"}
	properties["Type"] = []string{unit.Type}
	properties["DropInPaths"] = []string{strings.Join(unit.DropIns, " ")}
	properties["Environment"] = []string{strings.Join(unit.Environment, " ")}
	for _, path := range unit.EnvironmentFiles {
		path, optional := strings.CutPrefix(path, "-")
		properties["EnvironmentFiles"] = append(properties["EnvironmentFiles"], fmt.Sprintf("%s (ignore_errors=%s)", path, yesNo(optional)))
	}
	properties["ExecStartPre"] = commandLines(unit.StartPre)
	properties["ExecStart"] = commandLines(unit.Start)
	return properties
}

// commandLines returns a line for each command. systemd also prints the times and the status of the command's last run.
func commandLines(commands []Command) []string {
	var lines []string
	for _, command := range commands {
		line := strings.Join(command.Words, " ")
		program, _, _ := strings.Cut(line, " ")
		lines = append(lines, fmt.Sprintf("{ path=%s ; argv[]=%s ; ignore_errors=%s }", program, line, yesNo(command.MayFail)))
	}
	return lines
}

func yesNo(b bool) string {
	if b {
		return "yes"
	}
	return "no"
}
