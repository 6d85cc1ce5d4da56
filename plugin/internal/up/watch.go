package up

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/capk3s/capk3s/internal/nodetask/virtualip"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/stall"
)

const stallManual = "https://github.com/capk3s/capk3s/blob/main/docs/up-troubleshooting.md"

// stallError ends a command for which waiting cannot help.
type stallError struct {
	// cause includes the remedy. wayOut is the alternative to resuming, or empty.
	cause, wayOut string
}

func (e *stallError) Error() string {
	return "the command has stopped, because waiting cannot help. The hosts stay as they are.\n" + e.cause
}

// monitoredStage is a part of the command that waits for the hosts or the API.
type monitoredStage struct {
	stage stall.Stage
	// isAlone is true if the first server is the only one, and the cluster does not manage itself yet.
	isAlone   bool
	blueprint *blueprint
	hosts     hostSet
	// client is nil until the API is awaited.
	client   *target.Management
	access   *accessClient
	progress *progress
	// wayOut says how to get a different spec, or returns "".
	wayOut func(stall.Evidence) string
}

// watch runs a phase beside a watcher, which interrupts it if waiting cannot help.
func (s monitoredStage) watch(ctx context.Context, phase func(context.Context) error) error {
	s.progress.beginStage()
	w := &stallWatcher{examiner: s.newExaminer(), wayOut: s.wayOut}

	// The phase's context ends only to stop it, because the connections that it opens are reused by later phases.
	interruptible, interrupt := context.WithCancel(ctx)
	untilEnd, end := context.WithCancel(ctx)
	var stopped *stallError
	var running sync.WaitGroup
	running.Go(func() {
		if stopped = w.run(untilEnd); stopped != nil {
			interrupt()
		}
	})
	err := phase(interruptible)
	end()
	running.Wait()
	if err != nil && stopped != nil {
		return stopped
	}
	return err
}

// newExaminer must be called while no operation of a host is running.
func (s monitoredStage) newExaminer() *examiner {
	b := s.blueprint
	endpoint := k3s.EndpointOf(b.cluster)
	x := &examiner{
		known: stall.Evidence{
			Stage: s.stage, Cluster: b.cluster.Name, Endpoint: endpoint.String(), IsAlone: s.isAlone,
			HasFlannel: b.serverConfig().Effective("flannel-backend") != "none",
			HasKubeVIP: virtualip.Configured(b.serverSpec().Files, b.serverSpec().PreK3sCommands),
		},
		client: s.client, endpoint: endpoint, serverPort: b.serverPort(), progress: s.progress,
		dial: s.access.dialFromHere, advise: s.access.adviceForAPIError,
	}
	for _, h := range s.hosts {
		x.hosts = append(x.hosts, h.secondLogin())
	}
	for _, h := range s.apiServers() {
		x.servers = append(x.servers, h.secondLogin())
	}
	return x
}

// apiServers returns the first server of an unfinished command, or else some servers of the backup.
func (s monitoredStage) apiServers() (servers []*host) {
	b := s.blueprint
	if b.unfinished() {
		if _, first := s.hosts.first(s.blueprint); first != nil {
			return []*host{first}
		}
	}
	for _, object := range b.hosts {
		if object.Spec.Pool != b.serverPool() || len(servers) == maxServers {
			continue
		}
		if h := s.hosts.find(object.Name); h != nil {
			servers = append(servers, h)
		} else if h, err := s.access.hostOf(b, object); err == nil {
			servers = append(servers, h)
		}
	}
	return servers
}

// stallWatcher examines the hosts and the API while a stage makes no progress.
type stallWatcher struct {
	*examiner
	tracker stall.Tracker
	wayOut  func(stall.Evidence) string

	// announced is the time of the last progress before the last stall that was announced.
	announced time.Time
}

// run returns nil when ctx ends.
func (w *stallWatcher) run(ctx context.Context) *stallError {
	p := w.progress
	for examined := p.now(); pause(ctx) == nil; {
		if now := p.now(); now.Sub(examined) < stall.Interval || now.Sub(p.lastProgress()) < stall.Interval {
			continue
		}
		p.showStep(w.known.Cluster)
		evidence := w.examine(ctx)
		if ctx.Err() != nil {
			break
		}
		examined = p.now()
		if stopped := w.report(evidence, examined); stopped != nil {
			return stopped
		}
	}
	return nil
}

func (w *stallWatcher) report(e stall.Evidence, now time.Time) *stallError {
	p, report := w.progress, stall.Judge(e)
	for _, activity := range w.tracker.Active(report.Activities) {
		p.showActivity(activity.Subject, activity.Text)
	}
	since := p.lastProgress()
	fresh, final := w.tracker.Observe(report.Findings, now, since)
	mayPrompt := e.Stage == stall.Upload && len(e.Hosts) == 0
	if now.Sub(since) >= stall.ReportAfter && !since.Equal(w.announced) && !mayPrompt {
		w.announced = since
		shown := "The hosts and the API show the following. For help, see " + stallManual
		if len(fresh) == 0 {
			shown = "The hosts and the API show nothing new"
		}
		p.note(e.Cluster, fmt.Sprintf("No progress for %d minutes. %s", int(now.Sub(since).Minutes()), shown))
	}
	for _, f := range fresh {
		p.note(f.Subject, w.describe(f))
	}
	if final == nil {
		return nil
	}
	stopped := &stallError{cause: final.Subject + ": " + w.describe(*final)}
	if final.InSpec {
		stopped.wayOut = w.wayOut(e)
	}
	return stopped
}

func (w *stallWatcher) describe(f stall.Finding) string {
	text := withCause(w.progress.quote(f.State), strings.TrimRight(w.progress.quote(f.Quote), ". "))
	if f.Remedy == "" {
		return text
	}
	return text + ". " + w.progress.quote(f.Remedy)
}
