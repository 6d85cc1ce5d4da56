package up

import (
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"
	"syscall"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// explainAPIError adds the remedy to the error of a request with the cluster's kubeconfig, if one is known. It returns nil for nil.
func (c *accessClient) explainAPIError(err error) error {
	if advice := c.adviceForAPIError(err); advice != "" {
		return fmt.Errorf("%w. %s", err, advice)
	}
	return err
}

func (c *accessClient) adviceForAPIError(err error) string {
	invalid, isInvalid := errors.AsType[x509.CertificateInvalidError](err)
	switch {
	case err == nil:
		return ""
	case isUnauthenticated(err):
		return fmt.Sprintf("If %s has expired, move it away", c.files.kubeconfigFile())
	case isInvalid && invalid.Reason == x509.Expired:
		return "Check the clocks of this computer and of the servers. If they are correct, restart K3s, which renews its certificate"
	case errors.As(err, new(x509.UnknownAuthorityError)):
		return "Check that no other cluster, device or proxy responds at the endpoint"
	case strings.Contains(err.Error(), "proxyconnect"):
		return "This computer uses a proxy. Add the endpoint's host to NO_PROXY, or unset HTTPS_PROXY"
	case isUnconnected(err):
		return "Check that the firewalls allow this port, and that kube-vip or your load balancer serves the endpoint"
	}
	return ""
}

// isUnauthenticated reports whether a server has refused the kubeconfig's certificate, with a status or in the TLS handshake.
func isUnauthenticated(err error) bool {
	alert, isNetwork := errors.AsType[*net.OpError](err)
	return apierrors.IsUnauthorized(err) || (isNetwork && alert.Op == "remote error" && strings.Contains(alert.Error(), "certificate"))
}

// isUnconnected reports whether a request has failed without any response.
func isUnconnected(err error) bool {
	failed, isNetwork := errors.AsType[*net.OpError](err)
	request, isRequest := errors.AsType[*url.Error](err)
	return isRejection(err) || (isNetwork && failed.Op == "dial") || (isRequest && request.Timeout())
}

// isRejection includes the errors for ICMP messages, with which firewalld rejects a connection.
func isRejection(err error) bool {
	errno, _ := errors.AsType[syscall.Errno](err)
	return slices.Contains([]syscall.Errno{syscall.ECONNREFUSED, syscall.EHOSTUNREACH, syscall.ENETUNREACH, syscall.EACCES}, errno)
}
