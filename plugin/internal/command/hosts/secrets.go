package hosts

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/crypto/ssh/knownhosts"
	corev1 "k8s.io/api/core/v1"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/input"
	"github.com/capk3s/capk3s/internal/remote/clusterproxy"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
)

// newSecrets returns a Secret for each host. It has only that host's keys, because the user's other hosts are private.
func (o options) newSecrets(ctx context.Context, hosts []host, stdin io.Reader) (secrets []client.Object, _ error) {
	key, err := input.ReadText(o.keyFile, stdin, input.MaxKeyFile)
	if err != nil {
		return nil, err
	}
	if _, err := sshauth.ParsePrivateKey(key); err != nil {
		return nil, fmt.Errorf("%s %w", input.DisplayName(o.keyFile), err)
	}
	if o.proxyURL != "" {
		if _, err := clusterproxy.Parse([]byte(o.proxyURL)); err != nil {
			return nil, fmt.Errorf("--proxy-url is invalid: %w", err)
		}
	}
	found, err := o.findKeys(ctx, hosts, stdin)
	if err != nil {
		return nil, err
	}
	for _, h := range hosts {
		trust, err := found[o.filesOf(h)].Trust(h.object.Spec.Address, h.keyNames()...)
		if err != nil {
			return nil, fmt.Errorf("%w. If a different file has it, use --known-hosts", err)
		}
		secret := &corev1.Secret{
			APIVersion: "v1", Kind: "Secret",
			Namespace: o.namespace, Name: h.object.Spec.SecretName, Labels: map[string]string{clusterctlv1.ClusterctlMoveLabel: ""},
			Type: infrav1.SecretType,
			Data: map[string][]byte{infrav1.PrivateKeyKey: key, infrav1.KnownHostsKey: trust.File()},
		}
		if o.proxyURL != "" {
			secret.Data[infrav1.ProxyURLKey] = []byte(o.proxyURL)
		}
		secrets = append(secrets, secret)
	}
	return secrets, nil
}

// keyNames returns the names under which ssh looks for a host's keys, in its order.
func (h host) keyNames() []string {
	if h.login.keyAlias != "" {
		return []string{h.login.keyAlias}
	}
	return []string{knownhosts.Normalize(h.object.Spec.Address), strings.ToLower(h.login.hostName)}
}

// filesOf returns the paths of a host's known_hosts files, separated by newlines.
func (o options) filesOf(h host) string {
	if o.knownHostsFile != "" {
		return o.knownHostsFile
	}
	// ssh takes the home directory from the user database, and not from HOME.
	files := append(slices.Clone(h.login.knownHostsFiles), filepath.Join(o.home, ".ssh", "known_hosts"))
	slices.Sort(files)
	return strings.Join(slices.Compact(files), "\n")
}

// findKeys searches each result of [options.filesOf] once.
func (o options) findKeys(ctx context.Context, hosts []host, stdin io.Reader) (map[string]*sshauth.Found, error) {
	names := map[string][]string{}
	for _, h := range hosts {
		files := o.filesOf(h)
		names[files] = append(names[files], h.keyNames()...)
	}
	found := map[string]*sshauth.Found{}
	for files := range names {
		var all []byte
		for file := range strings.SplitSeq(files, "\n") {
			if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) && o.knownHostsFile == "" {
				continue
			}
			content, err := input.ReadText(file, stdin, input.MaxManifests)
			if err != nil {
				return nil, err
			}
			all = append(append(all, content...), '\n')
		}
		var err error
		if found[files], err = sshauth.Find(ctx, all, names[files]); err != nil {
			return nil, err
		}
	}
	return found, nil
}
