package token

import "sync/atomic"

// Current is the password with which a running server encrypts the bootstrap data and labels snapshots, like control.Token in K3s.
// Only a token request to that server changes it. It is safe for concurrent use.
type Current struct {
	password atomic.Pointer[string]
}

// NewCurrent returns the token of a server that started with the password.
func NewCurrent(password string) *Current {
	c := &Current{}
	c.Set(password)
	return c
}

// Password returns the password.
func (c *Current) Password() string { return *c.password.Load() }

// Set replaces the password.
func (c *Current) Set(password string) { c.password.Store(&password) }
