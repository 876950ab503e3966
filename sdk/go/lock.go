package keeper

import (
	"cmp"
	"context"
	"sync"
	"time"

	"example.com/keeper/internal/clock"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
	"example.com/keeper/internal/settings"
	"example.com/keeper/internal/work"
)

// WithLock waits until it has the lock of this name, calls fn, and releases the lock when fn has returned.
// Goroutines of one process wait for each other, as processes do. The lock is not reentrant.
//
// The context of fn ends with ctx, and when the lock is lost. The lock is lost after 90 % of the TTL without a keeper,
// or when the client closes or is fenced. WithLock returns the error of fn. If fn returns nil after a loss, WithLock
// returns [ErrLockLost].
func (k *Client) WithLock(ctx context.Context, name string, fn func(ctx context.Context, hold Hold) error) error {
	if !settings.IsText(name, limits.LockNameBytes) {
		return fault.Invalid("lock %.64q: expected a name of 1 to %d bytes without control characters", name, limits.LockNameBytes)
	}
	l := &k.locks
	q, err := l.queue(ctx, name)
	if err != nil {
		return err
	}
	k.session.Holding(+1)
	defer k.session.Holding(-1)
	inner, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	held, err := l.acquire(ctx, name, q, cancel)
	if err != nil {
		// The keepers may have granted the lock just before the wait ended. Epoch 0 releases any epoch.
		l.release(name, q, 0)
		return err
	}
	err = <-work.Start(func() error { return fn(heldContext{inner, held}, Hold{held.token.Epoch, held}) })
	if _, panicked := err.(*work.Panic); panicked {
		logFailure(k.log, "the holder of a lock failed", err, "lock", name)
	}
	lost := held.lost()
	held.end("it was released", nil)
	released := l.release(name, q, held.token.Epoch)
	l.working.Add(-1)
	if lost == nil {
		select {
		case <-released:
		case <-ctx.Done():
		case <-time.After(limits.ReleaseWait):
		}
	}
	return cmp.Or(err, lost)
}

type locks struct {
	k       *Client
	working work.Group // the functions that hold a lock

	mu     sync.Mutex
	byName map[string]*lockQueue
	ended  error
}

// lockQueue lets one goroutine at a time request a lock, because keepers grant locks to whole processes.
type lockQueue struct {
	semaphore chan struct{}
	callers   int
	hold      *hold
}

// queue waits for this goroutine's turn at the lock. After a success the caller must call release.
func (l *locks) queue(ctx context.Context, name string) (*lockQueue, error) {
	l.mu.Lock()
	q := l.byName[name]
	if q == nil {
		q = &lockQueue{semaphore: make(chan struct{}, 1)}
		l.byName[name] = q
	}
	q.callers++
	l.mu.Unlock()
	select {
	case q.semaphore <- struct{}{}:
		return q, nil
	case <-ctx.Done():
		l.leave(name, q)
		return nil, fault.Ended(ctx, "lock %s was not free in time", name)
	case <-l.k.ctx.Done():
		l.leave(name, q)
		return nil, context.Cause(l.k.ctx)
	}
}

func (l *locks) leave(name string, q *lockQueue) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if q.callers--; q.callers == 0 {
		delete(l.byName, name)
	}
}

func (l *locks) acquire(ctx context.Context, name string, q *lockQueue, cancel context.CancelCauseFunc) (*hold, error) {
	for {
		before := l.k.session.Lease()
		result, err := l.k.session.Ask(ctx, &pb.Call{Request: &pb.Call_LockAcquire{LockAcquire: &pb.LockAcquire{Name: name}}})
		if ctx.Err() != nil {
			return nil, fault.Ended(ctx, "lock %s was not free in time", name)
		} else if err != nil {
			return nil, err
		}
		epoch := result.GetLockAcquire().GetEpoch()
		if epoch == 0 {
			return nil, fault.New(fault.Internal, "the keeper granted lock %s without an epoch", name)
		}
		if held, err := l.begin(name, q, epoch, before.Session, cancel); held != nil || err != nil {
			return held, err
		}
		work.Sleep(ctx, limits.LockRetry)
	}
}

// begin returns the hold of a grant. It returns none if the grant may be of an earlier session, or if the lease is too old.
func (l *locks) begin(name string, q *lockQueue, epoch uint64, session int, cancel context.CancelCauseFunc) (*hold, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	lease := l.k.session.Lease()
	if l.ended != nil || lease.Session != session || clock.Now() >= lease.Alive() {
		return nil, l.ended
	}
	q.hold = newHold("lock "+name, fault.LockLost, Token{Epoch: epoch}, cancel)
	q.hold.extend(lease.Alive(), false)
	l.working.Add(+1)
	return q.hold, nil
}

// release retries the release until a keeper confirms it, and then unblocks the next caller.
func (l *locks) release(name string, q *lockQueue, epoch uint64) <-chan struct{} {
	released := make(chan struct{})
	l.k.group.Go(func() {
		defer close(released)
		err := l.k.session.AskUntilAccepted(l.k.ctx, &pb.Call{Request: &pb.Call_LockRelease{LockRelease: &pb.LockRelease{Name: name, Epoch: epoch}}})
		if err != nil && epoch != 0 && l.k.Status().State == Live {
			l.k.log.Warn("the keepers refuse the release of a lock", "lock", name, "error", err)
		}
		<-q.semaphore
		l.leave(name, q)
	})
	return released
}

func (l *locks) confirmed(lease session.Lease) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, q := range l.byName {
		if q.hold != nil {
			q.hold.extend(lease.Alive(), false)
		}
	}
}

// endAll ends all holds of locks. If final is not nil, every later attempt to take a lock fails with it.
func (l *locks) endAll(why string, final error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.ended = cmp.Or(l.ended, final)
	for _, q := range l.byName {
		if q.hold != nil {
			q.hold.end(why, final)
		}
	}
}
