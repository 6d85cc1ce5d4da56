// Package clusterspec turns the user's manifest, or the flavor existing-hosts, into the objects of a new cluster. For a cluster that
// exists, it reports how the manifest differs.
package clusterspec
