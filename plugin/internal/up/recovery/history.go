package recovery

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// history is what the cluster's directory says about its recoveries.
type history struct {
	// attempts has the unfinished backups since the last complete one, newest first.
	attempts []*files.Blueprint

	// established is the last complete backup, or nil.
	established *files.Blueprint
}

// all returns the backups, newest first.
func (h history) all() []*files.Blueprint {
	if h.established == nil {
		return h.attempts
	}
	return append(slices.Clone(h.attempts), h.established)
}

// readHistory begins with the newest backup, which may be nil. It skips a file that it cannot read.
func (r *Recovery) readHistory(ctx context.Context, newest *files.Blueprint) (h history, _ error) {
	own, _, err := r.Files.ListBackups()
	if err != nil || newest == nil {
		return h, err
	}
	older := own[slices.Index(own, newest.File)+1:]
	for b := newest; ; older = older[1:] {
		switch {
		case b == nil:
		case b.Snapshot() == "":
			h.established = b
			return h, nil
		default:
			h.attempts = append(h.attempts, b)
		}
		if len(older) == 0 {
			return h, ctx.Err()
		}
		b, _ = r.ReadBackup(ctx, older[0])
	}
}

// addTo sets the fields of a state that come from the files.
func (h history) addTo(s *State) error {
	s.Attempts = nil
	for _, b := range h.attempts {
		a, err := attemptOf(b)
		if err != nil {
			return err
		}
		s.Attempts = append(s.Attempts, a)
	}
	s.Established = nil
	if h.established != nil {
		for _, machine := range h.established.SSHMachines {
			s.Established = append(s.Established, machine.Spec.ProviderID)
		}
	}
	return nil
}

func attemptOf(b *files.Blueprint) (Attempt, error) {
	first := b.FirstMachine()
	a := Attempt{First: first.Spec.ProviderID, FirstHost: first.Spec.Host, ErasesAtOnce: !metav1.HasAnnotation(first.ObjectMeta, files.SourceAnnotation)}
	for _, object := range b.Hosts {
		a.Hosts = append(a.Hosts, object.Name)
		if recorded := claim.Of(object); recorded.Phase == claim.Released {
			a.Released = append(a.Released, recorded.ID)
			a.RefusesVolumes = a.RefusesVolumes || recorded.Volumes == ""
		}
	}
	a.Workers = b.WorkerClaims()
	var err error
	a.Phase, err = readPhase(b.File)
	return a, err
}

// identitiesIn returns the hosts of backups. An earlier backup in the list decides.
func identitiesIn(backups ...*files.Blueprint) (known []Identity) {
	for _, b := range backups {
		for _, object := range b.Hosts {
			identity := Identity{Name: object.Name, Address: object.Spec.Address, Claims: []string{claim.Of(object).ID}}
			for _, machine := range b.SSHMachines {
				if machine.Spec.Host == object.Name {
					identity.Claims = append(identity.Claims, machine.Spec.ProviderID)
				}
			}
			known = append(known, identity)
		}
	}
	return known
}
