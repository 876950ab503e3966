package keeper

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"os"
	"os/signal"
	"sync"
	"syscall"
	"time"

	"example.com/keeper/internal/limits"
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
//
// If ctx cannot be cancelled, SIGTERM and SIGINT begin the drain. Unless Close follows within 3 s, SIGTERM is then raised.
func (k *Client) Run(ctx context.Context, fn func(ctx context.Context, run *Run) error) error {
	return k.runUntilSignal(&caller{ctx: ctx, fn: fn})
}

// RunSlot is [Client.Run] for work that needs a slot of the role. It never calls fn without one, and so never without keepers.
// The slot is given back when fn has returned. When the number of slots changes, fn drains and is called with a new slot.
func (k *Client) RunSlot(ctx context.Context, fn func(ctx context.Context, run *Run, slot Slot) error) error {
	inSlot := func(ctx context.Context, run *Run) error { return fn(ctx, run, run.slot) }
	return k.runUntilSignal(&caller{ctx: ctx, fn: inSlot, needsSlot: true})
}

// runUntilSignal drains at a signal if nothing else could cancel the context. Go cannot tell whether the program
// listens too, so the signal is raised again only if the program does not go on to close the client.
func (k *Client) runUntilSignal(c *caller) error {
	if c.ctx.Done() != nil {
		return k.life.run(c)
	}
	ctx, stop := signal.NotifyContext(c.ctx, os.Interrupt, syscall.SIGTERM)
	defer stop()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(limits.SignalRepeat, stop) })()
	c.ctx = ctx
	err := k.life.run(c)
	if self, _ := os.FindProcess(os.Getpid()); ctx.Err() != nil {
		k.group.Go(func() {
			select {
			case <-k.closing:
			case <-time.After(limits.CloseWait):
				_ = self.Signal(syscall.SIGTERM)
			}
		})
	}
	return err
}

// Slot returns the slot that the process holds now, from the start of a run to its end.
func (k *Client) Slot() (Slot, bool) {
	l := &k.life
	l.mu.Lock()
	r := l.current()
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

	began    time.Time
	returned <-chan error // nil once the function has returned
	err      error
}

// newRun returns a run whose contexts have the values of ctx, but do not end with it.
func newRun(ctx context.Context, slot Slot) *Run {
	r := &Run{slot: slot, ready: make(chan struct{}), drain: make(chan struct{}), began: time.Now()}
	r.progress.grown = make(chan struct{}, 1)
	r.markReady, r.beginDrain = sync.OnceFunc(func() { close(r.ready) }), sync.OnceFunc(func() { close(r.drain) })
	r.stopCtx, r.cancelStop = context.WithCancelCause(context.WithoutCancel(ctx))
	inner, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	r.ctx = inner
	r.cancel = func(cause error) {
		cancel(cause)
		r.beginDrain()
	}
	return r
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
	grown chan struct{} // holds at most one signal
}

func (p *progress) advance(share float64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if share = min(share, 1); share > p.share {
		p.share = share
		work.Offer(p.grown, struct{}{})
	}
}

func (p *progress) reset() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.share = 0
}

// Main joins, calls service, closes the client, and ends the program.
//
// SIGTERM and SIGINT cancel the context of service, which makes [Client.Run] drain. A second signal ends the program at once,
// unless it comes within 500 ms: a wrapper may forward a signal that its whole group got.
// The exit code is 0 if service returns nil, or the context's error after a signal. It is 2 for a wrong option or variable,
// and 1 for any other error.
//
// A fenced process does not exit until a signal comes. If it exited, a supervisor would restart it, and the restarted
// process would fence the newer one.
func Main(service func(ctx context.Context, k *Client) error, with ...Option) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, func() { time.AfterFunc(limits.SignalRepeat, stop) })
	os.Exit(serve(ctx, service, with))
}

func serve(ctx context.Context, service func(context.Context, *Client) error, with []Option) (exitCode int) {
	log, failure := applied(options{}, with).Log, 1
	k, err := Join(ctx, with...)
	if err == nil {
		log, err = k.log, <-work.Start(func() error { return service(ctx, k) })
		if k.Status().State == Fenced && errors.Is(err, ErrFenced) {
			<-ctx.Done()
		}
		_ = k.Close()
	} else if errors.Is(err, ErrInvalidArgument) {
		failure = 2
	}
	// A cancellation that a signal caused is a clean exit.
	if err == nil || ctx.Err() != nil && errors.Is(err, context.Canceled) {
		return 0
	}
	logFailure(cmp.Or(log, slog.Default()), "the service failed", err)
	return failure
}
