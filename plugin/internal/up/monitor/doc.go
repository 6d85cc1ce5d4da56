// Package monitor examines the hosts and the API while a [Stage] makes no progress, and stops it if waiting cannot help. Package stall
// judges the evidence.
package monitor
