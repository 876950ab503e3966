package keeper

import (
	"cmp"
	"maps"
	"os"
	"slices"
	"syscall"
	"time"

	"example.com/keeper/internal/blame"
	"example.com/keeper/internal/clock"
	"example.com/keeper/internal/lastgood"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/settings"
)

// phase says whether the process is up.
type phase int

const (
	phaseServing phase = iota
	phaseStandby       // it is up, and the function of Run has proved nothing
	phaseStarting
	phaseLeft
)

// exit is what the SDK knows of how a process ends.
type exit int

const (
	exitUnseen exit = iota // without Close
	exitClosed             // by Close, for any reason
	exitSuccess
	exitFailure
)

// start follows a process until it is up. A start that works proves its values, and one that fails gets earlier values.
//
// Meanwhile a file says what the next start must believe if this one ends. A later push costs no write, and a program
// may exit there on purpose, to be restarted with the new value.
type start struct {
	fallback
	readiness     readiness
	phase         phase
	routine       *lastgood.Routine // nil until the program has been up as a service
	running       map[*firstCall]bool
	timer         *time.Timer  // ends the start or the probation
	ifCrashed     *blame.Blame // as in lastgood.Notes
	failedRounds  int          // how often the function of Run has failed with all values
	givenUp       *blame.Blame // the blame for the next start, once this process has asked for it
	overdue       *time.Timer
	hasBeenActive bool
	// usesEarlier is false for a program that may never be up, such as a script. The values of its last start may be of any age.
	usesEarlier bool
}

// firstCall is a call of validators or of OnValue for the first value of a config.
type firstCall struct {
	entry   *entry
	value   *lastgood.Value
	timeout *time.Timer
}

func (c *configs) initStart() {
	c.mu.Lock()
	defer c.mu.Unlock()
	notes := c.k.store.ReadNotes().AfterCrash(c.k.settings.CrashedAfter)
	c.start = start{
		fallback: fallback{ends: notes.Blame, found: notes.Blame, calls: map[uint64]failedCall{}},
		readiness: readiness{
			expected: *cmp.Or(notes.Routine, new(lastgood.Routine)), crashedAfterMs: notes.CrashedAfterMs,
			joined: time.Now(), calls: map[string]bool{},
		},
		routine: notes.Routine,
		running: map[*firstCall]bool{},
	}
	if c.start.usesEarlier = c.isService() || !c.isJob() && !notes.IsEmpty(); c.k.store.HasFile() {
		c.reopenStart()
	}
}

func (c *configs) isJob() bool { return c.k.settings.RunsAs == settings.AsJob }

func (c *configs) isService() bool {
	return c.k.settings.RunsAs == settings.AsService || !c.isJob() && c.start.routine != nil
}

func (c *configs) anyEntry(is func(*entry) bool) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(c.entries)), is)
}

// opened is called when a config has got its first value, before the service sees it.
func (c *configs) opened(e *entry) {
	e.startEnds = time.Now().Add(limits.Opening)
	if e.beginStart(); e.hasEarlier() {
		c.reopenStart()
		c.reportWhenOverdue()
	}
}

// pushed is called when a push has replaced a value. That belongs to the start if the service has yet to read it.
func (c *configs) pushed(e *entry) {
	c.forgetIfCrashed() // From here on, the push is the likelier cause of a crash.
	if c.start.phase == phaseStarting && !c.start.readiness.isComplete() {
		e.isUntried = e.isNew(e.newest())
		c.reportWhenOverdue()
		c.writeNotes(exitUnseen)
	}
}

// beginCallback is beginCall for an OnValue that has applied no value yet.
func (c *configs) beginCallback(e *entry) *firstCall {
	// A serving process opens configs on demand, and the next start must not wait for those.
	if !c.start.hasBeenActive && time.Since(c.start.readiness.joined) <= limits.Opening {
		if c.start.readiness.called(e.name); c.start.phase == phaseServing {
			c.resumeStart()
		}
	}
	return c.beginCall(e, e.held)
}

// beginCall is called before code of the service gets a value as its first. The result is nil if there is nothing to note.
func (c *configs) beginCall(e *entry, value *lastgood.Value) *firstCall {
	if at := c.start.phase; at == phaseLeft || at != phaseStarting && len(e.earlierThan(cmp.Or(e.newest(), value))) == 0 {
		return nil
	}
	call := &firstCall{entry: e, value: value}
	// A process that has lived this long has started, though a callback may run for good.
	call.timeout = time.AfterFunc(limits.Opening, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.endCall(call)
	})
	c.start.running[call] = true
	c.reopenStart()
	return call
}

func (c *configs) endCall(call *firstCall) {
	if c.start.running[call] {
		call.timeout.Stop()
		delete(c.start.running, call)
		c.updateStart()
	}
}

// follow is called at each change of the lifecycle.
func (c *configs) follow(next stage) {
	c.mu.Lock()
	defer c.mu.Unlock()
	isLate := c.start.phase == phaseServing && !c.start.readiness.runs
	if c.start.readiness.enter(next); isLate {
		c.resumeStart()
	}
	c.updateStart()
}

// beforeRun returns when the function of Run has the values that it must start with. It may read the start-only keys again.
func (c *configs) beforeRun() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.anyEntry((*entry).hasEarlier) {
		c.reopenStart()
	}
	if c.start.ends.Refuses() || c.start.runs.Refuses() {
		swapped := make(chan struct{})
		c.enqueue(func() { c.swapDue(nil); close(swapped) })
		c.mu.Unlock()
		<-swapped
		c.mu.Lock()
	}
	for _, e := range c.entries {
		e.uncertain = e.restartFor
	}
}

// runFailed counts a failure of the function of Run. If that brings earlier values back, retry is called after their callbacks.
func (c *configs) runFailed(reason string, retry func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isJob() || c.start.phase != phaseStarting {
		return
	}
	if !c.start.runFailed(c.entries, reason) {
		retry = nil
		if c.start.failedRounds++; c.start.failedRounds >= limits.FailedRoundsBeforeRestart {
			c.giveUp()
		}
	}
	c.enqueue(func() { c.swapDue(retry) })
}

// giveUp exists because the service may have read its values before Run. Then only a new process can try the other ones.
func (c *configs) giveUp() {
	const why = "the run keeps failing, and code outside it may still use the first value of a config: "
	s := &c.start
	if s.hasBeenActive || s.givenUp != nil || !c.anyEntry((*entry).hasChanged) {
		return
	}
	givenUp := s.endsAfterGivingUp(c.entries)
	s.givenUp = &givenUp
	c.writeNotes(exitUnseen)
	if c.k.settings.RunsAs != settings.AsService {
		c.k.log.Warn(why + "restart the process. With KEEPER_RUNS_AS=service it exits by itself, for its supervisor to restart it")
		return
	}
	c.k.log.Warn(why + "the process ends for a restart")
	if !c.k.settings.IsDeployed() {
		os.Exit(1) // Other supervisors may take SIGTERM or exit code 0 for an end on purpose.
	}
	if self, err := os.FindProcess(os.Getpid()); err == nil {
		_ = self.Signal(syscall.SIGTERM) // If it fails, the function is called again as before.
	}
}

// forgiveIfMended is as that of fallback.
func (c *configs) forgiveIfMended(e *entry, live *lastgood.Value) bool {
	isMended := c.start.forgiveIfMended(e, live)
	if isMended {
		c.writeNotes(exitUnseen)
	}
	return isMended
}

// resumeStart goes on with a start that was taken for over. The next start knows better.
func (c *configs) resumeStart() {
	if !c.k.store.HasFile() {
		return
	}
	for _, e := range c.entries {
		if e.isStarting() {
			e.resumeStart()
			c.store(e)
		}
	}
	if c.start.routine != nil {
		c.start.routine = c.start.readiness.routine()
	}
	c.reopenStart()
}

func (c *configs) reopenStart() {
	if c.start.phase != phaseLeft {
		c.start.phase = phaseStarting
	}
	c.updateStart()
}

func (c *configs) updateStart() {
	s := &c.start
	if s.phase != phaseStarting {
		return
	}
	c.stopStartTimer()
	if c.writeNotes(exitUnseen); len(s.running) == 0 && s.readiness.stage != stageStarting {
		c.setStartTimer(s.readiness.upIn(), c.becomeUp)
	}
}

// setStartTimer calls fire with the mutex, unless stopStartTimer comes first.
func (c *configs) setStartTimer(delay time.Duration, fire func()) {
	var timer *time.Timer
	timer = time.AfterFunc(delay, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		if c.start.timer == timer && c.k.ctx.Err() == nil {
			fire()
		}
	})
	c.start.timer = timer
}

func (c *configs) stopStartTimer() {
	if c.start.timer != nil {
		c.start.timer.Stop()
	}
	c.start.timer = nil
}

func (c *configs) becomeUp() {
	s := &c.start
	if s.phase = phaseServing; s.readiness.stage == stageIdle {
		s.phase = phaseStandby
	}
	// A process that has given its slot back is a standby while it leaves.
	if s.phase == phaseServing {
		s.givenUp = nil
	}
	// The turns of an outage may have ended on the newest value, and code outside the function of Run has read an earlier one.
	for _, e := range c.entries {
		if s.failedRounds > 0 && !s.hasBeenActive && c.needsRestart(e, e.takenBack) && e.noteMissed() {
			c.reportValues([]*entry{e})
		}
	}
	s.hasBeenActive = s.hasBeenActive || s.readiness.stage == stageActive
	if c.isService() || s.readiness.runs || len(c.listeners) > 0 {
		s.routine = s.readiness.routine()
	}
	// Without Run, the service may still be connecting. So its values are proven only after a probation.
	s.ifCrashed = nil
	if !s.readiness.runs && c.isService() && c.anyEntry((*entry).hasEarlier) && !c.anyEntry(func(e *entry) bool { return e.takenBack != nil }) {
		ifCrashed := s.endsAfterDeath(c.entries, nil)
		s.ifCrashed = &ifCrashed
		c.setStartTimer(limits.Opening, func() {
			c.endStart(true)
			c.forgetIfCrashed()
		})
	}
	s.up(s.phase)
	c.writeNotes(exitUnseen)
	c.reportTried()
	c.endStart(s.phase == phaseServing && s.ifCrashed == nil)
	c.enqueue(c.swapAtUp)
}

func (c *configs) endStart(isProven bool) {
	for _, e := range c.entries {
		isChanged := e.hasEarlier()
		if e.endStart(isProven); isChanged {
			c.store(e)
		}
	}
}

func (c *configs) forgetIfCrashed() {
	if c.start.ifCrashed != nil {
		c.start.ifCrashed = nil
		c.writeNotes(exitUnseen)
	}
}

// reportWhenOverdue exists because a start with progress may outlast its role's limit, but a rollout goes back for a report that does.
func (c *configs) reportWhenOverdue() {
	s := &c.start
	if s.overdue != nil {
		return
	}
	var limit time.Duration
	c.k.store.Read(func(state *lastgood.State) { limit = cmp.Or(clock.Millis(state.Policy.StartMs), limits.Start) })
	s.overdue = time.AfterFunc(time.Duration(float64(limit)*limits.ReportWithinStart), func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		if s.phase != phaseStarting || c.k.ctx.Err() != nil {
			s.overdue = nil
			return
		}
		if s.overdue.Reset(limits.UpAfterReady); len(s.running) == 0 {
			c.reportTried()
		}
	})
}

// reportTried reports the new values as applied, unless their callbacks still run or have failed.
func (c *configs) reportTried() {
	for _, e := range c.entries {
		if e.awaitsStart && e.state == ackReceived {
			e.report(ackApplied, "")
			c.reportValues([]*entry{e})
		}
	}
}

// closeStart is called when the process leaves in order. A deferred Close also runs at a panic and before log.Fatal. So a
// start has failed if it closes before its usual Run, or if its supervisor expects a service and it closes without a Run.
func (c *configs) closeStart(how exit) {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := &c.start
	isEarly := s.readiness.lacksRun() || c.k.settings.RunsAs == settings.AsService && !s.readiness.runs && s.phase == phaseStarting
	if how == exitClosed && len(s.running) == 0 && isEarly {
		how = exitFailure
	}
	if !c.isService() && len(s.running) == 0 {
		c.reportTried()
	}
	c.writeNotes(how)
	s.phase = phaseLeft
	c.stopStartTimer()
	for call := range s.running {
		c.endCall(call)
	}
}

// writeNotes tells the next start what it must believe if this process ends in that way.
func (c *configs) writeNotes(how exit) {
	s := &c.start
	if s.phase == phaseLeft || !c.k.store.HasFile() {
		return
	}
	counts, inCall := c.isService(), map[*entry]*lastgood.Value{}
	for call := range s.running {
		inCall[call.entry] = call.value
		counts = counts || !c.isJob() && (call.entry.held == nil || call.entry.hasEarlier())
	}
	notes := lastgood.Notes{Routine: s.routine, Blame: s.endsSoFar(c.entries, s.phase)}
	if s.givenUp != nil {
		notes.Blame = *s.givenUp
	} else if s.phase != phaseStarting {
		notes.IfCrashed = s.ifCrashed
	} else if counts && (how == exitFailure || how == exitUnseen) {
		notes.Blame = s.endsAfterDeath(c.entries, inCall)
	}
	if len(notes.Suspects) > 0 {
		notes.CrashedAfterMs = s.readiness.crashedAfterMs
	}
	if how == exitFailure {
		notes = notes.AfterCrash(time.Since(s.readiness.joined))
	}
	c.k.store.WriteNotes(notes)
}
