package access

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
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// Host is an existing host, and the user's login to it.
type Host struct {
	Name   string
	Server bool

	// Spec has at least the address and the user.
	Spec  infrav1.KThreesSSHHostSpec
	Trust *sshauth.Trust

	// Signers has the keys with which this process logs in. With userLogin, those are only the cluster's.
	Signers []ssh.Signer
	Dial    sshclient.DialFunc

	// userLogin is nil unless the system's ssh makes the user's logins.
	userLogin *userLogin

	// Destination is the host as the user has named it, or empty if it comes from a file.
	Destination string

	// loginFailure is the reason why the user's first login has failed, or nil. That login is not repeated, because it may prompt.
	loginFailure error

	neverPrompts bool

	// Connection is reused, because firewalls limit new ones. It is nil if there is none.
	Connection *sshclient.Connection

	// KeepsKey is true if the command must not change the key with which the provider logs in. The user has then put a key of their own into
	// the host's Secret, or logs in as a different user than the provider.
	KeepsKey bool

	// Authorized maps the keys that "up" has authorized for the login's user to their clusters' names. Only the check of the hosts reads it.
	Authorized map[string]string

	// inspect sets these.
	Report     hostops.Report
	Membership hostops.Membership
	hostops.Description
}

// ReadAuthorized sets [Host.Authorized].
func (h *Host) ReadAuthorized(ctx context.Context) error {
	_, err := h.use(ctx, func(c *sshclient.Connection) (_ string, refused *refusal.Error) {
		h.Authorized, refused = hostops.ReadAuthorized(c)
		return "", refused
	})
	return err
}

// ChangeKeys calls a function of package hostops for public keys, unless there are none.
func (h *Host) ChangeKeys(ctx context.Context, operation func(hostops.Login, ...string) (bool, *refusal.Error), keys ...string) (changed bool, err error) {
	if len(keys) == 0 {
		return false, nil
	}
	_, err = h.use(ctx, func(c *sshclient.Connection) (_ string, refused *refusal.Error) {
		changed, refused = operation(c, keys...)
		return "", refused
	})
	return changed, err
}

// Disconnect closes the connection, if there is one. The next operation logs in again.
func (h *Host) Disconnect() {
	if h.Connection != nil {
		h.Connection.Close()
		h.Connection = nil
	}
}

// use calls an operation that is safe to repeat. It logs in again if the previous connection has ended meanwhile.
func (h *Host) use(ctx context.Context, operation func(*sshclient.Connection) (string, *refusal.Error)) (_ string, err error) {
	reused := h.Connection != nil
	if !reused {
		if h.Connection, err = h.connect(ctx); err != nil {
			return "", err
		}
	}
	printed, refused := operation(h.Connection)
	if refused == nil {
		return printed, nil
	}
	err = h.explainRefusal(h.Connection, refused)
	h.Disconnect()
	if reused && refused.Reason == infrav1.UnreachableReason {
		return h.use(ctx, operation)
	}
	return "", err
}

// Shell returns the operations that run as root on the host.
func (h *Host) Shell() hostops.Shell {
	return func(ctx context.Context, script string) (string, error) {
		return h.use(ctx, func(c *sshclient.Connection) (string, *refusal.Error) { return c.Run(script) })
	}
}

// Operate runs a script of package hostops, and keeps its report.
func (h *Host) Operate(ctx context.Context, script string) error {
	printed, err := h.Shell()(ctx, script)
	if err != nil {
		return err
	}
	report, refused := hostops.ParseReport(printed)
	if refused != nil {
		return errors.New(refused.Message)
	}
	h.Report = report
	return nil
}

// ScriptError is the failure that a script has reported. Unlike other errors, it shows that the host is reachable.
type ScriptError string

func (e ScriptError) Error() string { return string(e) }

// Perform is like [Host.Operate], and also returns the script's failure as a [ScriptError].
func (h *Host) Perform(ctx context.Context, script string) error {
	if err := h.Operate(ctx, script); err != nil || h.Report.Failure == "" {
		return err
	}
	return ScriptError(h.Report.Failure)
}

// RunJob runs a script that starts a job of the provider, and waits for the end of that job. It calls meanwhile at each poll.
func (h *Host) RunJob(ctx context.Context, id string, job hostops.Job, start string, meanwhile func()) error {
	err := h.Operate(ctx, start)
	for err == nil && h.Report.Running {
		meanwhile()
		err = h.Operate(ctx, hostops.Watch(id, job))
	}
	return err
}

// Erase runs the provider's cleanup, which does nothing unless the host has the claim.
func (h *Host) Erase(ctx context.Context, id string) error {
	if id == "" {
		return nil
	}
	if err := h.RunJob(ctx, id, hostops.CleanupJob, hostops.Cleanup(id), func() {}); err != nil || h.Report.Claim != id {
		return err
	}
	return fmt.Errorf("the cleanup failed: %s", cmp.Or(h.Report.Failure, "it was interrupted"))
}

// Inspect reads the host's claim, and checks a host without one as the provider does. It changes nothing.
func (h *Host) Inspect(ctx context.Context) error {
	if err := h.Operate(ctx, hostops.ReadMembership()); err != nil {
		return err
	}
	h.Membership = h.Report.Membership
	if err := h.Operate(ctx, hostops.Inspect(&infrav1.KThreesSSHHost{Spec: h.Spec}, time.Now())); err != nil {
		return err
	}
	var err error
	h.Description, err = h.Shell().Describe(ctx, files.RecoveryDropIn)
	return err
}

// CopyFile copies a local file to the host, unless it is there. announce is called before a transfer.
func (h *Host) CopyFile(ctx context.Context, from, to string, announce func()) error {
	if isMissing, err := h.Shell().PrepareUpload(ctx, to); err != nil || !isMissing {
		return err
	}
	sum, err := files.Checksum(from)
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
	return h.Shell().AcceptUpload(ctx, to, sum)
}

// Download streams a file from the host. It does not retry, because the writer has received a part.
func (h *Host) Download(ctx context.Context, path string, to io.Writer) (err error) {
	if h.Connection == nil {
		if h.Connection, err = h.connect(ctx); err != nil {
			return err
		}
	}
	return h.Connection.Download(path, to)
}

// ErasePrevious erases the data that a recovery has set aside, and waits until it is gone.
func (h *Host) ErasePrevious(ctx context.Context) error {
	return h.Repeat(ctx, hostops.ErasePrevious())
}

// Repeat performs a script until it no longer reports a running job.
func (h *Host) Repeat(ctx context.Context, script string) error {
	for {
		if err := h.Perform(ctx, script); err != nil || !h.Report.Running {
			return err
		}
	}
}
