package k3s

import (
	"cmp"
	"fmt"
	"net/netip"
	"strings"
)

// WithoutDefaults returns the settings that differ from K3s' defaults. Use it only for comparisons: config.yaml must keep every value that
// the user wrote, because a later K3s release may have different defaults.
func (c Config) WithoutDefaults() Config {
	kept := Config{}
	for name, value := range c {
		if c.text(name) != c.defaultOf(name) {
			kept[name] = value
		}
	}
	return kept
}

// Effective returns a setting's value as text, or K3s' default if it is not set.
func (c Config) Effective(name string) string { return cmp.Or(c.text(name), c.defaultOf(name)) }

// defaultOf returns K3s' default for a setting, as text.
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

// text returns a setting's value in K3s' command-line form, or "" if it is not set.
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
