// Package hosted reconciles KThreesHostedControlPlanes, whose servers are the Pods of a StatefulSet in the management cluster.
//
// Workers trust any server that has the cluster's CAs, and stop their Pods if that server's cluster is empty. The servers
// therefore get the CAs only once:
//
//  1. The controller creates the token and the CAs, records the initialization, and then creates the claim.
//  2. One server starts with the CAs mounted, which is called seeding. K3s stores them in the datastore. The controller records
//     the UID of the Namespace kube-system.
//  3. The controller replaces that Pod with one that has the UID instead of the CAs.
//  4. When the new Pod is ready, the data has survived a restart, and the control plane is initialized.
//
// From then on, the Pods themselves refuse an empty datastore, so that the guard holds while the operator is down.
//
// A reconcile reads (facts.go, credentials.go, encryption.go, config.go), plans with pure functions (initialization.go, plan.go),
// writes the objects in services.go, objects.go and statefulset.go (act.go), and reports (status.go).
package hosted
