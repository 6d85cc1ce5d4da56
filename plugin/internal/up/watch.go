package up

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/capk3s/capk3s/internal/nodetask/virtualip"
	"github.com/capk3s/capk3s/pkg/k3s"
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

// watched returns a phase that shows activity, and diagnoses a stall. The phase must not prompt for a passphrase, except before an upload.
func (r *run) watched(stage stall.Stage, phase func(context.Context) error) func(context.Context) error {
	return func(ctx context.Context) error { return r.watch(ctx, stage, phase) }
}

// watch runs a phase beside a watcher, which interrupts it if waiting cannot help.
func (r *run) watch(ctx context.Context, stage stall.Stage, phase func(context.Context) error) error {
	r.progress.hideSecretsOf(r.blueprint)
	if r.mode != hostAddition || stage != stall.API {
		r.progress.log.open() // That wait belongs to a check, after which the command may still refuse.
	}
	r.progress.beginStage()
	w := &stallWatcher{examiner: r.newExaminer(stage), wayOut: r.wayOut()}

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
func (r *run) newExaminer(stage stall.Stage) *examiner {
	b := r.blueprint
	endpoint := k3s.EndpointOf(b.cluster)
	// Until its API responds, a resumed creation may turn out to have been handed over long ago.
	isAlone := stage <= stall.Providers && (r.mode == creation || (r.mode == resumedCreation && stage != stall.API))
	x := &examiner{
		known: stall.Evidence{
			Stage: stage, Cluster: r.name, Endpoint: endpoint.String(), IsAlone: isAlone,
			HasFlannel: b.serverConfig().Effective("flannel-backend") != "none",
			HasKubeVIP: virtualip.Configured(b.serverSpec().Files, b.serverSpec().PreK3sCommands),
		},
		client: r.client, endpoint: endpoint, serverPort: b.serverPort(), progress: r.progress, dial: r.dialFromHere, advise: r.adviceForAPIError,
	}
	for _, h := range r.hosts {
		x.hosts = append(x.hosts, h.secondLogin())
	}
	for _, h := range r.apiServers() {
		x.servers = append(x.servers, h.secondLogin())
	}
	return x
}

// apiServers returns the first server of an unfinished command, or else some servers of the backup.
func (r *run) apiServers() (servers []*host) {
	b := r.blueprint
	if b.unfinished() {
		if _, first := r.first(); first != nil {
			return []*host{first}
		}
	}
	for _, object := range b.hosts {
		if object.Spec.Pool != b.serverPool() || len(servers) == maxServers {
			continue
		}
		if h := r.host(object.Name); h != nil {
			servers = append(servers, h)
		} else if h, err := r.hostOf(b, object); err == nil {
			servers = append(servers, h)
		}
	}
	return servers
}

// wayOut returns a function that says how to get a different spec. It advises erasing only a server that is still alone.
func (r *run) wayOut() func(stall.Evidence) string {
	name, cancel, isRecovery := r.name, r.cancelCommand(), r.mode == recovery || r.mode == resumedRecovery
	isResumed := r.mode == resumedCreation
	return func(e stall.Evidence) string {
		switch {
		case e.IsAlone:
			return "A resumed creation keeps its manifest. To start over with a different one, first erase the hosts with: clusterctl k3s down " + name
		case isRecovery && e.Stage < stall.Cluster:
			return "To return to the previous servers instead, run: " + cancel
		case e.Stage == stall.Cluster:
			return "The cluster manages itself, so also correct its KThreesControlPlane or KThreesConfigTemplate with kubectl"
		case isResumed:
			return "A resumed creation keeps its manifest. If the cluster has never been used, see " + stallManual + "#continue-after-a-stop"
		}
		return ""
	}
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
