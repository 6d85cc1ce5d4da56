package documents

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubeletv1 "k8s.io/kubelet/config/v1beta1"
)

const kubelet = "the kubelet"

// newerFields are the fields of the newest supported kubelet that the imported types lack.
var newerFields = []string{"defaultPodSysctls"}

// Kubelet is the result of merging the kubelet's configuration files. It has only the fields that could be decoded.
type Kubelet struct {
	kubeletv1.KubeletConfiguration

	// Sources maps each top-level field to the last document that has it.
	Sources map[string]Document
}

// KubeletFile is one of the kubelet's configuration files. Typed is true if the operator adds its apiVersion and kind.
type KubeletFile struct {
	Document
	Typed bool
}

// CheckKubelet merges the kubelet's files in the given order, and checks them together with its flags.
func CheckKubelet(files []KubeletFile, flags []Flag) (*Kubelet, []Finding) {
	var f findings
	k := &Kubelet{Sources: map[string]Document{}}
	objects := make([]object, len(files))
	for i, file := range files {
		objects[i] = f.parse(file.Document, kubelet)
		for name := range objects[i] {
			k.Sources[name] = file.Document
		}
	}
	for i, file := range files {
		fields := objects[i]
		version := kubeletv1.SchemeGroupVersion.String()
		hasKind := fields.text("apiVersion") == version && fields.text("kind") == "KubeletConfiguration"
		if fields != nil && !file.Typed && !hasKind {
			f.fail(file.Source + " is not a KubeletConfiguration, so the kubelet will not start. Set that kind, and apiVersion: " + version)
		}
		for _, name := range slices.Sorted(maps.Keys(fields)) {
			var own findings
			own.decodeField(file.Document, kubelet, name, fields[name], &k.KubeletConfiguration)
			// The kubelet decodes only the merged files, so a later file can correct a mistake.
			if k.Sources[name].Source == file.Source && !slices.Contains(newerFields, name) {
				f = append(f, own...)
			}
		}
	}
	f.checkScalarFlags(k, flags)
	f.checkResources(k, flags)
	return k, f
}

// checkScalarFlags checks each flag that has the name of a field, such as max-pods, by the type of that field.
func (f *findings) checkScalarFlags(k *Kubelet, flags []Flag) {
	config := reflect.ValueOf(k.KubeletConfiguration)
	for i, flag := range flags {
		field, found := config.Type().FieldByNameFunc(func(name string) bool { return strings.EqualFold(name, strings.ReplaceAll(flag.Name, "-", "")) })
		if !found || len(named(flags[i:], flag.Name)) > 1 || !checkable(flag.Value) {
			continue
		}
		inFile := reflect.Indirect(config.FieldByIndex(field.Index))
		if field.Type.Kind() == reflect.Pointer {
			field.Type = field.Type.Elem()
		}
		value, wanted, err := parseScalar(field.Type, flag.Value)
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		switch file, set := k.Sources[name]; {
		case err != nil:
			f.fail(fmt.Sprintf("%s has an invalid value for %s, so the kubelet will not start. Write %s", flag.Source, flag.Name, wanted))
		case set && value != "" && fmt.Sprint(inFile) != value:
			f.overrides(flag, name, file)
		}
	}
}

// parseScalar returns a flag's value as fmt prints the field, or "" if the type is not checked.
func parseScalar(of reflect.Type, text string) (value, wanted string, _ error) {
	switch {
	case of == reflect.TypeFor[metav1.Duration]():
		duration, err := time.ParseDuration(text)
		return fmt.Sprint(metav1.Duration{Duration: duration}), "a duration such as 30s", err
	case of.Kind() == reflect.Bool:
		enabled, err := strconv.ParseBool(text)
		return strconv.FormatBool(enabled), "true or false", err
	case of.Kind() == reflect.Int32, of.Kind() == reflect.Int64:
		number, err := strconv.ParseInt(text, 0, of.Bits())
		return strconv.FormatInt(number, 10), "an integer", err
	}
	return "", "", nil
}

func (f *findings) overrides(flag Flag, field string, file Document) {
	f.warn(fmt.Sprintf("%s has the flag %s, which overrides %s in %s. Remove one of them", flag.Source, flag.Name, field, file.Source))
}

func named(flags []Flag, name string) []Flag {
	return slices.DeleteFunc(slices.Clone(flags), func(flag Flag) bool { return flag.Name != name })
}
