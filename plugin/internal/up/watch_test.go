package up

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/providers"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

const (
	createOnOneHost = "-f ./lab.yaml --servers pi1"
	stopsEarly      = "waiting cannot help"

	// nextNumber is a shell command that prints a larger number each time.
	nextNumber = "echo >>/test/count; wc -l </test/count"
)

// upInHaste runs "up" with a clock that advances by a second whenever it is read. prepare can replace a system, and see gets each
// printed text. The error is appended to the output.
func (s *site) upInHaste(arguments string, prepare func(*run), see func(text string) (interrupts bool)) string {
	var seconds atomic.Int64
	start, r := time.Now(), &run{systems: s.systems()}
	prepare(r)
	output, err := s.executeWith(func(c *cli.Env) *cobra.Command {
		c.Now = func() time.Time { return start.Add(time.Duration(seconds.Add(1)) * time.Second) }
		return r.command(c)
	}, arguments, "", see)
	require.Error(s.t, err, output)
	return output + "Error: " + err.Error()
}

func never(string) bool { return false }

func (s *site) read(name string) string {
	content, err := os.ReadFile(s.path(name))
	require.NoError(s.t, err)
	return string(content)
}

func (s *site) replaceCommand(name, script string) {
	s.hosts[0].Write("/test/bin/"+name, "#!/bin/sh\n"+script+"\n")
	require.NoError(s.t, os.Chmod(s.hosts[0].Path("/test/bin/"+name), 0o755))
}

// refuseAPI lets the command's client connect to a closed port.
func (s *site) refuseAPI(r *run) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(s.t, err)
	require.NoError(s.t, listener.Close())
	r.connect = func(access target.Access) (*target.Management, error) {
		access.Server = "https://" + listener.Addr().String()
		return access.Connect()
	}
}

func TestUp_StopsIfK3sKeepsExiting(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	h := s.hosts[0]
	h.Write("/test/broken", "")
	t.Cleanup(func() { _ = os.Remove(h.Path("/test/broken")) })
	h.Write("/test/install.sh", "echo output-of-a-command; "+installScript)
	s.replaceCommand("systemctl", `case $* in *NRestarts*) `+nextNumber+` ;; *ActiveState*) echo activating ;; 
is-active*) [ ! -e /test/broken ] || ! /bin/sleep 1 ;; esac`)
	// A real K3s names the flag only at its first start.
	s.replaceCommand("journalctl", `
printf 'time="now" level=error msg="Shutdown request received: \\"apiserver exited: unknown flag: --no-such-flag \033[2J%s\\""\n' \
	"$(sed 's/.*://' `+taskhost.DataDir+`/server/token)"
echo 'time="now" level=fatal msg="context canceled"'
for _ in 1 2 3; do echo 'time="now" level=fatal msg="Error: failed to reconcile with local datastore: no bootstrap data found in datastore"'; done`)

	output := s.upInHaste(createOnOneHost, func(*run) {}, never)
	assert.Contains(t, output, "pi1: Waiting for K3s to become ready")
	assert.Contains(t, output, "lab: No progress for 2 minutes")
	const causeAndAdvice = `.*pi1: K3s cannot start again.*unknown flag: --no-such-flag \[redacted\].*To resume.*k3s down lab\nThe log is in .*lab.log`
	assert.Regexp(t, `(?s)`+stopsEarly+causeAndAdvice, output)
	assert.Equal(t, 2, strings.Count(output, "K3s cannot start again"), output)
	assert.NotContains(t, output, "output-of-a-command")
	assert.Contains(t, s.read("lab.log"), output)

	h.Remove("/test/broken")
	s.up(createOnOneHost)
	_, password, _ := strings.CutLast(":"+s.token(), ":")
	assert.NotContains(t, s.read("lab.log"), password)
}

func TestUp_ShowsASlowDownloadAndKeepsWaiting(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	h := s.hosts[0]
	h.Write("/test/slow", "")
	t.Cleanup(func() { _ = os.Remove(h.Path("/test/slow")) })
	h.Mounts = append(h.Mounts, "--bind", t.TempDir(), "/tmp")
	h.Write("/test/install.sh", `echo '[INFO] ' Downloading binary https://user:password@mirror; mkdir /tmp/k3s-install.x
while [ -e /test/slow ]; do truncate -s "$(cat /test/size)" /tmp/k3s-install.x/k3s.bin; /bin/sleep 0.1; done`)
	h.Write("/test/size", "1000000")

	var megabytes int
	output := s.upInHaste(createOnOneHost, func(*run) {}, func(text string) bool {
		if strings.Contains(text, "pi1: Downloading K3s: ") && megabytes < 8 {
			megabytes++
			h.Write("/test/size", fmt.Sprint(megabytes+1, "000000"))
		}
		return strings.Contains(text, "at this step: Downloading K3s: 9.0 MB")
	})
	require.Regexp(t, `(?s)Downloading K3s: 1.0 MB so far.*Downloading K3s: 9.0 MB so far\n[^\n]*No progress for 2 minutes.*interrupted`, output)
	assert.NotContains(t, output[strings.Index(output, "1.0 MB"):strings.Index(output, "9.0 MB")], "No progress")
}

func TestUp_AsksTheServerWhileThisComputerCannotReachTheAPI(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	h := s.hosts[0]
	h.Write("/test/state", "active\n")
	h.Write("/test/k3s.sh", `#!/bin/sh
case $* in
*/nodes*) echo '{"items":[{"status":{"conditions":[{"type":"Ready","status":"True"}]}}]}' ;;
*/pods*) echo '{"items":[{"metadata":{"namespace":"kube-system","name":"kube-vip-pi1"},
	"status":{"containerStatuses":[{"image":"r/i:1","state":{"waiting":{"reason":"ImagePullBackOff"}}}]}}]}' ;;
*/events*) printf '{"items":[{"involvedObject":{"namespace":"kube-system","name":"kube-vip-pi1"},"count":%d,"message":"%s"}]}' "$(`+nextNumber+`)" \
	'Failed to pull image \"r/i:1\": failed to resolve reference \"r/i:1\": r/i:1: not found' ;;
*) false ;;
esac && exit
`+k3sStandIn)

	output := s.upInHaste(createOnOneHost, s.refuseAPI, func(text string) bool {
		if strings.Contains(text, "K3s is not ready on pi1") {
			h.Write("/test/ready", "")
		}
		return false
	})
	assert.Equal(t, 1, strings.Count(output, "The last attempt failed"), output)
	assert.Contains(t, output, "nothing serves the endpoint 192.0.2.10:6443")
	assert.Regexp(t, `(?s)`+stopsEarly+`.*Pod kube-system/kube-vip-pi1 cannot pull its image.*r/i:1: not found`, output)
	assert.NotContains(t, output, "move it away")

	h.Write("/test/endpoint", "")
	output = s.upInHaste(createOnOneHost, s.refuseAPI, never)
	assert.Regexp(t, `(?s)`+stopsEarly+`.*a firewall or a route blocks this computer`, output)
	assert.NotContains(t, output, "k3s down")
}

func TestUp_DiagnosesWhileClusterctlRuns(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	pod := &corev1.Pod{
		Namespace: s.namespace, GenerateName: "manager-1-",
		Labels: map[string]string{clusterv1.ProviderNameLabel: coreProvider, "pod-template-hash": "1"},
		Spec:   corev1.PodSpec{Containers: []corev1.Container{{Name: "manager", Image: "manager"}}},
	}
	require.NoError(t, env.Client.Create(t.Context(), pod))
	t.Cleanup(func() { assert.NoError(t, env.Client.Delete(context.Background(), pod, client.GracePeriodSeconds(0))) })
	crash := func(restarts int32) {
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{
			Name: "manager", Image: "manager", RestartCount: restarts, State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 255}},
		}}
		assert.NoError(t, env.Client.Status().Update(t.Context(), pod))
	}
	crash(1)
	s.hosts[0].Write("/test/k3s.sh", "#!/bin/sh\ncase $* in *' logs '*) exec echo exec /manager: exec format error ;; esac\n"+k3sStandIn)

	output := s.upInHaste(createOnOneHost, func(r *run) {
		r.clusterctl = func(ctx context.Context, args ...string) error {
			if args[0] != "init" || args[1] == "list-images" {
				return nil
			}
			return providers.RunLogged(r.progress, exec.CommandContext(ctx, "sh", "-c", `echo "Fetching providers"; echo "Waiting for cert-manager"; exec sleep 600`))
		}
	}, func(text string) bool {
		if strings.Contains(text, "exec format error") {
			crash(2)
		}
		return false
	})
	assert.Contains(t, output, "lab: clusterctl: Waiting for cert-manager")
	assert.Regexp(t, `(?s)`+stopsEarly+`.*/manager-1-\w+ has exited with status 255, after 2 restarts: exec /manager: exec format error`, output)
	assert.Regexp(t, `\d   Fetching providers\n`, s.read("lab.log"))
}

func TestUp_ExaminesOnlyTheHostsThatHaveYetToJoin(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	s.up(createOnOneHost)
	worker := s.hosts[1]
	output := s.upInHaste("--workers pi2", func(*run) {}, func(text string) bool {
		if strings.HasSuffix(text, "Waiting for all hosts to join\n") {
			worker.Write("/var/lib/cluster-api-k3s/bootstrap.log", "k3s-bootstrap: running preK3sCommands/001\noutput-of-a-command\n")
		}
		return strings.Contains(text, "pi2: The bootstrap waits for a command of the spec: Running preK3sCommands/001")
	})
	assert.Regexp(t, "No progress for 2 minutes.*\n.*pi2: The bootstrap waits for a command", output)
	assert.NotContains(t, output, "pi1: The service")
	assert.NotContains(t, output, "output-of-a-command")
}

// The creation was interrupted in its last wait, so its workers have joined, and may have volumes.
func TestUp_DoesNotAdviseErasingAClusterThatWasHandedOver(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	s.interrupt("-f ./lab.yaml --servers pi1 --workers pi2", "Waiting for all hosts")
	s.join(2, s.secret("lab-ca")["tls.crt"])
	s.replaceCommand("systemctl", `case $* in *NRestarts*) `+nextNumber+` ;; *ActiveState*) echo activating ;; esac`)
	s.replaceCommand("journalctl", `for _ in 1 2 3; do echo 'time="now" level=fatal msg="unknown flag: --mistyped"'; done`)
	output := s.upInHaste("--servers pi1 --workers pi2", s.refuseAPI, never)
	require.Contains(t, output, stopsEarly)
	assert.NotContains(t, output, "first erase the hosts")
}
