package rotation

import (
	"cmp"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/tokentask"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// planCase is an input, and the status and the steps that must result from it.
type planCase struct {
	in    Input
	phase controlplanev1.TokenRotationPhase
	// message is a part of the status message.
	message string
	steps   []string
}

func runPlans(t *testing.T, cases map[string]planCase) {
	t.Helper()
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			plan, request := Decide(tc.in), tc.in.Request
			request.Record = *cmp.Or(plan.Record, &request.Record)
			status := request.Status(plan.Wait).Rotation
			assert.Equal(t, tc.phase, status.Phase)
			assert.Contains(t, status.Message, tc.message)
			assert.NotContains(t, status.Message, "5ec2e7")
			assert.Equal(t, tc.steps, stepNames(plan.Steps))
			if request.Record.Active() || tc.phase == pending {
				assert.Positive(t, plan.RequeueAfter, "no watch event ends a wait")
			}
		})
	}
}

var (
	withdrawn   change = func(in *Input) { in.After = time.Time{} }
	disabled    change = func(in *Input) { in.Enabled = false }
	unreachable change = func(in *Input) { in.Unreachable = obstacle }
	unknown     change = func(in *Input) { in.Unknown = obstacle }
	joining     change = func(in *Input) { in.Joining = obstacle }
	replacing   change = func(in *Input) { in.Replacing = obstacle }
	noSnapshot  change = func(in *Input) {
		in.Snapshot = func(name string) *refusal.Error { return refusal.New("Test", "%s", name) }
	}
	nextLost change = func(in *Input) { in.Secrets.Next, in.Secrets.History = nil, nil }
)

// current records the server that is restarting.
func current(name string) change { return func(in *Input) { in.Record.Restarting = name } }

func after(d time.Duration) change { return func(in *Input) { in.Now = now.Add(d) } }

func TestDecide_StartsOnlyOnRequestInAHealthyCluster(t *testing.T) {
	runPlans(t, map[string]planCase{
		"a due request":    {in: inputIn(pending), phase: preparing},
		"no request":       {in: inputIn(pending, withdrawn)},
		"a future request": {in: inputIn(pending, func(in *Input) { in.After = now.Add(time.Hour) })},
		"a request before the cluster's creation": {in: inputIn(pending, func(in *Input) { in.After = created.Add(-time.Hour) })},
		"the gate is off":                         {in: inputIn(pending, disabled), phase: refused, message: "feature gate TokenRotation"},
		"the token is declared as supplied":       {in: inputIn(pending, func(in *Input) { in.Declared = true }), phase: refused, message: "spec.suppliedSecrets"},
		"an unsupported spec":                     {in: inputIn(pending, func(in *Input) { in.Unsupported = "a setting" }), phase: refused, message: "a setting"},
		"unreachable":                             {in: inputIn(pending, unreachable), phase: pending, message: "an obstacle"},
		"a rollout":                               {in: inputIn(pending, func(in *Input) { in.Unstable = obstacle }), phase: pending, message: "an obstacle"},
		"an unknown server":                       {in: inputIn(pending, unknown), phase: pending, message: "an obstacle"},
		"a joining worker":                        {in: inputIn(pending, joining), phase: pending, message: "an obstacle"},
		"a server is down":                        {in: inputIn(pending, down("b")), phase: pending, message: "Machine b"},
		"a server has other tokens":               {in: inputIn(pending, restarted("c")), phase: pending, message: "Machine c to accept"},
		"no snapshot yet":                         {in: inputIn(pending, noSnapshot), phase: pending, message: SnapshotBefore},
		"the servers were not observed": {
			in: inputIn(pending, noSnapshot, restarted("c"), func(in *Input) { in.AwaitsSnapshot = true }), phase: pending, message: SnapshotBefore,
		},
		"a restore":              {in: inputIn(pending, func(in *Input) { in.Restore.Blocks = true }), phase: pending, message: "restore"},
		"the request was served": {in: inputIn(completed), phase: completed},
		"a newer request": {
			in:    inputIn(completed, func(in *Input) { in.After = now }, onServers("abc", func(s *Server) { s.UsesPrevious = true })),
			phase: preparing,
		},
		"a restore brought back the previous token": {
			in: inputIn(completed, func(in *Input) { in.Secrets.Current = previous }, unreachable), phase: pending,
		},
		"a canceled rotation is requested again": {in: inputIn(canceled), phase: preparing},
		"a refused request is not repeated":      {in: inputIn(refused), phase: refused, message: "To try again"},
		"a refused request is renewed":           {in: inputIn(refused, func(in *Input) { in.After = now }), phase: preparing},
		"a refused request is withdrawn":         {in: inputIn(refused, withdrawn), phase: canceled},
		"the record of a running rotation was lost": {
			in: inputIn(pending, withdrawn, disabled, func(in *Input) { in.Secrets.Next = next }), phase: reencrypting,
		},
	})
}

func TestDecide_ChangesTheDatastoreOnlyAfterEveryServerIsStaged(t *testing.T) {
	all := []string{"stage/a", "stage/b", "stage/c"}
	podError := result(Result{Err: errors.New("ErrImagePull"), Errors: 1}, "stage/b")
	runPlans(t, map[string]planCase{
		"the next token is not stored":  {in: inputIn(preparing, nextLost), phase: preparing},
		"the second copy is not stored": {in: inputIn(preparing, func(in *Input) { in.Secrets.Err = errors.New("quota") }), phase: preparing, message: "quota"},
		"both copies are stored":        {in: inputIn(preparing), phase: staging},
		"no server is staged":           {in: inputIn(staging), phase: staging, steps: all},
		"one server is not staged":      {in: inputIn(staging, succeeded("stage/a", "stage/c")), phase: staging, message: "Machine b", steps: all[1:2]},
		"a Pod cannot start":            {in: inputIn(staging, staged, podError), phase: staging, message: "ErrImagePull"},
		"the Pod's retry is due":        {in: inputIn(staging, staged, podError, after(time.Minute)), phase: staging, steps: all[1:2]},
		"a server is down":              {in: inputIn(staging, staged, down("c")), phase: staging, message: "Machine c"},
		"an unknown server":             {in: inputIn(staging, staged, unknown), phase: staging, message: "an obstacle"},
		"a joining worker":              {in: inputIn(staging, staged, joining), phase: staging, message: "an obstacle"},
		"a task failed":                 {in: inputIn(staging, failedWith("", "stage/b")), phase: staging, message: "the script's message"},
		"a server has unknown tokens": {
			in:      inputIn(staging, staged, onServers("b", func(s *Server) { s.UsesPrevious = false })),
			phase:   staging,
			message: "Machine b to accept",
		},
		"the record is from a backup":   {in: inputIn(staging, staged, restarted("ab")), phase: reencrypting},
		"all servers are staged":        {in: inputIn(staging, staged), phase: reencrypting},
		"the operator has restarted":    {in: inputIn(reencrypting), phase: reencrypting, steps: all},
		"staging is confirmed":          {in: inputIn(reencrypting, staged), phase: reencrypting, steps: []string{"reencrypt"}},
		"a server went down":            {in: inputIn(reencrypting, staged, dead("a")), phase: reencrypting, message: "delete its Machine"},
		"its Machine was deleted":       {in: inputIn(reencrypting, staged, down("a"), leaving("a"), replacing), phase: reencrypting, steps: []string{"reencrypt"}},
		"the new tokens are lost":       {in: inputIn(reencrypting, staged, nextLost), phase: reencrypting, message: "The new tokens are lost"},
		"the datastore is re-encrypted": {in: inputIn(reencrypting, staged, succeeded("reencrypt")), phase: restarting},
	})
}

func TestDecide_RestartsOneServerAtATime(t *testing.T) {
	fellBack := failedWith(tokentask.FellBackReason, "restart/a")
	runPlans(t, map[string]planCase{
		"the first server":               {in: inputIn(restarting), phase: restarting, steps: []string{"restart/a"}},
		"the server is restarting":       {in: inputIn(restarting, current("a"), down("a")), phase: restarting, message: "Machine a to restart"},
		"the only server is restarting":  {in: inputIn(restarting, current("a"), unreachable), phase: restarting, message: "Machine a to restart"},
		"the outage lasts":               {in: inputIn(restarting, current("a"), unreachable, after(time.Hour)), phase: restarting, message: "an obstacle"},
		"the server does not come back":  {in: inputIn(restarting, current("a"), dead("a"), after(time.Hour)), phase: restarting, message: "delete its Machine"},
		"the recorded server goes first": {in: inputIn(restarting, current("b")), phase: restarting, steps: []string{"restart/b"}},
		"the server has restarted":       {in: inputIn(restarting, current("a"), restarted("a")), phase: restarting, steps: []string{"restart/b"}},
		"a server rebooted by itself":    {in: inputIn(restarting, restarted("ab")), phase: restarting, steps: []string{"restart/c"}},
		"a different server is down":     {in: inputIn(restarting, down("c")), phase: restarting, message: "Machine c"},
		"the quorum is at risk": {
			in: inputIn(restarting, func(in *Input) { in.MayRestart = func(string) *refusal.Error { return obstacle } }), phase: restarting, message: "an obstacle",
		},
		"the server came up with the previous token": {in: inputIn(restarting, current("a"), fellBack), phase: reencrypting, message: "Machine a"},
		"the task's success has no effect": {
			in: inputIn(restarting, current("a"), succeeded("restart/a"), after(time.Hour)), phase: reencrypting, message: "does not use the new tokens",
		},
		"all servers have restarted": {in: inputIn(restarting, restarted("abc")), phase: committing, steps: []string{"commit"}},
		"a server lost the new token": {
			in:    inputIn(committing, onServers("b", func(s *Server) { s.UsesNext = false })),
			phase: restarting,
			steps: []string{"restart/b"},
		},
		"the agent token is stored": {in: inputIn(committing, succeeded("commit")), phase: cleaningUp},
		"no server is left":         {in: inputIn(restarting, unreachable, func(in *Input) { in.Stranded = true }), phase: cleaningUp},
	})
}

// A server that has been cleaned up accepts the new tokens, but the task "finish" fails on it until the selector has chosen them.
func TestDecide_RunsTheRestartTaskOnEveryServerOfARepeatedRotation(t *testing.T) {
	repeated := func(changes ...change) Input {
		return inputIn(restarting, append([]change{func(in *Input) { in.Record.Failures = 1 }, restarted("abc")}, changes...)...)
	}
	runPlans(t, map[string]planCase{
		"no task has run":         {in: repeated(), phase: restarting, steps: []string{"restart/a"}},
		"a task is running":       {in: repeated(current("b")), phase: restarting, steps: []string{"restart/b"}},
		"a task has succeeded":    {in: repeated(current("a"), succeeded("restart/a")), phase: restarting, steps: []string{"restart/b"}},
		"every task has finished": {in: repeated(succeeded("restart/a", "restart/b", "restart/c")), phase: committing, steps: []string{"commit"}},
	})
}

func TestDecide_CompletesOnceTheServersAreCleanedUp(t *testing.T) {
	finished, noPods := succeeded("finish/a", "finish/b", "finish/c"), succeeded("delete-pods")
	runPlans(t, map[string]planCase{
		"a server is down":       {in: inputIn(cleaningUp, down("a")), phase: cleaningUp, message: "Machine a", steps: []string{"finish/b", "finish/c"}},
		"a server fell back":     {in: inputIn(cleaningUp, failedWith(tokentask.FellBackReason, "finish/b")), phase: reencrypting},
		"a different failure":    {in: inputIn(cleaningUp, failedWith("", "finish/b")), phase: cleaningUp, message: "the script's message"},
		"Pods may be left":       {in: inputIn(cleaningUp, finished), phase: cleaningUp, steps: []string{"delete-pods"}},
		"no snapshot yet":        {in: inputIn(cleaningUp, finished, noPods, noSnapshot), phase: cleaningUp, message: SnapshotAfter},
		"the snapshot failed":    {in: inputIn(cleaningUp, finished, noPods, noSnapshot, func(in *Input) { in.SnapshotFailed = true }), phase: completed},
		"everything is done":     {in: inputIn(cleaningUp, finished, noPods), phase: completed},
		"the Secret was changed": {in: inputIn(cleaningUp, withdrawn, func(in *Input) { in.Secrets.Current = older }), phase: canceled},
	})
}

func TestDecide_CancelsOnlyBeforeTheDatastoreChanges(t *testing.T) {
	unstaged, noPods := succeeded("unstage/a", "unstage/b", "unstage/c"), succeeded("delete-pods")
	runPlans(t, map[string]planCase{
		"withdrawn while preparing":     {in: inputIn(preparing, withdrawn), phase: canceled},
		"withdrawn while staging":       {in: inputIn(staging, staged, withdrawn), phase: canceling},
		"the gate was disabled":         {in: inputIn(staging, staged, disabled), phase: canceling, message: "feature gate"},
		"a server must be replaced":     {in: inputIn(staging, unreachable, replacing), phase: canceling, message: "an obstacle"},
		"the new tokens are lost":       {in: inputIn(staging, nextLost), phase: canceling},
		"a host has no systemd":         {in: inputIn(staging, failedWith(nodetask.UnsupportedHostReason, "stage/b")), phase: canceling, message: "Machine b"},
		"withdrawn while re-encrypting": {in: inputIn(reencrypting, staged, withdrawn, disabled), phase: reencrypting, steps: []string{"reencrypt"}},
		"one server at a time":          {in: inputIn(canceling, withdrawn), phase: canceling, steps: []string{"unstage/a"}},
		"a server is down":              {in: inputIn(canceling, withdrawn, down("a")), phase: canceling, steps: []string{"unstage/b"}},
		"the record was outdated":       {in: inputIn(canceling, withdrawn, failedWith(tokentask.InUseReason, "unstage/a")), phase: reencrypting},
		"Pods may be left":              {in: inputIn(canceling, withdrawn, unstaged), phase: canceling, steps: []string{"delete-pods"}},
		"everything is removed":         {in: inputIn(canceling, withdrawn, unstaged, noPods), phase: canceled},
		"unreachable for a moment":      {in: inputIn(canceling, withdrawn, unreachable), phase: canceling},
		"unreachable for long":          {in: inputIn(canceling, withdrawn, unreachable, after(time.Hour)), phase: canceled},
		"an unsupported host":           {in: inputIn(canceling, unstaged, noPods, func(in *Input) { in.Record.Unsupported = true }), phase: refused},
	})
}

func TestDecide_DelaysTheAttemptAfterAFailedTask(t *testing.T) {
	in := inputIn(staging, failedWith("", "stage/a"))
	in.Record = *Decide(in).Record
	assert.Empty(t, Decide(in).Steps)

	in.Now = now.Add(time.Minute)
	steps := Decide(in).Steps
	require.Len(t, steps, 3)
	assert.NotContains(t, in.Results, steps[0].ID, "a host runs each task ID only once")
}

func TestDecide_SwitchesTheTokenOnlyForTheDurationOfARestore(t *testing.T) {
	in := inputIn(completed, withdrawn)
	step := func(restore Restore) [2]string {
		in.Restore = restore
		in.Record = *cmp.Or(Decide(in).Record, &in.Record)
		return [2]string{in.Record.SwitchedFrom, in.Record.SwitchedTo}
	}
	old := Restore{Blocks: true, Started: true, TokenHash: previous.Hash()}
	assert.Equal(t, [2]string{}, step(Restore{Blocks: true, Started: true, TokenHash: next.Hash()}), "the snapshot has the current token")
	assert.Equal(t, [2]string{next.Hash(), previous.Hash()}, step(old))
	assert.Equal(t, [2]string{next.Hash(), previous.Hash()}, step(Restore{Blocks: true, Started: true, HasServer: true}), "the server has its token")
	assert.Equal(t, [2]string{next.Hash(), ""}, step(Restore{}), "the restore was canceled")
	assert.Equal(t, [2]string{}, step(Restore{}))
	step(old)
	assert.Equal(t, [2]string{}, step(Restore{Blocks: true, Served: true}))

	in = inputIn(pending, withdrawn)
	assert.Equal(t, [2]string{}, step(Restore{Blocks: true, Started: true, TokenHash: older.Hash()}), "a manual rotation leaves wrong labels")
}

func TestDecide_EndsARotationOnlyOnceTheRestoredServerIsReady(t *testing.T) {
	restore := func(r Restore) change { return func(in *Input) { in.Restore = r } }
	runPlans(t, map[string]planCase{
		"the server is booting": {in: inputIn(restarting, restore(Restore{Blocks: true, Started: true})), phase: restarting, message: "restore"},
		"the server is ready":   {in: inputIn(restarting, withdrawn, restore(Restore{Blocks: true, Served: true})), phase: canceled, message: "restored"},
		"the request stands":    {in: inputIn(restarting, restore(Restore{Blocks: true, Served: true})), phase: pending},
	})
}

func TestStatus_NeverUnderestimatesTheAgeOfTheToken(t *testing.T) {
	moved := func(in *Input) { in.ClusterCreatedAt = now }
	for name, tc := range map[string]struct {
		in   Input
		want time.Time
	}{
		"never rotated":               {inputIn(pending), created},
		"not committed yet":           {inputIn(committing, moved), created},
		"rotated":                     {inputIn(completed), now.Add(-time.Minute)},
		"rotated, the Secret is lost": {inputIn(completed, func(in *Input) { in.Secrets.Current = nil }), now.Add(-time.Minute)},
		"restored to an older token":  {inputIn(completed, moved, func(in *Input) { in.Secrets.Current = older }), created},
		"restored during a rotation":  {inputIn(canceled, moved, func(in *Input) { in.Secrets.Current = next }), created},
	} {
		assert.Equal(t, metav1.NewTime(tc.want), tc.in.Status("").CreatedAt, name)
	}
}
