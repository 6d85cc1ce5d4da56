package controllers

import (
	"context"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/cache/cachetrim"
)

// poolCheckLifetime is how long a MachinePool's bootstrap data counts as current while no input changes. It is limited because a CA
// can expire without a change to its Secret.
const poolCheckLifetime = time.Hour

// poolCheck records the inputs for which a MachinePool's bootstrap data was last found to be current.
type poolCheck struct {
	objects poolObjects

	// secrets maps the name of each input Secret to its resourceVersion.
	secrets map[string]string

	expiry time.Time
}

// poolObjects holds the inputs of [poolDigest], other than the input Secrets. The KThreesConfig and the bootstrap data Secret are
// represented by their resourceVersions.
type poolObjects struct {
	config, dataSecret               string
	cluster, version, infrastructure string
	endpoint                         clusterv1.APIEndpoint
}

func poolObjectsOf(s *scope) poolObjects {
	return poolObjects{
		config: s.config.ResourceVersion, dataSecret: s.secret.ResourceVersion,
		cluster: s.cluster.Name, version: s.owner.version, infrastructure: s.owner.infrastructure, endpoint: s.cluster.Spec.ControlPlaneEndpoint,
	}
}

// rememberPool records that the MachinePool's bootstrap data is current for the inputs that this reconcile read.
func (r *Reconciler) rememberPool(s *scope) {
	r.poolChecks.Store(client.ObjectKeyFromObject(s.config),
		poolCheck{objects: poolObjectsOf(s), secrets: s.inputVersions, expiry: time.Now().Add(poolCheckLifetime)})
}

// poolIsUnchanged reports whether a MachinePool's bootstrap data was found to be current, and no input has changed since. This saves
// reading the content of its Secrets in every resync. It is false if the cache has the content, because rendering is then cheap.
func (r *Reconciler) poolIsUnchanged(ctx context.Context, s *scope) bool {
	stored, found := r.poolChecks.Load(client.ObjectKeyFromObject(s.config))
	if !found || s.owner.kind != machinePoolKind || s.secret == nil || !cachetrim.ContentOmitted(s.secret) {
		return false
	}
	check := stored.(poolCheck)
	if check.objects != poolObjectsOf(s) || time.Now().After(check.expiry) {
		return false
	}
	for name, version := range check.secrets {
		// Rendering reports the error, if it persists.
		if secret, err := r.readReferencedSecret(ctx, r.Client, s.config, name); err != nil || secret.ResourceVersion != version {
			return false
		}
	}
	return true
}
