package documents

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
)

// These are the kubelet's rules for reservations and evictions. Its validation code is private to k8s.io/kubernetes.
var (
	reservable = []string{"cpu", "memory", "ephemeral-storage", "pid"}
	signals    = []string{
		"memory.available", "allocatableMemory.available", "pid.available", "nodefs.available", "nodefs.inodesFree",
		"imagefs.available", "imagefs.inodesFree", "containerfs.available", "containerfs.inodesFree",
	}
)

// resourceMap is a map that can be set by a field or by a flag.
type resourceMap struct {
	field, flag, separator string
	keys                   []string
	valid                  func(value string) bool
	example                string
}

func (f *findings) checkResources(k *Kubelet, flags []Flag) {
	check := func(m resourceMap, inFiles map[string]string) (map[string]string, string) {
		entries, source := f.effectiveMap(m, inFiles, k.Sources[m.field], named(flags, m.flag))
		f.checkEntries(m, entries, source)
		return entries, source
	}
	check(resourceMap{"systemReserved", "system-reserved", "=", reservable, isQuantity, "200m or 512Mi"}, k.SystemReserved)
	check(resourceMap{"kubeReserved", "kube-reserved", "=", reservable, isQuantity, "200m or 512Mi"}, k.KubeReserved)
	check(resourceMap{"evictionHard", "eviction-hard", "<", signals, isThreshold, "500Mi or 10%"}, k.EvictionHard)
	check(resourceMap{"evictionMinimumReclaim", "eviction-minimum-reclaim", "=", signals, isAmount, "500Mi or 10%"}, k.EvictionMinimumReclaim)
	soft, source := check(resourceMap{"evictionSoft", "eviction-soft", "<", signals, isThreshold, "500Mi or 10%"}, k.EvictionSoft)
	periods, _ := check(resourceMap{"evictionSoftGracePeriod", "eviction-soft-grace-period", "=", signals, isPeriod, "90s"}, k.EvictionSoftGracePeriod)
	for _, signal := range signals {
		enabled := !slices.Contains([]string{"", "0%", "100%"}, soft[signal])
		if _, found := periods[signal]; enabled && !found {
			// A file in the machine's image may have the period.
			f.warn(fmt.Sprintf("%s has %s without a grace period, so the kubelet may not start. Add it to evictionSoftGracePeriod", source, signal))
		}
	}
}

// effectiveMap returns the entries that the kubelet uses. Flags replace the whole field.
func (f *findings) effectiveMap(m resourceMap, inFiles map[string]string, file Document, flags []Flag) (entries map[string]string, source string) {
	if len(flags) == 0 {
		return inFiles, file.Source + ": " + m.field
	}
	entries = map[string]string{}
	for _, flag := range flags {
		source = flag.Source + ": " + m.flag
		if !checkable(flag.Value) {
			return nil, source
		}
		for entry := range strings.SplitSeq(flag.Value, ",") {
			if key, value, found := strings.Cut(entry, m.separator); found {
				entries[strings.TrimSpace(key)] = strings.TrimSpace(value)
			} else if entry != "" {
				f.fail(fmt.Sprintf("%s has a malformed entry, so the kubelet will not start. Write name%svalue, separated by commas", source, m.separator))
			}
		}
	}
	if len(inFiles) > 0 && !maps.Equal(inFiles, entries) {
		f.overrides(flags[0], m.field, file)
	}
	return entries, source
}

func (f *findings) checkEntries(m resourceMap, entries map[string]string, source string) {
	for _, key := range slices.Sorted(maps.Keys(entries)) {
		switch {
		case entries[key] == "":
			// A null removes an entry of an earlier file, and a wrong type has been reported.
		case !slices.Contains(m.keys, key):
			f.fail(fmt.Sprintf("%s has an unknown name, so the kubelet will not start. Use %s", source, strings.Join(m.keys, ", ")))
		case checkable(entries[key]) && !m.valid(entries[key]):
			f.fail(fmt.Sprintf("%s has an invalid value for %s, so the kubelet will not start. Use a value such as %s", source, key, m.example))
		}
	}
}

func isQuantity(value string) bool {
	quantity, err := resource.ParseQuantity(value)
	return err == nil && quantity.Sign() >= 0
}

func isAmount(value string) bool {
	if !strings.HasSuffix(value, "%") {
		return isQuantity(value)
	}
	percent, err := strconv.ParseFloat(strings.TrimRight(value, "%"), 32)
	return err == nil && percent >= 0 && percent <= 100
}

func isThreshold(value string) bool {
	if quantity, err := resource.ParseQuantity(value); err == nil {
		return quantity.Sign() > 0
	}
	return isAmount(value)
}

func isPeriod(value string) bool {
	period, err := time.ParseDuration(value)
	return err == nil && period >= 0
}
