package hostops

import (
	"context"
	_ "embed" // For the script.

	"github.com/capk3s/capk3s/internal/hostreport"
)

//go:embed encryption.sh
var encryptionFunctions string

// Encryption has the operations that enable secrets encryption on a running server with embedded etcd. Each fails unless the host has
// the claim.
type Encryption struct {
	Shell Shell
	Claim string

	// Port is the port of the API on the server itself.
	Port string
}

// EncryptionState is the state of a server's secrets encryption. It contains no key.
type EncryptionState struct {
	Version string
	HasCurl bool

	// HasDropIn is true if a drop-in file mentions the setting, and could therefore override config.yaml.
	HasDropIn bool

	// Checksum identifies the encryption configuration. It is empty if the server has none.
	Checksum string
	HasKey   bool

	// Run identifies the current start of K3s. It is empty without systemd.
	Run string

	// IsReady is true if K3s has finished its start, and can read from etcd.
	IsReady bool

	// Stage is K3s' stage of the key rotation. It is empty unless the server is ready, and has started with the setting.
	Stage string
}

func (e Encryption) call(ctx context.Context, command ...string) (hostreport.Entries, error) {
	return e.Shell.call(ctx, encryptionFunctions, append([]string{"on_server", e.Claim, e.Port}, command...)...)
}

func (e Encryption) run(ctx context.Context, command ...string) error {
	_, err := e.call(ctx, command...)
	return err
}

// State changes nothing.
func (e Encryption) State(ctx context.Context) (EncryptionState, error) {
	reported, err := e.call(ctx, "report_encryption")
	return EncryptionState{
		Version:   reported.Last("version"),
		HasCurl:   reported.Has("curl"),
		HasDropIn: reported.Has("drop-in"),
		Checksum:  reported.Last("checksum"),
		HasKey:    reported.Has("key"),
		Run:       reported.Last("run"),
		IsReady:   reported.Has("ready"),
		Stage:     reported.Last("stage"),
	}, err
}

// StoreConfiguration stores an encryption configuration without a key in the datastore. K3s accepts that only once in each run.
func (e Encryption) StoreConfiguration(ctx context.Context) error {
	return e.run(ctx, "secrets_encrypt", "enable")
}

// AddSetting enables secrets-encryption in config.yaml, for the next start of K3s.
func (e Encryption) AddSetting(ctx context.Context) error { return e.run(ctx, "add_setting") }

// Restart begins a restart of K3s, unless the given run has already ended.
func (e Encryption) Restart(ctx context.Context, run string) error {
	return e.run(ctx, "restart_run", run)
}

// CreateKey stores a key in the datastore, and encrypts all Secrets with it. K3s continues if the call ends early.
func (e Encryption) CreateKey(ctx context.Context) error {
	return e.run(ctx, "secrets_encrypt", "rotate-keys")
}

// PurgeHistory compacts etcd and defragments the server's member, which does not respond meanwhile. It fails if nothing was written
// since the last compaction.
func (e Encryption) PurgeHistory(ctx context.Context) error { return e.run(ctx, "purge_history") }

// HasPrivateKeys reports whether the server's database has a private key in clear text.
func (e Encryption) HasPrivateKeys(ctx context.Context) (bool, error) {
	reported, err := e.call(ctx, "search_database")
	return reported.Has("private-keys"), err
}
