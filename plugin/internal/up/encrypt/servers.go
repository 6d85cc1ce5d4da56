package encrypt

import (
	"context"
	"errors"
	"fmt"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
)

// stageEncrypting is K3s' stage while it creates the key and encrypts the Secrets.
const stageEncrypting = "reencrypt_active"

// readyStates returns the state of each server, or an error unless all are ready. It precedes each change, so that only one server is
// interrupted at a time, and so that a server that restarts has etcd's current data.
func (p *Procedure) readyStates(ctx context.Context) ([]hostops.EncryptionState, error) {
	states := make([]hostops.EncryptionState, len(p.Servers))
	for i, server := range p.Servers {
		var err error
		if states[i], err = server.State(ctx); err != nil {
			return nil, fmt.Errorf("host %s: %w", server.Name, err)
		}
		if !states[i].IsReady {
			return nil, fmt.Errorf("the K3s of host %s is not ready. See journalctl -u k3s on that host", server.Name)
		}
	}
	return states, nil
}

// storeConfiguration stores a configuration without a key. Without it, each server would generate a different key in the next step.
func (p *Procedure) storeConfiguration(ctx context.Context) error {
	first := p.Servers[0]
	var hasRestarted bool
	return p.Await(ctx, "Storing an encryption configuration without a key", func() error {
		states, err := p.readyStates(ctx)
		if err != nil {
			return err
		}
		if err = first.StoreConfiguration(ctx); err == nil || states[0].Checksum == "" || hasRestarted {
			return err
		}
		// An earlier call has written the file, which does not prove that the datastore has it. K3s accepts the call again after a restart.
		if err := first.Restart(ctx, states[0].Run); err != nil {
			return err
		}
		hasRestarted = true
		return err
	})
}

func (p *Procedure) enableSetting(ctx context.Context) error {
	for i, server := range p.Servers {
		err := p.Await(ctx, "Enabling secrets-encryption on host "+server.Name, func() error { return server.AddSetting(ctx) })
		if err != nil {
			return err
		}
		err = p.restart(ctx, i, func(states []hostops.EncryptionState) error {
			switch {
			case states[i].HasKey:
				return fmt.Errorf("host %s has a key before step 4. If you have continued by hand, finish the procedure at %s", server.Name, Manual)
			case states[i].Stage == "":
				return fmt.Errorf("host %s has not reported the setting", server.Name)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// createKey needs only a stored key, and no complete encryption, because step 6 encrypts the remaining Secrets.
func (p *Procedure) createKey(ctx context.Context) error {
	return p.Await(ctx, "Creating the key, and encrypting the Secrets with it", func() error {
		states, err := p.readyStates(ctx)
		if err != nil {
			return err
		}
		for i, state := range states {
			if state.Stage == "" || state.Stage == stageEncrypting {
				return fmt.Errorf("host %s has not finished. If journalctl -u k3s shows a failure there, restart K3s on that host", p.Servers[i].Name)
			}
		}
		if states[0].HasKey {
			return nil
		}
		return p.Servers[0].CreateKey(ctx)
	})
}

// distributeKey restarts each server, which then loads the key from the datastore.
func (p *Procedure) distributeKey(ctx context.Context) error {
	for i, server := range p.Servers {
		err := p.restart(ctx, i, func(states []hostops.EncryptionState) error {
			if !states[i].HasKey || states[i].Checksum != states[0].Checksum {
				return fmt.Errorf("host %s has not loaded the key. See journalctl -u k3s on that host", server.Name)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// restart restarts K3s on a server, and waits until all servers are ready and their states pass a check.
func (p *Procedure) restart(ctx context.Context, i int, check func([]hostops.EncryptionState) error) error {
	var previousRun string
	return p.Await(ctx, "Restarting K3s on host "+p.Servers[i].Name, func() error {
		states, err := p.readyStates(ctx)
		switch {
		case err != nil:
			return err
		case previousRun != "" && states[i].Run != previousRun:
			return check(states)
		}
		previousRun = states[i].Run
		if err := p.Servers[i].Restart(ctx, previousRun); err != nil {
			return err
		}
		return errors.New("the restart has not begun")
	})
}

func (p *Procedure) purgeHistory(ctx context.Context) error {
	for _, server := range p.Servers {
		err := p.Await(ctx, "Removing the previous values from etcd on host "+server.Name, func() error {
			if _, err := p.readyStates(ctx); err != nil {
				return err
			}
			return server.PurgeHistory(ctx)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// searchDatabases only warns of a private key, because one outside a Secret must not leave the control plane paused.
func (p *Procedure) searchDatabases(ctx context.Context) error {
	for _, server := range p.Servers {
		var found bool
		err := p.Await(ctx, "Searching the database of host "+server.Name+" for private keys", func() (err error) {
			found, err = server.HasPrivateKeys(ctx)
			return err
		})
		if err != nil {
			return err
		}
		if found {
			p.Warn("the database of host %s still has a private key in clear text. Look for it outside Secrets, such as in a ConfigMap, "+
				"and then repeat step 7 of %s", server.Name, Manual)
		}
	}
	return nil
}
