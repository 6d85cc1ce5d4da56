package controllers

import (
	"fmt"
	"io"
	"net"
	"regexp"
	"runtime/debug"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/test/sshserver"
)

var scriptClaim = regexp.MustCompile(`machine='(k3s-ssh.*)'`)

// succeed reports the success of any script but a cleanup, without running it.
func succeed(_ string, stdin io.Reader, stdout io.Writer) error {
	script, err := io.ReadAll(stdin)
	if match := scriptClaim.FindSubmatch(script); match != nil {
		fmt.Fprintf(stdout, "k3s-report: claim %s\nk3s-report: address 192.0.2.11\nk3s-report: bootstrapped\n", match[1])
	}
	fmt.Fprintln(stdout, "k3s-report: name host")
	return err
}

// A restart reconciles every object, as a resync does. The memory includes the SSH server and the benchmark itself.
func BenchmarkProvider_1000HostsAtRest(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(50)) // The operator's default.
	f := newFixture(b)
	server := sshserver.Start(b, f.key.PublicKey(), succeed, f.key)
	var writes atomic.Int32
	count := func() error {
		writes.Add(1)
		return nil
	}
	stop := f.startIn(metav1.NamespaceAll, count)
	var machines []metav1.ObjectMeta
	for range 200 {
		site := f.addNamespace(b)
		for _, name := range []string{"a", "b", "c", "d", "e"} {
			f.routes.Store(name, server.Address)
			site.addHost(name)
			machines = append(machines, site.meta(site.addMachine(name).Name))
		}
	}
	for _, machine := range machines {
		f.await(&infrav1.KThreesSSHMachine{ObjectMeta: machine}, clusterv1.ReadyReason)
	}
	for b.Loop() {
		stop()
		debug.FreeOSMemory()
		writes.Store(0)
		f.connections.Store(0)
		const reconciles = "controller_runtime_reconcile_total"
		before := metric(b, reconciles)
		stop = f.startIn(metav1.NamespaceAll, count)
		require.Eventually(b, func() bool { return metric(b, reconciles) >= before+2000 }, 2*time.Minute, time.Second)
		memory := metric(b, "process_resident_memory_bytes") / 1e6
		b.ReportMetric(memory, "MB")
		assert.LessOrEqual(b, memory, 150.0)
		assert.Zero(b, writes.Load())
		assert.Zero(b, f.connections.Load())
	}
}

func metric(b *testing.B, name string) (sum float64) {
	families, err := metrics.Registry.Gather()
	assert.NoError(b, err)
	for _, family := range families {
		for _, series := range family.GetMetric() {
			if family.GetName() == name {
				sum += series.GetCounter().GetValue() + series.GetGauge().GetValue()
			}
		}
	}
	return sum
}

func BenchmarkProvider_Beside100HangingHosts(b *testing.B) {
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(b, err)
	defer silent.Close()
	for b.Loop() {
		f := newFixture(b).start()
		server := sshserver.Start(b, f.key.PublicKey(), succeed, f.key)
		provision := func(name string) time.Duration {
			f.routes.Store(name, server.Address)
			start := time.Now()
			f.provision(name)
			return time.Since(start)
		}
		provision("warm-up")
		alone := provision("alone")
		for i := range 100 {
			name := fmt.Sprint("a", i)
			f.routes.Store(name, silent.Addr().String())
			f.addHost(name)
		}
		beside := provision("beside")
		b.ReportMetric(alone.Seconds(), "s-alone")
		b.ReportMetric(beside.Seconds(), "s-beside")
		assert.LessOrEqual(b, beside-alone, time.Second)
	}
}
