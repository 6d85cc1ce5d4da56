// Package undecodable keeps a stored object that Go cannot decode from stopping the operator. The CRDs refuse such values, but
// those of earlier releases did not. client-go would fail the whole list or watch, for all namespaces.
package undecodable

import (
	"encoding/json"
	"errors"
	"regexp"

	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// hugeExponent matches a quantity such as 1e-999999999, which would take hours to round or to compare.
var hugeExponent = regexp.MustCompile(`[eE][+-]?0*[1-9][0-9]{5}`)

// Decode decodes JSON as client-go does, but also fails for a value whose decoding would not end.
func Decode(data []byte, into runtime.Object) error {
	if _, hosted := into.(*controlplanev1.KThreesHostedControlPlane); hosted {
		var object struct {
			Spec struct {
				Resources map[string]map[string]json.RawMessage `json:"resources"`
			} `json:"spec"`
		}
		if err := utiljson.Unmarshal(data, &object); err != nil {
			return err
		}
		for _, quantities := range object.Spec.Resources {
			for _, quantity := range quantities {
				if hugeExponent.Match(quantity) {
					return errors.New("a quantity in spec.resources has an exponent of more than five digits")
				}
			}
		}
	}
	return utiljson.Unmarshal(data, into)
}
