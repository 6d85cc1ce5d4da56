package k3s

import (
	"slices"
	"sort"
	"strings"
)

// Type is the type of a setting's value in config.yaml.
type Type string

// Types of settings.
const (
	// String is the type of a setting whose value is one string, as opposed to a list.
	String Type = "string"

	// List is a list of strings. K3s treats a single string as a list with one element.
	List Type = "list"

	// Bool is a boolean: true or false.
	Bool Type = "bool"

	// Int is an integer.
	Int Type = "int"

	// Duration is a Go duration, for example 5m.
	Duration Type = "duration"
)

// OwnerOperator is the [Key.Owner] of settings that only the operator may set.
const OwnerOperator = "operator"

// Key is a setting of K3s' config.yaml.
type Key struct {
	// Name is the name of the setting, for example tls-san.
	Name string

	// Short is the one-letter form that K3s also accepts. It is empty if there is none.
	Short string

	// Alias is true if the name is an older name for another setting.
	Alias bool

	// Type is the type of the setting's value.
	Type Type

	// Default is K3s' default value as text. If the setting defaults to the value of another setting, Default is that setting's
	// name. It is empty if the default is the zero value, or if it depends on the K3s version or the machine.
	Default string

	// Server is true if K3s servers support the setting. A server ignores unsupported settings.
	Server bool

	// Agent is true if K3s agents support the setting. An unsupported setting prevents an agent from starting.
	Agent bool

	// Owner is the path of the KThreesConfigSpec field for this K3s setting, such as serverConfig.tlsSan. It is [OwnerOperator]
	// if users may not set the setting, and empty if the setting has no field and belongs in extraConfig.
	Owner string

	// InExtra is true if the setting has a dedicated field but is still allowed in extraConfig, for compatibility with specs that
	// predate the field. Setting it in both places is an error.
	InExtra bool

	// Since lists the K3s releases that introduced the setting, oldest first. It has one entry per minor version, because K3s
	// backports new settings. It is empty if all releases have the setting.
	Since []string

	// Critical is true if the setting must be the same on all servers. K3s rejects a joining server with a different value.
	Critical bool
}

// OperatorOwned reports whether only the operator may set the setting.
func (k Key) OperatorOwned() bool {
	return k.Owner == OwnerOperator
}

// existsIn reports whether the given K3s release has the setting.
func (k Key) existsIn(version string) bool {
	for _, first := range k.Since {
		if SameMinor(first, version) {
			return Compare(version, first) >= 0
		}
	}
	return len(k.Since) == 0 || Compare(version, k.Since[len(k.Since)-1]) > 0
}

// ServerKey looks up a setting by name, and reports whether K3s servers support it.
func ServerKey(name string) (Key, bool) {
	key, found := lookupKey(name)
	return key, found && key.Server
}

// AgentKey looks up a K3s setting by name, and reports whether agents support it.
//
// Workers ignore serverConfig, so the returned [Key.Owner] never names a field in serverConfig. For example, agents support
// bind-address, but its spec field is in serverConfig. AgentKey therefore returns an empty Owner for bind-address.
func AgentKey(name string) (Key, bool) {
	key, found := lookupKey(name)
	return key.forAgent(), found && key.Agent
}

// ServerKeys returns all server settings, sorted by name.
func ServerKeys() []Key {
	return slices.DeleteFunc(slices.Clone(keys), func(key Key) bool { return !key.Server })
}

// AgentKeys returns all settings that K3s agents support, sorted by name. Each [Key] is the same as [AgentKey] returns.
func AgentKeys() []Key {
	var agentKeys []Key
	for _, key := range keys {
		if key.Agent {
			agentKeys = append(agentKeys, key.forAgent())
		}
	}
	return agentKeys
}

func (k Key) forAgent() Key {
	if strings.HasPrefix(k.Owner, "serverConfig.") {
		k.Owner = ""
	}
	return k
}

func lookupKey(name string) (Key, bool) {
	i := sort.Search(len(keys), func(i int) bool { return keys[i].Name >= name })
	if i == len(keys) || keys[i].Name != name {
		return Key{}, false
	}
	return keys[i], true
}

// longName returns the full name of a K3s setting, given its one-letter alias.
func longName(short string) (string, bool) {
	i := slices.IndexFunc(keys, func(key Key) bool { return key.Short == short })
	if short == "" || i < 0 {
		return "", false
	}
	return keys[i].Name, true
}
