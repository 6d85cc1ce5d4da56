// Package livecluster reads the objects of a cluster that manages itself from its own API, and waits until they report that it is ready.
package livecluster
