package setup

import (
	"fmt"
	"strconv"

	"k8s.io/component-base/logs"
	logsv1 "k8s.io/component-base/logs/api/v1"
	"k8s.io/klog/v2"
)

const (
	// maxVerbosity is the highest allowed log level. Above it, client-go logs request and response bodies, which contain tokens and keys.
	maxVerbosity = 7

	// verbosityPath is the path of the diagnostics endpoint that changes the log level.
	verbosityPath = "/debug/flags/v"
)

var verbosityWarning = fmt.Sprintf("Lowered the log level to %[1]d, because higher levels write tokens and private keys into the log. "+
	"Set --v and the levels in --vmodule to %[1]d or lower", maxVerbosity)

// capVerbosity lowers --v and the levels in --vmodule to [maxVerbosity]. It returns true if it lowered any level.
func capVerbosity(o *logs.Options) bool {
	levels := []*logsv1.VerbosityLevel{&o.Verbosity}
	for i := range o.VModule {
		levels = append(levels, &o.VModule[i].Verbosity)
	}
	capped := false
	for _, level := range levels {
		if *level > maxVerbosity {
			*level, capped = maxVerbosity, true
		}
	}
	return capped
}

// setVerbosity changes the log level of the running operator, to at most [maxVerbosity]. It returns the text of the response.
func setVerbosity(value string) (string, error) {
	var level logsv1.VerbosityLevel
	if err := logsv1.VerbosityLevelPflag(&level).Set(value); err != nil {
		return "", fmt.Errorf("reading the log level: %w", err)
	}
	response, err := logs.GlogSetter(strconv.Itoa(int(min(level, maxVerbosity))))
	if err == nil && level > maxVerbosity {
		klog.Warning(verbosityWarning)
		response += "\n" + verbosityWarning
	}
	return response, err
}
