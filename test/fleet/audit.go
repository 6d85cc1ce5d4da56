package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/test/envtest"
)

// auditPolicy records the writes of the user in the managers' kubeconfig. It omits the reviews with which a manager
// authorizes the benchmark's scrapes.
const auditPolicy = `
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- level: None
  resources: [{group: authentication.k8s.io}, {group: authorization.k8s.io}]
- level: Metadata
  users: [admin]
  verbs: [create, update, patch, delete, deletecollection]
`

// auditLog is the path of a management cluster's audit log. Unlike a client's metrics, it names the resource of each write.
type auditLog string

// newAuditLog returns a log in dir, and the options with which the API server writes it.
func newAuditLog(dir string) (auditLog, []envtest.Option, error) {
	policy, log := filepath.Join(dir, "audit-policy.yaml"), filepath.Join(dir, "audit.log")
	if err := os.WriteFile(policy, []byte(auditPolicy), 0o600); err != nil {
		return "", nil, fmt.Errorf("writing the audit policy: %w", err)
	}
	return auditLog(log), []envtest.Option{
		envtest.WithAPIServerFlag("audit-policy-file", policy), envtest.WithAPIServerFlag("audit-log-path", log),
		envtest.WithAPIServerFlag("audit-log-maxsize", "100000"), // A rotation would invalidate positions.
	}, nil
}

// position returns the current end of the log.
func (a auditLog) position() (int64, error) {
	info, err := os.Stat(string(a))
	if err != nil {
		return 0, fmt.Errorf("reading the audit log: %w", err)
	}
	return info.Size(), nil
}

// writesSince counts a provider's write requests after a position, including those that failed or changed nothing. It omits those
// for the objects with the given names.
func (a auditLog) writesSince(position int64, except ...string) (writes, error) {
	file, err := os.Open(string(a))
	if err != nil {
		return nil, fmt.Errorf("reading the audit log: %w", err)
	}
	defer func() { _ = file.Close() }()
	if _, err := file.Seek(position, io.SeekStart); err != nil {
		return nil, fmt.Errorf("reading the audit log: %w", err)
	}
	counts := writes{}
	for decoder := json.NewDecoder(file); ; {
		var event struct {
			Verb, RequestURI, UserAgent string
			ObjectRef                   struct{ Resource, Subresource, Name string }
		}
		switch err := decoder.Decode(&event); {
		case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
			return counts, nil
		case err != nil:
			return nil, fmt.Errorf("decoding the audit log: %w", err)
		}
		binary, _, _ := strings.Cut(event.UserAgent, "/")
		if binary == coreProgram || binary == filepath.Base(os.Args[0]) || slices.Contains(except, event.ObjectRef.Name) {
			continue
		}
		request := event.Verb + " " + path.Join(event.ObjectRef.Resource, event.ObjectRef.Subresource)
		if strings.Contains(event.RequestURI, "dryRun=") {
			request += " (dry run)"
		}
		counts[request]++
	}
}

// writes counts requests by verb and resource, such as "patch machines/status".
type writes map[string]int

func (w writes) total() int {
	total := 0
	for _, n := range w {
		total += n
	}
	return total
}

func (w writes) String() string {
	if len(w) == 0 {
		return "none"
	}
	var parts []string
	for _, request := range slices.Sorted(maps.Keys(w)) {
		parts = append(parts, fmt.Sprintf("%d %s", w[request], request))
	}
	return strings.Join(parts, ", ")
}
