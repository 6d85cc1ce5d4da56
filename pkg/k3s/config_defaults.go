package k3s

import (
	"cmp"
	"fmt"
	"net/netip"
	"strings"
)

// WithoutDefaults returns the settings that make a difference to K3s. It's for comparing: a config.yaml keeps what the
// user has written, since a later K3s may have other defaults.
func (c Config) WithoutDefaults() Config {
	kept := Config{}
	for name, value := range c {
		if c.text(name) != c.defaultOf(name) {
			kept[name] = value
		}
	}
	return kept
}

// Effective returns what K3s takes for a setting, as text: the value, or K3s' default.
func (c Config) Effective(name string) string { return cmp.Or(c.text(name), c.defaultOf(name)) }

// defaultOf returns what K3s takes if the setting is absent, as text.
func (c Config) defaultOf(name string) string {
	if name == "cluster-dns" {
		return c.defaultClusterDNS()
	}
	key, _ := lookupKey(name)
	if _, isSetting := lookupKey(key.Default); isSetting {
		return c.Effective(key.Default)
	}
	return cmp.Or(key.Default, map[Type]string{Bool: "false", Int: "0"}[key.Type])
}

// defaultClusterDNS returns the tenth address of each service range. It is empty if a range is not a CIDR.
func (c Config) defaultClusterDNS() string {
	var addresses []string
	for _, cidr := range splitEntries([]string{c.Effective("service-cidr")}) {
		prefix, err := netip.ParsePrefix(cidr)
		if err != nil {
			return ""
		}
		address := prefix.Masked().Addr()
		for range 10 {
			address = address.Next()
		}
		addresses = append(addresses, address.String())
	}
	return strings.Join(addresses, ",")
}

// text returns a value as K3s reads it from the command line; empty if there is none.
func (c Config) text(name string) string {
	switch value := c[name].(type) {
	case nil:
		return ""
	case []string:
		return strings.Join(value, ",")
	default:
		return fmt.Sprint(value)
	}
}
