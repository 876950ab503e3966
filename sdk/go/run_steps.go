package keeper

import (
	"context"
	"errors"
	"fmt"
	"time"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
)

var errStopped = fmt.Errorf("the process was stopped: %w", context.Canceled)

// run is the loop of Run. It does the work of one state after another, and holds the mutex except while it waits.
func (l *life) run(c *caller) error {
	if err := l.begin(c); err != nil {
		return err
	}
	defer l.runs.Add(-1)
	l.k.commands.admit(true)
	l.mu.Lock()
	defer l.mu.Unlock()
	defer context.AfterFunc(c.ctx, l.refresh)()
	for {
		switch s := l.state.(type) {
		case standby:
			l.standBy(s)
		case starting:
			l.awaitReady(s.run)
		case active:
			l.awaitStop(s.run)
		case draining:
			late := l.drain(s.run)
			l.endRun(s.run, ending{asked: true, late: late})
		case stopping:
			s.ending.late = errors.Join(s.ending.late, l.stop(s.run))
			l.finish(s.run, s.ending)
		case retired:
			return s.err
		}
	}
}

func (l *life) begin(c *caller) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case l.fenced != nil:
		return l.fenced
	case l.closing:
		return ErrClosed
	case l.caller != nil:
		return fault.Invalid("a client has one Run or RunSlot at a time")
	}
	l.caller = c
	l.runs.Add(+1)
	l.becomeStandby("", nil)
	l.explainStandby()
	return nil
}

// standBy leaves the standby if it is time for that, or else waits for one change.
func (l *life) standBy(s standby) {
	if l.isEnding() {
		l.becomeRetired(l.fenced)
		return
	}
	switch g := l.goal(); {
	case s.retry == nil && g.hasSlot && l.hang() != "":
		l.lost = g.slot.Epoch
		l.awaitOnStandby(nil, time.After(limits.RefuseSlot))
		l.report()
	case s.retry == nil && g.run && l.stuck == nil:
		l.becomeStarting(g)
	case l.awaitOnStandby(l.changed.Next(), s.retry):
		l.state = standby{reason: s.reason}
	}
}

// awaitOnStandby waits for changed, timer or the return of a stuck function. It reports whether timer has fired.
func (l *life) awaitOnStandby(changed <-chan struct{}, timer <-chan time.Time) (fired bool) {
	stuck := l.stuck
	l.mu.Unlock()
	select {
	case <-changed:
	case <-timer:
		fired = true
	case <-stuck:
		stuck = nil
	}
	l.mu.Lock()
	if stuck != l.stuck {
		l.stuck = nil
		l.report()
	}
	return fired
}

// awaitReady waits until the function calls Ready, or its start ends in another way.
func (l *life) awaitReady(r *Run) {
	limit, _, _ := l.timeLimits()
	switch l.step(r, r.ready, limit, r.isUnwanted) {
	case reached:
		l.becomeActive(r)
	case returned:
		l.endRun(r, ending{})
	case interrupted:
		l.endRun(r, ending{asked: true})
	case expired:
		l.endRun(r, ending{late: noProgress(limit)})
	}
}

// awaitStop waits until an active run must end, or has ended.
func (l *life) awaitStop(r *Run) {
	switch {
	case l.step(r, nil, 0, r.isUnwanted) == returned:
		l.endRun(r, ending{})
	case skipsDrain(l.goal()):
		l.endRun(r, ending{asked: true})
	default:
		l.becomeDraining(r)
	}
}

func (r *Run) isUnwanted(g goal) bool { return !g.run || g.slot.Epoch != r.slot.Epoch }

func skipsDrain(g goal) bool { return g.atOnce }

func noProgress(limit time.Duration) error {
	return fault.New(fault.Timeout, "no progress for %d ms", limit.Milliseconds())
}

// drain hides the process from others, and lets the function drain. It returns an error if the time limit passes.
func (l *life) drain(r *Run) error {
	if !l.awaitHidden(r) {
		return nil
	}
	r.progress.reset()
	r.beginDrain()
	if _, limit, _ := l.timeLimits(); l.step(r, nil, limit, skipsDrain) == expired {
		return noProgress(limit)
	}
	return nil
}

// endRun stops the function, or finishes the run if the function has returned.
func (l *life) endRun(r *Run, e ending) {
	if e.late != nil {
		r.cancel(e.late)
	} else if r.slot.hold != nil && r.slot.Err() != nil {
		// A lost slot also counts as a request to stop, unless a time limit passed first.
		e.asked = true
	}
	if r.returned != nil {
		l.becomeStopping(r, e)
		return
	}
	e.cause = context.Cause(r.ctx)
	l.finish(r, e)
}

// stop waits for a function whose context has ended. It returns an error if the time limit passes.
func (l *life) stop(r *Run) error {
	_, _, limit := l.timeLimits()
	var late error
	switch l.step(r, r.stopCtx.Done(), limit, nil) {
	case returned:
		return nil
	case expired:
		late = noProgress(limit)
		r.cancelStop(late)
	}
	// The function may still be running, so no other process gets the slot for one more TTL.
	if r.slot.hold != nil {
		grace, cancel := context.WithTimeout(context.Background(), l.k.session.Lease().TTL)
		defer cancel()
		l.step(r, grace.Done(), 0, nil)
	}
	if r.returned != nil && late == nil {
		return fault.New(fault.Timeout, "the function has not returned since its slot was lost")
	}
	return late
}

// finish cancels the contexts and holds of a run, and then gives its slot back.
func (l *life) finish(r *Run, e ending) {
	r.cancel(context.Canceled)
	r.cancelStop(context.Canceled)
	l.loseSlot("its run has ended", nil, true)
	l.stuck = r.returned

	err, c := e.failure(r.err), l.caller
	if err != nil {
		logFailure(l.k.log, "the run failed", err)
	}
	if e.asked || time.Since(r.began) > limits.RestartMax+limits.Start {
		c.failures = 0
	}
	switch {
	// Run ends if it is being shut down, or if the function has finished its work by itself.
	case l.fenced == nil && (l.isEnding() || !e.asked && err == nil):
		l.becomeRetired(err)
	case !e.asked && err != nil:
		reason := c.failed(err)
		limit, _, _ := l.timeLimits()
		l.becomeStandby(reason, time.After(c.pause(limit)))
	default:
		l.becomeStandby("", nil)
	}
}

// failure returns the error of a run whose function gave result. A function that returns its context's error has not failed.
func (e ending) failure(result error) error {
	switch {
	case e.late != nil:
		return e.late
	case e.cause != nil && (errors.Is(result, context.Canceled) || errors.Is(result, e.cause)):
		return nil
	}
	return result
}

type outcome int

const (
	reached     outcome = iota // the end of the step
	returned                   // the function has returned
	interrupted                // the goal has changed
	expired                    // the time limit has passed
)

// step waits until end closes, or another outcome occurs. A limit of 0 means no timeout. interrupts may be nil.
func (l *life) step(r *Run, end <-chan struct{}, limit time.Duration, interrupts func(goal) bool) outcome {
	var timeout <-chan time.Time
	var slotEnded <-chan struct{}
	if limit > 0 {
		timeout = time.After(limit)
	}
	if r.slot.hold != nil && interrupts != nil {
		slotEnded = r.slot.hold.ended
	}
	for interrupts == nil || !interrupts(l.goal()) {
		// -1 means that there is no outcome yet.
		changed, result := l.changed.Next(), outcome(-1)
		l.mu.Unlock()
		select {
		case <-end:
			result = reached
		case r.err = <-r.returned:
			r.returned, result = nil, returned
		case <-timeout:
			result = expired
		case <-r.progress.grown:
			if limit > 0 {
				timeout = time.After(limit)
			}
		case <-changed:
		case <-slotEnded:
		}
		l.mu.Lock()
		if result >= 0 {
			return result
		}
	}
	return interrupted
}
