package access

import (
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"
	"syscall"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// WrongClockProcedure says how to renew the certificates that were issued while a clock was ahead.
const WrongClockProcedure = "https://github.com/capk3s/capk3s/blob/main/docs/up-troubleshooting.md#renew-certificates-that-are-not-yet-valid"

// ExplainAPIError adds the remedy to the error of a request with the cluster's kubeconfig, if one is known. It returns nil for nil.
func (c *Client) ExplainAPIError(err error) error {
	if advice := c.AdviceForAPIError(err); advice != "" {
		return fmt.Errorf("%w. %s", err, advice)
	}
	return err
}

// AdviceForAPIError returns the remedy for the error of a request with the cluster's kubeconfig, or "" if none is known.
func (c *Client) AdviceForAPIError(err error) string {
	invalid, isInvalid := errors.AsType[x509.CertificateInvalidError](err)
	_, isUntrusted := errors.AsType[x509.UnknownAuthorityError](err)
	switch {
	case err == nil:
		return ""
	case IsUnauthenticated(err):
		return fmt.Sprintf("If %s has expired, move it away", c.Files.KubeconfigFile())
	case isInvalid && invalid.Reason == x509.Expired && invalid.Cert != nil && time.Now().Before(invalid.Cert.NotBefore):
		return "The server's certificate is not yet valid. If this computer's clock is correct, a server's clock is or was ahead: see " + WrongClockProcedure
	case isInvalid && invalid.Reason == x509.Expired:
		return "Check the clocks of this computer and of the servers. If they are correct, restart K3s, which renews its certificate"
	case isUntrusted:
		return "Check that no other cluster, device or proxy responds at the endpoint"
	case strings.Contains(err.Error(), "proxyconnect"):
		return "This computer uses a proxy. Add the endpoint's host to NO_PROXY, or unset HTTPS_PROXY"
	case IsUnconnected(err):
		return "Check that the firewalls allow this port, and that kube-vip or your load balancer serves the endpoint"
	}
	return ""
}

// IsUnauthenticated reports whether a server has refused the kubeconfig's certificate, with a status or in the TLS handshake.
func IsUnauthenticated(err error) bool {
	alert, isNetwork := errors.AsType[*net.OpError](err)
	return apierrors.IsUnauthorized(err) || (isNetwork && alert.Op == "remote error" && strings.Contains(alert.Error(), "certificate"))
}

// IsUnconnected reports whether a request has failed without any response.
func IsUnconnected(err error) bool {
	failed, isNetwork := errors.AsType[*net.OpError](err)
	request, isRequest := errors.AsType[*url.Error](err)
	return IsRejection(err) || (isNetwork && failed.Op == "dial") || (isRequest && request.Timeout())
}

// IsRejection includes the errors for ICMP messages, with which firewalld rejects a connection.
func IsRejection(err error) bool {
	errno, _ := errors.AsType[syscall.Errno](err)
	return slices.Contains([]syscall.Errno{syscall.ECONNREFUSED, syscall.EHOSTUNREACH, syscall.ENETUNREACH, syscall.EACCES}, errno)
}
