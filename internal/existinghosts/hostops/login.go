package hostops

import (
	_ "embed" // For the script.
	"net/netip"
	"regexp"
	"strings"

	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
	"github.com/capk3s/capk3s/internal/hostreport"
	"github.com/capk3s/capk3s/pkg/refusal"
)

//go:embed login.sh
var loginFunctions string

// LoginAddresses has the addresses at which other hosts may reach a host's sshd. An unknown address is invalid.
type LoginAddresses struct {
	// Accepted and Port are the host's end of the connection. Port is empty if it is unknown.
	Accepted netip.Addr
	Port     string

	// Source is the source address of the default IPv4 route.
	Source netip.Addr
}

// ReadLoginAddresses does not need sudo.
func ReadLoginAddresses(login Login) (LoginAddresses, *refusal.Error) {
	reported, refused := callAsUser(login, "describe_login")
	var found LoginAddresses
	// An address that cannot be parsed stays invalid.
	found.Source, _ = netip.ParseAddr(reported.Last("source"))
	if fields := strings.Fields(reported.Last("connection")); len(fields) == 4 {
		found.Accepted, _ = netip.ParseAddr(fields[2])
		found.Port = fields[3]
	}
	return found, refused
}

// Sudo is the result of an attempt to use sudo without a password or a terminal.
type Sudo struct {
	// IsMissing is true if sudo is not installed. InstallCommand then installs it, or is empty if the package manager is unknown.
	IsMissing      bool
	InstallCommand string

	// Output has the lines that sudo has printed.
	Output string
}

// plainInstallCommand limits the text from a host that becomes a part of a command that the user may run.
var plainInstallCommand = regexp.MustCompile(`^[a-zA-Z -]+ sudo$`)

// CheckSudo returns the zero value if the login fails.
func CheckSudo(login Login) Sudo {
	reported, _ := callAsUser(login, "check_sudo") // A failure reports nothing.
	return Sudo{
		IsMissing:      reported.Has("no-sudo"),
		InstallCommand: plainInstallCommand.FindString(reported.Last("install")),
		Output:         strings.Join(reported["sudo"], "\n"),
	}
}

func callAsUser(login Login, function string) (hostreport.Entries, *refusal.Error) {
	printed, refused := login.RunAsUser(hostreport.Functions + loginFunctions + hostscript.Words(function))
	return hostreport.Parse(printed), refused
}
