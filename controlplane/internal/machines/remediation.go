package machines

import (
	"encoding/json"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// defaultMinHealthyPeriodSeconds is the default of spec.remediation.minHealthyPeriodSeconds. If a replacement Machine fails after
// it has been healthy for this long, its remediation does not count as a retry.
const defaultMinHealthyPeriodSeconds int32 = 3600

// Remediation records the replacement of an unhealthy Machine, in KubeadmControlPlane's format. It is stored on the control
// plane until the replacement exists, and on the replacement afterwards.
type Remediation struct {
	// Machine is the name of the unhealthy Machine.
	Machine string `json:"machine"`
	// Timestamp is when the remediation started.
	Timestamp metav1.Time `json:"timestamp"`
	// RetryCount is the number of consecutive replacements that also became unhealthy.
	RetryCount int32 `json:"retryCount"`
}

// parseRemediation decodes an annotation value. It returns nil if the value is empty or invalid.
func parseRemediation(value string) *Remediation {
	if value == "" {
		return nil
	}
	record := &Remediation{}
	if json.Unmarshal([]byte(value), record) != nil || record.Machine == "" {
		return nil
	}
	return record
}

// RemediationFor returns the remediation for which a Machine was created, or nil.
func RemediationFor(machine *clusterv1.Machine) *Remediation {
	return parseRemediation(machine.Annotations[controlplanev1.RemediationForAnnotation])
}

// PendingRemediation returns the remediation whose replacement has not been created yet, or nil.
func (g *Group) PendingRemediation() *Remediation {
	return parseRemediation(g.ControlPlane.Annotations[controlplanev1.RemediationInProgressAnnotation])
}

// LastRemediation returns the most recent remediation, or nil if there is none. It checks the annotations of the control plane
// and of all Machines.
func (g *Group) LastRemediation() *Remediation {
	last := g.PendingRemediation()
	for _, machine := range g.Machines {
		record := RemediationFor(machine)
		if record == nil {
			continue
		}
		if last == nil || record.Timestamp.After(last.Timestamp.Time) {
			last = record
		}
	}
	return last
}

// HasReplacement reports whether the replacement Machine for the given remediation exists and is not being deleted.
func (g *Group) HasReplacement(remediation *Remediation) bool {
	return len(g.Active().Filter(func(machine *clusterv1.Machine) bool {
		record := RemediationFor(machine)
		return record != nil && record.Machine == remediation.Machine && record.Timestamp.Equal(&remediation.Timestamp)
	})) > 0
}

// Unhealthy returns the Machines that a MachineHealthCheck has marked for remediation by their owner.
func (g *Group) Unhealthy() collections.Machines {
	return g.Machines.Filter(collections.IsUnhealthyAndOwnerRemediated)
}

// NextRemediation returns the Remediation to record for an unhealthy Machine, and how long to wait before remediating it. The
// wait is the remainder of spec.remediation.retryPeriodSeconds and applies only to a retry.
//
// A remediation is a retry if the Machine is itself a replacement and failed within spec.remediation.minHealthyPeriodSeconds.
// Replacing an outdated Machine is never a retry, because the next Machine will have a different spec.
func (g *Group) NextRemediation(machine *clusterv1.Machine, outdated bool, now time.Time) (Remediation, time.Duration) {
	record := Remediation{Machine: machine.Name, Timestamp: metav1.NewTime(now.UTC().Truncate(time.Second))}
	if pending := g.PendingRemediation(); pending != nil && pending.Machine != machine.Name {
		// The control plane's annotation holds only one remediation, so the new record will overwrite the pending remediation of
		// a different Machine. Copy that remediation's retry count into the new record, so that the count is not lost.
		record.RetryCount = pending.RetryCount
	}
	last := RemediationFor(machine)
	spec := g.ControlPlane.Spec.Remediation
	if last == nil || outdated {
		return record, 0
	}
	unhealthySince := ptr.Deref(conditions.GetLastTransitionTime(machine, clusterv1.MachineHealthCheckSucceededCondition), record.Timestamp)
	minHealthy := time.Duration(ptr.Deref(spec.MinHealthyPeriodSeconds, defaultMinHealthyPeriodSeconds)) * time.Second
	// A Machine that never got a Node was never healthy, regardless of its age.
	if machine.Status.NodeRef.IsDefined() && unhealthySince.Sub(last.Timestamp.Time) >= minHealthy {
		return record, 0
	}
	record.RetryCount = max(record.RetryCount, last.RetryCount+1)
	period := time.Duration(ptr.Deref(spec.RetryPeriodSeconds, 0)) * time.Second
	return record, max(0, period-now.Sub(last.Timestamp.Time))
}
