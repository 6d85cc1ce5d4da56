package backupfile

import (
	"errors"

	"golang.org/x/sys/unix"
)

// scryptAddressSpace is the 256 MiB of scrypt, and the metadata of that much heap.
const scryptAddressSpace = 260 << 20

// CheckPassphraseMemory returns an error if a limit on the address space leaves no room for scrypt. The Go runtime would end the
// program with a stack trace.
func CheckPassphraseMemory() error {
	probe, err := unix.Mmap(-1, 0, scryptAddressSpace, unix.PROT_NONE, unix.MAP_PRIVATE|unix.MAP_ANON)
	if err != nil {
		return errors.New("a passphrase needs 256 MiB of memory, which the address space limit does not leave: raise ulimit -v to 2 GB")
	}
	return unix.Munmap(probe)
}
