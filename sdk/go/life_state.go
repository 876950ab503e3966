package keeper

import (
	"context"
	"fmt"
	"time"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/work"
)

// state is where the process is in its lifecycle. Each state holds the data that exists only in it.
//
//	joined → standby → starting → active → draining → stopping → standby or retired
//
// A run may skip any state after starting. A later call of Run takes a retired process to standby.
type state interface {
	wire() pb.LifeState
}

type (
	// joined means that Run has not been called.
	joined struct{}
	// standby means that Run waits for a reason to call its function.
	standby struct {
		reason string           // why the last run failed
		retry  <-chan time.Time // ends the pause after that failure; nil without a pause
	}
	starting struct{ working }
	active   struct{ working }
	draining struct{ working }
	// stopping means that the context of the function has ended, and the function has not returned.
	stopping struct {
		working
		ending ending
	}
	// retired means that Run returns err. The process reports joined, because one on standby would be given slots.
	retired struct{ err error }
)

// working is the data of the states in which the function of Run has been called.
type working struct{ run *Run }

func (w working) current() *Run { return w.run }

func (joined) wire() pb.LifeState   { return pb.LifeState_LIFE_STATE_JOINED }
func (standby) wire() pb.LifeState  { return pb.LifeState_LIFE_STATE_STANDBY }
func (starting) wire() pb.LifeState { return pb.LifeState_LIFE_STATE_STARTING }
func (active) wire() pb.LifeState   { return pb.LifeState_LIFE_STATE_ACTIVE }
func (draining) wire() pb.LifeState { return pb.LifeState_LIFE_STATE_DRAINING }
func (stopping) wire() pb.LifeState { return pb.LifeState_LIFE_STATE_STOPPING }
func (retired) wire() pb.LifeState  { return pb.LifeState_LIFE_STATE_JOINED }

// ending says why a run ends.
type ending struct {
	asked bool  // the keepers, the program or a lost slot ended it
	late  error // a step exceeded its time limit
	cause error // why the context of the function ended; nil if the function returned first
}

// caller is a call of Run that has not returned.
type caller struct {
	ctx       context.Context
	fn        func(context.Context, *Run) error
	needsSlot bool
	failures  int    // consecutive runs that failed
	first     string // the reason of the first of them
	firstAt   time.Time
}

// failed counts a failed run, and returns the reason to report. The reason also names the first failure, which may have
// caused the later ones, for example by leaving a lock behind.
func (c *caller) failed(err error) string {
	reason := fault.ReasonOf(err)
	if c.failures++; c.failures == 1 {
		c.first, c.firstAt = reason, time.Now()
	}
	if reason == c.first {
		return reason
	}
	return fault.Reason(fmt.Sprintf("%s (the first try: %s)", reason, c.first))
}

// pause returns the time from the last failure to the next run. A rollout is reverted at limit, so one run is scheduled
// shortly before limit.
func (c *caller) pause(limit time.Duration) time.Duration {
	doubled := work.Doubled(limits.RestartFirst, c.failures-1, limits.RestartMax)
	if untilLast := time.Duration(float64(limit)*limits.LastRestartShare) - time.Since(c.firstAt); untilLast >= limits.RestartFirst {
		return min(doubled, untilLast)
	}
	return doubled
}

// current returns the run in progress, or nil.
func (l *life) current() *Run {
	if s, ok := l.state.(interface{ current() *Run }); ok {
		return s.current()
	}
	return nil
}

// enter reports a new state. A state without a run gives the slot back, so the work of the slot must have ended.
func (l *life) enter(next state) {
	l.state = next
	l.update()
	l.followHealth()
	l.k.configs.follow(l.stage())
	if !l.refuseSlot() && l.isPassing() {
		l.reportPassing()
	} else {
		l.report()
	}
}

func (l *life) stage() stage {
	switch s := l.state.(type) {
	case joined, retired:
		return stageJoined
	case starting:
		return stageStarting
	case standby:
		if s.reason != "" && !l.takesSlots() {
			return stageRetrying
		}
	}
	return stageRunning
}

func (l *life) becomeStandby(reason string, retry <-chan time.Time) { l.enter(standby{reason, retry}) }

func (l *life) becomeStarting(g goal) {
	r, fn := newRun(l.caller.ctx, g.slot), l.caller.fn
	inner := r.ctx
	if g.hasSlot {
		what := fmt.Sprint("slot ", g.slot.Number)
		r.slot.hold = newHold(what, fault.SlotLost, g.slot.Token(), r.cancel)
		r.stopHold = newHold(what, fault.SlotLost, g.slot.Token(), r.cancelStop)
		inner = heldContext{inner, r.slot.hold}
	}
	// This also starts the holds.
	l.enter(starting{working{r}})
	r.returned = work.Start(func() error {
		l.k.configs.beforeRun()
		return fn(inner, r)
	})
}

func (l *life) becomeActive(r *Run) { l.enter(active{working{r}}) }

func (l *life) becomeDraining(r *Run) { l.enter(draining{working{r}}) }

// becomeStopping ends the context of the function.
func (l *life) becomeStopping(r *Run, e ending) {
	r.cancel(errStopped)
	e.cause = context.Cause(r.ctx)
	r.progress.reset()
	l.enter(stopping{working{r}, e})
}

func (l *life) becomeRetired(err error) {
	l.caller = nil
	l.enter(retired{err})
}
