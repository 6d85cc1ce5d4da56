package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/crypto/ssh"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/input"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

const authorizationsHeader = `# "clusterctl k3s up" records each SSH key here before it authorizes it on a host, until the key is revoked. This file has no secrets.
# If a host was reinstalled or is gone for good, set the state of its entries to gone.
`

// authorization is an entry of the file NAME.authorizations. It outlives the cluster and the host's object, and has all that a login needs.
type authorization struct {
	Host       string    `json:"host"`
	Address    string    `json:"address"`
	User       string    `json:"user"`
	KnownHosts string    `json:"knownHosts"`
	ClusterID  string    `json:"clusterID"`
	Key        string    `json:"key"`
	State      hostState `json:"state"`

	// Destination is the host as the user has named it, which selects the settings of ssh, such as a jump host. It may be empty.
	Destination string `json:"destination,omitempty"`
}

// hostState is what is known of an entry's host. "down" tries to log in whatever the state.
type hostState string

const (
	authorized hostState = "authorized"

	// revoked means that a host has left and refuses the key. It may still have data, until a login with the user's key shows otherwise.
	revoked hostState = "revoked"

	// cleaned means that an unfinished "down" has verified the host.
	cleaned hostState = "cleaned"

	// gone means that the user has given the host up. "up" no longer logs in to it.
	gone hostState = "gone"
)

func (a authorization) isFor(spec infrav1.KThreesSSHHostSpec) bool {
	return a.Address == spec.Address && a.User == userOf(spec)
}

// isSameHost also recognizes a host at a different address, by its name and its host key.
func (a authorization) isSameHost(name string, spec infrav1.KThreesSSHHostSpec, knownHosts []byte) bool {
	hasSameLogin := a.Host == name && a.User == userOf(spec)
	return a.isFor(spec) || (hasSameLogin && sharesHostKey(a.KnownHosts, string(knownHosts)))
}

func (a authorization) spec() infrav1.KThreesSSHHostSpec {
	return infrav1.KThreesSSHHostSpec{Address: a.Address, User: a.User}
}

// authorizations is the content of that file.
type authorizations struct {
	file, clusterID string

	// own has the entries of the cluster. others belong to earlier clusters of the same name, and are only kept.
	own, others []authorization

	// saved is the encoding of the entries that the file has.
	saved string
}

func (d *directory) authorizationsFile() string {
	return filepath.Join(d.path, d.name+".authorizations")
}

// loadAuthorizations reads the file, and adds the hosts of a backup. Without any entry of the cluster, as after v0.9.0, it adds those of all
// its backups, which also have the hosts that have left.
func (d *directory) loadAuthorizations(ctx context.Context, b *blueprint) (*authorizations, error) {
	a := &authorizations{file: d.authorizationsFile(), clusterID: b.id()}
	if err := a.read(); err != nil {
		return nil, fmt.Errorf("%s cannot be read: %w. Correct the file, or move it away to rebuild it from the backups", a.file, err)
	}
	if len(a.own) == 0 {
		files, _, err := d.listBackups()
		if err != nil {
			return nil, err
		}
		for _, file := range slices.Backward(files) {
			if earlier, err := d.readBackupWith(ctx, file, io.Discard); err == nil && earlier.id() == a.clusterID {
				a.addClusterKey(earlier)
			}
		}
	}
	a.addHostsOf(b)
	return a, ctx.Err()
}

func (a *authorizations) read() error {
	content, err := input.Read(a.file, strings.NewReader(""), input.MaxManifests)
	if err != nil && fileExists(a.file) {
		return err
	}
	var entries []authorization
	if err := yaml.UnmarshalStrict(input.Text(content), &entries); err != nil {
		return err
	}
	for i, entry := range entries {
		// A part of a key would match other keys on a host.
		key, _, _, _, err := ssh.ParseAuthorizedKey([]byte(entry.Key))
		if err != nil || entry.Host == "" || entry.Address == "" || entry.User == "" || entry.ClusterID == "" {
			return fmt.Errorf("entry %d is incomplete", i+1)
		}
		if !slices.Contains([]hostState{authorized, revoked, cleaned, gone}, entry.State) {
			return fmt.Errorf("the state of entry %d must be %s or %s", i+1, authorized, gone)
		}
		entry.Key = hostops.KeyText(key)
		if entry.ClusterID == a.clusterID {
			a.own = append(a.own, entry)
		} else {
			a.others = append(a.others, entry)
		}
	}
	a.saved, err = a.encode()
	return err
}

func (a *authorizations) encode() (string, error) {
	entries := slices.Concat(a.others, a.own)
	if len(entries) == 0 {
		return "", nil
	}
	slices.SortStableFunc(entries, func(a, b authorization) int { return strings.Compare(a.Host, b.Host) })
	content, err := yaml.Marshal(entries)
	return authorizationsHeader + string(content), err
}

// save writes the file if its entries have changed. It removes a file without entries.
func (a *authorizations) save() error {
	content, err := a.encode()
	switch {
	case err != nil || content == a.saved:
	case content != "":
		err = output.ReplaceFile(a.file, []byte(content))
	default:
		if err = os.Remove(a.file); errors.Is(err, fs.ErrNotExist) {
			err = nil
		}
	}
	if err != nil {
		return fmt.Errorf("recording the hosts' SSH keys in %s: %w", a.file, err)
	}
	a.saved = content
	return nil
}

// add records keys for a host. Its earlier entries follow the host to a new address, and take its new host keys.
func (a *authorizations) add(name string, spec infrav1.KThreesSSHHostSpec, knownHosts []byte, keys ...string) {
	isEarlier := func(entry authorization) bool { return entry.isSameHost(name, spec, knownHosts) }
	var destination string
	for _, entry := range a.own {
		if isEarlier(entry) {
			keys = append(keys, entry.Key)
			destination = cmp.Or(destination, entry.Destination)
		}
	}
	a.own = slices.DeleteFunc(a.own, isEarlier)
	slices.Sort(keys)
	for _, key := range slices.Compact(keys) {
		a.own = append(a.own, a.newEntry(name, spec, knownHosts, key))
	}
	a.setDestination(spec.Address, destination)
}

// setDestination changes the entries of all users of a host, unless the destination is empty.
func (a *authorizations) setDestination(address, destination string) {
	for i := range a.own {
		if a.own[i].Address == address && destination != "" {
			a.own[i].Destination = destination
		}
	}
}

// recordedDestinations maps addresses to the destinations in the file. It needs no backup, so it includes earlier clusters of the name.
func (d *directory) recordedDestinations() map[string]string {
	a := &authorizations{file: d.authorizationsFile()}
	_ = a.read() // loadAuthorizations reports the error.
	destinations := map[string]string{}
	// The entries of earlier clusters come first.
	for _, entry := range a.others {
		if entry.Destination != "" {
			destinations[entry.Address] = entry.Destination
		}
	}
	return destinations
}

func (a *authorizations) newEntry(name string, spec infrav1.KThreesSSHHostSpec, knownHosts []byte, key string) authorization {
	return authorization{
		Host: name, Address: spec.Address, User: userOf(spec), KnownHosts: string(knownHosts), ClusterID: a.clusterID, Key: key, State: authorized,
	}
}

// follow moves the entries of a host to the address that the running cluster has for it.
func (a *authorizations) follow(object *infrav1.KThreesSSHHost, knownHosts []byte) {
	if len(a.keysOn(object.Spec)) == 0 {
		a.add(object.Name, object.Spec, knownHosts)
	}
}

// addHostsOf adds each host of the cluster whose Secret has a key from "up". It changes no entry, because the backup may be older.
func (a *authorizations) addHostsOf(b *blueprint) {
	for _, object := range b.ownHosts() {
		secret := named(b.secrets, object.Spec.SecretName)
		if secret == nil {
			continue
		}
		key := publicKeyOf(secret.Data[infrav1.PrivateKeyKey])
		if key == b.publicKey() || metav1.HasAnnotation(secret.ObjectMeta, existinghosts.AuthorizedAnnotation) {
			a.addFromBackup(b, object, key)
		}
	}
}

// addClusterKey adds all hosts of the cluster, because v0.9.0 also authorized its key on a host whose Secret has a different one.
func (a *authorizations) addClusterKey(b *blueprint) {
	for _, object := range b.ownHosts() {
		a.add(object.Name, object.Spec, b.data(object.Spec.SecretName, infrav1.KnownHostsKey), b.publicKey())
	}
}

func (a *authorizations) addFromBackup(b *blueprint, object *infrav1.KThreesSSHHost, key string) {
	knownHosts := b.data(object.Spec.SecretName, infrav1.KnownHostsKey)
	isRecorded := slices.ContainsFunc(a.own, func(entry authorization) bool {
		return entry.Key == key && entry.isSameHost(object.Name, object.Spec, knownHosts)
	})
	if key != "" && !isRecorded {
		a.own = append(a.own, a.newEntry(object.Name, object.Spec, knownHosts, key))
	}
}

// hasMoved reports whether a host of a backup is recorded only with a different address.
func (a *authorizations) hasMoved(name string, spec infrav1.KThreesSSHHostSpec, knownHosts []byte) bool {
	isKnown := slices.ContainsFunc(a.own, func(entry authorization) bool { return entry.isSameHost(name, spec, knownHosts) })
	return isKnown && len(a.keysOn(spec)) == 0
}

// logins returns one entry for each address and user.
func (a *authorizations) logins() (logins []authorization) {
	for _, entry := range a.own {
		if !slices.ContainsFunc(logins, func(login authorization) bool { return login.isFor(entry.spec()) }) {
			logins = append(logins, entry)
		}
	}
	return logins
}

func (a *authorizations) keysOn(spec infrav1.KThreesSSHHostSpec) (keys []string) {
	for _, entry := range a.own {
		if entry.isFor(spec) {
			keys = append(keys, entry.Key)
		}
	}
	return keys
}

func (a *authorizations) remove(spec infrav1.KThreesSSHHostSpec, keys ...string) {
	a.own = slices.DeleteFunc(a.own, func(entry authorization) bool { return entry.isFor(spec) && slices.Contains(keys, entry.Key) })
}

// clear removes the entries of the cluster, and keeps those of earlier clusters.
func (a *authorizations) clear() { a.own = nil }

// hasState reports whether a host has entries, and each has one of the states.
func (a *authorizations) hasState(spec infrav1.KThreesSSHHostSpec, states ...hostState) bool {
	differs := func(entry authorization) bool { return entry.isFor(spec) && !slices.Contains(states, entry.State) }
	return len(a.keysOn(spec)) > 0 && !slices.ContainsFunc(a.own, differs)
}

func (a *authorizations) setState(spec infrav1.KThreesSSHHostSpec, state hostState) {
	for i := range a.own {
		if a.own[i].isFor(spec) {
			a.own[i].State = state
		}
	}
}

// giveUpAdvice says how to end the attempts to reach a host.
func (a *authorizations) giveUpAdvice() string {
	return fmt.Sprintf("If a host was reinstalled or is gone for good, set the state of its entries in %s to %s", a.file, gone)
}

// sharesHostKey reports whether two known_hosts files have a key in common, for whichever address.
func sharesHostKey(a, b string) bool {
	for line := range strings.Lines(a) {
		marker, _, key, _, _, err := ssh.ParseKnownHosts([]byte(line))
		if err == nil && marker != "revoked" && strings.Contains(b, hostops.KeyText(key)) {
			return true
		}
	}
	return false
}
