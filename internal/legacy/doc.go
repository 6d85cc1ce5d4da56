// Package legacy reads the state that earlier releases of this operator stored in a form that it no longer writes.
//
// It only translates, and writes nothing. All knowledge of old names and formats belongs here, so that the rest of the operator
// deals with the current ones only. It imports the API packages and pkg/k3s, and every other package may import it.
package legacy
