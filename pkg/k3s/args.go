package k3s

import (
	"slices"
	"strings"
)

// isArgs reports whether a setting is a list of flags for a component, such as kubelet-arg.
func isArgs(setting string) bool { return strings.HasSuffix(setting, "-arg") }

// parseArg returns the name and the value of a component's flag. K3s accepts a flag with or without leading dashes, and treats a missing
// value as true. Kubernetes components read an underscore in the name as a dash. The name keeps a trailing plus or minus sign, which makes
// K3s combine the value with its own default.
func parseArg(arg string) (name, value string) {
	name, value, found := strings.Cut(strings.TrimPrefix(arg, "--"), "=")
	if !found {
		value = "true"
	}
	if !hasExpression(name) {
		name = strings.ReplaceAll(name, "_", "-")
	}
	return name, value
}

func argName(arg string) string {
	name, _ := parseArg(arg)
	return name
}

// argValues returns the values of a flag in a list of flags. For most flags, the component uses the last one.
func (c Config) argValues(setting, flag string) []string {
	var values []string
	for _, arg := range c.Strings(setting) {
		if name, value := parseArg(arg); name == flag {
			values = append(values, value)
		}
	}
	return values
}

// lastArg returns the last value of a flag in a list of flags, or "".
func (c Config) lastArg(setting, flag string) string {
	values := c.argValues(setting, flag)
	if len(values) == 0 {
		return ""
	}
	return values[len(values)-1]
}

// splitEntries splits each entry at commas, and drops empty parts. It ignores commas inside template expressions.
func splitEntries(entries []string) []string {
	var parts []string
	for _, entry := range entries {
		if strings.Contains(entry, "{%") {
			// Do not split an entry that contains a Jinja statement, because a comma may be inside the statement.
			parts = append(parts, entry)
			continue
		}
		masked, unmask := maskExpressions(entry)
		for part := range strings.SplitSeq(masked, ",") {
			if part = strings.TrimSpace(part); part != "" {
				parts = append(parts, unmask(part))
			}
		}
	}
	return parts
}

// withoutDuplicates returns the entries in order, keeping only the first occurrence of each.
func withoutDuplicates(entries []string) []string {
	var unique []string
	for _, entry := range entries {
		if !slices.Contains(unique, entry) {
			unique = append(unique, entry)
		}
	}
	return unique
}
