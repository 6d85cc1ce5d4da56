package bootdata

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest/computer"
)

// recordedVariables matches the environment variables that scriptOfTest records.
const recordedVariables = `^(INSTALL_K3S_SKIP_DOWN|INSTALL_K3S_ART|INSTALL_K3S_SKIP_SEL|GITHUB_URL|CURL_CA|WGETRC)`

// scriptOfTest is an install script that records its input.
const scriptOfTest = `{ echo "$INSTALL_K3S_VERSION $INSTALL_K3S_SKIP_START $*"; env | grep -E '` + recordedVariables + `' | sort; } >/root/installed
`

func checksum(text string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(text))) }

func TestScript_InstallsFromWhereTheSpecSays(t *testing.T) {
	const usual = "v1.36.3+k3s1 true agent\n"
	tests := map[string]struct {
		install bootstrapv1.InstallSpec
		want    string
		asked   string
	}{
		"default": {want: usual, asked: "https://get.k3s.io"},
		"checksum": {
			bootstrapv1.InstallSpec{ScriptSHA256: checksum(scriptOfTest)}, usual, "https://get.k3s.io",
		},
		"mirror with a certificate authority of its own": {
			bootstrapv1.InstallSpec{
				ScriptURL: "https://m/it's.sh", ArtifactURL: "https://m/k3s/download", CAFile: "/etc/ssl/m.pem",
				Environment: map[string]bootstrapv1.EnvironmentValue{"INSTALL_K3S_SKIP_SELINUX_RPM": "$(reboot) 'x'"},
			},
			usual + "CURL_CA_BUNDLE=/etc/ssl/m.pem\nGITHUB_URL=https://m/k3s\nINSTALL_K3S_ARTIFACT_URL=https://m/k3s/download\n" +
				"INSTALL_K3S_SKIP_SELINUX_RPM=$(reboot) 'x'\nWGETRC=/etc/cluster-api/k3s/wgetrc\n",
			"https://m/it's.sh",
		},
		"script on the machine": {
			bootstrapv1.InstallSpec{ScriptPath: "/root/install.sh", ScriptSHA256: checksum(scriptOfTest)}, usual, "",
		},
		"no network": {
			bootstrapv1.InstallSpec{AirGapped: new(true), ScriptPath: "/root/install.sh"},
			usual + "INSTALL_K3S_SKIP_DOWNLOAD=true\n", "",
		},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			c, m := computer.New(t), testMachine(Worker)
			c.Command("curl", "for url; do :; done; echo \"$url\" >>/root/asked; cat /root/served")
			c.Command("k3s", `test "$1" != --version || echo "k3s version v1.36.3+k3s1 (abc)"`)
			c.Write("/root/served", scriptOfTest, 0o600)
			c.Write("/root/install.sh", scriptOfTest, 0o600)
			m.Install = tt.install
			log, err := bootstrap(t, c, m)
			require.NoError(t, err, log)
			require.True(t, c.Exists(computer.Sentinel), log)
			require.Equal(t, tt.want, c.Read("/root/installed"))
			if tt.asked == "" {
				require.False(t, c.Exists("/root/asked"))
			} else {
				require.Equal(t, tt.asked+"\n", c.Read("/root/asked"))
			}
		})
	}
}

// The install script labels K3s for SELinux only if it also installs the package with the policy.
func TestScript_LabelsWhatTheInstallScriptDoesnt(t *testing.T) {
	t.Parallel()
	const skip = "INSTALL_K3S_SKIP_SELINUX_RPM"
	for name, tt := range map[string]struct {
		environment map[string]bootstrapv1.EnvironmentValue
		want        string
	}{
		"without the package":  {map[string]bootstrapv1.EnvironmentValue{skip: "true"}, "/usr/local/bin/k3s\n"},
		"in another directory": {map[string]bootstrapv1.EnvironmentValue{skip: "true", "INSTALL_K3S_BIN_DIR": "/opt/k3s"}, "/opt/k3s/k3s\n"},
		"with the package":     {map[string]bootstrapv1.EnvironmentValue{"INSTALL_K3S_BIN_DIR": "/opt/k3s"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			c, m := computer.New(t), testMachine(Worker)
			m.Install.Environment = tt.environment
			c.Command("curl", `echo 'for d in /usr/local/bin /opt/k3s; do mkdir -p $d; touch $d/k3s; chmod +x $d/k3s; done'`)
			c.Command("restorecon", `echo "$*" >>/root/labelled`)
			c.Write("/root/labelled", "", 0o600)
			log, err := bootstrap(t, c, m)
			require.NoError(t, err, log)
			require.Equal(t, tt.want, c.Read("/root/labelled"))
		})
	}
}

// Without curl, wget gets the CA file through its configuration file.
func TestScript_WgetTrustsTheSameAuthorities(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(Worker)
	c.Hide("curl")
	c.Command("wget", "[ \"$1\" != --version ] || exec echo 'GNU Wget 1.21.3 built on linux-gnu.'; cp \"$WGETRC\" /root/wgetrc; echo 'true'")
	m.Install.CAFile = "/etc/ssl/m.pem"
	log, err := bootstrap(t, c, m)
	require.NoError(t, err, log)
	require.Equal(t, "ca_certificate=/etc/ssl/m.pem\n", c.Read("/root/wgetrc"))
}

// BusyBox wget has no option for a CA file, and would fail with a misleading TLS error.
func TestScript_AsksForCurlWhereWgetKnowsNoAuthorities(t *testing.T) {
	t.Parallel()
	// Debian's BusyBox wget crashes with -T.
	const busyBox = `case "$*" in --version) echo "wget: unrecognized option '--version'" >&2; exit 1;; *-T*) exit 139;; esac; echo true`
	for name, tt := range map[string]struct {
		install bootstrapv1.InstallSpec
		before  string
		fails   bool
	}{
		"authorities":              {install: bootstrapv1.InstallSpec{CAFile: "/etc/ssl/m.pem"}, fails: true},
		"the system's authorities": {},
		"curl that a command brings": {
			install: bootstrapv1.InstallSpec{CAFile: "/etc/ssl/m.pem"},
			before:  "printf '#!/bin/sh\\necho true\\n' >/usr/local/bin/curl; chmod +x /usr/local/bin/curl",
		},
	} {
		t.Run(name, func(t *testing.T) {
			c, m := computer.New(t), testMachine(Worker)
			c.Hide("curl")
			c.Command("wget", busyBox)
			m.Install = tt.install
			if tt.before != "" {
				m.PreCommands = []string{tt.before}
			}
			log, err := bootstrap(t, c, m)
			require.Equal(t, tt.fails, err != nil, log)
			require.Equal(t, tt.fails, strings.Contains(log, "FAILED: install.caFile needs curl"), log)
		})
	}
}

// The bootstrap must fail if the K3s binary or the install script is not the requested one.
func TestScript_RefusesToInstallAnythingElse(t *testing.T) {
	t.Parallel()
	airGapped := bootstrapv1.InstallSpec{AirGapped: new(true)}
	tests := map[string]struct {
		install bootstrapv1.InstallSpec
		prepare func(*computer.Computer)
		want    []string
		tries   int
	}{
		"another script": {
			bootstrapv1.InstallSpec{ScriptSHA256: checksum("other")},
			func(*computer.Computer) {},
			[]string{"has the checksum " + checksum(scriptOfTest) + ", not " + checksum("other"), "could not be installed in 10 attempts"},
			10,
		},
		"no script": {
			airGapped, func(c *computer.Computer) { c.Command("k3s", "echo 'k3s version v1.36.3+k3s1 (abc)'") },
			[]string{"there is no install script at /opt/install.sh", "could not be installed in 1 attempts"},
			0,
		},
		"no binary": {
			airGapped, func(c *computer.Computer) { c.Write("/opt/install.sh", scriptOfTest, 0o600) },
			[]string{"the k3s binary is missing or cannot run"},
			0,
		},
		"another version": {
			airGapped, func(c *computer.Computer) {
				c.Write("/opt/install.sh", scriptOfTest, 0o600)
				c.Command("k3s", `echo "k3s version v1.36.3+k3s10 (abc)"`)
			},
			[]string{"the k3s binary is not v1.36.3+k3s1: it reports k3s version v1.36.3+k3s10"},
			0,
		},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			c, m := computer.New(t), testMachine(Worker)
			c.Command("curl", "echo try >>/root/tries; cat /root/served")
			c.Write("/root/served", scriptOfTest, 0o600)
			tt.prepare(c)
			m.Install = tt.install
			log, err := bootstrap(t, c, m)
			require.Error(t, err)
			for _, want := range tt.want {
				require.Contains(t, log, want)
			}
			require.False(t, c.Exists(computer.Sentinel))
			if tt.tries > 0 {
				require.Equal(t, tt.tries, strings.Count(c.Read("/root/tries"), "\n"))
			}
			require.False(t, c.Exists("/root/installed"), "the script wasn't run, after which K3s starts at each boot")
		})
	}
}

func TestScript_ExportsTheProxies(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(JoiningServer)
	m.Proxy = bootstrapv1.ProxySpec{HTTPProxy: "http://p:1", HTTPSProxy: "http://p:2", NoProxy: []string{"203.0.113.0/24", ".example.com"}}
	m.PreCommands = []string{"env | grep -i proxy | sort >/root/before"}
	c.Command("curl", "cat <<'END'\nenv | grep -i proxy | sort >/root/during\nEND")
	log, err := bootstrap(t, c, m)
	require.NoError(t, err, log)
	const direct = "203.0.113.0/24,.example.com,cp,localhost,127.0.0.1,::1,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,fc00::/7"
	for _, path := range []string{"/root/before", "/root/during"} {
		require.ElementsMatch(t, []string{
			"HTTP_PROXY=http://p:1", "HTTPS_PROXY=http://p:2", "NO_PROXY=" + direct,
			"http_proxy=http://p:1", "https_proxy=http://p:2", "no_proxy=" + direct,
		}, strings.Fields(c.Read(path)))
	}
}

// A command may take the address from a file with a password, as the documentation does.
func TestScript_InstallsThroughTheProxyOfACommand(t *testing.T) {
	t.Parallel()
	c, m := computer.New(t), testMachine(Worker)
	m.Proxy.HTTPSProxy = "http://p:2"
	c.Write("/root/proxy", "export HTTPS_PROXY=http://a:b@p:2 https_proxy=http://a:b@p:2", 0o600)
	m.PreCommands = []string{". /root/proxy"}
	c.Command("curl", "cat <<'END'\nenv | grep https_proxy >/root/during\nEND")
	log, err := bootstrap(t, c, m)
	require.NoError(t, err, log)
	require.Equal(t, "https_proxy=http://a:b@p:2\n", c.Read("/root/during"))
}

// etcd and K3s select a proxy as Go does. Go reads the proxy variables only once, so no other test in this package may use them.
func TestEnvironment_NodesReachEachOtherWithoutTheProxy(t *testing.T) {
	m := testMachine(JoiningServer)
	m.Proxy = bootstrapv1.ProxySpec{HTTPSProxy: "http://proxy:3128"}
	m.exportProxy(t.Setenv)
	for host, direct := range map[string]bool{
		"10.1.2.3": true, "172.31.0.1": true, "192.168.0.10": true, "[fd00::1]": true, "127.0.0.1": true, "cp": true,
		"203.0.113.1": false, "get.k3s.io": false,
	} {
		request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "https://"+host+":2380/members", nil)
		require.NoError(t, err)
		proxy, err := http.ProxyFromEnvironment(request)
		require.NoError(t, err)
		require.Equal(t, direct, proxy == nil, host)
	}
}

func TestScript_HardensTheMachineFirst(t *testing.T) {
	t.Parallel()
	for _, role := range []Role{FirstServer, Worker} {
		t.Run(string(role), func(t *testing.T) {
			c, m := computer.New(t), testMachine(role)
			m.Hardened = true
			c.Command("sysctl", `test ! -e /root/installed && test "$1" = -p && cp "$2" /root/kernel`)
			log, err := bootstrap(t, c, m)
			require.NoError(t, err, log)
			require.Contains(t, c.Read("/root/kernel"), "vm.overcommit_memory=1\n")
			require.Equal(t, role != Worker, c.Exists("/var/lib/rancher/k3s/server/logs"))

			c.Command("sysctl", "exit 1")
			_, err = bootstrap(t, c, m)
			require.Error(t, err)
		})
	}
}

func TestPlan_HardenedServersHaveTheirPolicies(t *testing.T) {
	m := testMachine(JoiningServer)
	m.Hardened = true
	plan := planOf(t, m)
	require.Contains(t, contentOf(t, plan, "/var/lib/rancher/k3s/server/audit.yaml"), "level: Metadata")
	require.Contains(t, contentOf(t, plan, "/var/lib/rancher/k3s/server/psa.yaml"), "enforce: restricted")
	m.Role = Worker
	require.Nil(t, fileAt(planOf(t, m), "/var/lib/rancher/k3s/server/audit.yaml"))
}

func TestPlan_ExternalDatastoreNeedsNoWayToJoin(t *testing.T) {
	m := testMachine(FirstServer)
	m.Config["datastore-endpoint"] = "postgres://db/k3s"
	require.Nil(t, fileAt(planOf(t, m), "/etc/cluster-api/k3s/90-join.yaml"))
}

func TestPlan_DefaultNeedsNoEnvironment(t *testing.T) {
	require.Nil(t, fileAt(planOf(t, testMachine(FirstServer)), "/etc/cluster-api/k3s/environment"))
}
