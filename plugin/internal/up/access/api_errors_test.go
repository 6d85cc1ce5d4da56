package access

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/url"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

func TestAdviceForAPIError_BlamesTheKubeconfigOnlyIfItIsRefused(t *testing.T) {
	t.Parallel()
	request := func(err error) error {
		return fmt.Errorf("failed to get server groups: %w", &url.Error{Op: "Get", Err: err})
	}
	for _, tc := range []struct {
		err  error
		want string
	}{
		{apierrors.NewUnauthorized("Unauthorized"), "move it away"},
		{request(&net.OpError{Op: "remote error", Err: errors.New("tls: expired certificate")}), "move it away"},
		{request(&net.OpError{Op: "dial", Err: syscall.EHOSTUNREACH}), "firewalls allow this port, and that kube-vip or your load balancer"},
		{request(context.DeadlineExceeded), "firewalls"},
		{request(&net.OpError{Op: "proxyconnect", Err: syscall.ECONNREFUSED}), "NO_PROXY"},
		{request(x509.CertificateInvalidError{Reason: x509.Expired}), "clocks"},
		{request(x509.CertificateInvalidError{Reason: x509.Expired, Cert: &x509.Certificate{NotBefore: time.Now().Add(time.Hour)}}), WrongClockProcedure},
		{request(x509.UnknownAuthorityError{}), "no other cluster"},
		{apierrors.NewServiceUnavailable("starting"), ""},
	} {
		advice := (&Client{Files: &files.Directory{Name: "lab"}}).AdviceForAPIError(tc.err)
		assert.Contains(t, advice, tc.want)
		assert.Equal(t, tc.want == "", advice == "", advice)
	}
}
