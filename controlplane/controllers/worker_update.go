package controllers

import "github.com/capk3s/capk3s/controlplane/internal/workerupdate"

// WorkerUpdateReconciler changes the K3s version of the workers that Cluster API has marked for an in-place update. It runs beside
// [Reconciler] and shares its cluster cache.
type WorkerUpdateReconciler = workerupdate.Reconciler

// WorkerUpdateHooks is the runtime extension through which Cluster API hands updates to [WorkerUpdateReconciler].
type WorkerUpdateHooks = workerupdate.Hooks
