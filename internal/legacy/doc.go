// Package legacy reads the state that earlier releases of this operator stored in a form that it no longer writes.
//
// The package only translates, and writes nothing. All old names and formats belong here, so that the rest of the operator handles only
// the current ones. It imports the API packages and pkg/k3s, and every other package may import it.
package legacy
