// Package passwd reads and writes the file that Basic authentication is checked
// against: lines of `password,user,user,group`.
package passwd

import (
	"bytes"
	"crypto/subtle"
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
)

// The users of the file, and the groups they are in.
const (
	UserServer  = "server"
	UserNode    = "node"
	GroupServer = "k3s:server"
	GroupAgent  = "k3s:agent"
)

// File is a password file in memory. It doesn't notice later changes on disk,
// and K3s doesn't either.
type File struct {
	passwords map[string]string
	changed   bool
}

// Read reads a password file; one that isn't there is empty.
func Read(path string) (*File, error) {
	file := &File{passwords: map[string]string{}}
	raw, err := os.ReadFile(path)
	if os.IsNotExist(err) {
		return file, nil
	}
	if err != nil {
		return nil, err
	}
	reader := csv.NewReader(bytes.NewReader(raw))
	reader.FieldsPerRecord = -1
	records, err := reader.ReadAll()
	if err != nil {
		return nil, fmt.Errorf("password file %s: %w", path, err)
	}
	for _, record := range records {
		if len(record) < 3 {
			return nil, fmt.Errorf("password file '%s' must have at least 3 columns (password, user name, user uid), found %d", path, len(record))
		}
		file.passwords[record[1]] = record[0]
	}
	return file, nil
}

// Password returns a user's password; empty if there is no such user.
func (f *File) Password(user string) string { return f.passwords[user] }

// Set changes a user's password, in memory.
func (f *File) Set(user, password string) {
	f.changed = f.changed || f.passwords[user] != password
	f.passwords[user] = password
}

// Write saves the file if Set has changed a password. The rows are in random order, because K3s' pkg/passwd/passwd.go iterates
// over a map. Two servers with the same passwords can therefore have different files.
func (f *File) Write(path string) error {
	if !f.changed {
		return nil
	}
	records := [][]string{
		{f.passwords[UserNode], UserNode, UserNode, GroupAgent},
		{f.passwords[UserServer], UserServer, UserServer, GroupServer},
	}
	rand.Shuffle(len(records), func(i, j int) { records[i], records[j] = records[j], records[i] })
	var content bytes.Buffer
	if err := csv.NewWriter(&content).WriteAll(records); err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	if err := os.WriteFile(path+".tmp", content.Bytes(), 0o600); err != nil {
		return err
	}
	return os.Rename(path+".tmp", path)
}

// Authenticate returns the group of a user who knows the password.
func (f *File) Authenticate(user, password string) (group string, ok bool) {
	want := f.passwords[user]
	if want == "" || subtle.ConstantTimeCompare([]byte(want), []byte(password)) != 1 {
		return "", false
	}
	if user == UserServer {
		return GroupServer, true
	}
	return GroupAgent, true
}
