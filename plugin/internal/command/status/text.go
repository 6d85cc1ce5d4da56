package status

import (
	"fmt"
	"io"
	"text/tabwriter"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/utils/ptr"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// Text implements [cli.TextPrinter].
func (s *status) Text(w io.Writer) error {
	warnings := s.Warnings
	if s.ProviderProblem != "" {
		fmt.Fprintf(w, "Warning: %s\n\n", s.ProviderProblem)
		warnings = warnings[1:]
	}
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	palette := output.PaletteFor(w)
	seen := output.SeenMessages{}
	fmt.Fprintf(t, "Cluster:\t%s/%s\n", s.Namespace, s.Cluster)
	fmt.Fprintf(t, "Control plane:\t%s\n", s.ControlPlane)
	fmt.Fprintf(t, "Version:\t%s\n", s.Version)
	fmt.Fprintf(t, "Servers:\t%d\n", ptr.Deref(s.Replicas.Desired, 1))
	s.workersSummaryText(t)
	if s.Hosted != nil {
		s.Hosted.summaryText(t)
	}
	if s.Etcd.Database != nil {
		s.Etcd.Database.text(t)
	}
	if s.Backup != nil {
		s.Backup.text(t, palette, s.now)
	}
	s.tokenText(t)
	if s.Paused {
		fmt.Fprint(t, "Paused:\tyes\n")
	}
	if s.Deleting {
		fmt.Fprint(t, "Being deleted:\tyes\n")
	}
	if s.RolloutStopped != "" {
		fmt.Fprintf(t, "Rollout stopped:\t%s\n", palette.Paint(output.Red, s.RolloutStopped))
	}
	s.Volumes.text(t, palette)
	for _, warning := range warnings {
		fmt.Fprintf(t, "Warning:\t%s\n", warning)
	}
	// Until the control plane is initialized, several conditions carry the same message. Print that message once, above the
	// tables.
	if c := meta.FindStatusCondition(s.Conditions, controlplanev1.InitializedCondition); c != nil && c.Status != metav1.ConditionTrue {
		for _, message := range seen.Next(c.Message) {
			fmt.Fprintf(t, "Initializing:\t%s\n", message)
		}
	}

	if s.Hosted != nil {
		s.Hosted.podsText(t, palette, s.now)
	} else {
		s.serversText(t, palette)
	}
	s.workersText(t, palette)
	s.hostsText(t, palette)
	s.secretsText(t)
	s.conditionsText(t, palette, seen)
	return t.Flush()
}

// conditionsText prints the table of conditions, without the messages that were already printed.
func (s *status) conditionsText(w io.Writer, palette output.Palette, seen output.SeenMessages) {
	fmt.Fprintln(w)
	palette.Line(w, "CONDITION", "STATUS", "REASON", "SINCE", "MESSAGE")
	// Reconciling and Stalled are last, so that each message appears with the condition from which they copy it.
	var details, summaries []metav1.Condition
	for _, c := range s.Conditions {
		if c.Type == controlplanev1.ReconcilingCondition || c.Type == controlplanev1.StalledCondition {
			summaries = append(summaries, c)
		} else {
			details = append(details, c)
		}
	}
	for _, c := range append(details, summaries...) {
		first, others := "", seen.Next(c.Message)
		if len(others) > 0 {
			first, others = others[0], others[1:]
		}
		since := duration.HumanDuration(s.now.Sub(c.LastTransitionTime.Time))
		palette.Row(w, output.Cell{Text: c.Type}, conditionCell(c), output.Cell{Text: c.Reason}, output.Cell{Text: since}, output.Cell{Text: first})
		for _, line := range others {
			palette.Line(w, "", "", "", "", line)
		}
	}
}

func (s *status) tokenText(w io.Writer) {
	if created := s.Token.CreatedAt; !created.IsZero() {
		fmt.Fprintf(w, "Token age:\t%s (created %s)\n", duration.HumanDuration(max(s.now.Sub(created.Time), 0)), output.TimeText(created))
	}
	if rotation := s.Token.Rotation; rotation.Phase != "" && rotation.Phase != controlplanev1.TokenRotationCompleted {
		text := string(rotation.Phase)
		if target.IsRunning(rotation.Phase) {
			text += fmt.Sprintf(" (step %d of %d)", target.StepOf(rotation.Phase)+1, len(target.RotationSteps))
		}
		if rotation.Message != "" {
			text += ": " + output.OneLine(rotation.Message)
		}
		fmt.Fprintf(w, "Token rotation:\t%s\n", text)
	}
	if !s.RotateTokensAfter.IsZero() {
		fmt.Fprintf(w, "Next rotation:\t%s\n", output.TimeText(s.RotateTokensAfter))
	}
}

func (s *status) serversText(w io.Writer, palette output.Palette) {
	fmt.Fprintln(w)
	palette.Line(w, "MACHINE", "NODE", "VERSION", "READY", "UP-TO-DATE", "ETCD-MEMBER", "HEALTHY")
	for _, m := range s.Servers {
		name := m.Machine
		if m.Deleting {
			name += " (being deleted)"
		}
		palette.Row(w, output.Cell{Text: name}, output.Cell{Text: m.Node}, output.Cell{Text: m.Version},
			healthCell(m.Ready), progressCell(m.UpToDate), output.Cell{Text: m.Member}, healthCell(m.MemberHealthy))
	}
}

func (s *status) secretsText(w io.Writer) {
	fmt.Fprint(w, "\nSECRET\tEXISTS\tCONTROLLER\tEXPIRES\n")
	for _, k := range s.Secrets {
		exists := output.YesNo(k.Exists)
		if k.Unknown {
			exists = "unknown"
		}
		output.Row(w, k.Secret, exists, k.controllerText(), k.expiryText(s.now))
	}
}

func (k *secretStatus) controllerText() string {
	switch {
	case !k.Exists, k.Controlled:
		return k.Controller
	case k.Controller == "":
		return "none"
	default:
		return k.Controller + " (not this control plane)"
	}
}

func (k *secretStatus) expiryText(now time.Time) string {
	switch {
	case k.Expires == nil:
		return ""
	case !k.Expires.After(now):
		return k.Expires.Format(time.DateOnly) + " (expired)"
	case k.Expires.Before(now.Add(certs.ExpiryNotice)):
		return k.Expires.Format(time.DateOnly) + " (in " + duration.HumanDuration(k.Expires.Sub(now)) + ")"
	default:
		return k.Expires.Format(time.DateOnly)
	}
}
