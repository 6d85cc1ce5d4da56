package files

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

const authorizationsHeader = `# "clusterctl k3s up" records each SSH key here before it authorizes it on a host, until the key is revoked. ` +
	`This file has no secrets.
# If a host was reinstalled or is gone for good, set the state of its entries to gone.
`

// Authorization is an entry of the file NAME.authorizations. It outlives the cluster and the host's object, and has all that a login needs.
type Authorization struct {
	Host       string    `json:"host"`
	Address    string    `json:"address"`
	User       string    `json:"user"`
	KnownHosts string    `json:"knownHosts"`
	ClusterID  string    `json:"clusterID"`
	Key        string    `json:"key"`
	State      HostState `json:"state"`

	// Destination is the host as the user has named it, which selects the settings of ssh, such as a jump host. It may be empty.
	Destination string `json:"destination,omitempty"`
}

// HostState is what is known of an entry's host. "down" tries to log in whatever the state.
type HostState string

const (
	authorized HostState = "authorized"

	// Revoked means that a host has left and refuses the key. It may still have data, until a login with the user's key shows otherwise.
	Revoked HostState = "revoked"

	// Cleaned means that an unfinished "down" has verified the host.
	Cleaned HostState = "cleaned"

	// Gone means that the user has given the host up. "up" no longer logs in to it.
	Gone HostState = "gone"
)

// IsFor reports whether the entry has the address and the user of a host.
func (a Authorization) IsFor(spec infrav1.KThreesSSHHostSpec) bool {
	return a.Address == spec.Address && a.User == UserOf(spec)
}

// isSameHost also recognizes a host at a different address, by its name and its host key.
func (a Authorization) isSameHost(name string, spec infrav1.KThreesSSHHostSpec, knownHosts []byte) bool {
	hasSameLogin := a.Host == name && a.User == UserOf(spec)
	return a.IsFor(spec) || (hasSameLogin && SharesHostKey(a.KnownHosts, string(knownHosts)))
}

// Spec returns the address and the user of the entry.
func (a Authorization) Spec() infrav1.KThreesSSHHostSpec {
	return infrav1.KThreesSSHHostSpec{Address: a.Address, User: a.User}
}

// Authorizations is the content of that file.
type Authorizations struct {
	File, clusterID string

	// own has the entries of the cluster. others belong to earlier clusters of the same name, and are only kept.
	own, others []Authorization

	// saved is the encoding of the entries that the file has.
	saved string
}

func (d *Directory) authorizationsFile() string {
	return filepath.Join(d.Path, d.Name+".authorizations")
}

// LoadAuthorizations reads the file, and adds the hosts of a backup. Without any entry of the cluster, as after v0.9.0, it adds those of all
// its backups, which also have the hosts that have left.
func (d *Directory) LoadAuthorizations(ctx context.Context, b *Blueprint) (*Authorizations, error) {
	a := &Authorizations{File: d.authorizationsFile(), clusterID: b.ID()}
	if err := a.read(); err != nil {
		return nil, fmt.Errorf("%s cannot be read: %w. Correct the file, or move it away to rebuild it from the backups", a.File, err)
	}
	if len(a.own) == 0 {
		files, _, err := d.ListBackups()
		if err != nil {
			return nil, err
		}
		for _, file := range slices.Backward(files) {
			if earlier, err := d.ReadBackup(ctx, file, io.Discard); err == nil && earlier.ID() == a.clusterID {
				a.addClusterKey(earlier)
			}
		}
	}
	a.AddHostsOf(b)
	return a, ctx.Err()
}

func (a *Authorizations) read() error {
	content, err := input.Read(a.File, strings.NewReader(""), input.MaxManifests)
	if err != nil && Exists(a.File) {
		return err
	}
	var entries []Authorization
	if err := yaml.UnmarshalStrict(input.Text(content), &entries); err != nil {
		return err
	}
	for i, entry := range entries {
		// A part of a key would match other keys on a host.
		key, _, _, _, err := ssh.ParseAuthorizedKey([]byte(entry.Key))
		if err != nil || entry.Host == "" || entry.Address == "" || entry.User == "" || entry.ClusterID == "" {
			return fmt.Errorf("entry %d is incomplete", i+1)
		}
		if !slices.Contains([]HostState{authorized, Revoked, Cleaned, Gone}, entry.State) {
			return fmt.Errorf("the state of entry %d must be %s or %s", i+1, authorized, Gone)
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

func (a *Authorizations) encode() (string, error) {
	entries := slices.Concat(a.others, a.own)
	if len(entries) == 0 {
		return "", nil
	}
	slices.SortStableFunc(entries, func(a, b Authorization) int { return strings.Compare(a.Host, b.Host) })
	content, err := yaml.Marshal(entries)
	return authorizationsHeader + string(content), err
}

// Save writes the file if its entries have changed. It removes a file without entries.
func (a *Authorizations) Save() error {
	content, err := a.encode()
	switch {
	case err != nil || content == a.saved:
	case content != "":
		err = output.ReplaceFile(a.File, []byte(content))
	default:
		if err = os.Remove(a.File); errors.Is(err, fs.ErrNotExist) {
			err = nil
		}
	}
	if err != nil {
		return fmt.Errorf("recording the hosts' SSH keys in %s: %w", a.File, err)
	}
	a.saved = content
	return nil
}

// Add records keys for a host. Its earlier entries follow the host to a new address, and take its new host keys.
func (a *Authorizations) Add(name string, spec infrav1.KThreesSSHHostSpec, knownHosts []byte, keys ...string) {
	isEarlier := func(entry Authorization) bool { return entry.isSameHost(name, spec, knownHosts) }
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
	a.SetDestination(spec.Address, destination)
}

// SetDestination changes the entries of all users of a host, unless the destination is empty.
func (a *Authorizations) SetDestination(address, destination string) {
	for i := range a.own {
		if a.own[i].Address == address && destination != "" {
			a.own[i].Destination = destination
		}
	}
}

// RecordedDestinations maps addresses to the destinations in the file. It needs no backup, so it includes earlier clusters of the name.
func (d *Directory) RecordedDestinations() map[string]string {
	a := &Authorizations{File: d.authorizationsFile()}
	_ = a.read() // LoadAuthorizations reports the error.
	destinations := map[string]string{}
	// The entries of earlier clusters come first.
	for _, entry := range a.others {
		if entry.Destination != "" {
			destinations[entry.Address] = entry.Destination
		}
	}
	return destinations
}

func (a *Authorizations) newEntry(name string, spec infrav1.KThreesSSHHostSpec, knownHosts []byte, key string) Authorization {
	return Authorization{
		Host: name, Address: spec.Address, User: UserOf(spec), KnownHosts: string(knownHosts), ClusterID: a.clusterID, Key: key, State: authorized,
	}
}

// Follow moves the entries of a host to the address that the running cluster has for it.
func (a *Authorizations) Follow(object *infrav1.KThreesSSHHost, knownHosts []byte) {
	if len(a.KeysOn(object.Spec)) == 0 {
		a.Add(object.Name, object.Spec, knownHosts)
	}
}

// AddHostsOf adds each host of the cluster whose Secret has a key from "up". It changes no entry, because the backup may be older.
func (a *Authorizations) AddHostsOf(b *Blueprint) {
	for _, object := range b.OwnHosts() {
		secret := Named(b.Secrets, object.Spec.SecretName)
		if secret == nil {
			continue
		}
		key := PublicKeyOf(secret.Data[infrav1.PrivateKeyKey])
		if key == b.PublicKey() || metav1.HasAnnotation(secret.ObjectMeta, existinghosts.AuthorizedAnnotation) {
			a.addFromBackup(b, object, key)
		}
	}
}

// addClusterKey adds all hosts of the cluster, because v0.9.0 also authorized its key on a host whose Secret has a different one.
func (a *Authorizations) addClusterKey(b *Blueprint) {
	for _, object := range b.OwnHosts() {
		a.Add(object.Name, object.Spec, b.Data(object.Spec.SecretName, infrav1.KnownHostsKey), b.PublicKey())
	}
}

func (a *Authorizations) addFromBackup(b *Blueprint, object *infrav1.KThreesSSHHost, key string) {
	knownHosts := b.Data(object.Spec.SecretName, infrav1.KnownHostsKey)
	isRecorded := slices.ContainsFunc(a.own, func(entry Authorization) bool {
		return entry.Key == key && entry.isSameHost(object.Name, object.Spec, knownHosts)
	})
	if key != "" && !isRecorded {
		a.own = append(a.own, a.newEntry(object.Name, object.Spec, knownHosts, key))
	}
}

// HasMoved reports whether a host of a backup is recorded only with a different address.
func (a *Authorizations) HasMoved(name string, spec infrav1.KThreesSSHHostSpec, knownHosts []byte) bool {
	isKnown := slices.ContainsFunc(a.own, func(entry Authorization) bool { return entry.isSameHost(name, spec, knownHosts) })
	return isKnown && len(a.KeysOn(spec)) == 0
}

// Logins returns one entry for each address and user.
func (a *Authorizations) Logins() (logins []Authorization) {
	for _, entry := range a.own {
		if !slices.ContainsFunc(logins, func(login Authorization) bool { return login.IsFor(entry.Spec()) }) {
			logins = append(logins, entry)
		}
	}
	return logins
}

// KeysOn returns the public keys that are recorded for the address and the user of a host.
func (a *Authorizations) KeysOn(spec infrav1.KThreesSSHHostSpec) (keys []string) {
	for _, entry := range a.own {
		if entry.IsFor(spec) {
			keys = append(keys, entry.Key)
		}
	}
	return keys
}

// Remove deletes the entries of revoked keys.
func (a *Authorizations) Remove(spec infrav1.KThreesSSHHostSpec, keys ...string) {
	a.own = slices.DeleteFunc(a.own, func(entry Authorization) bool { return entry.IsFor(spec) && slices.Contains(keys, entry.Key) })
}

// Clear removes the entries of the cluster, and keeps those of earlier clusters.
func (a *Authorizations) Clear() { a.own = nil }

// HasState reports whether a host has entries, and each has one of the states.
func (a *Authorizations) HasState(spec infrav1.KThreesSSHHostSpec, states ...HostState) bool {
	differs := func(entry Authorization) bool { return entry.IsFor(spec) && !slices.Contains(states, entry.State) }
	return len(a.KeysOn(spec)) > 0 && !slices.ContainsFunc(a.own, differs)
}

// SetState changes all entries for the address and the user of a host.
func (a *Authorizations) SetState(spec infrav1.KThreesSSHHostSpec, state HostState) {
	for i := range a.own {
		if a.own[i].IsFor(spec) {
			a.own[i].State = state
		}
	}
}

// GiveUpAdvice says how to end the attempts to reach a host.
func (a *Authorizations) GiveUpAdvice() string {
	return fmt.Sprintf("If a host was reinstalled or is gone for good, set the state of its entries in %s to %s", a.File, Gone)
}

// SharesHostKey reports whether two known_hosts files have a key in common, for whichever address.
func SharesHostKey(a, b string) bool {
	for line := range strings.Lines(a) {
		marker, _, key, _, _, err := ssh.ParseKnownHosts([]byte(line))
		if err == nil && marker != "revoked" && strings.Contains(b, hostops.KeyText(key)) {
			return true
		}
	}
	return false
}
