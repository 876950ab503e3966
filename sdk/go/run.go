package keeper

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/work"
)

// Run runs the process's lifecycle. It calls fn whenever the process should be active, and again after each stop:
//
//	starting  until fn calls [Run.Ready]
//	active    until the channel of Ready closes
//	draining  until fn returns
//	stopping  once the context of fn has ended, until fn returns
//
// The context of fn ends when a slot is lost, when a time limit of the role passes, when the process is stopped at once or
// while it starts, and after fn has returned. [context.Cause] says which. A new call waits until the last one has returned.
//
// If fn fails without being stopped, Run reports why, and retries after 1 s, 2 s, up to 30 s. If it returns nil
// without being stopped, its work is done, and Run returns nil.
//
// Cancelling ctx begins the drain, and so does [Client.Close]. Run then returns nil, or the error of that drain, or
// [ErrTimeout] if fn outlasts its time limits. A fenced process gets [ErrFenced]. A client has one Run at a time.
func (k *Client) Run(ctx context.Context, fn func(ctx context.Context, run *Run) error) error {
	return k.life.run(ctx, false, fn)
}

// RunSlot is [Client.Run] for work that needs a slot of the role. It never calls fn without one, and so never without keepers.
// The slot is given back when fn has returned. When the number of slots changes, fn drains and is called with a new slot.
func (k *Client) RunSlot(ctx context.Context, fn func(ctx context.Context, run *Run, slot Slot) error) error {
	return k.life.run(ctx, true, func(ctx context.Context, run *Run) error { return fn(ctx, run, run.slot) })
}

// Slot returns the slot that the process holds now, from the start of a run to its end.
func (k *Client) Slot() (Slot, bool) {
	l := &k.life
	l.mu.Lock()
	r := l.current
	l.mu.Unlock()
	if r == nil || r.slot.Err() != nil {
		return Slot{}, false
	}
	return r.slot, true
}

// Run is one call of the function of [Client.Run].
type Run struct {
	ctx, stopCtx       context.Context
	cancel, cancelStop context.CancelCauseFunc
	slot               Slot
	stopHold           *hold // with a slot: the deadline by which the function must have stopped

	ready, drain chan struct{}
	markReady    func()
	beginDrain   func()
	progress     progress

	returned <-chan error // nil once the function has returned
	err      error
}

// Ready makes the process active, so that others pick it. The channel closes when it is time to drain, or when the context
// of the function has ended. Before a drain, others have stopped picking the process.
func (r *Run) Ready() <-chan struct{} {
	r.markReady()
	return r.drain
}

// Progress restarts the timeout of the start, the drain or the stop, each time that share grows within that step.
// A share below 0 or above 1 counts as 0 or 1.
func (r *Run) Progress(share float64) { r.progress.advance(share) }

// StopContext returns a context for cleaning up after the function's own context has ended. It ends when the time to
// stop is over. With a slot, it ends before a successor can start, so all work must then end at once.
func (r *Run) StopContext() context.Context {
	if r.stopHold != nil {
		return heldContext{r.stopCtx, r.stopHold}
	}
	return r.stopCtx
}

// progress signals when a share has grown, so that the timeout restarts.
type progress struct {
	mu    sync.Mutex
	share float64
	grown work.Signal
}

func (p *progress) advance(share float64) (grew bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if share = min(share, 1); share > p.share {
		p.share = share
		p.grown.Fire()
		return true
	}
	return false
}

func (p *progress) next() <-chan struct{} {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.grown.Next()
}

func (p *progress) reset() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.share = 0
}

// run is the loop of Run. It holds the mutex except while it waits.
func (l *life) run(ctx context.Context, needsSlot bool, fn func(context.Context, *Run) error) error {
	if err := l.begin(needsSlot); err != nil {
		return err
	}
	defer l.runs.Add(-1)
	l.k.commands.admit(true)
	l.mu.Lock()
	defer l.mu.Unlock()
	// isOver keeps a late cancellation of ctx from ending the next Run.
	isOver := false
	defer context.AfterFunc(ctx, func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.quitting = !isOver
		l.changed.Fire()
	})()
	defer func() {
		// The state returns to joined, because a process on standby would be given slots.
		isOver, l.running, l.needsSlot, l.quitting = true, false, false, false
		l.enter(pb.LifeState_LIFE_STATE_JOINED, "")
		l.update()
	}()
	l.quitting = ctx.Err() != nil

	var retry <-chan time.Time
	for failures := 0; !l.isEnding(); {
		g := l.goal()
		if !g.run || retry != nil || l.stuck != nil {
			retry = l.standBy(g, retry)
			continue
		}
		began := time.Now()
		asked, err := l.runOnce(ctx, g, fn)
		// Run ends if it is being shut down, or if fn has finished its work by itself.
		if l.fenced == nil && (l.isEnding() || !asked && err == nil) {
			return err
		}
		if asked || time.Since(began) > limits.RestartMax+limits.Start {
			failures = 0
		}
		reason := ""
		if !asked && err != nil {
			reason, retry = fault.ReasonOf(err), time.After(work.Doubled(limits.RestartFirst, failures, limits.RestartMax))
			failures++
		} else if l.stuck != nil {
			reason = "its last run has not returned"
		}
		l.enter(pb.LifeState_LIFE_STATE_STANDBY, reason)
	}
	return l.fenced
}

func (l *life) begin(needsSlot bool) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case l.fenced != nil:
		return l.fenced
	case l.closing:
		return ErrClosed
	case l.running:
		return fault.Invalid("a client has one Run or RunSlot at a time")
	}
	l.running, l.needsSlot = true, needsSlot
	l.runs.Add(+1)
	l.enter(pb.LifeState_LIFE_STATE_STANDBY, "")
	l.explainStandby()
	l.update()
	return nil
}

// standBy waits for a change. It returns retry, or nil when that has fired.
func (l *life) standBy(g goal, retry <-chan time.Time) <-chan time.Time {
	changed, stuck := l.changed.Next(), l.stuck
	if stuck != nil && g.hasSlot && retry == nil {
		// The last run has not returned, so the process gives the slot back. The wait limits how often it is offered again.
		l.lost = g.slot.Epoch
		l.mu.Unlock()
		select {
		case <-stuck:
			stuck = nil
		case <-time.After(limits.RestartFirst):
		}
		l.mu.Lock()
		l.stuck = stuck
		l.report()
		return nil
	}
	l.mu.Unlock()
	select {
	case <-changed:
	case <-retry:
		retry = nil
	case <-stuck:
		stuck = nil
	}
	l.mu.Lock()
	l.stuck = stuck
	return retry
}

var errStopped = fmt.Errorf("the process was stopped: %w", context.Canceled)

// runOnce takes one call of fn through its steps. asked reports that the keepers, the program or a lost slot ended it.
func (l *life) runOnce(ctx context.Context, g goal, fn func(context.Context, *Run) error) (asked bool, err error) {
	r := l.start(ctx, g, fn)
	isUnwanted := func(g goal) bool { return !g.run || g.slot.Epoch != r.slot.Epoch }
	startLimit, _, _ := l.timeLimits()
	var late error // set if a step exceeds its time limit
	switch l.step(r, r.ready, startLimit, isUnwanted) {
	case reached:
		l.enter(pb.LifeState_LIFE_STATE_ACTIVE, "")
		if asked = l.step(r, nil, 0, isUnwanted) == interrupted; asked {
			late = l.drain(r)
		}
	case interrupted:
		asked = true
	case expired:
		late = noProgress(startLimit)
	}
	// A lost slot also counts as a request to stop, unless a time limit passed first.
	asked = asked || late == nil && r.slot.hold != nil && r.slot.Err() != nil
	if late != nil {
		r.cancel(late)
	}
	ended := context.Cause(r.ctx)
	if r.returned != nil {
		r.cancel(errStopped)
		ended = context.Cause(r.ctx)
		late = errors.Join(late, l.stop(r))
	}
	l.finish(r)

	// A function that returns its context's error has not failed.
	if err = r.err; ended != nil && (errors.Is(err, context.Canceled) || errors.Is(err, ended)) {
		err = nil
	}
	if late != nil {
		err = late
	}
	if err != nil {
		logFailure(l.k.log, "the run failed", err)
	}
	return asked, err
}

func noProgress(limit time.Duration) error {
	return fault.New(fault.Timeout, "no progress for %d ms", limit.Milliseconds())
}

func (l *life) start(ctx context.Context, g goal, fn func(context.Context, *Run) error) *Run {
	r := &Run{slot: g.slot, ready: make(chan struct{}), drain: make(chan struct{})}
	r.ctx, r.cancel = context.WithCancelCause(context.WithoutCancel(ctx))
	r.stopCtx, r.cancelStop = context.WithCancelCause(context.WithoutCancel(ctx))
	r.markReady, r.beginDrain = sync.OnceFunc(func() { close(r.ready) }), sync.OnceFunc(func() { close(r.drain) })
	cancel := r.cancel
	r.cancel = func(cause error) {
		cancel(cause)
		r.beginDrain()
	}
	inner := r.ctx
	if g.hasSlot {
		what := fmt.Sprint("slot ", g.slot.Number)
		r.slot.hold = newHold(what, fault.SlotLost, g.slot.Token(), r.cancel)
		r.stopHold = newHold(what, fault.SlotLost, g.slot.Token(), r.cancelStop)
		inner = heldContext{inner, r.slot.hold}
	}
	l.current = r
	l.update()
	l.enter(pb.LifeState_LIFE_STATE_STARTING, "")
	r.returned = work.Start(func() error { return fn(inner, r) })
	return r
}

// drain hides the process from others, and lets the function drain. It returns an error if the time limit passes.
func (l *life) drain(r *Run) error {
	isCutShort := func(g goal) bool { return g.atOnce }
	if isCutShort(l.goal()) {
		return nil
	}
	l.enter(pb.LifeState_LIFE_STATE_DRAINING, "")
	if l.stream != nil && l.stream.Context().Err() == nil {
		hidden, cancel := context.WithTimeout(l.stream.Context(), limits.Hidden)
		defer cancel()
		l.k.group.Go(func() {
			defer cancel()
			// Without an answer the drain begins all the same.
			_, _ = l.k.session.Ask(hidden, &pb.Call{Request: &pb.Call_LifeHidden{LifeHidden: &pb.LifeHidden{}}})
		})
		if l.step(r, hidden.Done(), 0, isCutShort) != reached {
			return nil
		}
	}
	r.progress.reset()
	r.beginDrain()
	if _, limit, _ := l.timeLimits(); l.step(r, nil, limit, isCutShort) == expired {
		return noProgress(limit)
	}
	return nil
}

// stop waits for a function whose context has ended. It returns an error if the time limit passes.
func (l *life) stop(r *Run) error {
	r.progress.reset()
	l.enter(pb.LifeState_LIFE_STATE_STOPPING, "")
	_, _, limit := l.timeLimits()
	var late error
	switch l.step(r, r.stopCtx.Done(), limit, nil) {
	case returned:
		return nil
	case expired:
		late = noProgress(limit)
		r.cancelStop(late)
	}
	// The function may still work, so the slot goes to nobody else for one more TTL.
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

// finish cancels the contexts and holds of a run. The next report releases its slot.
func (l *life) finish(r *Run) {
	r.cancel(context.Canceled)
	r.cancelStop(context.Canceled)
	l.loseSlot("its run has ended", nil, true)
	l.current, l.stuck = nil, r.returned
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
	for grown := r.progress.next(); interrupts == nil || !interrupts(l.goal()); {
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
		case <-grown:
			if grown = r.progress.next(); limit > 0 {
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
