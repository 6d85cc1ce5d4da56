// Package bootdata describes the files and the command that turn a machine into a K3s node. The packages cloudconfig and ignition
// encode that description as bootstrap data.
package bootdata
