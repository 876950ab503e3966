// Package work runs goroutines: the SDK's own, which Close waits for, and user code, which may do anything.
package work

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime/debug"
	"sync"
	"time"
)

type Panic struct {
	Text  string
	Stack string
}

func (p *Panic) Error() string { return "panic: " + p.Text }

// ErrGoexit is the error of user code that called runtime.Goexit.
var ErrGoexit = errors.New("the callback called runtime.Goexit")

// Guard runs user code in a goroutine of its own. It calls done exactly once there, however fn ends.
func Guard(fn func() error, done func(error)) {
	go func() {
		err := ErrGoexit
		defer func() {
			if value := recover(); value != nil {
				err = &Panic{Text: fmt.Sprint(value), Stack: string(debug.Stack())}
			}
			done(err)
		}()
		result := fn()
		if result != nil {
			// errors.Is calls the error's methods, which may panic on a nil pointer. Trigger that panic here, where it is
			// recovered.
			_ = errors.Is(result, ErrGoexit)
		}
		err = result
	}()
}

// Start is Guard with a channel for the result.
func Start(fn func() error) <-chan error {
	result := make(chan error, 1)
	Guard(fn, func(err error) { result <- err })
	return result
}

// Within runs user code, and stops waiting for it after limit or when ctx ends.
// After an error fn may still run, so the caller must not read what fn writes.
func Within(ctx context.Context, limit time.Duration, fn func() error) error {
	select {
	case err := <-Start(fn):
		return err
	case <-time.After(limit):
		return fmt.Errorf("no answer within %v", limit)
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// Group counts running work. Unlike a sync.WaitGroup, it takes new work during a wait, and a wait can end early.
type Group struct {
	mu    sync.Mutex
	count int
	idle  Signal
}

func (g *Group) Add(delta int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.count += delta; g.count == 0 {
		g.idle.Fire()
	}
}

// Go runs fn in a goroutine that the group counts.
func (g *Group) Go(fn func()) {
	g.Add(1)
	go func() {
		defer g.Add(-1)
		fn()
	}()
}

// Guard is the package's Guard, with a goroutine that the group counts.
func (g *Group) Guard(fn func() error, done func(error)) {
	g.Add(1)
	Guard(fn, func(err error) {
		defer g.Add(-1)
		done(err)
	})
}

// Wait reports whether the count reached 0 before ctx ended.
func (g *Group) Wait(ctx context.Context) bool {
	g.mu.Lock()
	count, idle := g.count, g.idle.Next()
	g.mu.Unlock()
	if count == 0 {
		return true
	}
	select {
	case <-idle:
		return true
	case <-ctx.Done():
		return false
	}
}

// Signal broadcasts a change to all waiters. Its owner's mutex guards it.
type Signal struct{ next chan struct{} }

// Next returns a channel that the next Fire closes.
func (s *Signal) Next() <-chan struct{} {
	if s.next == nil {
		s.next = make(chan struct{})
	}
	return s.next
}

// Await releases the owner's mutex until isOver holds or ctx ends.
func (s *Signal) Await(ctx context.Context, mu *sync.Mutex, isOver func() bool) {
	for !isOver() && ctx.Err() == nil {
		changed := s.Next()
		mu.Unlock()
		select {
		case <-changed:
		case <-ctx.Done():
		}
		mu.Lock()
	}
}

// Fire wakes all waiters.
func (s *Signal) Fire() {
	if s.next != nil {
		close(s.next)
		s.next = nil
	}
}

// Offer sends a value if the channel has room for it.
func Offer[T any](to chan<- T, value T) {
	select {
	case to <- value:
	default:
	}
}

// Sleep reports whether the time passed before ctx ended.
func Sleep(ctx context.Context, duration time.Duration) bool {
	select {
	case <-time.After(duration):
		return true
	case <-ctx.Done():
		return false
	}
}

// Jitter returns a random time from 0 to twice the mean.
func Jitter(mean time.Duration) time.Duration { return rand.N(2*mean + 1) }

// Doubled returns first × 2^times, at most limit.
func Doubled(first time.Duration, times int, limit time.Duration) time.Duration {
	return min(first<<min(times, 16), limit)
}
