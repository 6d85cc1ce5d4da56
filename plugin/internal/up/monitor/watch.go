package monitor

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/capk3s/capk3s/internal/nodetask/virtualip"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
	"github.com/capk3s/capk3s/plugin/internal/up/stall"
)

// Manual is the page that explains the stalls.
const Manual = "https://github.com/capk3s/capk3s/blob/main/docs/up-troubleshooting.md"

// StallError ends a command for which waiting cannot help.
type StallError struct {
	// cause includes the remedy. WayOut is the alternative to resuming, or empty.
	cause, WayOut string
}

func (e *StallError) Error() string {
	return "the command has stopped, because waiting cannot help. The hosts stay as they are.\n" + e.cause
}

// Stage is a part of the command that waits for the hosts or the API.
type Stage struct {
	Stage stall.Stage
	// IsAlone is true if the first server is the only one, and the cluster does not manage itself yet.
	IsAlone   bool
	Blueprint *files.Blueprint
	Hosts     access.Hosts
	// Client is nil until the API is awaited.
	Client   *target.Management
	Access   *access.Client
	Progress *progress.Printer
	// WayOut says how to get a different spec, or returns "".
	WayOut func(stall.Evidence) string
}

// Watch runs a phase beside a watcher, which interrupts it if waiting cannot help.
func (s Stage) Watch(ctx context.Context, phase func(context.Context) error) error {
	s.Progress.BeginStage()
	w := &stallWatcher{examiner: s.newExaminer(), wayOut: s.WayOut}

	// The phase's context ends only to stop it, because the connections that it opens are reused by later phases.
	interruptible, interrupt := context.WithCancel(ctx)
	untilEnd, end := context.WithCancel(ctx)
	var stopped *StallError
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
func (s Stage) newExaminer() *examiner {
	b := s.Blueprint
	endpoint := k3s.EndpointOf(b.Cluster)
	x := &examiner{
		known: stall.Evidence{
			Stage: s.Stage, Cluster: b.Cluster.Name, Endpoint: endpoint.String(), IsAlone: s.IsAlone,
			HasFlannel: b.ServerConfig().Effective("flannel-backend") != "none",
			HasKubeVIP: virtualip.Configured(b.ServerSpec().Files, b.ServerSpec().PreK3sCommands),
		},
		client: s.Client, endpoint: endpoint, serverPort: b.ServerPort(), progress: s.Progress,
		dial: s.Access.DialFromHere, advise: s.Access.AdviceForAPIError,
	}
	for _, h := range s.Hosts {
		x.hosts = append(x.hosts, h.SecondLogin())
	}
	for _, h := range s.apiServers() {
		x.servers = append(x.servers, h.SecondLogin())
	}
	return x
}

// apiServers returns the first server of an unfinished command, or else some servers of the backup.
func (s Stage) apiServers() (servers []*access.Host) {
	b := s.Blueprint
	if b.Unfinished() {
		if _, first := s.Hosts.First(s.Blueprint); first != nil {
			return []*access.Host{first}
		}
	}
	for _, object := range b.Hosts {
		if object.Spec.Pool != b.ServerPool() || len(servers) == maxServers {
			continue
		}
		if h := s.Hosts.Find(object.Name); h != nil {
			servers = append(servers, h)
		} else if h, err := s.Access.HostOf(b, object); err == nil {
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
func (w *stallWatcher) run(ctx context.Context) *StallError {
	p := w.progress
	for examined := p.Now(); progress.Pause(ctx) == nil; {
		if now := p.Now(); now.Sub(examined) < stall.Interval || now.Sub(p.LastProgress()) < stall.Interval {
			continue
		}
		p.ShowStep(w.known.Cluster)
		evidence := w.examine(ctx)
		if ctx.Err() != nil {
			break
		}
		examined = p.Now()
		if stopped := w.report(evidence, examined); stopped != nil {
			return stopped
		}
	}
	return nil
}

func (w *stallWatcher) report(e stall.Evidence, now time.Time) *StallError {
	p, report := w.progress, stall.Judge(e)
	for _, activity := range w.tracker.Active(report.Activities) {
		p.ShowActivity(activity.Subject, activity.Text)
	}
	since := p.LastProgress()
	fresh, final := w.tracker.Observe(report.Findings, now, since)
	mayPrompt := e.Stage == stall.Upload && len(e.Hosts) == 0
	if now.Sub(since) >= stall.ReportAfter && !since.Equal(w.announced) && !mayPrompt {
		w.announced = since
		shown := "The hosts and the API show the following. For help, see " + Manual
		if len(fresh) == 0 {
			shown = "The hosts and the API show nothing new"
		}
		p.Note(e.Cluster, fmt.Sprintf("No progress for %d minutes. %s", int(now.Sub(since).Minutes()), shown))
	}
	for _, f := range fresh {
		p.Note(f.Subject, w.describe(f))
	}
	if final == nil {
		return nil
	}
	stopped := &StallError{cause: final.Subject + ": " + w.describe(*final)}
	if final.InSpec {
		stopped.WayOut = w.wayOut(e)
	}
	return stopped
}

func (w *stallWatcher) describe(f stall.Finding) string {
	text := livecluster.WithCause(w.progress.Quote(f.State), strings.TrimRight(w.progress.Quote(f.Quote), ". "))
	if f.Remedy == "" {
		return text
	}
	return text + ". " + w.progress.Quote(f.Remedy)
}
