// Package sshauth reads SSH keys, known_hosts files and addresses as users have them. Its errors quote no content.
package sshauth

import (
	"bytes"
	"encoding/pem"
	"errors"
	"net"
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/crypto/ssh"

	"github.com/capk3s/capk3s/internal/legacy"
)

// ParsePrivateKey reads a key in OpenSSH's or a PEM format. Its errors have no subject, as in "has a passphrase".
// It accepts every encoding that a Secret may have, so decode a user's file first.
func ParsePrivateKey(content []byte) (ssh.Signer, error) {
	text := []byte(legacy.SecretText(content) + "\n")
	// OpenSSL writes the curve before the key.
	if block, rest := pem.Decode(text); block != nil && block.Type == "EC PARAMETERS" {
		text = rest
	}
	signer, err := ssh.ParsePrivateKey(text)
	_, encrypted := errors.AsType[*ssh.PassphraseMissingError](err)
	switch {
	case err == nil:
		return signer, nil
	case encrypted, bytes.Contains(text, []byte("ENCRYPTED PRIVATE KEY")):
		return nil, errors.New("has a passphrase, which the operator cannot enter. Create a key for it with: ssh-keygen -t ed25519 -N '' -f FILE")
	case bytes.HasPrefix(text, []byte("PuTTY-")):
		return nil, errors.New("has PuTTY's format. Convert it with: puttygen KEY -O private-openssh -o FILE")
	}
	return nil, errors.New("is not a private Ed25519, ECDSA or RSA key in OpenSSH or PEM format. Use the file without the extension .pub")
}

var hostName = regexp.MustCompile(`^[a-z0-9_.-]+$`)

// HostPort returns an address as HOST:PORT. The default port is 22.
func HostPort(address string) (string, error) {
	if strings.Contains(address, ",") {
		return "", errors.New("the address is a list. Give each host separately")
	}
	address = strings.ToLower(address)
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		host, port = strings.Trim(address, "[]"), "22"
	}
	validHost := net.ParseIP(host) != nil || hostName.MatchString(host)
	if number, err := strconv.ParseUint(port, 10, 16); err != nil || number == 0 || !validHost {
		return "", errors.New("the address must be HOST, HOST:PORT or [IPv6]:PORT")
	}
	return net.JoinHostPort(host, port), nil
}
