package backupfile

import (
	"errors"

	"golang.org/x/sys/unix"
)

// scryptAddressSpace is the 256 MiB that scrypt allocates, plus the Go runtime's metadata for that heap.
const scryptAddressSpace = 260 << 20

// CheckPassphraseMemory returns an error if the address space limit leaves no room for scrypt. Without this check, the Go runtime would
// crash with a stack trace.
func CheckPassphraseMemory() error {
	probe, err := unix.Mmap(-1, 0, scryptAddressSpace, unix.PROT_NONE, unix.MAP_PRIVATE|unix.MAP_ANON)
	if err != nil {
		return errors.New("using a passphrase needs 256 MiB of memory, but the address space limit is too low: raise ulimit -v to 2 GB")
	}
	return unix.Munmap(probe)
}
