package controllers

import (
	"crypto/ed25519"
	"crypto/sha256"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"math/big"
	"path"
	"regexp"
	"slices"
	"strconv"
	"time"

	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/updatetask"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// This file models a server's host during an in-place update. It follows the scripts in internal/nodetask/updatetask.

const (
	// stableTime is how long K3s must keep its process before the switch accepts it.
	stableTime = 30 * time.Second

	// crashLoopTime is how long the switch needs to recognize a K3s that exits at once.
	crashLoopTime = 30 * time.Second

	// crashAfter is how long a K3s with the defect keepsFailing serves before it exits.
	crashAfter = 20 * time.Second

	// renewalWindow is how long before their expiry K3s renews its certificates at a start.
	renewalWindow = 90 * 24 * time.Hour
)

// modelBuild is the K3s binary and the settings of a host. The settings are reduced to the scheduler's log level.
type modelBuild struct {
	version string
	level   int
}

func (b modelBuild) String() string { return fmt.Sprintf("%s with settings %d", b.version, b.level) }

func (b modelBuild) configFile() []byte {
	return fmt.Appendf(nil, "kube-scheduler-arg:\n  - v=%d\n", b.level)
}

var levelArgument = regexp.MustCompile(`\bv=(\d+)`)

// levelIn returns the log level in config.yaml or in an argument. The last occurrence applies.
func levelIn(text string) int {
	matches := levelArgument.FindAllStringSubmatch(text, -1)
	return mustAtoi(matches[len(matches)-1][1])
}

func mustAtoi(text string) int {
	number, err := strconv.Atoi(text)
	utilruntime.Must(err)
	return number
}

// release returns the minor and the patch number of a K3s version.
func release(version string) (minor, patch int) {
	_, err := fmt.Sscanf(version, "v1.%d.%d", &minor, &patch)
	utilruntime.Must(err)
	return minor, patch
}

// hasNewEtcd reports whether the build includes etcd 3.7, which came with K3s 1.37.
func (b modelBuild) hasNewEtcd() bool { return b.version >= "v1.37." }

// modelDisk holds the files of a host that an in-place update reads or changes.
type modelDisk struct {
	// bootstrapped is the build in the bootstrap data, and installed is the one that K3s starts with.
	bootstrapped, installed modelBuild

	// failure is the defect of an installed build that came from an update, or empty. neverJoins exits at once, neverStarts hangs,
	// and keepsFailing exits after it has served for a moment.
	failure defect
	// rejectsNext is the defect that the next update will have on this host only, or empty.
	rejectsNext defect

	// newEtcdData is true once etcd has raised its cluster version. A previous etcd then refuses to start.
	newEtcdData bool

	certificatesExpire time.Time
	fullUntil          time.Time

	// update is the directory capk3s-update, or nil.
	update *hostUpdate
}

// hostPhase is a phase of switch.sh. The phases that exchange files are part of the next one, because K3s cannot start in them.
type hostPhase string

const (
	hostStaged         hostPhase = "staged"
	hostTryingNext     hostPhase = "trying-next"
	hostTryingPrevious hostPhase = "trying-previous"
	hostTryingCopy     hostPhase = "trying-copy"
	hostDone           hostPhase = "done"
	hostRolledBack     hostPhase = "rolled-back"
	hostRewound        hostPhase = "rewound"
	hostFailed         hostPhase = "failed"
)

// hostUpdate is the state of one update on a host.
type hostUpdate struct {
	id             string
	phase          hostPhase
	previous, next modelBuild
	defect         defect

	// copiedEtcdData and newerEtcdData are the values of newEtcdData in the copy of the database, and in the database that a rewind
	// has set aside.
	copiedEtcdData, newerEtcdData bool

	// reported is true once status.version has shown the new version.
	reported bool
}

// updateTask holds the inputs and the process state of a script of package updatetask.
type updateTask struct {
	id, version string
	timeout     time.Duration
	rewind      bool
	// config is the new config.yaml, or nil. checksum is that of the file which it was made from.
	config, checksum []byte

	// startedAt is when the operator installed the task, and busyUntil is when the script has copied or unpacked the binary.
	startedAt, busyUntil time.Time
	// request is the number of the user's request at startedAt.
	request int

	// waitsSince is when the script began to wait for K3s, or zero after a boot. resumed is true after a boot.
	waitsSince time.Time
	resumed    bool
	// healthySince is when the present K3s process became healthy, or zero.
	healthySince time.Time
}

func (m *model) newUpdateTask(s *modelServer, task nodetask.Task) *updateTask {
	in := task.Inputs
	parsed := &updateTask{
		id: string(in["id"]), version: string(in["version"]), rewind: string(in["rewind"]) == "true",
		config: in["file-1-content"], checksum: in["file-1-checksum"], startedAt: m.now, request: m.updates.requests,
	}
	if in["timeout"] != nil {
		parsed.timeout = time.Duration(mustAtoi(string(in["timeout"]))) * time.Second
	}
	if parsed.version != "" && parsed.version != s.files.installed.version {
		parsed.busyUntil = m.now.Add(m.within(30 * time.Second))
	}
	return parsed
}

// isPoweredOn reports whether a host runs, whatever the state of K3s is.
func (m *model) isPoweredOn(s *modelServer) bool {
	return s.role != noRole && s.lostAt.IsZero() && !s.switchedOff && !m.now.Before(s.host.bootsAt)
}

// stepUpdates runs the update tasks, and the starts of K3s that depend on the installed files. It precedes the rest of [model.stepK3s].
func (m *model) stepUpdates() {
	if m.updates == nil {
		return
	}
	m.countRequests()
	for _, s := range m.servers {
		m.runInstalledBuild(s)
	}
	m.raiseEtcdVersion()
	for _, s := range m.servers {
		m.stepUpdateTask(s)
	}
}

// runInstalledBuild ends a K3s process that cannot run, which systemd then starts again. Every other start renews the certificates.
func (m *model) runInstalledBuild(s *modelServer) {
	switch files, uptime := &s.files, m.now.Sub(s.bootsAt); {
	case !m.runs(s):
	case files.failure == keepsFailing && uptime >= crashAfter, files.failure == neverJoins, files.failure == neverStarts,
		files.newEtcdData && !files.installed.hasNewEtcd():
		s.restart(m.now.Add(failedStartTime))
	case uptime < modelStep && s.hasDatastore() && files.certificatesExpire.Sub(m.now) < renewalWindow:
		files.certificatesExpire = m.now.Add(k3s.CertificateLifetime)
	}
}

// raiseEtcdVersion raises etcd's cluster version as soon as all members run the new minor version.
func (m *model) raiseEtcdVersion() {
	if slices.ContainsFunc(m.servers, func(s *modelServer) bool { return s.isMember() && (!m.runs(s) || !s.files.installed.hasNewEtcd()) }) {
		return
	}
	for _, s := range m.servers {
		s.files.newEtcdData = s.files.newEtcdData || s.isMember()
	}
}

// stepUpdateTask advances the task on a host. It needs neither K3s, nor its Pod, nor the operator.
func (m *model) stepUpdateTask(s *modelServer) {
	task := s.host.task
	if task == nil || task.update == nil || task.status.State != nodetask.Running {
		return
	}
	if !m.isPoweredOn(s) {
		task.update.waitsSince, task.update.healthySince, task.update.resumed = time.Time{}, time.Time{}, true
		m.noteIf(s.isSwitching() && s.lostAt.IsZero(), powerCutDuringSwitch)
		return
	}
	if m.now.Before(task.update.busyUntil) {
		return
	}
	ended, failure := true, ""
	switch task.kind {
	case stageUpdateTask:
		failure = m.stageUpdate(s, task.update)
	case switchTask:
		ended, failure = m.switchUpdate(s, task.update)
	default:
		if update := s.files.update; update != nil && update.id == task.update.id {
			s.files.update = nil
		}
	}
	if ended {
		m.endTask(s, failure)
	}
}

// stageUpdate is stage.sh. It returns the reason for its failure, or "".
func (m *model) stageUpdate(s *modelServer, task *updateTask) string {
	files := &s.files
	if update := files.update; update != nil && update.id == task.id && update.phase != hostStaged {
		return ""
	}
	files.update = nil
	next := modelBuild{version: task.version, level: files.installed.level}
	if task.config != nil {
		if string(task.checksum) != fmt.Sprintf("%x", sha256.Sum256(files.installed.configFile())) {
			return updatetask.FileChangedReason
		}
		next.level = levelIn(string(task.config))
	}
	if m.now.Before(files.fullUntil) {
		return updatetask.NoSpaceReason
	}
	files.update = &hostUpdate{id: task.id, phase: hostStaged, previous: files.installed, next: next}
	return ""
}

// switchUpdate is one step of switch.sh. It returns whether the script has ended, and the reason for its failure.
func (m *model) switchUpdate(s *modelServer, task *updateTask) (ended bool, failure string) {
	files, update := &s.files, s.files.update
	if update == nil || update.id != task.id {
		return true, updatetask.NotStagedReason
	}
	if task.waitsSince.IsZero() {
		task.waitsSince = m.now
	}
	healthy := m.isServing(s) && m.hasQuorum() && s.node != nil && !m.now.Before(s.kubeletBackAt)
	if !healthy || task.healthySince.Before(s.bootsAt) {
		task.healthySince = time.Time{}
	}
	if healthy && task.healthySince.IsZero() {
		task.healthySince = m.now
	}
	waited := m.now.Sub(task.waitsSince)
	stable, timedOut := healthy && m.now.Sub(task.healthySince) >= stableTime, !healthy && waited >= task.timeout

	switch update.phase {
	case hostStaged:
		switch {
		case m.now.Before(files.fullUntil) && (task.rewind || update.next.version != update.previous.version):
			return true, updatetask.NoSpaceReason
		case timedOut:
			return true, updatetask.NotHealthyReason
		case healthy:
			update.defect, files.rejectsNext = m.defectOf(update.next, files.rejectsNext), ""
			update.copiedEtcdData, task.resumed = files.newEtcdData, false
			m.exchange(s, hostTryingNext, update.next, update.defect)
		}
	case hostTryingNext:
		if stable {
			update.phase = hostDone
		} else if timedOut || update.defect == neverJoins && !task.resumed && waited >= crashLoopTime {
			m.exchange(s, hostTryingPrevious, update.previous, "")
		}
	case hostTryingPrevious:
		switch {
		case stable:
			update.phase = hostRolledBack
		case timedOut && task.rewind:
			m.checkRewind(s)
			update.newerEtcdData, files.newEtcdData = files.newEtcdData, update.copiedEtcdData
			m.exchange(s, hostTryingCopy, update.previous, "")
		case timedOut:
			m.exchange(s, hostFailed, update.next, update.defect)
		}
	case hostTryingCopy:
		if stable {
			update.phase = hostRewound
		} else if timedOut {
			files.newEtcdData = update.newerEtcdData
			m.exchange(s, hostFailed, update.next, update.defect)
		}
	default:
	}
	if failure, ended = switchResults[update.phase]; ended {
		m.noteSwitchResult(s, task)
	}
	return ended, failure
}

// switchResults has the last phases of switch.sh, and the reason with which it fails in each.
var switchResults = map[hostPhase]string{
	hostDone: "", hostRolledBack: updatetask.RolledBackReason, hostRewound: updatetask.RewoundReason, hostFailed: updatetask.StartFailedReason,
}

// exchange stops K3s, installs a build, and starts K3s again. The Node keeps its conditions in the meantime.
func (m *model) exchange(s *modelServer, phase hostPhase, build modelBuild, failure defect) {
	s.files.update.phase, s.files.installed, s.files.failure = phase, build, failure
	s.host.task.update.waitsSince = m.now
	s.restart(m.now.Add(10*time.Second + m.within(40*time.Second)))
	m.logf("the task restarts K3s on %s in phase %s, as %s", s.name, phase, build)
}

// readFile returns config.yaml or a certificate of a host, or nil for any other file.
func (s *modelServer) readFile(name string) []byte {
	switch {
	case name == k3s.ConfigPath:
		return s.files.installed.configFile()
	case path.Base(name) != "client-admin.crt":
		return nil
	}
	key, template := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)), &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: s.files.certificatesExpire}
	der, err := x509.CreateCertificate(nil, template, template, key.Public(), key)
	utilruntime.Must(err)
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
}
