package snapshot

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/robfig/cron/v3"
	"github.com/sirupsen/logrus"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"

	"github.com/capk3s/capk3s/test/k3s/internal/config"
	"github.com/capk3s/capk3s/test/k3s/internal/etcd"
	"github.com/capk3s/capk3s/test/k3s/internal/token"
)

// Snapshots are those of one server. Settings that each function takes are the
// server's, or what a client changed of them.
type Snapshots struct {
	cfg   *config.Config
	token *token.Current
	etcd  *etcd.Server

	saving sync.Mutex
	// ready is closed once there are clients.
	ready chan struct{}
	kube  kubernetes.Interface
	api   dynamic.Interface
}

// Result names the files that were made and deleted. One that was copied to S3
// is in there twice.
type Result struct {
	Created []string `json:"created,omitempty"`
	Deleted []string `json:"deleted,omitempty"`
}

// New prepares the snapshots of an etcd that the server manages.
func New(cfg *config.Config, current *token.Current, store *etcd.Server) *Snapshots {
	return &Snapshots{cfg: cfg, token: current, etcd: store, ready: make(chan struct{})}
}

// Start lists the files in the cluster, keeps the list right, and takes the
// scheduled snapshots, until the context ends. The clients are an
// administrator's.
func (s *Snapshots) Start(ctx context.Context, kube kubernetes.Interface, api dynamic.Interface) {
	s.kube, s.api = kube, api
	if err := s.define(ctx); err != nil {
		logrus.Errorf("Failed to create ETCDSnapshotFile resources: %v", err)
		return
	}
	close(s.ready)
	settings := s.cfg.Server.Snapshots
	if !settings.Disabled {
		schedule := cron.New()
		if _, err := schedule.AddFunc(settings.Schedule, func() { s.scheduled(ctx, settings) }); err != nil {
			logrus.Errorf("Failed to schedule snapshots: %v", err)
		}
		schedule.Start()
		defer schedule.Stop()
	}
	ticker := time.NewTicker(max(settings.ReconcileInterval, time.Second))
	defer ticker.Stop()
	for {
		store, err := s.Open(ctx, settings.S3)
		if err != nil {
			logrus.Warnf("Unable to initialize S3 client: %v", err)
		}
		s.reconcile(ctx, settings, store, nil)
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
	}
}

// scheduled is what nobody waits for: a store that can't be reached leaves an
// object that says so.
func (s *Snapshots) scheduled(ctx context.Context, settings config.Snapshots) {
	store, storeErr := s.Open(ctx, settings.S3)
	result, err := s.Save(ctx, settings, store)
	if err != nil {
		logrus.Errorf("Failed to take scheduled snapshot: %v", err)
		return
	}
	if storeErr != nil && len(result.Created) > 0 {
		logrus.Warnf("Unable to initialize S3 client: %v", storeErr)
		s.record(ctx, File{
			Name: result.Created[0], Node: nodeS3, Created: time.Now(), S3: settings.S3, Err: "failed to initialize S3 client: " + storeErr.Error(),
		})
	}
}

// Open connects to a store; nil for none.
func (s *Snapshots) Open(ctx context.Context, settings *config.S3) (*Store, error) {
	if settings == nil {
		return nil, nil
	}
	if settings.IsDefault() {
		if err := s.wait(ctx); err != nil {
			return nil, err
		}
		if settings.ConfigSecret == "" {
			return nil, errors.New("s3 configuration was not set")
		}
		fromSecret, err := s.fromSecret(ctx, settings.ConfigSecret)
		if err != nil {
			return nil, fmt.Errorf("failed to get config from etcd-s3-config-secret %q: %w", settings.ConfigSecret, err)
		}
		fromSecret.Retention = settings.Retention
		settings = fromSecret
	}
	return open(ctx, *settings)
}

// Save takes a snapshot, copies it to the store if there is one, and deletes what
// is too old then.
func (s *Snapshots) Save(ctx context.Context, settings config.Snapshots, store *Store) (*Result, error) {
	if err := s.wait(ctx); err != nil {
		return nil, err
	}
	if !s.saving.TryLock() {
		return nil, errors.New("snapshot save already in progress")
	}
	defer s.saving.Unlock()
	dir, err := directory(settings, s.cfg.ServerDir())
	if err != nil {
		return nil, err
	}
	file, err := s.take(ctx, settings, dir)
	if err != nil {
		return nil, err
	}
	s.record(ctx, file)
	result := &Result{}
	if file.Err != "" {
		logrus.Errorf("Failed to take etcd snapshot: %s", file.Err)
		return result, nil
	}
	result.Created = append(result.Created, file.Name)
	if store != nil {
		copied := store.upload(ctx, file)
		s.record(ctx, copied)
		if copied.Err != "" {
			logrus.Errorf("Error received during snapshot upload to S3: %s", copied.Err)
		} else {
			result.Created = append(result.Created, file.Name)
		}
	}
	result.Deleted = s.prune(ctx, settings, dir, store)
	s.reconcile(ctx, settings, store, result.Deleted)
	return result, nil
}

// take writes the file.
func (s *Snapshots) take(ctx context.Context, settings config.Snapshots, dir string) (File, error) {
	now := time.Now()
	file := File{
		Name: fmt.Sprintf("%s-%s-%d", settings.Name, s.cfg.NodeName, now.Unix()), Node: s.cfg.NodeName, Created: now,
		TokenHash: token.KeyHash(s.token.Password()),
	}
	path := filepath.Join(dir, file.Name)
	logrus.Infof("Saving etcd snapshot to %s", path)
	if err := s.etcd.Save(ctx, path); err != nil {
		file.Err = err.Error()
		return file, nil
	}
	if settings.Compress {
		var err error
		if path, err = compress(path); err != nil {
			return File{}, fmt.Errorf("failed to compress snapshot: %w", err)
		}
	}
	info, err := os.Stat(path)
	if err != nil {
		return File{}, err
	}
	file.Name, file.Location, file.Size = info.Name(), "file://"+path, info.Size()
	return file, nil
}

// Prune deletes what is too old, and returns the names.
func (s *Snapshots) Prune(ctx context.Context, settings config.Snapshots, store *Store) (*Result, error) {
	if err := s.wait(ctx); err != nil {
		return nil, err
	}
	dir, err := directory(settings, s.cfg.ServerDir())
	if err != nil {
		return nil, err
	}
	result := &Result{Deleted: s.prune(ctx, settings, dir, store)}
	s.reconcile(ctx, settings, store, result.Deleted)
	return result, nil
}

// prune is no reason to fail: what stays now goes the next time.
func (s *Snapshots) prune(ctx context.Context, settings config.Snapshots, dir string, store *Store) []string {
	var deleted []string
	files, err := local(dir, s.cfg.NodeName)
	for _, file := range surplus(files, settings.Name, settings.Retention) {
		if err = os.Remove(filepath.Join(dir, file.Name)); err != nil {
			break
		}
		deleted = append(deleted, file.Name)
	}
	if err != nil {
		logrus.Warnf("Failed to apply local snapshot retention policy: %v", err)
	}
	if store == nil {
		return deleted
	}
	files, err = store.list(ctx)
	for _, file := range surplus(files, settings.Name, store.settings.Retention) {
		if _, err = store.remove(ctx, file.Name); err != nil {
			break
		}
		deleted = append(deleted, file.Name)
	}
	if err != nil {
		logrus.Warnf("Failed to apply s3 snapshot retention policy: %v", err)
	}
	return deleted
}

// Delete deletes files by their full names. Those that aren't there are skipped.
func (s *Snapshots) Delete(ctx context.Context, settings config.Snapshots, store *Store, names []string) (*Result, error) {
	if err := s.wait(ctx); err != nil {
		return nil, err
	}
	dir, err := directory(settings, s.cfg.ServerDir())
	if err != nil {
		return nil, err
	}
	result := &Result{}
	for _, name := range names {
		if err := os.Remove(filepath.Join(dir, filepath.Base(name))); err == nil {
			result.Deleted = append(result.Deleted, name)
		} else if !os.IsNotExist(err) {
			logrus.Errorf("Failed to delete local snapshot %s: %v", name, err)
		}
		if store == nil {
			continue
		}
		if removed, err := store.remove(ctx, name); err != nil {
			logrus.Errorf("Failed to delete S3 snapshot %s: %v", name, err)
		} else if removed {
			result.Deleted = append(result.Deleted, name)
		}
	}
	s.reconcile(ctx, settings, store, result.Deleted)
	return result, nil
}

func (s *Snapshots) wait(ctx context.Context) error {
	select {
	case <-s.ready:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
