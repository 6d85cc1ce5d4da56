// Package capispecs runs the end-to-end specs that Cluster API publishes for its providers, in the test environment.
// README.md says which of them.
package capispecs
