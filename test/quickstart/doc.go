// Package quickstart releases the operator as the release workflow does, and then acts as a new user: it runs the commands of
// the quick start with the published files and image. GitHub, the signature and kind are replaced.
//
// The test of this package also replaces containers with sandboxes, so it needs neither root nor Docker. "make test-docker"
// runs the same commands with the docker provider.
package quickstart
