// Package cloudconfig renders bootstrap data as a cloud-init cloud-config. It generates only write_files, for the machine's files,
// and runcmd, which starts the bootstrap script. All other keys come from cloudConfig.additionalConfig.
package cloudconfig
