//go:build e2e && docker

package e2e

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/timeline"
)

const (
	writeInterval = 200 * time.Millisecond
	writeTimeout  = 3 * time.Second
)

// clientWrites are the writes of two clients during one operation.
type clientWrites struct {
	// lasting keeps its HTTP/2 connection, as a controller does. fresh connects for each write, as kubectl does.
	lasting, fresh timeline.Writes
}

// measureWrites writes through the endpoint while do runs.
func (c *cluster) measureWrites(do func()) (writes clientWrites) {
	c.t.Helper()
	lasting, fresh := rest.CopyConfig(c.workload.Config), rest.CopyConfig(c.workload.Config)
	lasting.Dial = (&net.Dialer{}).DialContext // A dialer of its own keeps client-go from sharing a connection.
	tlsConfig, err := rest.TLSConfigFor(fresh)
	require.NoError(c.t, err)
	fresh.TLSClientConfig = rest.TLSClientConfig{}
	fresh.Transport = &http.Transport{TLSClientConfig: tlsConfig, DisableKeepAlives: true}

	ctx, stop := context.WithCancel(c.t.Context())
	defer stop()
	var clients sync.WaitGroup
	clients.Go(func() { writes.lasting = writeUntil(ctx, corev1client.NewForConfigOrDie(lasting)) })
	clients.Go(func() { writes.fresh = writeUntil(ctx, corev1client.NewForConfigOrDie(fresh)) })
	do()
	stop()
	clients.Wait()
	return writes
}

// writeUntil creates a ConfigMap at each interval, without waiting for earlier ones. It lets the last writes finish.
func writeUntil(ctx context.Context, core *corev1client.CoreV1Client) (writes timeline.Writes) {
	var mu sync.Mutex
	var requests sync.WaitGroup
	for start, ticks := time.Now(), time.Tick(writeInterval); ctx.Err() == nil; <-ticks {
		requests.Go(func() {
			attempt, cancel := context.WithTimeout(context.WithoutCancel(ctx), writeTimeout)
			defer cancel()
			object := &corev1.ConfigMap{GenerateName: "write-"}
			sent := time.Since(start)
			err := core.RESTClient().Post().Namespace(metav1.NamespaceDefault).Resource("configmaps").Body(object).MaxRetries(0).Do(attempt).Error()
			mu.Lock()
			defer mu.Unlock()
			writes = append(writes, timeline.Write{Sent: sent, Ended: time.Since(start), Err: err})
		})
	}
	requests.Wait()
	return writes
}

// availability collects the writes of several runs. The zero value is ready to use.
type availability struct {
	operations []string
	runs       map[string][]clientWrites
}

// add logs the gaps and failures of one run of an operation. The timeline may be empty.
func (a *availability) add(t testing.TB, operation string, writes clientWrites, steps timeline.Timeline) {
	t.Logf("%s, on one connection:\n%s\non new connections:\n%s", operation, writes.lasting.Explain(steps), writes.fresh.Explain(steps))
	if a.runs == nil {
		a.runs = map[string][]clientWrites{}
	}
	if a.runs[operation] == nil {
		a.operations = append(a.operations, operation)
	}
	a.runs[operation] = append(a.runs[operation], writes)
}

// String returns a Markdown table, in which each cell has the worst of the runs.
func (a *availability) String() string {
	var table strings.Builder
	table.WriteString("| operation | runs | writes | failed | longest gap | failed on new connections | longest gap |\n|---|--:|--:|--:|--:|--:|--:|\n")
	for _, operation := range a.operations {
		var lasting, fresh []timeline.Writes
		for _, run := range a.runs[operation] {
			lasting, fresh = append(lasting, run.lasting), append(fresh, run.fresh)
		}
		fmt.Fprintf(&table, "| %s | %d | %d | %s | %s |\n", operation, len(lasting), len(lasting[0]), worstOf(lasting), worstOf(fresh))
	}
	return table.String()
}

func worstOf(runs []timeline.Writes) string {
	failed, gap := 0, time.Duration(0)
	for _, run := range runs {
		failed = max(failed, run.Failed())
		gap = max(gap, run.LongestGap())
	}
	return fmt.Sprintf("%d | %.1f s", failed, gap.Seconds())
}

// measureBehindVirtualIP runs the operations of [dockerSuite.measureOperations] on three existing hosts with kube-vip.
func (s *dockerSuite) measureBehindVirtualIP(t *testing.T) {
	if os.Getenv(environment.KubeVIPVariable) == "" {
		t.Skip(environment.KubeVIPVariable + " is not set")
	}
	report := &availability{}
	eachRun(t, "virtual-ip", func(t *testing.T, name string) {
		c, want := s.prepareSite(t, name, 3), clusterSpec{Servers: 3, Version: s.previous}
		require.NoError(t, c.site.AddRoute(t.Context()))
		c.version = s.previous
		c.addHosts("servers", 1, 2, 3)
		c.createFrom("ssh.md", "")
		c.awaitSpec(want)
		c.awaitMovable()
		measure := func(operation, spec string) {
			const failovers = "get lease plndr-cp-lock --namespace=kube-system --output=jsonpath={.spec.leaseTransitions}"
			before, previous := c.inWorkload(failovers), c.serverNames()
			writes := c.measureWrites(func() {
				c.patch(c.controlPlane(), `{"spec":`+spec+`}`)
				c.eventually(operation, func(ctx context.Context) error {
					replacing := operation == rollingRestart && slices.ContainsFunc(c.machines(), func(m clusterv1.Machine) bool { return slices.Contains(previous, m.Name) })
					if cp := c.controlPlane(); replacing || !hasFinished(cp) {
						return errors.New(summary(cp))
					}
					return c.checkStatus(ctx, want)
				})
			})
			report.add(t, operation, writes, nil)
			c.reconnect()
			c.awaitSpec(want)
			t.Logf("kube-vip's count of failovers went from %s to %s", before, c.inWorkload(failovers))
		}
		measure(rollingRestart, restartSpec())
		measure(tokenRotation, rotationSpec())
		want.Version = s.current
		measure(inPlaceUpgrade, inPlaceSpec(s.current))
		report.add(t, "systemctl restart k3s", c.measureWrites(func() {
			for _, host := range []string{"host-1", "host-2", "host-3"} {
				c.runOn(host, "systemctl restart k3s")
			}
		}), nil)
	})
	fmt.Printf("\nBehind kube-vip:\n%s\n", report)
}
