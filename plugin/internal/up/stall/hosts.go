package stall

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// steps describes the lines of bootstrap.sh and of K3s' install script. A different line does not begin a step.
var steps = []struct{ prefix, text string }{
	{"[INFO]  Downloading", "Downloading K3s"},
	{"[INFO]  Verifying binary download", "Verifying the download of K3s"},
	{"[INFO]  Installing k3s", "Running K3s' install script"},
	{"[INFO]  Skipping k3s download", "Running K3s' install script"},
	{"[INFO]  Finding available k3s-selinux", "Installing K3s' SELinux policy"},
	{"k3s-bootstrap: waiting for k3s", "Waiting for K3s to become ready"},
}

// installFailures describes the lines that precede the message about a failed attempt.
var installFailures = []struct{ prefix, text, remedy string }{
	{"k3s-bootstrap: cannot download the install script", "it cannot download the install script", checkInternet},
	{"k3s-bootstrap: there is no install script", "the install script is missing", "Copy it to the host, or correct install.scriptPath"},
	{"k3s-bootstrap: the install script", "the install script has a different checksum", "Check the script and its checksum in the spec"},
	{"[ERROR]  Download failed", "the download of K3s has failed", "Check that the K3s version exists. " + checkInternet},
	{"[ERROR]  Download sha256 does not match", "the download of K3s is damaged", "Check the free space in /tmp, and the proxy or the mirror"},
}

// curlErrors describes curl's exit codes.
var curlErrors = map[string]string{
	"curl: (5)": "the proxy's name cannot be resolved", "curl: (6)": "the name cannot be resolved", "curl: (7)": "the connection has failed",
	"curl: (22)": "the server has returned an error", "curl: (28)": "the connection has timed out", "curl: (60)": "the certificate is not trusted",
}

const (
	fetchingScript = "Downloading K3s' install script"

	checkInternet = "Check the host's DNS, proxy and access to the internet"
	bootstrapLog  = "/var/lib/cluster-api-k3s/bootstrap.log"

	// minExits is the number of equal exits from which K3s counts as unable to start.
	minExits = 3
)

var (
	// logMessage matches the message of logrus, or else what follows the header of klog. After a shutdown request, K3s exits with 0.
	logMessage = regexp.MustCompile(`^time="[^"]*" level=\w+ msg="(?:Shutdown request received: "?|Error: )?(.*?)(?:" stack=".*|"*)$|^[EF]\d{4} [^\]]*\] (.*)`)

	// configurationError matches the exits that only a different configuration prevents. An address or a file can still appear, and
	// a server refuses a token until it has started, so those errors are absent.
	configurationError = regexp.MustCompile(`unknown flag: --|flag provided but not defined|invalid argument .* for .* flag|invalid flag use;|` +
		`^invalid (cluster-cidr|service-cidr|cluster-dns|port range|tls-min-version|tls-cipher-suites|egress-selector-mode)|` +
		`unrecognized feature gate|failed to validate kubelet (flags|configuration)|critical configuration value mismatch`)

	// emptyDatastore matches the error of each later start if the first one has created etcd, but has ended before it stored the cluster's keys.
	emptyDatastore = regexp.MustCompile(`no bootstrap data found in datastore|failed to read consistent index`)

	// hostError is like configurationError, for the host's kernel and architecture.
	hostError = regexp.MustCompile(`(?i)failed to find \w+ cgroup|not run on a host using cgroup v1|exec format error`)
)

// messageOf returns the message of a line in K3s' log, without its layers of quoting.
func messageOf(line string) string {
	line = strings.ReplaceAll(line, `\`, "")
	if match := logMessage.FindStringSubmatch(line); match != nil {
		line = cmp.Or(match[1:]...)
	}
	if strings.Count(line, `"`)%2 == 1 {
		line += `"`
	}
	return line
}

// step returns the bootstrap's current step, or "".
func (h Host) step() string {
	for _, line := range slices.Backward(h.Steps) {
		switch command, isCommand := strings.CutPrefix(line, "k3s-bootstrap: running "); {
		case isCommand && strings.HasPrefix(command, "pre") && h.HasScriptFile:
			return fetchingScript
		case isCommand:
			return "Running " + command
		}
		for _, step := range steps {
			if strings.HasPrefix(line, step.prefix) {
				return step.text
			}
		}
	}
	if h.HasScriptFile {
		return fetchingScript
	}
	return ""
}

func (h Host) logCommand() string {
	if h.OpenRC {
		return "sudo tail -n 100 /var/log/" + h.Service + ".log"
	}
	return "sudo journalctl -u " + h.Service
}

func (r *Report) judgeHost(h Host, stage Stage) {
	switch {
	case h.LoginError != "":
		r.add(Finding{Subject: h.Name, ID: "login", State: "The host cannot be examined", Quote: h.LoginError})
		return
	case stage == Upload && h.Uploaded > 0:
		r.Activities = append(r.Activities, Activity{Subject: h.Name, Text: "Copied " + megabytes(h.Uploaded) + " so far"})
		r.add(Finding{Subject: h.Name, ID: "upload", State: "The copy has stopped at " + megabytes(h.Uploaded), Remedy: "Check the network and the host's disk"})
		return
	case stage == Upload:
		return
	}
	if h.Images > 0 {
		r.Activities = append(r.Activities, Activity{Subject: h.Name, Text: "Pulling or importing images: " + megabytes(h.Images) + " so far", IsTotal: true})
	}
	if !h.Bootstrapped {
		r.judgeBootstrap(h)
	}
	if h.Service != "" {
		r.judgeService(h)
	}
}

func (r *Report) judgeBootstrap(h Host) {
	step := h.step()
	if h.Downloaded > 0 && step == steps[0].text {
		step += ": " + megabytes(h.Downloaded) + " so far"
	}
	if step != "" {
		r.Activities = append(r.Activities, Activity{Subject: h.Name, Text: step})
	}
	f := Finding{Subject: h.Name, ID: "bootstrap"}
	failed := slices.IndexFunc(h.Steps, func(line string) bool { return strings.HasPrefix(line, "k3s-bootstrap: attempt ") })
	switch {
	case slices.Contains(h.Steps, "k3s-bootstrap: FAILED"):
		f.State, f.Remedy = "The bootstrap has failed", "See "+bootstrapLog+" on the host"
	case failed >= 0 && h.Service == "":
		f.State, f.Remedy = explainInstallation(h.Steps)
	case step == "":
		f.State = "The bootstrap has not reported a step yet"
	case strings.Contains(step, "K3sCommands/"):
		f.State, f.Quote = "The bootstrap waits for a command of the spec", step
		f.Remedy = "Its output is in " + bootstrapLog + " on the host"
	default:
		f.State, f.Quote = "The bootstrap is at this step", step
	}
	r.add(f)
}

func explainInstallation(lines []string) (state, remedy string) {
	const retries = "The host retries the installation of K3s"
	for i, line := range slices.Backward(lines) {
		for _, failure := range installFailures {
			if !strings.HasPrefix(line, failure.prefix) {
				continue
			}
			state = retries + ", because " + failure.text
			if cause := curlErrors[lines[max(0, i-1)]]; cause != "" {
				state += ": " + cause
			}
			return state, failure.remedy
		}
	}
	return retries, "For the cause, see " + bootstrapLog + " on the host"
}

func (r *Report) judgeService(h Host) {
	isActive := strings.HasPrefix(h.State, "active") || h.State == "started"
	f := Finding{
		Subject: h.Name, ID: "service", State: fmt.Sprintf("The service %s is %s, after %d restarts", h.Service, cmp.Or(h.State, "in an unknown state"), h.Restarts),
		Remedy: "For its log, run on the host: " + h.logCommand(),
	}
	// The service of systemd is active only once K3s is ready, so its earlier errors are over.
	isHealthy := isActive && (h.Bootstrapped || !h.OpenRC)
	switch {
	case isHealthy && h.Restarts < minExits:
		f.Remedy = ""
	case !isHealthy && h.hasFailedItsFirstStart():
		f.State = "K3s cannot start again, because its first start has ended before it stored the cluster's keys"
		f.Final, f.InSpec, f.Attempts = true, true, h.Restarts
		// In a recovery, the host also has the previous server's data.
		f.Remedy = "Correct the cause, and erase only this attempt: cancel a recovery, delete the Machine of a joining server, or start a new cluster over"
		// After a power cut, the log has no earlier exit.
		if !emptyDatastore.MatchString(h.FirstExit) {
			f.Quote = messageOf(h.FirstExit)
		}
	case len(h.Exits) > 0 && (h.Restarts > 0 || h.State == "failed"):
		f.State += ". K3s last exited with"
		f.Quote = messageOf(h.Exits[len(h.Exits)-1])
		isUnfit := hostError.MatchString(f.Quote)
		isPermanent := isUnfit || configurationError.MatchString(f.Quote)
		if isHealthy || !isPermanent || !h.keepsExiting() {
			break
		}
		f.State = fmt.Sprintf("K3s keeps exiting with the same error, after %d restarts", h.Restarts)
		f.Final, f.InSpec, f.Attempts = true, !isUnfit, h.Restarts
		f.Remedy = "Correct that setting. The host has it in /etc/rancher/k3s/config.yaml, or in a file that is named there"
		if isUnfit {
			f.Remedy = "Correct the host's kernel settings or K3s binary, or use a different host"
		}
	case h.LastError != "":
		f.State += ". The last error of K3s is"
		f.Quote = messageOf(h.LastError)
	}
	r.add(f)
}

// hasFailedItsFirstStart is false for a server that has worked, because the same error then means that its data is damaged.
func (h Host) hasFailedItsFirstStart() bool {
	return !h.Bootstrapped && h.keepsExiting() && emptyDatastore.MatchString(h.Exits[len(h.Exits)-1])
}

func (h Host) keepsExiting() bool {
	if h.Restarts < minExits || len(h.Exits) < minExits {
		return false
	}
	last := h.Exits[len(h.Exits)-minExits:]
	return !slices.ContainsFunc(last, func(line string) bool { return Gist(messageOf(line)) != Gist(messageOf(last[0])) })
}
