// Package podnet reads the address families and the Flannel backend of a cluster, and limits VXLAN to its hosts.
package podnet
