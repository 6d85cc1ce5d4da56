// Package release builds the files of a release, in the layout of a clusterctl repository. The same source and version produce the same
// bytes on any machine.
package release
