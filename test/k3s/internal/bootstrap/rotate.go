package bootstrap

import (
	"context"
	"errors"
	"fmt"

	"github.com/sirupsen/logrus"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// Replace overwrites the cluster's data, like Save with override in K3s' pkg/cluster/storage.go. It fails if the data is encrypted
// with a different password, or if an interrupted rotation has left two entries.
func Replace(ctx context.Context, etcd *clientv3.Client, password string, data Data) error {
	resp, err := etcd.Get(ctx, keyPrefix, clientv3.WithPrefix())
	if err != nil {
		return err
	}
	var revision int64
	for _, kv := range resp.Kvs {
		if string(kv.Key) == Key(password) {
			revision = kv.ModRevision
		}
	}
	switch {
	case len(resp.Kvs) > 0 && revision == 0:
		return ErrOtherToken
	case len(resp.Kvs) > 1:
		return errors.New("found multiple bootstrap keys in storage")
	}
	sealed, err := seal(password, data)
	if err != nil {
		return err
	}
	written, err := put(ctx, etcd, password, sealed, revision)
	if err == nil && !written {
		return fmt.Errorf("revision %d doesnt match", revision)
	}
	return err
}

// Migration moves the cluster's data to a new password in two steps, like migrateTokens in K3s' pkg/cluster/storage.go. Both
// steps do nothing if the passwords are equal, or if there is no entry for the old one.
type Migration struct {
	// Etcd is the datastore.
	Etcd *clientv3.Client
	// From and To are the old and the new password.
	From, To string

	// revision is that of the old entry, once Create has copied it.
	revision int64
}

// Create copies the old entry to the key of the new password. It keeps an entry that already exists there.
func (m *Migration) Create(ctx context.Context) error {
	if m.From == m.To {
		return nil
	}
	data, revision, err := read(ctx, m.Etcd, m.From)
	if errors.Is(err, ErrOtherToken) {
		return nil
	}
	if err != nil || data == nil {
		return err
	}
	sealed, err := seal(m.To, data)
	if err != nil {
		return err
	}
	created, err := put(ctx, m.Etcd, m.To, sealed, 0)
	if err != nil {
		return err
	}
	if !created {
		logrus.Warn("bootstrap key exists")
	}
	logrus.Infof("created bootstrap key %s", Key(m.To))
	m.revision = revision
	return nil
}

// Delete deletes the entry that Create has copied. As in K3s, a failure is only logged.
func (m *Migration) Delete(ctx context.Context) {
	if m.revision == 0 {
		return
	}
	key := Key(m.From)
	resp, err := m.Etcd.Txn(ctx).
		If(clientv3.Compare(clientv3.ModRevision(key), "=", m.revision)).
		Then(clientv3.OpDelete(key)).
		Else(clientv3.OpGet(key)).
		Commit()
	if err != nil || !resp.Succeeded {
		logrus.Warnf("failed to delete old bootstrap key %s", key)
	}
}
