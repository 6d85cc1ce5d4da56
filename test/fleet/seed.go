package main

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// objectsPerTransaction keeps a transaction below etcd's limits of 128 operations and 1.5 MB.
	objectsPerTransaction = 50

	// clustersPerBatch limits how far the API server's watch cache falls behind etcd.
	clustersPerBatch = 50
	batchTimeout     = 3 * time.Minute
)

var (
	secretKind = corev1.SchemeGroupVersion.WithKind("Secret")
	uidPattern = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)
)

// template is the stored state of the first cluster, which the real controllers created.
type template struct {
	port int
	// servers are the names of the servers' Nodes.
	servers []string
	// resources are the custom resources in the management cluster, and secretObjects the Secrets without their data.
	resources, secretObjects []storedObject
	secrets                  secrets
	// workloadObjects are the objects in the workload cluster.
	workloadObjects []storedObject
	uids            sets.Set[string]
}

// storedObject is an object as JSON. The key is its etcd key, or empty for an object of a workload cluster.
type storedObject struct {
	kind             schema.GroupVersionKind
	key, name, value string
}

func clusterName(i int) string { return fmt.Sprintf("cluster-%04d", i) }

// templateName is the prefix of the names of all objects that belong to the template.
var templateName = clusterName(0)

// renamed replaces the template's name in text.
func renamed(text, cluster string) string { return strings.ReplaceAll(text, templateName, cluster) }

// readTemplate reads the first cluster from etcd and from its simulated API. All controllers must be stopped.
func (f *fleet) readTemplate(ctx context.Context) (*template, error) {
	stored, err := f.etcd.Get(ctx, "/registry/", clientv3.WithPrefix())
	if err != nil {
		return nil, fmt.Errorf("reading the template from etcd: %w", err)
	}
	cluster := f.workloads.all()[0]
	t := &template{port: cluster.port, secrets: secrets{}, uids: sets.New[string]()}
	for _, pair := range stored.Kvs {
		if err := t.addStored(string(pair.Key), pair.Value); err != nil {
			return nil, fmt.Errorf("reading %s: %w", pair.Key, err)
		}
	}
	for _, object := range cluster.store.all() {
		value, err := json.Marshal(object)
		if err != nil {
			return nil, fmt.Errorf("encoding %s: %w", object.GetName(), err)
		}
		kind := object.GetObjectKind().GroupVersionKind()
		t.workloadObjects = append(t.workloadObjects, storedObject{kind: kind, name: object.GetName(), value: string(value)})
		if kind == nodeKind && isServer(object) {
			t.servers = append(t.servers, object.GetName())
		}
	}
	for _, object := range slices.Concat(t.resources, t.secretObjects, t.workloadObjects) {
		t.uids.Insert(uidPattern.FindAllString(object.value, -1)...)
	}
	return t, nil
}

// addStored adds an etcd entry if it is one of the template's custom resources or Secrets.
func (t *template) addStored(key string, value []byte) error {
	prefix, suffix, belongs := strings.Cut(key, "/"+namespace+"/"+templateName)
	switch {
	case belongs && isManagementGroup(prefix):
		var meta metav1.TypeMeta
		if err := json.Unmarshal(value, &meta); err != nil {
			return err
		}
		t.resources = append(t.resources, storedObject{meta.GroupVersionKind(), key, templateName + suffix, string(value)})
	case belongs && prefix == "/registry/secrets":
		object, err := decodeObject(secretKind, value)
		if err != nil {
			return err
		}
		secret := object.(*corev1.Secret)
		t.secrets[suffix], secret.Data = secret.Data, nil
		if value, err = json.Marshal(secret); err != nil {
			return err
		}
		t.secretObjects = append(t.secretObjects, storedObject{secretKind, key, secret.Name, string(value)})
	}
	return nil
}

// grow adds copies of the template until the fleet has the given size. It writes directly to etcd, which is many times
// faster than the API and preserves status and managed fields. All controllers must be stopped.
func (f *fleet) grow(ctx context.Context, size int) error {
	for f.size() < size {
		name := clusterName(f.size())
		if err := f.addCopy(ctx, name); err != nil {
			return fmt.Errorf("seeding %s: %w", name, err)
		}
		if f.size()%clustersPerBatch == 0 || f.size() == size {
			if err := f.awaitWatchCache(ctx, name); err != nil {
				return err
			}
		}
	}
	return nil
}

func (f *fleet) addCopy(ctx context.Context, name string) error {
	cluster, err := f.workloads.add(name)
	if err != nil {
		return err
	}
	credentials, replacer, err := f.template.personalize(f.provider, cluster)
	if err != nil {
		return err
	}
	for _, stored := range f.template.workloadObjects {
		object, err := decodeObject(stored.kind, []byte(replacer.Replace(stored.value)))
		if err != nil {
			return err
		}
		if err := cluster.store.create(object); err != nil {
			return err
		}
	}
	for _, server := range f.template.servers {
		if err := cluster.endpoint.startServer(renamed(server, name), credentials); err != nil {
			return fmt.Errorf("starting a server: %w", err)
		}
	}
	var puts []clientv3.Op
	for _, stored := range f.template.resources {
		puts = append(puts, clientv3.OpPut(renamed(stored.key, name), replacer.Replace(stored.value)))
	}
	for _, stored := range f.template.secretObjects {
		secret, err := decodeObject(secretKind, []byte(replacer.Replace(stored.value)))
		if err != nil {
			return err
		}
		secret.(*corev1.Secret).Data = credentials[strings.TrimPrefix(stored.name, templateName)]
		value, err := runtime.Encode(serializerFor(runtime.ContentTypeProtobuf).Serializer, secret)
		if err != nil {
			return fmt.Errorf("encoding Secret %s: %w", secret.GetName(), err)
		}
		puts = append(puts, clientv3.OpPut(renamed(stored.key, name), string(value)))
	}
	ctx, cancel := context.WithTimeout(ctx, batchTimeout)
	defer cancel()
	for transaction := range slices.Chunk(puts, objectsPerTransaction) {
		if _, err := f.etcd.Txn(ctx).Then(transaction...).Commit(); err != nil {
			return fmt.Errorf("writing to etcd: %w", err)
		}
	}
	return nil
}

// personalize returns the Secret data of a copy, and a replacer that turns the template's objects into those of the copy.
// Every copy has its own name, UIDs, port, tokens and keys.
func (t *template) personalize(p provider, cluster *workload) (secrets, *strings.Replacer, error) {
	credentials, hashes, err := rekey(t.secrets)
	if err != nil {
		return nil, nil, err
	}
	// The cluster's name comes after the provider's values, because some of those start with it and the first match wins.
	r := slices.Concat(hashes, p.personalize(t, cluster.name, credentials), replacements{templateName, cluster.name})
	for _, format := range []string{`"port":%d`, "127.0.0.1:%d"} {
		r = append(r, fmt.Sprintf(format, t.port), fmt.Sprintf(format, cluster.port))
	}
	for uid := range t.uids {
		r = append(r, uid, string(uuid.NewUUID()))
	}
	replacer := strings.NewReplacer(r...)
	for name, data := range credentials {
		credentials[name] = make(map[string][]byte, len(data))
		for key, value := range data {
			if !isPEM(value) {
				value = []byte(replacer.Replace(string(value)))
			}
			// The operator stores the tokens of snapshots under their hashes.
			credentials[name][replacer.Replace(key)] = value
		}
	}
	return credentials, replacer, nil
}

// awaitWatchCache waits until the API server's watch cache has a cluster's last object of each kind.
func (f *fleet) awaitWatchCache(ctx context.Context, cluster string) error {
	last := map[schema.GroupVersionKind]string{}
	for _, stored := range slices.Concat(f.template.resources, f.template.secretObjects) {
		last[stored.kind] = renamed(stored.name, cluster)
	}
	return await(ctx, batchTimeout, 200*time.Millisecond, func(ctx context.Context) (string, error) {
		for kind, name := range last {
			fromCache := &client.GetOptions{Raw: &metav1.GetOptions{ResourceVersion: "0"}}
			err := f.env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, newObject(kind), fromCache)
			if apierrors.IsNotFound(err) {
				return fmt.Sprintf("the API server to cache %s %s", kind.Kind, name), nil
			}
			if err != nil {
				return "", fmt.Errorf("reading %s %s: %w", kind.Kind, name, err)
			}
			delete(last, kind)
		}
		return "", nil
	})
}
