package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"golang.org/x/crypto/ssh"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/internal/remote/sshclient"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// host is an existing host, and the user's login to it.
type host struct {
	name   string
	server bool

	// spec has at least the address and the user.
	spec  infrav1.KThreesSSHHostSpec
	trust *sshauth.Trust

	// signers has the keys with which this process logs in. With userLogin, those are only the cluster's.
	signers []ssh.Signer
	dial    sshclient.DialFunc

	// userLogin is nil unless the system's ssh makes the user's logins.
	userLogin *userLogin

	// destination is the host as the user has named it, or empty if it comes from a file.
	destination string

	// loginFailure is the reason why the user's first login has failed, or nil. That login is not repeated, because it may prompt.
	loginFailure error

	neverPrompts bool

	// connection is reused, because firewalls limit new ones. It is nil if there is none.
	connection *sshclient.Connection

	// keepsKey is true if the command must not change the key with which the provider logs in. The user has then put a key of their own into
	// the host's Secret, or logs in as a different user than the provider.
	keepsKey bool

	// authorized maps the keys that "up" has authorized for the login's user to their clusters' names. Only the check of the hosts reads it.
	authorized map[string]string

	// inspect sets these.
	report     hostops.Report
	membership hostops.Membership
	hostops.Description
}

func (h *host) readAuthorized(ctx context.Context) error {
	_, err := h.use(ctx, func(c *sshclient.Connection) (_ string, refused *refusal.Error) {
		h.authorized, refused = hostops.ReadAuthorized(c)
		return "", refused
	})
	return err
}

// changeKeys calls a function of package hostops for public keys, unless there are none.
func (h *host) changeKeys(ctx context.Context, operation func(hostops.Login, ...string) (bool, *refusal.Error), keys ...string) (changed bool, err error) {
	if len(keys) == 0 {
		return false, nil
	}
	_, err = h.use(ctx, func(c *sshclient.Connection) (_ string, refused *refusal.Error) {
		changed, refused = operation(c, keys...)
		return "", refused
	})
	return changed, err
}

func (h *host) disconnect() {
	if h.connection != nil {
		h.connection.Close()
		h.connection = nil
	}
}

// use calls an operation that is safe to repeat. It logs in again if the previous connection has ended meanwhile.
func (h *host) use(ctx context.Context, operation func(*sshclient.Connection) (string, *refusal.Error)) (_ string, err error) {
	reused := h.connection != nil
	if !reused {
		if h.connection, err = h.connect(ctx); err != nil {
			return "", err
		}
	}
	printed, refused := operation(h.connection)
	if refused == nil {
		return printed, nil
	}
	err = h.explainRefusal(h.connection, refused)
	h.disconnect()
	if reused && refused.Reason == infrav1.UnreachableReason {
		return h.use(ctx, operation)
	}
	return "", err
}

// shell returns the operations that run as root on the host.
func (h *host) shell() hostops.Shell {
	return func(ctx context.Context, script string) (string, error) {
		return h.use(ctx, func(c *sshclient.Connection) (string, *refusal.Error) { return c.Run(script) })
	}
}

// operate runs a script of package hostops, and keeps its report.
func (h *host) operate(ctx context.Context, script string) error {
	printed, err := h.shell()(ctx, script)
	if err != nil {
		return err
	}
	report, refused := hostops.ParseReport(printed)
	if refused != nil {
		return errors.New(refused.Message)
	}
	h.report = report
	return nil
}

// perform is like operate, and also returns the script's failure.
func (h *host) perform(ctx context.Context, script string) error {
	if err := h.operate(ctx, script); err != nil || h.report.Failure == "" {
		return err
	}
	return errors.New(h.report.Failure)
}

// runJob runs a script that starts a job of the provider, and waits for the end of that job. It calls meanwhile at each poll.
func (h *host) runJob(ctx context.Context, id string, job hostops.Job, start string, meanwhile func()) error {
	err := h.operate(ctx, start)
	for err == nil && h.report.Running {
		meanwhile()
		err = h.operate(ctx, hostops.Watch(id, job))
	}
	return err
}

// erase runs the provider's cleanup, which does nothing unless the host has the claim.
func (h *host) erase(ctx context.Context, id string) error {
	if id == "" {
		return nil
	}
	if err := h.runJob(ctx, id, hostops.CleanupJob, hostops.Cleanup(id), func() {}); err != nil || h.report.Claim != id {
		return err
	}
	return fmt.Errorf("the cleanup failed: %s", cmp.Or(h.report.Failure, "it was interrupted"))
}

// inspect reads the host's claim, and checks a host without one as the provider does. It changes nothing.
func (h *host) inspect(ctx context.Context) error {
	if err := h.operate(ctx, hostops.ReadMembership()); err != nil {
		return err
	}
	h.membership = h.report.Membership
	if err := h.operate(ctx, hostops.Inspect(&infrav1.KThreesSSHHost{Spec: h.spec}, time.Now())); err != nil {
		return err
	}
	var err error
	h.Description, err = h.shell().Describe(ctx, recoveryDropIn)
	return err
}

// copyFile copies a local file to the host, unless it is there. announce is called before a transfer.
func (h *host) copyFile(ctx context.Context, from, to string, announce func()) error {
	if isMissing, err := h.shell().PrepareUpload(ctx, to); err != nil || !isMissing {
		return err
	}
	sum, err := checksum(from)
	if err != nil {
		return err
	}
	file, err := os.Open(from)
	if err != nil {
		return err
	}
	defer file.Close()
	announce()
	_, err = h.use(ctx, func(c *sshclient.Connection) (string, *refusal.Error) {
		return "", c.Upload(hostops.PartialFile(to), io.NewSectionReader(file, 0, 1<<62))
	})
	if err != nil {
		return err
	}
	return h.shell().AcceptUpload(ctx, to, sum)
}

// download streams a file from the host. It does not retry, because the writer has received a part.
func (h *host) download(ctx context.Context, path string, to io.Writer) (err error) {
	if h.connection == nil {
		if h.connection, err = h.connect(ctx); err != nil {
			return err
		}
	}
	return h.connection.Download(path, to)
}

func (h *host) erasePrevious(ctx context.Context) error {
	for {
		if err := h.perform(ctx, hostops.ErasePrevious()); err != nil || !h.report.Running {
			return err
		}
	}
}
