// Package ignition renders bootstrap data as an Ignition config, for Flatcar Container Linux and Fedora CoreOS. The config
// contains the machine's files and one systemd unit that runs the bootstrap script at each boot until it succeeds.
package ignition
