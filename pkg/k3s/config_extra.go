package k3s

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

var keyForm = regexp.MustCompile(`^[a-z0-9][a-z0-9-]*$`)

// addExtra adds the settings in an extraConfig map to c, skipping null values. path is the map's field path, and starts every
// error message. fields holds the settings from the spec's typed fields. A setting that is in both extra and fields is an error.
func (c Config) addExtra(path string, extra bootstrapv1.ExtraConfig, fields Config, check func(name string) (Type, error)) error {
	for _, name := range slices.Sorted(maps.Keys(extra)) {
		raw := bytes.TrimSpace(extra[name].Raw)
		if len(raw) == 0 || string(raw) == "null" {
			continue
		}
		kind, err := check(name)
		if err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
		if _, set := fields[name]; set {
			return fmt.Errorf("%s: %s is also set by its dedicated field: remove one of the two", path, name)
		}
		value, err := convert(raw, kind)
		if err != nil {
			return fmt.Errorf("%s: the value of %s %w", path, name, err)
		}
		c[name] = value
	}
	return nil
}

// checkServerKey returns the type of a setting, or an error if serverConfig.extraConfig may not contain it. For an unknown
// setting it returns an empty type and no error, because a K3s server ignores unknown settings.
func checkServerKey(name string) (Type, error) {
	key, known := ServerKey(name)
	if _, ofAgent := AgentKey(name); !known && ofAgent {
		return "", fmt.Errorf("%s is an agent-only setting: set it in agentConfig.extraConfig", name)
	}
	return checkKey(name, key, known)
}

// checkAgentKey returns the type of a setting, or an error if agentConfig.extraConfig may not contain it.
func checkAgentKey(name string) (Type, error) {
	key, known := AgentKey(name)
	if serverKey, ofServer := ServerKey(name); !known && ofServer {
		if serverKey.Owner != "" && !serverKey.InExtra {
			return checkKey(name, serverKey, true)
		}
		return "", fmt.Errorf("%s is a server-only setting: set it in serverConfig.extraConfig", name)
	}
	return checkKey(name, key, known)
}

// checkWorkerKey returns the type of a setting, or an error if the setting is not allowed in a worker's agentConfig.extraConfig.
// It rejects unknown settings, because they would prevent the K3s agent from starting.
func checkWorkerKey(name string) (Type, error) {
	kind, err := checkAgentKey(name)
	if err == nil && kind == "" {
		return "", fmt.Errorf("%s is not a known setting, so the K3s agent would not start: correct the name%s. "+
			"If the setting is newer than the operator, set it in a file in %s", name, didYouMean(nearestKey(name)), DropInDir)
	}
	return kind, err
}

func checkKey(name string, key Key, known bool) (Type, error) {
	if long, isShort := longName(name); isShort {
		return "", fmt.Errorf("use %s instead of its short form %s", long, name)
	}
	switch {
	case !keyForm.MatchString(name):
		return "", fmt.Errorf("%q is not a valid config.yaml key: "+
			"write it in lower case, without leading dashes or a plus sign%s", name, didYouMean(nearestKey(name)))
	case !known:
		return "", nil
	case key.OperatorOwned():
		return "", fmt.Errorf("%s is managed by the operator: remove it", name)
	case key.Owner != "" && !key.InExtra:
		return "", fmt.Errorf("%s has a dedicated field: use %s", name, key.Owner)
	}
	return key.Type, nil
}

// convert decodes a JSON value into a [Config] value of the given type. Its errors have no subject, as in "must be an integer",
// so the caller must prepend the setting's name.
func convert(raw []byte, kind Type) (any, error) {
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.UseNumber()
	var value any
	if err := decoder.Decode(&value); err != nil {
		return nil, fmt.Errorf("is not valid JSON: %w", err)
	}
	elements, isList := value.([]any)
	switch {
	case isList && kind != List && kind != "":
		return nil, fmt.Errorf("must be of type %s, not a list", kind)
	case isList:
		return convertList(elements)
	case kind == List:
		return convertList([]any{value})
	}
	return convertScalar(value, kind)
}

func convertList(elements []any) ([]string, error) {
	list := make([]string, 0, len(elements))
	for _, element := range elements {
		text, err := scalarText(element)
		if err != nil {
			return nil, err
		}
		list = append(list, text)
	}
	return list, nil
}

func convertScalar(value any, kind Type) (any, error) {
	text, err := scalarText(value)
	if err != nil {
		return nil, err
	}
	switch kind {
	case Bool:
		if isTrue, err := strconv.ParseBool(strings.TrimSpace(text)); err == nil {
			return isTrue, nil
		}
		return nil, fmt.Errorf("must be true or false")
	case Int:
		if number, err := strconv.ParseInt(text, 10, 64); err == nil {
			return number, nil
		}
		return nil, fmt.Errorf("must be an integer")
	case Duration:
		if _, err := time.ParseDuration(text); err != nil {
			return nil, fmt.Errorf("must be a duration, for example 5m")
		}
		return text, nil
	case "":
		if isTrue, ok := value.(bool); ok {
			return isTrue, nil
		}
	}
	return text, nil
}

// scalarText returns a string, a bool or a number in K3s' command-line form.
func scalarText(value any) (string, error) {
	switch value := value.(type) {
	case string:
		return value, nil
	case bool:
		return strconv.FormatBool(value), nil
	case json.Number:
		return value.String(), nil
	}
	return "", fmt.Errorf("must be a string, a number, true, false or a list of these")
}
