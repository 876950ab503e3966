// Package profile answers the keepers' requests for profiles ("orders") with the runtime's own pprof.
package profile

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"runtime/pprof"
	"sync"
	"sync/atomic"
	"time"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
	"example.com/keeper/internal/work"
)

// Kind is the kind of the command that orders a profile.
const Kind = "keeper:profile"

// Profiler runs one capture of each kind at a time.
type Profiler struct {
	Session *session.Session
	Group   *work.Group
	Allowed bool
	Log     *slog.Logger

	// isCPUShared says that the program has used the runtime's only CPU profiler.
	isCPUShared atomic.Bool

	mu      sync.Mutex
	orders  map[string]context.CancelFunc
	running map[pb.ProfileKind]*capture
}

type capture struct {
	kind   pb.ProfileKind
	users  int // the orders that wait for this capture
	cancel context.CancelFunc
	done   chan struct{}
	data   []byte
	err    error
}

// Serve takes a command of Kind. stream is the context of the stream that brought it.
func (p *Profiler) Serve(stream context.Context, command *pb.Command) {
	p.mu.Lock()
	defer p.mu.Unlock()
	// A cancellation or a repeat of a running order starts no capture.
	if cancel := p.orders[command.Id]; cancel != nil || command.Cancel {
		if cancel != nil && command.Cancel {
			cancel()
		}
		return
	}
	if p.orders == nil {
		p.orders, p.running = map[string]context.CancelFunc{}, map[pb.ProfileKind]*capture{}
	}
	ctx, cancel := context.WithCancel(stream)
	p.orders[command.Id] = cancel
	p.Group.Go(func() {
		p.answer(ctx, command)
		cancel()
		p.mu.Lock()
		defer p.mu.Unlock()
		delete(p.orders, command.Id)
	})
}

// Has reports whether an order of this id is being served.
func (p *Profiler) Has(id string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.orders[id] != nil
}

func (p *Profiler) answer(ctx context.Context, command *pb.Command) {
	send := func(part *pb.ProfilePart) bool {
		part.Id = command.Id
		_, err := p.Session.Ask(ctx, &pb.Call{Request: &pb.Call_ProfilePart{ProfilePart: part}})
		return err == nil
	}
	taken, err := p.share(ctx, command.Profile)
	if err != nil {
		send(&pb.ProfilePart{Error: new(fault.ReasonOf(err))})
		return
	}
	sendParts(taken.data, send, time.Now)
}

// sendParts sends one part at a time, so that heartbeats never wait behind a whole profile. Parts grow on a fast link, so
// that they cost few round trips.
func sendParts(data []byte, send func(*pb.ProfilePart) bool, now func() time.Time) {
	for size := limits.ProfilePartMin; len(data) > size; {
		sent := now()
		if !send(&pb.ProfilePart{Data: data[:size]}) {
			return
		}
		data = data[size:]
		fitting := size * int(limits.ProfileStep.Milliseconds()) / max(int(now().Sub(sent).Milliseconds()), 1)
		size = min(max(fitting, limits.ProfilePartMin), limits.ProfilePartMax)
	}
	// The runtime takes its profiles while the program runs, so there is no pause to report.
	send(&pb.ProfilePart{Data: data, Last: true})
}

// share waits for the running capture of the order's kind, and starts one if there is none. A capture is cancelled when its last waiter
// leaves.
func (p *Profiler) share(ctx context.Context, order *pb.ProfileOrder) (*capture, error) {
	if !p.Allowed {
		return nil, errors.New("this process forbids profiles (keeper.WithoutProfiles or KEEPER_PROFILING=off)")
	}
	if order.GetUnasked() && order.GetKind() == pb.ProfileKind_PROFILE_KIND_CPU && p.isCPUShared.Load() {
		return nil, errors.New("the program uses Go's only CPU profiler itself, so it gives this profile only when you ask for it")
	}
	kind := order.GetKind()
	// A profile of goroutines copies each stack, and a collection scans each.
	scansStacks := kind == pb.ProfileKind_PROFILE_KIND_GOROUTINE || kind == pb.ProfileKind_PROFILE_KIND_HEAP
	if count := runtime.NumGoroutine(); order.GetUnasked() && scansStacks && count > limits.UnaskedGoroutines {
		return nil, fmt.Errorf("with %d goroutines, it gives this profile only when you ask for it", count)
	}
	p.mu.Lock()
	// A capture without users has been cancelled. Wait until it has ended.
	for p.running[kind] != nil && p.running[kind].users == 0 {
		ending := p.running[kind]
		p.mu.Unlock()
		<-ending.done
		p.mu.Lock()
	}
	if p.running[kind] == nil {
		p.running[kind] = p.begin(order)
	}
	c := p.running[kind]
	c.users++
	p.mu.Unlock()
	select {
	case <-c.done:
		return c, c.err
	case <-ctx.Done():
		p.mu.Lock()
		defer p.mu.Unlock()
		if c.users--; c.users == 0 {
			c.cancel()
		}
		return nil, ctx.Err()
	}
}

func (p *Profiler) begin(order *pb.ProfileOrder) *capture {
	seconds := min(max(order.GetSeconds(), 1), limits.ProfileSeconds)
	ctx, cancel := context.WithCancel(context.Background())
	c := &capture{kind: order.GetKind(), cancel: cancel, done: make(chan struct{})}
	p.Group.Go(func() {
		defer cancel()
		var out bytes.Buffer
		c.err = take(ctx, c.kind, time.Duration(seconds)*time.Second, &out)
		if errors.Is(c.err, errCPUShared) && !p.isCPUShared.Swap(true) {
			p.Log.Warn("this process gives CPU profiles only when you ask, because the program uses Go's only CPU profiler too")
		}
		if c.data = out.Bytes(); c.err == nil && len(c.data) > limits.ProfileBytes {
			c.err = fmt.Errorf("the profile has %d bytes; the limit is %d", len(c.data), limits.ProfileBytes)
		}
		p.mu.Lock()
		defer p.mu.Unlock()
		delete(p.running, c.kind)
		close(c.done)
	})
	return c
}

func take(ctx context.Context, kind pb.ProfileKind, length time.Duration, out *bytes.Buffer) error {
	switch kind {
	case pb.ProfileKind_PROFILE_KIND_CPU:
		return takeCPU(ctx, length, out)
	case pb.ProfileKind_PROFILE_KIND_HEAP:
		runtime.GC() // The profile shows the heap at the last collection.
		return pprof.Lookup("heap").WriteTo(out, 0)
	case pb.ProfileKind_PROFILE_KIND_GOROUTINE:
		return takeGoroutines(out)
	case pb.ProfileKind_PROFILE_KIND_MUTEX:
		sampleMutexes(ctx, length)
		return pprof.Lookup("mutex").WriteTo(out, 0)
	}
	return errors.New("this SDK does not know that kind of profile")
}
