package access

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/remote/sshclient"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

var (
	sudoNeedsTerminal = regexp.MustCompile(`must have a tty`)
	sudoNeedsPassword = regexp.MustCompile(`(password|authentication) is required`)
	sudoIsDenied      = regexp.MustCompile(`(not in the sudoers|not allowed|may not run|afraid I can't)`)

	plainUser = regexp.MustCompile(`^[a-z_][a-z0-9_.-]*$`)

	// notInFileName includes the dot, because sudo skips a file that has one.
	notInFileName = regexp.MustCompile(`[^a-zA-Z0-9_-]`)
)

// explainRefusal returns the error of an operation. If sudo is the cause, it has the command that corrects that.
func (h *Host) explainRefusal(connection *sshclient.Connection, refused *refusal.Error) error {
	if refused.Reason == infrav1.LoginFailedReason && files.UserOf(h.Spec) != "root" {
		if advice := sudoAdvice(hostops.CheckSudo(connection), files.UserOf(h.Spec), h.sshCommand("-t")); advice != "" {
			return errors.New(advice)
		}
	}
	return errors.New(refused.Message)
}

// sudoAdvice returns a message for a failure of sudo, or "" if it has no known cause. login is the command that logs in.
func sudoAdvice(sudo hostops.Sudo, user, login string) string {
	// The name sorts last, because the last matching rule applies.
	file := "/etc/sudoers.d/zz-" + notInFileName.ReplaceAllString(user, "_")
	subject := user
	if !plainUser.MatchString(user) {
		subject = `"` + user + `"`
	}
	rule := subject + " ALL=(ALL) NOPASSWD: ALL"
	remotely := func(command string) string {
		if strings.ContainsAny(command, "\"$`\\") {
			return login + " " + output.ShellWords(command)
		}
		return login + ` "` + command + `"`
	}
	asRoot := "echo " + output.ShellWords(rule) + " >" + file
	switch {
	case sudo.IsMissing && sudo.InstallCommand != "":
		return fmt.Sprintf("sudo is not installed. Log in as root instead, or run as root on the host: %s && %s", sudo.InstallCommand, asRoot)
	case sudo.IsMissing:
		return "sudo is not installed. Log in as root instead, or install sudo, and run as root on the host: " + asRoot
	case sudoNeedsTerminal.MatchString(sudo.Output):
		rules := output.ShellWords("Defaults:"+subject+" !requiretty", rule)
		// An interactive shell expands an exclamation mark between double quotes.
		return fmt.Sprintf("sudo needs a terminal, which the cluster's logins as %s do not have. To change that, log in with %s, and run: "+
			`printf '%%s\n' %s | sudo tee %s`, user, login, rules, file)
	case sudoNeedsPassword.MatchString(sudo.Output):
		return fmt.Sprintf("sudo needs a password, which the cluster cannot enter. To let %s use sudo without one, run: %s\n"+
			"If %[1]s may not use sudo at all, run as root on the host: %[3]s", user, remotely("echo "+output.ShellWords(rule)+" | sudo tee "+file), asRoot)
	case sudoIsDenied.MatchString(sudo.Output):
		return fmt.Sprintf("sudo does not let %s run a shell as root. To change that, run as root on the host: %s", user, asRoot)
	}
	return ""
}
