package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

	"github.com/capk3s/capk3s/test/programs"
)

const (
	// startPatience is how long a manager may take to become ready.
	startPatience = 2 * time.Minute

	// clockTicks is how many of the kernel's units of CPU time are a second, on every platform that Go knows.
	clockTicks = 100
)

// manager is a process with controllers.
type manager struct {
	// name of the process and of its log.
	name, program string
	args          []string
	log           *os.File

	cmd         *exec.Cmd
	health      string
	diagnostics string
	// api is the address of the management cluster's API server, as the metrics name it.
	api string
	// ended is what the runs before the current one used.
	ended usage
}

// usage is what processes have used since they were started first.
type usage struct {
	cpu time.Duration
	// peak is the most resident memory in bytes since it was last forgotten.
	peak int64
	// reads and writes are requests to the management cluster's API server; a watch is one read.
	reads, writes float64
	// workloadRequests are those to the workload clusters, by as many new connections.
	workloadRequests, connections float64
}

// add sums the memory, too: the processes run at the same time.
func (u usage) add(other usage) usage {
	return usage{
		cpu: u.cpu + other.cpu, peak: u.peak + other.peak, reads: u.reads + other.reads, writes: u.writes + other.writes,
		workloadRequests: u.workloadRequests + other.workloadRequests, connections: u.connections + other.connections,
	}
}

// newManager prepares a manager as it is released, but for leader election and its certificate.
func (f *fleet) newManager(name, program string, args ...string) (*manager, error) {
	path, err := programs.Find(program)
	if err != nil {
		return nil, err
	}
	log, err := os.Create(filepath.Join(f.options.logs, "fleet-"+name+".log"))
	if err != nil {
		return nil, fmt.Errorf("creating the log of %s: %w", name, err)
	}
	api, err := url.Parse(f.env.Config.Host)
	if err != nil {
		return nil, fmt.Errorf("reading the address of the API server: %w", err)
	}
	m := &manager{name: name, program: path, log: log, api: cmp.Or(api.Host, f.env.Config.Host)}
	var webhook string
	for _, address := range []*string{&m.health, &m.diagnostics, &webhook} {
		if *address, err = freeAddress(); err != nil {
			return nil, err
		}
	}
	_, webhookPort, err := net.SplitHostPort(webhook)
	if err != nil {
		return nil, fmt.Errorf("reading the port of the webhook: %w", err)
	}
	m.args = append([]string{
		"--kubeconfig=" + filepath.Join(f.dir, "kubeconfig"), "--health-addr=" + m.health,
		"--diagnostics-address=" + m.diagnostics, "--insecure-diagnostics",
		"--webhook-cert-dir=" + f.dir, "--webhook-port=" + webhookPort,
	}, args...)
	return m, nil
}

func freeAddress() (string, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", fmt.Errorf("looking for a free port: %w", err)
	}
	return listener.Addr().String(), listener.Close()
}

// start returns when the manager is ready.
func (m *manager) start(ctx context.Context) error {
	m.cmd = exec.Command(m.program, m.args...)
	m.cmd.Stdout, m.cmd.Stderr = m.log, m.log
	// Nothing of the caller's, such as GOGC.
	m.cmd.Env = []string{"POD_NAMESPACE=default", "POD_NAME=" + m.name, "POD_UID=" + m.name}
	m.cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
	if err := m.cmd.Start(); err != nil {
		return fmt.Errorf("starting %s: %w", m.name, err)
	}
	ctx, cancel := context.WithTimeout(ctx, startPatience)
	defer cancel()
	for {
		_, err := get(ctx, "http://"+m.health+"/readyz")
		if err == nil {
			return nil
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("waiting for %s, see %s: %w", m.name, m.log.Name(), err)
		case <-time.After(100 * time.Millisecond):
		}
	}
}

// stop kills the process, as a node that fails does.
func (m *manager) stop() error {
	if m.cmd == nil || m.cmd.Process == nil {
		return nil
	}
	if err := m.cmd.Process.Kill(); err != nil && !errors.Is(err, os.ErrProcessDone) {
		return fmt.Errorf("ending %s: %w", m.name, err)
	}
	_ = m.cmd.Wait() // it was killed
	return nil
}

func (m *manager) restart(ctx context.Context) error {
	before, err := m.usage(ctx)
	if err != nil {
		return err
	}
	before.peak = 0
	if err := m.stop(); err != nil {
		return err
	}
	m.ended = before
	return m.start(ctx)
}

func (m *manager) usage(ctx context.Context) (usage, error) {
	metrics, err := m.metrics(ctx)
	if err != nil {
		return usage{}, err
	}
	u := usage{}
	for _, series := range metrics["rest_client_requests_total"].GetMetric() {
		labels := map[string]string{}
		for _, label := range series.GetLabel() {
			labels[label.GetName()] = label.GetValue()
		}
		switch {
		case labels["host"] != m.api:
		case labels["method"] == http.MethodGet:
			u.reads += series.GetCounter().GetValue()
		default:
			u.writes += series.GetCounter().GetValue()
		}
	}
	if u.cpu, err = m.cpu(); err != nil {
		return usage{}, err
	}
	u.peak, err = m.peak()
	return u.add(m.ended), err
}

func (m *manager) cpu() (time.Duration, error) {
	stat, err := os.ReadFile(m.proc("stat"))
	if err != nil {
		return 0, fmt.Errorf("reading the CPU time of %s: %w", m.name, err)
	}
	// The second field is the name in parentheses and may have spaces; the 14th and 15th are the times.
	fields := bytes.Fields(stat[bytes.LastIndexByte(stat, ')')+1:])
	var ticks int64
	for _, field := range fields[11:13] {
		n, err := strconv.ParseInt(string(field), 10, 64)
		if err != nil {
			return 0, fmt.Errorf("reading the CPU time of %s: %w", m.name, err)
		}
		ticks += n
	}
	return time.Duration(ticks) * time.Second / clockTicks, nil
}

func (m *manager) peak() (int64, error) {
	status, err := os.ReadFile(m.proc("status"))
	if err != nil {
		return 0, fmt.Errorf("reading the memory of %s: %w", m.name, err)
	}
	_, rest, _ := strings.Cut(string(status), "VmHWM:")
	var kibibytes int64
	if _, err := fmt.Sscanf(rest, "%d kB", &kibibytes); err != nil {
		return 0, fmt.Errorf("reading the memory of %s: %w", m.name, err)
	}
	return kibibytes * 1024, nil
}

// forgetPeak has the peak of the memory begin at what is used now.
func (m *manager) forgetPeak() error {
	if err := os.WriteFile(m.proc("clear_refs"), []byte("5"), 0o600); err != nil {
		return fmt.Errorf("resetting the peak memory of %s: %w", m.name, err)
	}
	return nil
}

func (m *manager) proc(file string) string {
	return fmt.Sprintf("/proc/%d/%s", m.cmd.Process.Pid, file)
}

// idle reports whether no object waits to be reconciled, and how often the controller of control planes has reconciled one.
func (m *manager) idle(ctx context.Context, controller string) (idle bool, reconciles float64, err error) {
	metrics, err := m.metrics(ctx)
	if err != nil {
		return false, 0, err
	}
	busy := 0.0
	for _, name := range []string{"workqueue_depth", "controller_runtime_active_workers"} {
		for _, series := range metrics[name].GetMetric() {
			// With 1,000 clusters, Cluster API's cache always asks one of them whether it is healthy.
			if !isOf(series, "clustercache") {
				busy += series.GetGauge().GetValue()
			}
		}
	}
	for _, series := range metrics["controller_runtime_reconcile_total"].GetMetric() {
		if isOf(series, controller) {
			reconciles += series.GetCounter().GetValue()
		}
	}
	return busy == 0, reconciles, nil
}

// isOf reports whether a controller has counted this.
func isOf(series *dto.Metric, controller string) bool {
	return slices.ContainsFunc(series.GetLabel(), func(label *dto.LabelPair) bool {
		return label.GetName() == "controller" && label.GetValue() == controller
	})
}

func (m *manager) metrics(ctx context.Context) (map[string]*dto.MetricFamily, error) {
	body, err := get(ctx, "http://"+m.diagnostics+"/metrics")
	if err != nil {
		return nil, fmt.Errorf("reading the metrics of %s, see %s: %w", m.name, m.log.Name(), err)
	}
	parser := expfmt.NewTextParser(model.UTF8Validation)
	metrics, err := parser.TextToMetricFamilies(bytes.NewReader(body))
	if err != nil {
		return nil, fmt.Errorf("parsing the metrics of %s: %w", m.name, err)
	}
	return metrics, nil
}

func get(ctx context.Context, url string) ([]byte, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, http.NoBody)
	if err != nil {
		return nil, err
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return nil, err
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	if err == nil && res.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s answered %s", url, res.Status)
	}
	return body, err
}
