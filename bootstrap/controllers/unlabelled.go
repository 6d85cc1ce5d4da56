package controllers

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

const (
	// watchTimeout limits how long a Secret is watched, so that watches are not leaked when a KThreesConfig is deleted.
	watchTimeout = 10 * time.Minute

	// watchRetry is how long to wait before requeuing the affected KThreesConfigs when a Secret watch fails.
	watchRetry = 10 * time.Second

	// changeDelay is how long to wait before requeuing the affected KThreesConfigs when a Secret changes. The delay prevents a
	// busy loop: a new watch can report a stale resourceVersion, which looks like a change and triggers a reconcile. That
	// reconcile starts a new watch, which can report the stale resourceVersion again.
	changeDelay = time.Second
)

// unlabelledSecrets triggers a reconcile when a referenced Secret that lacks the cluster name label changes. The manager does not
// cache or watch such Secrets, because thousands of unrelated Secrets would waste memory and CPU. Instead, a temporary watch is
// started for each one that a KThreesConfig reads.
type unlabelledSecrets struct {
	client client.WithWatch

	mu sync.Mutex

	// running and queue are the controller's context and work queue. Both are nil until the controller starts.
	running context.Context
	queue   workqueue.TypedRateLimitingInterface[reconcile.Request]

	watched map[client.ObjectKey]*watchedSecret
}

type watchedSecret struct {
	// version is the Secret's resourceVersion when the reconciler read it, or empty if the Secret did not exist.
	version string
	configs sets.Set[reconcile.Request]
	stop    context.CancelFunc
}

// start saves the controller's context and work queue, so that Secret watches can enqueue KThreesConfigs. It is registered as an
// event source, so the controller calls it on startup.
func (u *unlabelledSecrets) start(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.running, u.queue, u.watched = ctx, queue, map[client.ObjectKey]*watchedSecret{}
	return nil
}

// await watches the Secret in the background, and enqueues the KThreesConfig once the Secret's resourceVersion differs from the
// given version.
func (u *unlabelledSecrets) await(secret client.ObjectKey, version string, config client.ObjectKey) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.queue == nil {
		return
	}
	w := u.watched[secret]
	if w == nil {
		ctx, stop := context.WithTimeout(u.running, watchTimeout)
		w = &watchedSecret{version: version, configs: sets.New[reconcile.Request](), stop: stop}
		u.watched[secret] = w
		go u.watch(ctx, secret, w)
	}
	w.configs.Insert(reconcile.Request{NamespacedName: config})
	if w.version != version {
		w.stop() // One of the configs read a stale version, so all of them are reconciled.
	}
}

// watch waits for the first change to the Secret, an error or a timeout, and then enqueues the configs that read the Secret.
func (u *unlabelledSecrets) watch(ctx context.Context, secret client.ObjectKey, w *watchedSecret) {
	defer w.stop()
	wait := changeDelay
	if err := u.awaitChange(ctx, secret, w.version); err != nil && ctx.Err() == nil {
		ctrl.LoggerFrom(ctx).Info("Failed to watch Secret", "secret", secret, "cause", err.Error())
		wait = watchRetry
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	delete(u.watched, secret)
	for config := range w.configs {
		u.queue.AddAfter(config, wait)
	}
}

// awaitChange blocks until the Secret's resourceVersion differs from the given version. A change made before the call is also
// detected, because a watch starts with an event for the Secret's current state.
func (u *unlabelledSecrets) awaitChange(ctx context.Context, secret client.ObjectKey, version string) error {
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("SecretList"))
	changes, err := u.client.Watch(ctx, list, client.InNamespace(secret.Namespace), client.MatchingFields{metav1.ObjectNameField: secret.Name})
	if err != nil {
		return fmt.Errorf("watching Secret %s: %w", secret, err)
	}
	defer changes.Stop()
	for change := range changes.ResultChan() {
		object, err := meta.Accessor(change.Object)
		if err != nil {
			return fmt.Errorf("watching Secret %s: %w", secret, apierrors.FromObject(change.Object))
		}
		if object.GetResourceVersion() != version {
			return nil
		}
	}
	return errors.New("the API server ended the watch")
}
