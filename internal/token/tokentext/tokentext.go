// Package tokentext reads a join token as users write it into a Secret.
package tokentext

import (
	"slices"

	"github.com/capk3s/capk3s/internal/legacy"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Reading is a token parsed from the value of a Secret. An ambiguous value has two readings; see [Parse].
type Reading struct {
	// Password is the token in K3s' short form.
	Password string

	// CAHash and User come from the full form, K10<CAHash>::<User>:<Password>. They are empty for the short form.
	CAHash, User string
}

// Parse extracts the token from the value of a token Secret. It converts the value to UTF-8, ignores surrounding white space, and
// accepts K3s' short and full forms. Errors never quote the value.
//
// A value that starts with a byte order mark can yield two results: first with the mark, then without it. Releases up to v0.6.0
// treated the mark as part of the password, so the clusters that they created still expect it.
func Parse(value []byte) ([]Reading, error) {
	cleaned, err := clean(value)
	literal := Reading{Password: string(value)}
	switch {
	case k3s.ValidateToken(literal.Password) != nil && err != nil:
		return nil, err
	case k3s.ValidateToken(literal.Password) != nil:
		return []Reading{cleaned}, nil
	case err != nil || cleaned == literal:
		return []Reading{literal}, nil
	}
	return []Reading{literal, cleaned}, nil
}

func clean(value []byte) (Reading, error) {
	hash, user, password, err := k3s.ParseToken(legacy.SecretText(value))
	if err != nil {
		return Reading{}, err
	}
	return Reading{Password: password, CAHash: hash, User: user}, k3s.ValidateToken(password)
}

// Same reports whether two token values are equal or can be interpreted as the same password.
func Same(a, b []byte) bool {
	first, _ := Parse(a) // An invalid value yields no readings.
	second, _ := Parse(b)
	return slices.Equal(a, b) || slices.ContainsFunc(first, func(x Reading) bool {
		return slices.ContainsFunc(second, func(y Reading) bool { return x.Password == y.Password })
	})
}
