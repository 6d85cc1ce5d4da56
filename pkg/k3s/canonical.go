package k3s

import (
	"net/netip"
	"path"
	"slices"
	"strings"
)

// Canonical returns the settings in normalized form, so that equivalent K3s configurations compare equal. Use it only for
// comparisons.
func (c Config) Canonical() Config {
	canonical := Config{}
	for name, value := range c {
		switch value := value.(type) {
		case []string:
			canonical.setList(name, canonicalList(name, value))
		case string:
			canonical[name] = canonicalText(name, value)
		default:
			canonical[name] = value
		}
	}
	return canonical
}

func canonicalList(setting string, entries []string) []string {
	entries = slices.Clone(entries)
	switch {
	case isArgs(setting):
		for i, arg := range entries {
			name, value := parseArg(arg)
			entries[i] = name + "=" + value
		}
		// Sort as K3s does: by flag name, keeping the order of a flag that is repeated.
		sortByName(entries)
	case setting == "node-label":
		sortByName(entries)
	case setting == "node-taint":
		slices.Sort(entries)
	case setting == "tls-san" || setting == "disable":
		entries = slices.Compact(slices.Sorted(slices.Values(splitEntries(entries))))
	case slices.Contains([]string{"cluster-cidr", "service-cidr", "cluster-dns", "node-ip", "node-external-ip"}, setting):
		entries = splitEntries(entries)
		for i, entry := range entries {
			entries[i] = canonicalAddress(entry)
		}
	}
	return entries
}

func sortByName(entries []string) {
	name := func(entry string) string {
		name, _, _ := strings.Cut(entry, "=")
		return strings.TrimRight(name, "+-")
	}
	slices.SortStableFunc(entries, func(a, b string) int { return strings.Compare(name(a), name(b)) })
}

func canonicalAddress(text string) string {
	if prefix, err := netip.ParsePrefix(text); err == nil {
		return prefix.Masked().String()
	}
	if address, err := netip.ParseAddr(text); err == nil {
		return address.String()
	}
	return text
}

func canonicalText(setting, text string) string {
	switch {
	case setting == "write-kubeconfig-mode" && len(text) == 3:
		return "0" + text
	case setting == "data-dir" && text != "":
		return path.Clean(text)
	}
	return text
}
