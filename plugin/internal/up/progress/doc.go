// Package progress prints the progress of "up" and "down", redacts it, and copies it to the cluster's log.
package progress
