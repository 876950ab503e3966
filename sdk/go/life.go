package keeper

import (
	"cmp"
	"context"
	"sync"
	"time"

	"example.com/keeper/internal/clock"
	"example.com/keeper/internal/lastgood"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
	"example.com/keeper/internal/work"
)

// life is the lifecycle of the process: the desired state from the keepers, and the state that the process reports.
// life_state.go has the states and their transitions, and run_steps.go the work in each state.
type life struct {
	k    *Client
	runs work.Group

	mu         sync.Mutex
	changed    work.Signal
	stream     *session.Stream
	outage     context.Context // ends when stream has been lost for limits.HiddenOutage; nil before the first stream
	assignment *pb.Assignment
	policy     lastgood.Policy
	alone      bool // the process started without a keeper
	holding    bool // session.Holding counts this process as having or wanting a slot
	closing    bool
	fenced     error

	state  state
	caller *caller      // nil in the states joined and retired
	stuck  <-chan error // the result of a function that outlasted its time limits
	health *healthCheck

	lost         uint64 // the greatest epoch that this process has lost or released
	load, errors uint32
	advert       advert
	commands     []*pb.CommandInfo
	commandsSent bool
	reported     pb.LifeState // the state in the last report
}

// goal is what the process should do now. The zero goal means that it must not run: a run in progress drains.
type goal struct {
	run     bool
	atOnce  bool // it stops without a drain
	hasSlot bool
	slot    Slot
}

func (l *life) goal() goal {
	a, r := l.assignment, l.current()
	if r != nil && r.slot.hold != nil && r.slot.Err() != nil {
		// The running slot is lost.
		l.lost = max(l.lost, r.slot.Epoch)
		return goal{atOnce: true}
	}
	switch {
	case a.GetStopped():
		return goal{atOnce: a.AtOnce}
	case l.isEnding():
		return goal{}
	case a == nil: // No assignment has arrived.
		return goal{run: l.alone && !l.takesSlots()}
	case !a.HasSlots && !l.needsSlot():
		return goal{run: true}
	case a.Epoch <= l.lost: // No slot is assigned, or only one that the process has given up.
		return goal{}
	case !l.isRunning(a.Epoch) && !a.KeepWhenCutOff && clock.Now() >= l.slotEnds(l.k.session.Lease()):
		// The lease is too old to start in a new slot. A confirmed heartbeat must renew it first.
		return goal{}
	}
	return goal{run: true, hasSlot: true, slot: Slot{Number: int(a.Slot), Of: int(a.Slots), Epoch: a.Epoch}}
}

// isEnding reports whether Run must return.
func (l *life) isEnding() bool {
	return l.closing || l.fenced != nil || l.caller != nil && l.caller.ctx.Err() != nil
}

func (l *life) needsSlot() bool { return l.caller != nil && l.caller.needsSlot }

// takesSlots reports whether the process runs in a slot, or may be given one.
func (l *life) takesSlots() bool { return l.caller != nil && (l.caller.needsSlot || l.policy.HasSlots) }

func (l *life) isRunning(epoch uint64) bool {
	r := l.current()
	return r != nil && r.slot.Epoch == epoch
}

func (l *life) timeLimits() (start, drain, stop time.Duration) {
	p := l.policy
	return cmp.Or(clock.Millis(p.StartMs), limits.Start), cmp.Or(clock.Millis(p.DrainMs), limits.Drain),
		cmp.Or(clock.Millis(p.StopMs), limits.Stop)
}

func (l *life) slotEnds(lease session.Lease) clock.Time {
	_, _, stop := l.timeLimits()
	return lease.SlotEnds(stop, l.policy.KeepWhenCutOff)
}

func (l *life) report() {
	report := &pb.Life{
		State: l.state.wire(), Epoch: l.lost, NeedsSlot: l.needsSlot(),
		Load: l.load, Errors: l.errors, SameCommands: l.commandsSent,
		Metadata: l.advert.metadata, Weight: l.advert.weight,
	}
	l.advert.isUnreported, l.reported = false, report.State
	if r := l.current(); r != nil {
		report.Epoch = r.slot.Epoch
	}
	report.Probes, report.ProbeFault = l.health.results()
	if s, ok := l.state.(standby); ok {
		// Keepers prefer standbys that report no reason, and never move a slot from an unhealthy holder to a standby that
		// reports one.
		report.Reason = cmp.Or(s.reason, l.hang())
		// In a role with slots a reason stops counting after a time, and a probe fault does not.
		if l.takesSlots() {
			report.ProbeFault = l.hang()
		}
	}
	if !l.commandsSent {
		report.Commands, l.commandsSent = l.commands, true
	}
	l.stream.Send(&pb.ClientFrame{Kind: &pb.ClientFrame_Life{Life: report}})
}

// reportPassing reports a state that a joining process usually leaves at once, if it is still in it after a moment.
func (l *life) reportPassing() {
	passing := l.state.wire()
	time.AfterFunc(limits.PassingState, func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		if l.state.wire() == passing && l.reported != passing {
			l.report()
		}
	})
}

// isPassing reports whether the process is on its way from joined to active, and needs no slot for that.
func (l *life) isPassing() bool {
	s, isStandby := l.state.(standby)
	_, isStarting := l.state.(starting)
	return (isStandby && s.reason == "" || isStarting) && l.reported == pb.LifeState_LIFE_STATE_JOINED && !l.takesSlots()
}

// hang names the user code that keeps a standby from taking a slot. It is empty if nothing hangs.
func (l *life) hang() string {
	switch {
	case l.health.hangs():
		return errHealthOverdue.Error()
	case l.stuck != nil:
		return "its last run has not returned"
	}
	return ""
}

// refuseSlot gives up an assigned slot that the process will not start, and reports whether there was one.
func (l *life) refuseSlot() bool {
	a := l.assignment
	willStart := l.caller != nil && !a.GetStopped() && !l.isEnding()
	if a.GetEpoch() <= l.lost || l.isRunning(a.Epoch) || willStart {
		return false
	}
	l.lost = a.Epoch
	return true
}

// update extends the holds and wakes Run after a change of the lease, the policy or the goal.
func (l *life) update() {
	if r := l.current(); r != nil && r.slot.hold != nil {
		lease := l.k.session.Lease()
		r.slot.hold.extend(l.slotEnds(lease), l.policy.KeepWhenCutOff)
		r.stopHold.extend(lease.StopEnds(), l.policy.KeepWhenCutOff)
	}
	holding := l.takesSlots()
	if holding && !l.holding {
		l.holding = true
		l.k.session.Holding(+1)
	} else if !holding && l.holding {
		l.holding = false
		l.k.session.Holding(-1)
	}
	l.changed.Fire()
}

// loseSlot ends the held slot, if there is one. With stopToo it also ends the time that the run has for stopping.
func (l *life) loseSlot(why string, cause error, stopToo bool) {
	if r := l.current(); r != nil && r.slot.hold != nil {
		l.lost = max(l.lost, r.slot.Epoch)
		r.slot.hold.end(why, cause)
		if stopToo {
			r.stopHold.end(why, cause)
		}
	}
}

func (l *life) welcome(stream *session.Stream, welcome *pb.Welcome) {
	l.mu.Lock()
	defer l.mu.Unlock()
	// A new session does not have the old session's slot. With `whenCutOff: keep`, the next assignment decides.
	if !welcome.Resumed && !l.policy.KeepWhenCutOff {
		l.lost = max(l.lost, l.assignment.GetEpoch())
		l.loseSlot("its session has ended", nil, true)
	}
	l.stream, l.outage, l.commandsSent = stream, outageOf(stream), false
	l.report()
	l.update()
}

func (l *life) assign(a *pb.Assignment) {
	l.mu.Lock()
	defer l.mu.Unlock()
	policy := lastgood.Policy{
		HasSlots: a.HasSlots, KeepWhenCutOff: a.KeepWhenCutOff, StartMs: a.StartMs, DrainMs: a.DrainMs, StopMs: a.StopMs,
	}
	if policy != l.policy {
		// The policy is saved at once. After a restart without keepers, a process that does not know that its role has
		// slots would start without one.
		l.k.store.Change(0, func(state *lastgood.State) { state.Policy = policy })
	}
	// The warning about a role without slots is logged once: at the first assignment, or when the role loses its slots.
	wasUnwarned := l.assignment == nil || l.policy.HasSlots
	l.assignment, l.policy = a, policy
	if wasUnwarned {
		l.explainStandby()
	}
	// An assignment with another epoch means that the running slot, if any, is no longer this process's.
	if !l.isRunning(a.Epoch) {
		l.loseSlot("the keepers took it back", nil, !a.KeepWhenCutOff)
	}
	if l.refuseSlot() {
		l.report()
	}
	l.update()
}

// explainStandby logs why a process waits for a slot that it cannot get.
func (l *life) explainStandby() {
	switch {
	case l.assignment == nil && l.alone && l.takesSlots():
		l.k.log.Warn("standing by: this process needs a slot, and no keeper is in reach")
	case l.assignment != nil && l.needsSlot() && !l.policy.HasSlots:
		l.k.log.Warn("standing by: RunSlot needs `slots` in the role's file", "file", "_keeper/roles/"+l.k.Self().Role+".yaml")
	}
}

// refresh is update for a caller without the mutex.
func (l *life) refresh() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.update()
}

func (l *life) startAlone() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.alone = true
}

// end makes Run return: with the error of a fenced process, or with nil for Close.
func (l *life) end(fenced error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if fenced != nil {
		l.fenced = fenced
		l.loseSlot("a newer process has this name", fenced, false)
	} else {
		l.closing = true
	}
	if l.advert.pause != nil {
		l.advert.pause.Stop()
	}
	l.changed.Fire()
}

func (l *life) setCommands(commands []*pb.CommandInfo) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.commands, l.commandsSent = commands, false
	l.report()
}

// setShare stores a new load or error rate, and reports it if it changed. field is &l.load or &l.errors.
func (l *life) setShare(field *uint32, steps uint32) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if *field != steps {
		*field = steps
		l.report()
	}
}
