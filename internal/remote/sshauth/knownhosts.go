package sshauth

import (
	"crypto/hmac"
	"crypto/sha1"
	"encoding/base64"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"golang.org/x/crypto/ssh"
	"golang.org/x/crypto/ssh/knownhosts"

	"github.com/capk3s/capk3s/internal/input"
)

const (
	authorityMarker = "@cert-authority"
	revokedMarker   = "@revoked"
)

// Trust holds the entries of a known_hosts file that apply to one host. Package knownhosts cannot replace it: it reads only files on
// disk, fails at any line that it does not understand, and does not tell which algorithms to offer for an authority.
type Trust struct {
	hostPort string
	entries  []entry

	// marked holds the marker and the encoded key of each entry. A search of the entries would be quadratic in a tenant's file.
	marked map[[2]string]bool
}

type entry struct {
	marker, patterns string
	key              ssh.PublicKey
}

// TrustFor selects the entries for a result of [HostPort], and all revocations. It fails unless one of them can vouch for the host.
// Like OpenSSH, it skips malformed lines, but not a malformed revocation.
func TrustFor(knownHosts []byte, hostPort string) (*Trust, error) {
	t := &Trust{hostPort: hostPort, marked: map[[2]string]bool{}}
	name := knownhosts.Normalize(hostPort)
	for i, line := range strings.Split(string(input.Text(knownHosts)), "\n") {
		var e entry
		fields := strings.Fields(strings.TrimPrefix(line, input.BOM))
		if len(fields) == 0 || fields[0][0] == '#' {
			continue
		}
		if fields[0][0] == '@' {
			e.marker, fields = fields[0], fields[1:]
		}
		if len(fields) >= 3 {
			e.patterns = fields[0]
			e.key = parsePublicKey(fields[2])
		}
		switch {
		case e.marker == revokedMarker && e.key == nil:
			return nil, fmt.Errorf("line %d of known_hosts is a malformed revocation. Correct it", i+1)
		case e.marker == revokedMarker, e.key != nil && matches(e.patterns, name):
			t.entries = append(t.entries, e)
			t.marked[[2]string{e.marker, string(e.key.Marshal())}] = true
		}
	}
	if len(t.Algorithms()) == 0 {
		return nil, fmt.Errorf("known_hosts has no valid key for %s. Log in once with ssh, check the fingerprint, and copy that entry", name)
	}
	return t, nil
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

func matches(patterns, name string) (matched bool) {
	if hashed, found := strings.CutPrefix(patterns, "|1|"); found {
		encodedSalt, hash, _ := strings.Cut(hashed, "|")
		salt, _ := base64.StdEncoding.DecodeString(encodedSalt) // A malformed salt matches nothing.
		mac := hmac.New(sha1.New, salt)
		mac.Write([]byte(name))
		return base64.StdEncoding.EncodeToString(mac.Sum(nil)) == hash
	}
	for pattern := range strings.SplitSeq(strings.ToLower(patterns), ",") {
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

// Lines returns the entries in the format of known_hosts, without comments.
func (t *Trust) Lines() (lines []string) {
	for _, e := range t.entries {
		lines = append(lines, strings.TrimSpace(e.marker+" "+e.patterns+" "+string(ssh.MarshalAuthorizedKey(e.key))))
	}
	return lines
}

// Algorithms returns the host key algorithms to offer. With any other, the host might present a key that is not in the file.
func (t *Trust) Algorithms() []string {
	var plain, certified []string
	for _, e := range t.entries {
		switch {
		case t.has(revokedMarker, e.key):
		case e.marker == authorityMarker:
			certified = []string{
				ssh.CertAlgoED25519v01, ssh.CertAlgoECDSA256v01, ssh.CertAlgoECDSA384v01, ssh.CertAlgoECDSA521v01, ssh.CertAlgoRSASHA512v01, ssh.CertAlgoRSASHA256v01,
			}
		case e.marker != "":
		case e.key.Type() == ssh.KeyAlgoRSA:
			plain = append(plain, ssh.KeyAlgoRSASHA512, ssh.KeyAlgoRSASHA256)
		case slices.Contains(ssh.SupportedAlgorithms().HostKeys, e.key.Type()):
			plain = append(plain, e.key.Type())
		}
	}
	return append(plain, certified...)
}

func (t *Trust) has(marker string, key ssh.PublicKey) bool {
	return t.marked[[2]string{marker, string(key.Marshal())}]
}

// Verify returns an error unless the entries vouch for the key or certificate that the host has presented.
func (t *Trust) Verify(presented ssh.PublicKey) error {
	keys := []ssh.PublicKey{presented}
	certificate, certified := presented.(*ssh.Certificate)
	if certified {
		keys = append(keys, certificate.Key, certificate.SignatureKey)
	}
	checker := ssh.CertChecker{IsHostAuthority: func(key ssh.PublicKey, _ string) bool { return t.has(authorityMarker, key) }}
	switch {
	case slices.ContainsFunc(keys, func(key ssh.PublicKey) bool { return t.has(revokedMarker, key) }):
		return errors.New("its key is revoked")
	case certified && checker.CheckHostKey(t.hostPort, nil, presented) != nil:
		return errors.New("its certificate is expired, is for a different name, or has an unknown authority")
	case !certified && !t.has("", presented):
		return fmt.Errorf("its key %s is not in known_hosts", ssh.FingerprintSHA256(presented))
	}
	return nil
}
