package credentials

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// Report computes the conditions that describe a [Result].
type Report struct {
	Result

	Cluster *clusterv1.Cluster
	Record  *initialization.Record
	Now     time.Time

	// EmbeddedEtcd is true if the servers run etcd.
	EmbeddedEtcd bool

	// EndpointErr is set if the API server certificates are not valid for the address of the control plane endpoint.
	EndpointErr *refusal.Error

	// UploadErr is the error of the last attempt to upload new CAs to K3s. It is set only until the next attempt is due.
	UploadErr *refusal.Error

	// Rotation is the status of the token rotation.
	Rotation controlplanev1.TokenRotationStatus

	// WithPreviousCAs lists the Machines that still use the old CAs during a CA rotation, such as "Machines a, b". It is empty if
	// there are none.
	WithPreviousCAs string

	// ServesPreviousCAs is true if the server at the endpoint was seen to use the old CAs.
	ServesPreviousCAs bool

	// UnconfirmedCAs names a server whose CAs could not be read at the end of a rotation, and the cause. It is nil if there is none.
	UnconfirmedCAs error

	// MachineExpiry is the warning about Machines whose certificates expire soon, or empty.
	MachineExpiry string
}

// Conditions returns the TokenAvailable, CertificatesAvailable and CertificatesIsolated conditions.
func (r *Report) Conditions() []metav1.Condition {
	return []metav1.Condition{r.TokenCondition(), r.CertificatesCondition(), r.IsolationCondition()}
}

// Warns reports whether one of [Report.Conditions] deserves a warning event. Some do although they are true, such as the one for
// certificates that expire soon, which is otherwise easy to miss.
func Warns(c metav1.Condition) bool {
	failed := c.Status == metav1.ConditionFalse && c.Reason != controlplanev1.WaitingForSuppliedSecretReason
	return failed || c.Reason == controlplanev1.CertificatesExpireSoonReason ||
		c.Reason == controlplanev1.MachineCertificatesExpireSoonReason || c.Reason == controlplanev1.TokenRotationRefusedReason
}

// TokenCondition returns the TokenAvailable condition. It stays true during a token rotation, and reports the progress.
func (r *Report) TokenCondition() metav1.Condition {
	if r.TokenErr != nil && !r.Rotating() {
		return availability(controlplanev1.TokenAvailableCondition, r.TokenErr)
	}
	c := availability(controlplanev1.TokenAvailableCondition, nil)
	switch r.Rotation.Phase {
	case "", controlplanev1.TokenRotationCompleted, controlplanev1.TokenRotationCanceled:
	case controlplanev1.TokenRotationRefused:
		c.Reason, c.Message = controlplanev1.TokenRotationRefusedReason, r.Rotation.Message
	default:
		c.Reason = controlplanev1.TokenRotatingReason
		c.Message = strings.TrimSuffix(fmt.Sprintf("The token rotation is in phase %s. %s", r.Rotation.Phase, r.Rotation.Message), ". ")
	}
	return c
}

// CertificatesCondition returns the CertificatesAvailable condition. It also reports a kubeconfig that the user must correct,
// the progress of a rotation, and certificates that expire soon.
func (r *Report) CertificatesCondition() metav1.Condition {
	err := r.CertificatesErr
	if refused := cmp.Or(refusal.In(r.KubeconfigErr), r.EndpointErr); err == nil && refused != nil {
		err = refused
	}
	c := availability(controlplanev1.CertificatesAvailableCondition, err)
	if err != nil {
		return c
	}
	if progress := r.rotationProgress(); progress != "" {
		c.Reason, c.Message = controlplanev1.CertificatesRotatingReason, progress
	} else if expiring := r.expiring(); len(expiring) > 0 {
		c.Reason, c.Message = controlplanev1.CertificatesExpireSoonReason, text.Bullets(expiring)
	} else if r.MachineExpiry != "" {
		c.Reason, c.Message = controlplanev1.MachineCertificatesExpireSoonReason, r.MachineExpiry
	} else if r.Certificates != nil && lostRoot(r.Certificates, r.Record) != "" {
		c.Message = fmt.Sprintf("Secret %s with the root CA is missing, and the servers have no copy of its key. "+
			"The CAs cannot be rotated until you restore the Secret from a backup", certs.Root.SecretName(r.Cluster.Name))
	}
	return c
}

// availability converts an error to a condition. The status is True if err is nil, False if it is a [*refusal.Error], and Unknown
// otherwise.
func availability(conditionType string, err error) metav1.Condition {
	c := metav1.Condition{Type: conditionType, Status: metav1.ConditionTrue, Reason: clusterv1.AvailableReason}
	if refused := refusal.In(err); refused != nil {
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, refused.Reason, refused.Message
	} else if err != nil {
		c.Status, c.Reason, c.Message = metav1.ConditionUnknown, clusterv1.InternalErrorReason, "Failed to read or write the cluster's Secrets: "+text.APIError(err)
	}
	return c
}

// rotationProgress describes the current step of a CA rotation, or returns "" if none is in progress.
func (r *Report) rotationProgress() string {
	switch pending := r.Certificates != nil && r.Certificates.Rotates(r.Record.Certificates); {
	case pending && r.UploadErr != nil:
		return r.UploadErr.Message
	case pending:
		return "Uploading the new CAs to K3s"
	case r.WithPreviousCAs != "":
		return "Rolling out the servers that use the previous CAs: " + r.WithPreviousCAs
	case len(r.Record.FormerCAs) > 0 && r.ServesPreviousCAs:
		return "A server behind the endpoint still uses the previous CAs. Restart K3s on that server to load the new ones"
	case len(r.Record.FormerCAs) > 0 && r.UnconfirmedCAs != nil:
		return "Waiting for each server to confirm that it uses the new CAs: " + r.UnconfirmedCAs.Error()
	case len(r.Record.FormerCAs) > 0:
		return "Waiting for a reachable server to confirm that it uses the new CAs"
	}
	return ""
}

// expiring returns a message for each Secret whose certificate will expire within [certs.ExpiryNotice].
func (r *Report) expiring() []string {
	var messages []string
	add := func(secret string, expiry time.Time) {
		messages = append(messages, fmt.Sprintf("Secret %s: a certificate expires on %s", secret, expiry.UTC().Format(time.DateOnly)))
	}
	soon := r.Now.Add(certs.ExpiryNotice)
	if r.Certificates != nil {
		for purpose, expiry := range r.Certificates.Expiring(soon) {
			add(purpose.SecretName(r.Cluster.Name), expiry)
		}
	}
	if !r.KubeconfigExpiry.IsZero() && r.KubeconfigExpiry.Before(soon) {
		add(certs.KubeconfigSecretName(r.Cluster.Name), r.KubeconfigExpiry)
	}
	slices.Sort(messages)
	return messages
}

// IsolationCondition returns the CertificatesIsolated condition, which warns about CAs that accept each other's client
// certificates. It blocks nothing.
func (r *Report) IsolationCondition() metav1.Condition {
	c := metav1.Condition{Type: controlplanev1.CertificatesIsolatedCondition}
	if r.Certificates == nil {
		c.Status, c.Reason = metav1.ConditionUnknown, clusterv1.NotAvailableReason
		c.Message = fmt.Sprintf("Waiting for the %s condition to become true", controlplanev1.CertificatesAvailableCondition)
		return c
	}
	shared := r.Certificates.SharedTrust()
	if len(shared) == 0 {
		c.Status, c.Reason = metav1.ConditionTrue, controlplanev1.CertificatesIsolatedReason
		return c
	}
	names := make([]string, len(shared))
	exposure := ""
	for i, purpose := range shared {
		names[i] = purpose.SecretName(r.Cluster.Name)
		protectsEtcd := purpose == certs.EtcdCA || purpose == certs.EtcdPeerCA
		if r.EmbeddedEtcd && protectsEtcd {
			exposure = " A worker that can reach port 2379 or 2380 of a server may be able to read and write all data in etcd. " +
				"Allow traffic on these ports only between servers."
		}
	}
	c.Status, c.Reason = metav1.ConditionFalse, controlplanev1.CertificatesShareRootReason
	c.Message = fmt.Sprintf("The CAs in Secrets %s are not isolated: they accept certificates issued by other CAs of this cluster.%s %s",
		strings.Join(names, ", "), exposure, r.separationAdvice())
	return c
}

func (r *Report) separationAdvice() string {
	rotate := fmt.Sprintf("run clusterctl k3s certificates rotate %s -n %s, which replaces the servers", r.Cluster.Name, r.Cluster.Namespace)
	switch limit := r.Certificates.ReplaceWorkersBefore(); {
	case r.Certificates.Rotates(r.Record.Certificates) || len(r.Record.FormerCAs) > 0:
		return "Waiting for the CA rotation to finish"
	case !r.Certificates.RotationSeparates():
		return "To isolate the CAs from each other, follow https://github.com/capk3s/capk3s/blob/main/docs/certificates.md#separate-cas-that-share-a-root"
	case !limit.IsZero():
		return fmt.Sprintf("A CA rotation cannot give the client CA its own root yet, because the servers may trust the certificates "+
			"of old workers only through the shared root CA. First replace the workers that were created before %s. Then %s", text.Time(limit), rotate)
	}
	return "To isolate the CAs from each other, " + rotate
}
