package k3s

import (
	"cmp"
	"maps"
	"strings"

	"github.com/capk3s/capk3s/internal/spec/addons"
)

// WithoutIgnored returns a copy of the server config without the settings that the given K3s version would ignore, and a warning
// for each of them. K3s ignores settings that are misspelled or were added in a later version.
func (c Config) WithoutIgnored(version string) (kept Config, ignored []string) {
	kept = maps.Clone(c)
	for _, name := range c.Keys() {
		key, known := lookupKey(name)
		switch {
		case known && !key.existsIn(version):
			ignored = append(ignored, cmp.Or(key.Owner, "extraConfig")+": K3s "+version+" has no setting "+name+", which was added in "+strings.Join(key.Since, ", "))
		case !known && !newerThanKeys(version):
			ignored = append(ignored, "extraConfig: K3s has no setting "+name+didYouMean(nearestKey(name)))
		default:
			continue
		}
		delete(kept, name)
	}
	delete(kept, "disable")
	// K3s also accepts several comma-separated names in one entry, and the name of any other manifest on the server.
	for name := range strings.SplitSeq(strings.Join(c.Strings("disable"), ","), ",") {
		name = strings.TrimSpace(name)
		if meant := nearest(name, addons.Names()); meant != "" && meant != name {
			ignored = append(ignored, "disableComponents: K3s has no component "+name+didYouMean(meant))
		} else if name != "" {
			kept["disable"] = append(kept.Strings("disable"), name)
		}
	}
	return kept, ignored
}

func newerThanKeys(version string) bool {
	v, err := ParseVersion(version)
	return err == nil && v.Kubernetes.GTE(firstVersionAfterKeys)
}

// nearestKey suggests a correction for a misspelled setting: the closest setting, or the API field that sets it. It returns "" if no
// setting is close, or if the operator manages the closest one.
func nearestKey(name string) string {
	names := make([]string, 0, len(keys))
	for _, key := range keys {
		names = append(names, key.Name)
	}
	key, _ := lookupKey(nearest(strings.ToLower(name), names))
	switch {
	case key.OperatorOwned():
		return ""
	case key.Owner != "" && !key.InExtra:
		return key.Owner
	}
	return key.Name
}

// nearest returns the known name that is closest to name, at most two edits away. It returns "" if there is none.
func nearest(name string, known []string) string {
	// Allow fewer edits for short names, where two edits can produce an unrelated word.
	fewest, found := min(2, len(name)/3)+1, ""
	for _, candidate := range known {
		if n := editDistance(name, candidate); n < fewest {
			fewest, found = n, candidate
		}
	}
	return found
}

// editDistance returns the Levenshtein distance between two words.
func editDistance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		replaced := row[0]
		row[0] = i + 1
		for j := range len(b) {
			if a[i] != b[j] {
				replaced++
			}
			replaced, row[j+1] = row[j+1], min(replaced, row[j+1]+1, row[j]+1)
		}
	}
	return row[len(b)]
}

func didYouMean(name string) string {
	if name == "" {
		return ""
	}
	return " (did you mean " + name + "?)"
}
