// Command kubelet is Kubernetes' kubelet, except that it reports the version in $K3S_VERSION.
//
// The kubelet inside K3s reports the K3s version, and one build has to serve every version that the tests emulate.
// The kubelet's own --version flag can change only the suffix.
package main

import (
	"context"
	"os"
	"sync/atomic"
	_ "unsafe" // for go:linkname

	"k8s.io/component-base/cli"
	"k8s.io/component-base/version"
	"k8s.io/kubernetes/cmd/kubelet/app"
)

//go:linkname reportedVersion k8s.io/component-base/version.dynamicGitVersion
var reportedVersion atomic.Value

func main() {
	if k3s := os.Getenv("K3S_VERSION"); k3s != "" {
		reportedVersion.Store(k3s)
		// The linker does not report a go:linkname whose target was renamed.
		if version.Get().GitVersion != k3s {
			panic("k8s.io/component-base/version no longer reads dynamicGitVersion")
		}
	}
	os.Exit(cli.Run(app.NewKubeletCommand(context.Background())))
}
