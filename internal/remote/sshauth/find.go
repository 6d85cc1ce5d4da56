package sshauth

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha1"
	"encoding/base64"
	"fmt"
	"path"
	"runtime"
	"slices"
	"strings"
	"sync"

	"golang.org/x/crypto/ssh"

	"github.com/capk3s/capk3s/internal/legacy"
)

// Found holds the entries of a known_hosts file for some names, and all revocations.
type Found struct {
	byName  map[string][]entry
	revoked []entry
}

// line is an entry whose key is not decoded yet.
type line struct{ marker, patterns, key string }

// Find reads a known_hosts file once for many names, which have the form HOST or [HOST]:PORT. Like OpenSSH, it skips malformed
// lines, but not a malformed revocation. It accepts every encoding that a Secret may have, so decode a user's file first.
func Find(ctx context.Context, knownHosts []byte, names []string) (*Found, error) {
	f := &Found{byName: map[string][]entry{}}
	lines, err := f.parse(knownHosts)
	if err != nil {
		return nil, err
	}
	m := matcher{names: slices.Compact(slices.Sorted(slices.Values(names)))}
	for _, name := range m.names {
		m.encoded = append(m.encoded, []byte(name))
	}
	// Each hashed line has its own salt, so it must be compared with the names one by one.
	matched := make([][]string, len(lines))
	var workers sync.WaitGroup
	size := len(lines)/min(runtime.GOMAXPROCS(0), len(names)+1) + 1
	for start := 0; start < len(lines); start += size {
		workers.Go(func() {
			m := m
			for i := start; i < min(start+size, len(lines)) && ctx.Err() == nil; i++ {
				matched[i] = m.match(lines[i].patterns)
			}
		})
	}
	workers.Wait()
	for i, l := range lines {
		if len(matched[i]) == 0 {
			continue
		}
		if key := parsePublicKey(l.key); key != nil {
			for _, name := range matched[i] {
				f.byName[name] = append(f.byName[name], entry{marker: l.marker, key: key})
			}
		}
	}
	return f, ctx.Err()
}

// parse stores the revocations, and returns the other lines.
func (f *Found) parse(knownHosts []byte) (lines []line, _ error) {
	for i, text := range legacy.SecretLines(knownHosts) {
		var l line
		fields := strings.Fields(text)
		if len(fields) == 0 || fields[0][0] == '#' {
			continue
		}
		if fields[0][0] == '@' {
			l.marker, fields = fields[0], fields[1:]
		}
		if len(fields) >= 3 {
			l.patterns, l.key = fields[0], fields[2]
		}
		if l.marker != revokedMarker {
			lines = append(lines, l)
			continue
		}
		key := parsePublicKey(l.key)
		if key == nil {
			return nil, fmt.Errorf("line %d of known_hosts is a malformed revocation. Correct it", i+1)
		}
		f.revoked = append(f.revoked, entry{marker: l.marker, key: key})
	}
	return lines, nil
}

func parsePublicKey(encoded string) ssh.PublicKey {
	blob, err := base64.StdEncoding.DecodeString(encoded)
	if err != nil {
		return nil
	}
	key, err := ssh.ParsePublicKey(blob)
	if err != nil {
		return nil
	}
	return key
}

// matcher finds the names to which a line applies.
type matcher struct {
	// names is sorted, and encoded has the same names.
	names   []string
	encoded [][]byte

	// last is the index of the name that the last hashed line had. ssh writes the keys of a host one after the other.
	last int
}

func (m *matcher) match(patterns string) []string {
	if hashed, found := strings.CutPrefix(patterns, "|1|"); found {
		return m.matchHash(hashed)
	}
	patterns = strings.ToLower(patterns)
	if strings.ContainsAny(patterns, "*?!") {
		return slices.DeleteFunc(slices.Clone(m.names), func(name string) bool { return !matches(strings.Split(patterns, ","), name) })
	}
	return slices.DeleteFunc(strings.Split(patterns, ","), func(name string) bool {
		_, found := slices.BinarySearch(m.names, name)
		return !found
	})
}

func (m *matcher) matchHash(hashed string) []string {
	encodedSalt, encodedHash, _ := strings.Cut(hashed, "|")
	// A malformed salt or hash matches nothing.
	salt, _ := base64.StdEncoding.DecodeString(encodedSalt)
	hash, _ := base64.StdEncoding.DecodeString(encodedHash)
	mac, sum := hmac.New(sha1.New, salt), make([]byte, 0, sha1.Size)
	for offset := range m.names {
		i := (m.last + offset) % len(m.names)
		mac.Reset()
		mac.Write(m.encoded[i])
		if bytes.Equal(mac.Sum(sum), hash) {
			m.last = i
			return m.names[i : i+1]
		}
	}
	return nil
}

// matches reports whether a name matches one of OpenSSH's patterns, and none that is negated.
func matches(patterns []string, name string) (matched bool) {
	for _, pattern := range patterns {
		pattern, negated := strings.CutPrefix(pattern, "!")
		// Only * and ? are special.
		found, _ := path.Match(strings.ReplaceAll(pattern, "[", `\[`), name)
		if found && negated {
			return false
		}
		matched = matched || found
	}
	return matched
}
