package stall

import (
	"slices"
	"time"
)

const (
	// Interval is the time without progress after which the hosts and the API are examined, and the time between examinations.
	Interval = 30 * time.Second

	// ReportAfter is the time without progress after which the findings are printed.
	ReportAfter = 2 * time.Minute

	// confirmation is how long a final finding must last after it was reported. It must also be in minSightings examinations in a row.
	confirmation = time.Minute
	minSightings = 3

	// maxVariants limits how often a finding is printed with a different text, and maxPrinted limits all findings of a stage.
	maxVariants = 5
	maxPrinted  = 100
)

// Tracker follows the reports of one stage. The zero value is ready for use.
type Tracker struct {
	// printed has the gists of each finding's texts.
	printed map[key][]string
	count   int

	suspects map[key]suspect

	// totals has the last total of each subject.
	totals map[string]string
}

type key struct{ subject, id string }

// suspect is a final finding that every examination has had since its first.
type suspect struct {
	sightings, firstAttempts int

	// reported is zero while the command makes progress.
	reported time.Time
}

// Active returns the activities without the totals that have not changed.
func (t *Tracker) Active(activities []Activity) []Activity {
	if t.totals == nil {
		t.totals = map[string]string{}
	}
	return slices.DeleteFunc(slices.Clone(activities), func(a Activity) bool {
		if !a.IsTotal {
			return false
		}
		previous := t.totals[a.Subject]
		t.totals[a.Subject] = a.Text
		return previous == "" || previous == a.Text
	})
}

// Observe takes the findings of an examination. It returns those to print, and the one that stops the command, or nil.
func (t *Tracker) Observe(findings []Finding, now, lastProgress time.Time) (fresh []Finding, stop *Finding) {
	isStalled := now.Sub(lastProgress) >= ReportAfter
	suspects := map[key]suspect{}
	for _, f := range findings {
		if isStalled && t.isNew(f) {
			fresh = append(fresh, f)
		}
		if !f.Final {
			continue
		}
		k := key{f.Subject, f.ID}
		s, isKnown := t.suspects[k]
		if !isKnown || f.Attempts < s.firstAttempts {
			s = suspect{firstAttempts: f.Attempts}
		}
		s.sightings++
		switch {
		case !isStalled:
			s.reported = time.Time{}
		case s.reported.Before(lastProgress) || s.reported.IsZero():
			s.reported = now
		}
		suspects[k] = s
		hasLasted := isStalled && s.sightings >= minSightings && now.Sub(s.reported) >= confirmation
		isCurrent := f.Attempts == 0 || f.Attempts > s.firstAttempts
		if hasLasted && isCurrent && stop == nil {
			stop = &f
		}
	}
	t.suspects = suspects
	return fresh, stop
}

// isNew records a finding's text. Counters do not change it, and neither does the state of a service that is restarted in a loop.
func (t *Tracker) isNew(f Finding) bool {
	k, gist := key{f.Subject, f.ID}, Gist(f.Quote+f.Remedy)
	if f.Quote == "" {
		gist += Gist(f.State)
	}
	if variants := t.printed[k]; slices.Contains(variants, gist) || len(variants) >= maxVariants || t.count >= maxPrinted {
		return false
	}
	if t.printed == nil {
		t.printed = map[key][]string{}
	}
	t.printed[k] = append(t.printed[k], gist)
	t.count++
	return true
}
