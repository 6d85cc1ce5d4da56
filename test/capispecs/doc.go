// Package capispecs runs the end-to-end specs that Cluster API publishes for its providers, in the test environment.
// test/tested-behaviours.md says which of them.
package capispecs
