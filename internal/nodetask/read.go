package nodetask

import (
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"path"
	"strconv"
	"strings"
	"unicode"

	"github.com/capk3s/capk3s/internal/hostreport"
)

// maxRead limits the total size of the files of one Read.
const maxRead = 1 << 20

var errDamaged = errors.New("the host's response is incomplete")

func readRequest(paths []string) (request, error) {
	if len(paths) == 0 {
		return request{}, errors.New("no files to read were given")
	}
	for _, file := range paths {
		if !path.IsAbs(file) || strings.ContainsFunc(file, unicode.IsControl) {
			return request{}, fmt.Errorf("%q must be an absolute path without control characters", file)
		}
	}
	r, err := newRequest("", "read_files", append([]string{strconv.Itoa(maxRead)}, paths...)...)
	// Each file adds the beginning and the end of a line, and the padding of base64.
	r.maxPayload = base64.StdEncoding.EncodedLen(maxRead) + len(hostreport.Prefix+"file =====\n")*len(paths)
	return r, err
}

// files decodes the response to readRequest(paths).
func (r response) files(paths []string) (map[string][]byte, error) {
	checksum := sha256.Sum256([]byte(strings.Join(r.payload, "\n") + "\n"))
	if len(r.payload) != len(paths) || fmt.Sprintf("%x", checksum) != r.Message {
		return nil, errDamaged
	}
	files := map[string][]byte{}
	for i, line := range r.payload {
		if encoded, exists := strings.CutPrefix(line, "="); exists {
			content, err := base64.StdEncoding.DecodeString(encoded)
			if err != nil {
				return nil, errDamaged
			}
			files[paths[i]] = content
		}
	}
	return files, nil
}
