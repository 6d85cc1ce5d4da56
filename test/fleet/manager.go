package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"
	"time"

	"github.com/capk3s/capk3s/test/programs"
)

const (
	// startTimeout limits how long a manager may take to become ready.
	startTimeout = 2 * time.Minute

	// requestTimeout limits a request to a manager or a list in the management cluster.
	requestTimeout = 2 * time.Minute

	// clockTicks is the number of the kernel's CPU time units in a second, on all platforms that Go supports.
	clockTicks = 100
)

// manager is a running process with controllers.
type manager struct {
	program
	log string
	pid int

	client      *http.Client
	diagnostics string

	kill context.CancelFunc
	// exited is closed when the process has ended. exitErr is valid from then on.
	exited  chan struct{}
	exitErr error
}

// startManager starts a program with its default flags, except for addresses and certificates, and waits until it is ready.
// The process is killed when ctx ends.
func (f *fleet) startManager(ctx context.Context, p program) (m *manager, err error) {
	path := f.options.operator
	if p.file != operatorProgram || path == "" {
		if path, err = programs.Find(p.file); err != nil {
			return nil, err
		}
	}
	addresses, err := freeAddresses(3)
	if err != nil {
		return nil, err
	}
	health, diagnostics, webhook := addresses[0], addresses[1], addresses[2]
	m = &manager{
		program: p, log: filepath.Join(f.options.logs, fmt.Sprintf("%s-%d.log", p.name, f.size())),
		client: f.diagnostics, diagnostics: "https://" + diagnostics, exited: make(chan struct{}),
	}
	log, err := os.OpenFile(m.log, os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o600)
	if err != nil {
		return nil, fmt.Errorf("creating the log of %s: %w", p.name, err)
	}
	defer func() { _ = log.Close() }() // The process has its own descriptor.

	ctx, m.kill = context.WithCancel(ctx)
	cmd := exec.CommandContext(ctx, path, append([]string{
		"--kubeconfig=" + filepath.Join(f.dir, "kubeconfig"), "--health-addr=" + health, "--diagnostics-address=" + diagnostics,
		"--webhook-cert-dir=" + filepath.Join(f.dir, certificateDir), "--webhook-port=" + portOf(webhook),
	}, p.args...)...)
	cmd.Stdout, cmd.Stderr = log, log
	// The caller's environment is not passed on, so all processes run with the same runtime settings.
	cmd.Env = []string{"GOGC=" + strconv.Itoa(f.options.gogc), "TMPDIR=" + f.dir, "POD_NAMESPACE=default", "POD_NAME=" + p.name, "POD_UID=" + p.name}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
	if err := cmd.Start(); err != nil {
		m.kill()
		return nil, fmt.Errorf("starting %s: %w", p.name, err)
	}
	m.pid = cmd.Process.Pid
	go func() {
		m.exitErr = cmd.Wait()
		close(m.exited)
	}()
	err = await(ctx, startTimeout, 100*time.Millisecond, func(ctx context.Context) (string, error) {
		if _, err := get(ctx, http.DefaultClient, "http://"+health+"/readyz"); err != nil {
			return fmt.Sprintf("%s to become ready (see %s): %v", p.name, m.log, err), m.checkRunning()
		}
		return "", nil
	})
	if err != nil {
		m.stop()
		return nil, err
	}
	return m, nil
}

// freeAddresses returns distinct loopback addresses on which nothing listens.
func freeAddresses(n int) ([]string, error) {
	var addresses []string
	for range n {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, fmt.Errorf("finding a free port: %w", err)
		}
		defer func() { _ = listener.Close() }()
		addresses = append(addresses, listener.Addr().String())
	}
	return addresses, nil
}

// stop kills the process and waits for its end. It may be called more than once.
func (m *manager) stop() {
	m.kill()
	<-m.exited
}

func (m *manager) checkRunning() error {
	select {
	case <-m.exited:
		return fmt.Errorf("%s has exited (%v); see %s", m.name, m.exitErr, m.log)
	default:
		return nil
	}
}

// cpu returns the user and system time of the process.
func (m *manager) cpu() (time.Duration, error) {
	stat, err := os.ReadFile(m.proc("stat"))
	if err != nil {
		return 0, fmt.Errorf("reading the CPU time of %s: %w", m.name, err)
	}
	// The second field is the name in parentheses, which may contain spaces. The times are the 14th and 15th fields.
	_, afterName, _ := bytes.CutLast(stat, []byte(")"))
	fields := bytes.Fields(afterName)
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

// peak returns the largest resident memory since the start or the last resetPeak, in bytes.
func (m *manager) peak() (int64, error) { return readMemory(m.proc("status"), "VmHWM") }

// resetPeak sets the peak to the current resident memory.
func (m *manager) resetPeak() error {
	if err := os.WriteFile(m.proc("clear_refs"), []byte("5"), 0o600); err != nil {
		return fmt.Errorf("resetting the peak memory of %s: %w", m.name, err)
	}
	return nil
}

func (m *manager) proc(file string) string { return fmt.Sprintf("/proc/%d/%s", m.pid, file) }

// saveProfile writes a pprof profile next to the log. The request is the path below /debug/pprof/ with its query, and
// duration is how long the profile records.
func (m *manager) saveProfile(ctx context.Context, name, request string, duration time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, duration+requestTimeout)
	defer cancel()
	profile, err := get(ctx, m.client, m.diagnostics+"/debug/pprof/"+request)
	if err == nil {
		err = os.WriteFile(filepath.Join(filepath.Dir(m.log), m.name+"-"+name+".pprof"), profile, 0o600)
	}
	if err != nil {
		return fmt.Errorf("saving the %s profile of %s: %w", name, m.name, err)
	}
	return nil
}

func get(ctx context.Context, c *http.Client, url string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, http.NoBody)
	if err != nil {
		return nil, err
	}
	response, err := c.Do(request)
	if err != nil {
		return nil, err
	}
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s returned %s", url, response.Status)
	}
	return body, err
}
