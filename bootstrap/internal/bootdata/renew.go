package bootdata

import (
	_ "embed"

	"github.com/capk3s/capk3s/internal/spec/renewal"
)

//go:embed renew.sh
var renewSource []byte

var renewScript = compact(renewSource)

// renewFiles returns a systemd timer that restarts K3s before its certificates expire. The timer starts and stops with K3s.
func (m Machine) renewFiles() []File {
	k3sUnit := "k3s.service"
	if m.Role == Worker {
		k3sUnit = "k3s-agent.service"
	}
	timer := "[Unit]\nPartOf=" + k3sUnit + "\n[Timer]\nOnCalendar=hourly\nRandomizedDelaySec=1h\n"
	service := "[Unit]\nConditionPathExists=!" + renewal.DisablingFile + "\n" +
		"[Service]\nExecStart=/bin/sh " + renewal.ScriptPath + " " + m.Config.DataDir() + " " + k3sUnit + "\n"
	return []File{
		{Path: renewal.TimerPath, Content: []byte(timer)},
		{Path: renewal.ServicePath, Content: []byte(service)},
		{Path: renewal.ScriptPath, Content: renewScript},
	}
}
