package sshauth

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"

	"golang.org/x/crypto/ssh"
	"golang.org/x/crypto/ssh/knownhosts"
	"k8s.io/apimachinery/pkg/util/sets"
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
	marker string
	key    ssh.PublicKey
}

// TrustFor selects the entries for a result of [HostPort], and all revocations. It fails unless one of them can vouch for the host.
func TrustFor(knownHosts []byte, hostPort string) (*Trust, error) {
	name := knownhosts.Normalize(hostPort)
	found, err := Find(context.Background(), knownHosts, []string{name})
	if err != nil {
		return nil, err
	}
	return found.Trust(hostPort, name)
}

// Trust returns the entries of the first name that has any, as those of a result of [HostPort]. It fails unless one of them can vouch
// for the host.
func (f *Found) Trust(hostPort string, names ...string) (*Trust, error) {
	var entries []entry
	if i := slices.IndexFunc(names, func(name string) bool { return len(f.byName[name]) > 0 }); i >= 0 {
		entries = slices.Concat(f.byName[names[i]], f.revoked)
	}
	t := newTrust(hostPort, entries)
	if len(t.Algorithms()) == 0 {
		return nil, fmt.Errorf("known_hosts has no valid key for %s. Log in once with ssh, check the fingerprint, and copy that entry", names[0])
	}
	return t, nil
}

func newTrust(hostPort string, entries []entry) *Trust {
	t := &Trust{hostPort: hostPort, entries: entries, marked: map[[2]string]bool{}}
	for _, e := range entries {
		t.marked[[2]string{e.marker, string(e.key.Marshal())}] = true
	}
	return t
}

// File returns the entries as a known_hosts file that names only this host, without hashing.
func (t *Trust) File() []byte { return []byte(t.fileFor(knownhosts.Normalize(t.hostPort))) }

// FileForAnyName is like [Trust.File], for an ssh that connects only to this host, under whichever name.
func (t *Trust) FileForAnyName() string { return t.fileFor("*") }

func (t *Trust) fileFor(pattern string) string {
	lines := sets.New[string]()
	for _, e := range t.entries {
		lines.Insert(strings.TrimLeft(e.marker+" "+pattern+" "+string(ssh.MarshalAuthorizedKey(e.key)), " "))
	}
	return strings.Join(sets.List(lines), "")
}

// At returns the same entries for a different result of [HostPort].
func (t *Trust) At(hostPort string) *Trust {
	return &Trust{hostPort: hostPort, entries: t.entries, marked: t.marked}
}

// HasAuthority reports whether a certificate can vouch for the host.
func (t *Trust) HasAuthority() bool {
	return slices.ContainsFunc(t.entries, func(e entry) bool { return e.marker == authorityMarker })
}

// PinCertified returns entries that accept the host at its address, given the key that it has presented, and the name under which ssh
// knows it. If the key is a certificate that is valid only for that name, they pin the certified key. Otherwise they are unchanged.
func (t *Trust) PinCertified(presented ssh.PublicKey, name string) *Trust {
	certificate, isCertificate := presented.(*ssh.Certificate)
	if !isCertificate || t.has("", certificate.Key) || t.At(net.JoinHostPort(name, "22")).Verify(presented) != nil {
		return t
	}
	// A plain key has priority in [Trust.Algorithms], so an outdated one would hide the certificate.
	hasPlainKey := slices.ContainsFunc(t.entries, func(e entry) bool { return e.marker == "" })
	if !hasPlainKey && t.Verify(presented) == nil {
		return t
	}
	revoked := slices.DeleteFunc(slices.Clone(t.entries), func(e entry) bool { return e.marker != revokedMarker })
	return newTrust(t.hostPort, append(revoked, entry{key: certificate.Key}))
}

// CertificateAlgorithms returns the host key algorithms with which a host presents a certificate.
func CertificateAlgorithms() []string {
	return []string{
		ssh.CertAlgoED25519v01, ssh.CertAlgoECDSA256v01, ssh.CertAlgoECDSA384v01, ssh.CertAlgoECDSA521v01, ssh.CertAlgoRSASHA512v01, ssh.CertAlgoRSASHA256v01,
	}
}

// Algorithms returns the host key algorithms to offer. With any other, the host might present a key that is not in the file.
func (t *Trust) Algorithms() []string {
	var plain, certified []string
	for _, e := range t.entries {
		switch {
		case t.has(revokedMarker, e.key):
		case e.marker == authorityMarker:
			certified = CertificateAlgorithms()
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
