package controllers

import "github.com/capk3s/capk3s/controlplane/internal/workertoken"

// WorkerTokenReconciler creates, extends and revokes the tokens of workers with joinToken PerMachine. It runs beside [Reconciler]
// and shares its cluster cache.
type WorkerTokenReconciler = workertoken.Reconciler
