package keeper

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"example.com/keeper/internal/delta"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/lastgood"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
	"example.com/keeper/internal/work"
)

// configs holds the subscriptions and their values.
//
// All work that runs validators goes through a queue, one job at a time. A job releases the mutex while validators run.
// Only jobs add watchers, so a value that passed all validators still passes when it is swapped in.
type configs struct {
	k       *Client
	current atomic.Pointer[Snapshot]
	busy    work.Group // the queue and the callbacks

	mu         sync.Mutex
	entries    map[string]*entry
	listeners  []*listener
	queue      []func()
	working    bool
	stream     *session.Stream
	offline    bool // every endpoint has failed since the last welcome
	clusterID  string
	storeEpoch uint64
	chunks     delta.Chunks
	withheld   []*refusedSet
	readiness  readiness
	joined     time.Time
	// openPushes has the revisions of the pushes whose outcome is acked later. The keeper would mistake the outcome of
	// another push of such a revision for that outcome. So the acks of those other pushes say RECEIVED, and must list all
	// their configs.
	openPushes      map[uint64]bool
	lastSubscribeID uint64
	helloNames      []string // the subscriptions of the newest hello
}

type entry struct {
	name      string
	watchers  []*watcher
	held      *lastgood.Value // the current value, which the process runs with
	stored    *lastgood.Value // a last good value that has passed the validators; set only while held is nil
	version   int             // grows each time that the content of held changes
	swaps     uint64          // counts the change sets that included this config
	fromDisk  bool            // held is a last good value that no keeper has confirmed
	removed   bool
	isPushed  bool // a push has brought held
	isUntried bool // the process has begun with a value that it has never run, and is not up yet
	isLacking bool // a callback has failed for every value since the start
	// refusedWith is set until the config gets its next value, in this run or a later one.
	refusedWith *lastgood.RefusedWith
	proof

	// first is the value from before the first change that came with start-only rules. restartFor has the start-only keys
	// in which held differs from it.
	first      *lastgood.Value
	restartFor []string
	// uncertain has the keys that differed when a run began. The program may have read either value of them.
	uncertain []string

	// The config's last ack.
	state  pb.AckState
	reason string
	at     time.Time

	subscribeID uint64      // the id of its subscribe on this stream; 0 for the hello
	helloState  pb.AckState // the state that the hello reported
	// inHello says that the newest hello subscribed to this config.
	inHello bool
	// typesDue says that the keeper lacks the types of the current watchers.
	typesDue bool
}

// claimed returns the current value, or else the last good value that a hello names.
func (e *entry) claimed() *lastgood.Value { return cmp.Or(e.held, e.stored) }

func (c *configs) init(k *Client) {
	c.k, c.entries = k, map[string]*entry{}
	c.openPushes = map[uint64]bool{}
	c.current.Store(&Snapshot{map[*watcher]*loaded{}})
	k.store.Read(func(state *lastgood.State) { c.clusterID = state.ClusterID })
	c.joined = time.Now()
}

func (c *configs) snapshot() Snapshot { return *c.current.Load() }

// enqueue adds a job, which runs with the mutex held. The caller must hold the mutex.
func (c *configs) enqueue(job func()) {
	c.queue = append(c.queue, job)
	if c.working {
		return
	}
	c.working = true
	c.busy.Go(func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		for len(c.queue) > 0 {
			job := c.queue[0]
			c.queue[0], c.queue = nil, c.queue[1:]
			job()
		}
		c.queue, c.working = nil, false
	})
}

// setTimer replaces a timer by one that calls fire with the mutex, unless the client has ended.
func (c *configs) setTimer(timer **time.Timer, delay time.Duration, fire func()) {
	if *timer != nil {
		(*timer).Stop()
	}
	var own *time.Timer
	own = time.AfterFunc(delay, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		if *timer == own && c.k.ctx.Err() == nil {
			fire()
		}
	})
	*timer = own
}

// validate decodes and validates a value for a watcher. It releases the mutex meanwhile.
func (c *configs) validate(w *watcher, value *lastgood.Value) (any, error) {
	c.mu.Unlock()
	defer c.mu.Lock()
	if value.Secret {
		c.k.secrets.Learn(w.name, value.Bytes, value.ShortSecrets...)
	}
	var decoded any
	err := work.Within(c.k.ctx, w.decodeWithin(len(value.Bytes)), func() error {
		data, err := c.k.settings.ProcessValues.Fill(value.Bytes)
		if err == nil {
			decoded, err = w.decode(data, value.Units)
		}
		return err
	})
	if err == nil && w.validate != nil {
		err = work.Within(c.k.ctx, limits.Validation, func() error { return w.validate(decoded) })
	}
	if err != nil {
		return nil, err
	}
	return decoded, nil
}

func (c *configs) watch(ctx context.Context, w *watcher) error {
	defer c.k.session.Waiting()()
	c.mu.Lock()
	c.enqueue(func() { c.add(w) })
	c.mu.Unlock()
	select {
	case err := <-w.ready:
		return err
	case <-c.k.ctx.Done():
	case <-ctx.Done():
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	e := c.entries[w.name]
	// After a timeout the last good value is used, if there is one. takeStored then fills w.ready.
	if e != nil && ctx.Err() == context.DeadlineExceeded {
		c.takeStored(e)
	}
	if len(w.ready) > 0 {
		return <-w.ready
	}
	c.remove(w)
	switch {
	case c.k.ctx.Err() != nil:
		return context.Cause(c.k.ctx)
	case e != nil && e.removed && ctx.Err() == context.DeadlineExceeded:
		return fault.Wrap(ctx.Err(), fault.NotFound, "config %s does not exist: `keeper status` lists those that do", w.name)
	case c.stream == nil:
		return fault.Ended(ctx, "no keeper is in reach, and config %s has no last good value", w.name)
	}
	return fault.Ended(ctx, "no value of config %s arrived in time", w.name)
}

// add gives a watcher the value that its config has, or subscribes.
func (c *configs) add(w *watcher) {
	// validate releases the mutex, so the loop starts over if the entry was dropped meanwhile.
	for !w.closed {
		e := c.entries[w.name]
		isNew := e == nil || len(e.watchers) == 0
		if isNew {
			if e == nil && len(c.entries) >= limits.Subscriptions {
				w.ready <- fault.New(fault.TooMany, "a process watches at most %d configs", limits.Subscriptions)
				return
			}
			e = &entry{name: w.name}
			c.k.store.Read(func(state *lastgood.State) { e.saved = state.Configs[e.name] })
			if e.stored = e.saved; e.saved != nil {
				e.refusedWith = e.saved.RefusedWith
			}
		}
		var err error
		if value := cmp.Or(e.held, e.stored); value != nil {
			w.decoded, err = c.validate(w, value)
		}
		switch {
		case w.closed:
			return
		case !isNew && (c.entries[w.name] != e || len(e.watchers) == 0):
			continue // Its other watchers closed meanwhile.
		case err != nil && e.held != nil:
			w.ready <- c.rejection(w.name, err)
			return
		case err != nil:
			c.k.log.Warn("the last good value does not pass", "error", c.rejection(w.name, err))
			e.stored = nil
		}
		e.watchers = append(e.watchers, w)
		if isNew {
			c.subscribe(e)
		} else {
			c.sendTypes(e)
		}
		if e.held != nil {
			c.publish(e)
		} else if c.offline {
			c.takeStored(e)
		}
		return
	}
}

func (c *configs) subscribe(e *entry) {
	c.lastSubscribeID++
	frame := &pb.Subscribe{Id: c.lastSubscribeID, Names: []string{e.name}, Types: []*pb.ConfigTypes{e.types()}}
	// The old entry has no watchers left. Cancelling its subscription makes the keeper start afresh.
	if old := c.entries[e.name]; old != nil && old != e {
		frame.Cancel = frame.Names
		c.dropWithheld(old)
	} else if e.held != nil {
		frame.Cancel = frame.Names // Only a new subscription takes its report.
	}
	c.entries[e.name] = e
	// A last good value that has passed the validators is reported as applied, unless it has yet to pass a start.
	if e.state == pb.AckState_ACK_STATE_UNSPECIFIED && e.stored != nil {
		if e.report(ackApplied, ""); e.isNew(e.stored) {
			e.report(ackReceived, "")
		}
	}
	if held := c.named(e); held != nil {
		frame.Held = []*pb.HeldConfig{held}
	}
	e.subscribeID = c.lastSubscribeID
	c.stream.Send(&pb.ClientFrame{Kind: &pb.ClientFrame_Subscribe{Subscribe: frame}})
}

func (c *configs) unwatch(w *watcher) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.remove(w)
	c.removeOrphans()
}

func (c *configs) remove(w *watcher) {
	w.closed = true
	e := c.entries[w.name]
	if e == nil || !slices.Contains(e.watchers, w) {
		return
	}
	values := maps.Clone(c.snapshot().values)
	delete(values, w)
	c.current.Store(&Snapshot{values})
	if e.watchers = without(e.watchers, w); len(e.watchers) == 0 {
		c.unsubscribe(e)
	} else {
		c.sendTypes(e)
	}
}

// without returns a copy of items that lacks one, so that a loop over the old slice can go on.
func without[T comparable](items []T, item T) []T {
	return slices.DeleteFunc(slices.Clone(items), func(one T) bool { return one == item })
}

func (c *configs) unsubscribe(e *entry) {
	delete(c.entries, e.name)
	c.release(e)
	c.cancel(e.name)
}

func (c *configs) cancel(name string) {
	c.lastSubscribeID++
	c.stream.Send(&pb.ClientFrame{Kind: &pb.ClientFrame_Subscribe{Subscribe: &pb.Subscribe{Id: c.lastSubscribeID, Cancel: []string{name}}}})
}

// publish makes the current values of the entries visible to readers, all in one snapshot.
func (c *configs) publish(entries ...*entry) {
	values := maps.Clone(c.snapshot().values)
	var watchers []*watcher
	for _, e := range entries {
		if e.held == nil {
			continue
		}
		status := ConfigStatus{Revision: e.held.Revision, LastGood: e.fromDisk, Removed: e.removed, Secret: e.held.Secret}
		for _, w := range e.watchers {
			values[w] = &loaded{w.decoded, e.version, status}
		}
		watchers = append(watchers, e.watchers...)
	}
	c.current.Store(&Snapshot{values})
	for _, w := range watchers {
		// The first value of a watcher ends the wait in Watch.
		if w.last.Swap(values[w]) == nil {
			w.ready <- nil
		}
	}
}

// takeStored makes the last good value current, if the config has no value yet.
func (c *configs) takeStored(e *entry) {
	if e.held == nil && e.stored != nil {
		c.holdStored(e)
		c.publish(e)
	}
}

// holdStored is takeStored, without showing the value to readers.
func (c *configs) holdStored(e *entry) {
	if e.held == nil && e.stored != nil {
		e.held, e.stored, e.fromDisk = e.stored, nil, true
		c.opened(e)
	}
}

// fail ends the waits for the first value of a config. The entry stays, so that the ledger keeps showing the reason.
func (e *entry) fail(err error) {
	if e.held == nil {
		for _, w := range e.watchers {
			w.closed = true
			w.ready <- err
		}
		e.watchers = nil
	}
}
