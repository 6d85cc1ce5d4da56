// Package legacy reads the annotations, labels, bootstrap data, Secret values and passphrases that earlier releases wrote or accepted
// in formats that have since changed. It never modifies an object.
//
// Keep all old names and formats here, so that the rest of the operator handles only the current ones. This package imports the
// API packages and pkg/k3s, and every other package may import it.
package legacy
