// Package isolation keeps one workload cluster from crashing, exhausting or stalling the operator.
//
// Anyone with root on a server, or with write access to a kubeconfig Secret, controls every byte that the operator reads from that
// cluster. Code that contacts a workload cluster must therefore read responses through [Body], call [Wait] around each request, and
// run its goroutines in [Recover].
package isolation
