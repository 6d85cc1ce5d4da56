package openssh

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/text"
)

// Error is a login that has failed or ended.
type Error struct {
	// Reason is LoginFailed, HostKeyRejected or Unreachable, as for the operator's logins. Only the first depends on the user's name.
	Reason, Message string

	// NeedsUser is true if a login with prompts may succeed.
	NeedsUser bool

	// jumpRefusal is ssh's output if the login to a jump host has failed for a reason that a prompt can remove, and otherwise empty.
	jumpRefusal string
}

// Error returns the message.
func (e *Error) Error() string { return e.Message }

var (
	// refusedByHost matches only the last line. A banner can have any words, and a jump host's refusal is followed by more lines.
	refusedByHost = regexp.MustCompile(`Permission denied \(.*\s*$`)

	networkFailure = regexp.MustCompile(`(?i)connect to host|could not resolve|open failed|timed out|connection reset|stdio forwarding failed`)
	closedEarly    = regexp.MustCompile(`exchange_identification|Connection closed by UNKNOWN`)
	refusedByJump  = regexp.MustCompile(`Permission denied \(|Too many authentication failures|Host key verification failed`)

	// noise matches the lines that only follow from an earlier failure.
	noise = regexp.MustCompile(`^(@+|Connection closed by UNKNOWN.*|Connection to UNKNOWN.*|stdio forwarding failed|Disconnected from .*|Killed by signal.*)$`)
)

const (
	maxQuotedLines = 3
	maxQuotedLine  = 200
)

// explain returns the error for the output of a login that has failed.
func (l Login) explain(printed string, timedOut, hasPrompted bool) *Error {
	command := "ssh " + strings.Join(l.Arguments(), " ")
	said := lastLines(printed)
	advice := "Check that this command logs in: " + command
	if !hasPrompted {
		advice = "Check that this command logs in without a prompt: " + command + ". Without a terminal, a key with a passphrase must be in ssh-agent"
	}
	switch {
	case timedOut:
		return &Error{Reason: infrav1.UnreachableReason, Message: fmt.Sprintf("ssh did not log in within %s%s. %s", batchTimeout, said, advice), NeedsUser: true}
	case refusedByHost.MatchString(printed):
	case networkFailure.MatchString(printed), closedEarly.MatchString(printed) && l.Jump == "":
		message := fmt.Sprintf("Failed to connect%s. Check that the host is running, and that this command logs in: %s", said, command)
		return &Error{Reason: infrav1.UnreachableReason, Message: message}
	case closedEarly.MatchString(printed):
		message := fmt.Sprintf("The jump host or the ProxyCommand has failed%s. %s", said, advice)
		failed := &Error{Reason: infrav1.UnreachableReason, Message: message, NeedsUser: true}
		if refusedByJump.MatchString(printed) {
			failed.jumpRefusal = printed
		}
		return failed
	case strings.Contains(printed, "Host key verification failed"):
		return &Error{Reason: infrav1.HostKeyRejectedReason, Message: fmt.Sprintf("Nothing was sent to %s, because its key is not the known one, or is revoked. "+
			"If you have changed the host's key, update your known_hosts file", l.Host)}
	}
	return &Error{Reason: infrav1.LoginFailedReason, Message: fmt.Sprintf("ssh did not log in as %s%s. %s", l.User, said, advice), NeedsUser: true}
}

func (l Login) needsTouchError() *Error {
	return &Error{Reason: infrav1.LoginFailedReason, Message: "The login to " + l.Host + " needs a touch of your security key", NeedsUser: true}
}

func (l Login) lostError() *Error {
	return &Error{Reason: infrav1.UnreachableReason, Message: "The connection to " + l.Host + " has ended. Check that the host is running"}
}

// lastLines returns the end of ssh's output in parentheses after a space, or "".
func lastLines(printed string) string {
	var lines []string
	for line := range strings.Lines(printed) {
		if line = printable(line); line != "" && !noise.MatchString(line) && !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
	}
	if len(lines) == 0 {
		return ""
	}
	return " (" + strings.Join(lines[max(0, len(lines)-maxQuotedLines):], "; ") + ")"
}

// printable removes control characters, because a host's banner is part of the output.
func printable(line string) string {
	words := strings.FieldsFunc(line, func(r rune) bool { return !unicode.IsPrint(r) })
	return text.Truncate(strings.Trim(strings.Join(words, " "), ". "), maxQuotedLine)
}
