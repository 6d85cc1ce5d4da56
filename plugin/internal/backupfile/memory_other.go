//go:build !linux

package backupfile

// CheckPassphraseMemory returns nil. Only Linux enforces a limit on the address space.
func CheckPassphraseMemory() error { return nil }
