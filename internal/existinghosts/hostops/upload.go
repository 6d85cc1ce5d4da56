package hostops

import (
	"context"
	_ "embed" // For the script.
)

//go:embed upload.sh
var uploadFunctions string

// ImportCommand is the command with which a bootstrap gives K3s the uploaded images. It is in the spec of existing clusters.
const ImportCommand = "[ ! -e " + OwnDirectory + "/import.sh ] || sh " + OwnDirectory + "/import.sh"

// ImageFile returns the path of a build's image on a host.
func ImageFile(tag string) string { return OwnDirectory + "/images/" + tag + ".tar.gz" }

// PartialFile returns the path to which a file is uploaded, before [Shell.AcceptUpload] renames it.
func PartialFile(path string) string { return path + ".part" }

// PrepareUpload creates the directories for a file below [OwnDirectory], and reports whether that file is missing.
func (s Shell) PrepareUpload(ctx context.Context, path string) (isMissing bool, _ error) {
	reported, err := s.call(ctx, uploadFunctions, "look_for", path)
	return reported.Has("missing"), err
}

// AcceptUpload renames the [PartialFile] to path if it has the hexadecimal SHA-256 checksum. Otherwise it removes that file, and fails.
func (s Shell) AcceptUpload(ctx context.Context, path, checksum string) error {
	return s.run(ctx, uploadFunctions, "accept", path, checksum)
}

// InstallImport writes the script of [ImportCommand], and runs it if a bootstrap has already begun.
func (s Shell) InstallImport(ctx context.Context) error {
	return s.run(ctx, uploadFunctions, "install_import")
}

// HasImage reports whether K3s has a build's image, or gets it with the next bootstrap. It changes nothing.
func (s Shell) HasImage(ctx context.Context, tag string) (bool, error) {
	reported, err := s.call(ctx, uploadFunctions, "find_image", ImageFile(tag))
	return reported.Has("found"), err
}
