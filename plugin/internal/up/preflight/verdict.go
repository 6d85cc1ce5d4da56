package preflight

import (
	"errors"
	"fmt"
	"slices"

	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// verdict is a problem that a check has found before any change.
type verdict struct {
	// host is empty for a problem of the whole cluster.
	host, text string

	// isCertain is true if the command cannot succeed. Otherwise the verdict is a warning.
	isCertain bool
}

func refuse(host, format string, args ...any) verdict {
	return verdict{host: host, text: fmt.Sprintf(format, args...), isCertain: true}
}

func doubt(host, format string, args ...any) verdict {
	return verdict{host: host, text: fmt.Sprintf(format, args...)}
}

// unlessPrepared turns a refusal into a warning if the spec has commands or files that could correct the problem.
func (v verdict) unlessPrepared(mayBePrepared bool) verdict {
	if v.isCertain && mayBePrepared {
		return doubt(v.host, "unless the spec's commands or files correct this, the command will not finish: %s", v.text)
	}
	return v
}

func hasRefusal(verdicts []verdict) bool {
	return slices.ContainsFunc(verdicts, func(v verdict) bool { return v.isCertain })
}

// announce prints the warnings, and returns an error with the refusals.
func announce(p *progress.Printer, verdicts []verdict) (err error) {
	for _, v := range verdicts {
		text := v.text
		if v.host != "" {
			text = "host " + v.host + ": " + text
		}
		if v.isCertain {
			err = errors.Join(err, errors.New(text))
		} else {
			p.Warn("%s", text)
		}
	}
	return err
}

// Unchanged says that an error came before the first change. It returns nil for nil.
func Unchanged(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("nothing was changed: %w", err)
}
