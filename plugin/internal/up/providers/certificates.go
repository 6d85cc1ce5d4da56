package providers

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
)

// clockSkew is how far the clock of cert-manager's host may be ahead of the API server's. cert-manager does not backdate a certificate.
const clockSkew = 5 * time.Minute

var certificateListKind = schema.GroupVersionKind{Group: "cert-manager.io", Version: "v1", Kind: "CertificateList"}

// certificate is the Certificate of a provider's webhook.
type certificate struct {
	key       client.ObjectKey
	notBefore time.Time
}

// findEarlyCertificate returns a provider's Certificate that is not yet valid, or nil. cert-manager reports it as ready, and does not renew it.
func (in Installer) findEarlyCertificate(ctx context.Context) (*certificate, error) {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(certificateListKind)
	if err := in.Client.List(ctx, list, client.HasLabels{clusterv1.ProviderNameLabel}); err != nil {
		return nil, livecluster.IgnoreAbsent(err)
	}
	for i := range list.Items {
		value, _, _ := unstructured.NestedString(list.Items[i].Object, "status", "notBefore")
		notBefore, _ := time.Parse(time.RFC3339, value) // It is zero until the certificate is issued.
		if notBefore.After(in.Client.Now().Add(clockSkew)) {
			return &certificate{key: client.ObjectKeyFromObject(&list.Items[i]), notBefore: notBefore}, nil
		}
	}
	return nil, nil
}

func (c *certificate) notYetValid() error {
	const format = "the Certificate %s is not yet valid: it begins at %s, so its provider's webhook fails. A server's clock was ahead, or is behind. See %s"
	return fmt.Errorf(format, c.key, text.Time(c.notBefore), access.WrongClockProcedure)
}

func (in Installer) warnOfEarlyCertificate(ctx context.Context) {
	switch early, err := in.findEarlyCertificate(ctx); {
	case err != nil:
		in.Progress.Warn("the providers' certificates could not be checked: %v", err)
	case early != nil:
		in.Progress.Warn("%v", early.notYetValid())
	}
}
