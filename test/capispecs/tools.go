//go:build tools

package capispecs

// "make test-docker" builds the docker provider from this module.
import _ "sigs.k8s.io/cluster-api/test/infrastructure/docker"
