package inplace

import (
	"reflect"
	"slices"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Settings holds the parts of a KThreesConfigSpec that an update can change.
type Settings struct {
	ServerConfig bootstrapv1.ServerConfig `json:"serverConfig,omitzero"`
	AgentConfig  bootstrapv1.AgentConfig  `json:"agentConfig,omitzero"`

	// Files lists the entries of the new spec.files in order. It is nil if they do not change.
	Files *[]File `json:"files,omitempty"`

	// SnapshotDefaults is the server's new folder and retention in the bucket. It is nil if they do not change.
	SnapshotDefaults *k3s.SnapshotDefaults `json:"snapshotDefaults,omitempty"`
}

// File is an entry of spec.files. An unchanged entry has only its path, because the size of a record is limited.
type File struct {
	Path    string            `json:"path"`
	Changed *bootstrapv1.File `json:"changed,omitempty"`
}

// SetFiles records the change from a server's files to the desired ones.
func (s *Settings) SetFiles(current, desired []bootstrapv1.File) {
	files := make([]File, len(desired))
	for i, file := range desired {
		files[i].Path = file.Path
		if !slices.ContainsFunc(current, func(other bootstrapv1.File) bool { return reflect.DeepEqual(file, other) }) {
			files[i].Changed = &file
		}
	}
	s.Files = &files
}

// Apply returns a shallow copy of a spec with these settings.
func (s *Settings) Apply(spec *bootstrapv1.KThreesConfigSpec) *bootstrapv1.KThreesConfigSpec {
	applied := *spec
	applied.ServerConfig = s.ServerConfig
	applied.AgentConfig = s.AgentConfig
	if s.Files == nil {
		return &applied
	}
	applied.Files = nil
	remaining := slices.Clone(spec.Files)
	for _, file := range *s.Files {
		// Entries that append can share a path, so each is used once.
		i := slices.IndexFunc(remaining, func(other bootstrapv1.File) bool { return other.Path == file.Path })
		switch {
		case file.Changed != nil:
			applied.Files = append(applied.Files, *file.Changed)
		case i >= 0:
			applied.Files = append(applied.Files, remaining[i])
			remaining = slices.Delete(remaining, i, i+1)
		}
	}
	return &applied
}
