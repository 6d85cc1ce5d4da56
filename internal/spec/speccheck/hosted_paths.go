package speccheck

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/pkg/k3s"
)

var (
	// fileFlag matches the flags whose value is a file that the component reads.
	fileFlag = regexp.MustCompile(`^[a-z-]*(file|config)$`)

	// requiredFiles lists the flags whose file is read at every start, regardless of other flags.
	requiredFiles = []string{
		"admission-control-config-file", "audit-policy-file", "authentication-config", "authentication-token-webhook-config-file",
		"authorization-config", "config", "encryption-provider-config", "oidc-ca-file", "token-auth-file", "tracing-config-file",
	}

	// providedDirs lists the directories with files of K3s, of its image or of the volume.
	providedDirs = []string{
		hostedserver.DataDir + "/server/tls", hostedserver.DataDir + "/server/cred", hostedserver.DataDir + "/server/etc",
		hostedserver.DataDir + "/server/db", hostedserver.VolumeDir, "/etc/ssl", "/dev",
	}
)

// checkPodPaths checks that the files in the components' flags exist in a hosted server's Pod, or can be written there.
func checkPodPaths(spec *bootstrapv1.KThreesConfigSpec) (problems []k3s.Problem) {
	config, _ := k3s.ServerConfig(k3s.Server{}, spec) // An invalid spec has no flags.
	config = config.Canonical()
	for _, component := range []string{"apiserver", "controller-manager", "scheduler"} {
		key, _ := k3s.ServerKey("kube-" + component + "-arg")
		args := config.Strings(key.Name)
		for i, arg := range args {
			flag, value, _ := strings.Cut(arg, "=")
			if overridden := i+1 < len(args) && strings.HasPrefix(args[i+1], flag+"="); overridden || value == "" || config["disable-"+component] == true {
				continue
			}
			if message, fatal := podPathProblem(spec, flag, path.Clean(value)); message != "" {
				problems = append(problems, k3s.Problem{Message: fmt.Sprintf("%s: %s %s", key.Owner, flag, message), Fatal: fatal})
			}
		}
	}
	return problems
}

func podPathProblem(spec *bootstrapv1.KThreesConfigSpec, flag, at string) (message string, fatal bool) {
	within := func(dirs ...string) bool {
		return slices.ContainsFunc(dirs, func(dir string) bool { return strings.HasPrefix(at, dir+"/") })
	}
	mounted, scratch := path.Join(hostedserver.FilesDir, path.Base(at)), within(hostedserver.ScratchDirs()...)
	given := slices.ContainsFunc(spec.Files, func(file bootstrapv1.File) bool { return file.Path == mounted })
	usesGivenFile := given && at == mounted
	switch {
	case flag == "audit-log-path":
		if path.IsAbs(at) && !scratch && !within("/dev", "/proc") && (!within(hostedserver.VolumeDir) || spec.ServerConfig.HasDatastore()) {
			return "is on the Pod's read-only file system, so kube-apiserver will not start. Use - for the Pod's log, or a path in /tmp", true
		}
	case !fileFlag.MatchString(flag) || usesGivenFile || within(providedDirs...):
	case given:
		return "names a file that the Pod does not have. Use the path " + mounted, slices.Contains(requiredFiles, flag)
	case path.IsAbs(at):
		// A custom image or an admission webhook may provide a file outside the operator's volumes.
		return "names a file that the operator does not mount. Add the file to spec.files, and use its path in " + hostedserver.FilesDir,
			slices.Contains(requiredFiles, flag) && (scratch || within(hostedserver.FilesDir))
	}
	return "", false
}
