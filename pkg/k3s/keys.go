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
	// String is a single string.
	String Type = "string"

	// List is a list of strings. K3s treats a single string as a list with one element.
	List Type = "list"

	// Bool is true or false.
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

	// Alias reports whether this is an older name of another setting.
	Alias bool

	// Type is the type of the setting's value.
	Type Type

	// Default is K3s' default as text: either a value, or the name of the setting whose value is inherited. It is empty if the default is
	// a zero value, or depends on the version or the machine.
	Default string

	// Server reports whether K3s servers support the setting. A server ignores unsupported settings.
	Server bool

	// Agent reports whether K3s agents support the setting. An unsupported setting prevents an agent from starting.
	Agent bool

	// Owner is the source of the setting's value: [OwnerOperator], or a field of KThreesConfigSpec such as serverConfig.tlsSan. It is
	// empty for settings that belong in extraConfig.
	Owner string

	// InExtra reports whether extraConfig may contain the setting although a field owns it, because the field was added later. Setting
	// both is an error.
	InExtra bool

	// Since lists, in ascending order, the first release with the setting in each minor version that received it. It is empty if all
	// releases have the setting.
	Since []string

	// Critical reports whether the setting must be the same on all servers. K3s rejects a joining server with a different value.
	Critical bool
}

// OperatorOwned reports whether only the operator may set the setting.
func (k Key) OperatorOwned() bool {
	return k.Owner == OwnerOperator
}

// isIn reports whether a release of K3s has the setting.
func (k Key) existsIn(version string) bool {
	for _, first := range k.Since {
		if SameMinor(first, version) {
			return Compare(version, first) >= 0
		}
	}
	return len(k.Since) == 0 || Compare(version, k.Since[len(k.Since)-1]) > 0
}

// ServerKey returns the named setting, and whether K3s servers support it.
func ServerKey(name string) (Key, bool) {
	key, found := lookupKey(name)
	return key, found && key.Server
}

// AgentKey returns the named setting, and whether K3s agents support it. Owner is empty for a setting whose field is in serverConfig,
// because serverConfig does not apply to workers.
func AgentKey(name string) (Key, bool) {
	key, found := lookupKey(name)
	return key.forAgent(), found && key.Agent
}

// ServerKeys returns all server settings, sorted by name.
func ServerKeys() []Key {
	return slices.DeleteFunc(slices.Clone(keys), func(key Key) bool { return !key.Server })
}

// AgentKeys returns all agent settings, sorted by name, with Owner adjusted as in [AgentKey].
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

// longName returns the name that a one-letter form stands for.
func longName(short string) (string, bool) {
	i := slices.IndexFunc(keys, func(key Key) bool { return key.Short == short })
	if short == "" || i < 0 {
		return "", false
	}
	return keys[i].Name, true
}
