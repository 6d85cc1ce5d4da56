// Package legacy reads the annotations, labels and bootstrap data that earlier releases of this operator wrote in formats that
// have since changed. It never modifies an object.
//
// Keep all old names and formats here, so that the rest of the operator handles only the current ones. This package imports the
// API packages and pkg/k3s, and every other package may import it.
package legacy
