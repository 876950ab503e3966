package keeper

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/session"
)

// changeSet is a push whose values are swapped in. It is acked when its callbacks have ended.
type changeSet struct {
	stream               *session.Stream // nil for a first call of OnValue, which answers no push
	storeEpoch, revision uint64
	values               map[*entry]uint64 // entry.swaps of each config when this set was swapped in
	named                []*entry          // an ack covers the whole push; these configs are listed as exceptions
	isRetry              bool              // it repeats a first call that has failed
	waiting              int               // listeners that have not finished
	failure              string
	givenUp              bool // a callback did not complete because the client ended
	slow                 *time.Timer
}

// split returns the configs that still have the set's values, and those that a later set has replaced.
func (set *changeSet) split() (kept, replaced []*entry) {
	for e, swaps := range set.values {
		if e.swaps == swaps {
			kept = append(kept, e)
		} else {
			replaced = append(replaced, e)
		}
	}
	return kept, replaced
}

// done notes that one listener has ended, with a failure or "".
func (c *configs) done(set *changeSet, failure string) {
	set.failure = cmp.Or(set.failure, failure)
	if set.waiting--; set.waiting > 0 {
		return
	}
	if set.slow != nil {
		set.slow.Stop()
	}
	c.endProbation(set)
	c.calledBack(set)
	c.ackOutcome(set)
}

// record notes the outcome of the callbacks for the current value of a config.
func (c *configs) record(e *entry, failure string) {
	lacks := func(l *listener) bool { return !l.removed && l.completed.values == nil && l.watchers[0].name == e.name }
	e.isLacking = (e.isLacking || failure != "" && e.isOpening()) && slices.ContainsFunc(c.listeners, lacks)
	switch {
	// Meanwhile the first call of an OnValue may have failed, or a newer value may have been rejected. That report stays.
	case e.state == ackRejected:
	case failure != "":
		e.report(ackFailed, failure)
	case e.state == ackFailed:
	// A start that fails because of a start-only key needs a restart, and only this report requests one.
	case e.isUntried && len(e.restartFor) == 0:
	default:
		e.report(ackApplied, "")
	}
}

// ackOutcome reports a set as applied or failed.
func (c *configs) ackOutcome(set *changeSet) {
	kept, replaced := set.split()
	// No ack is sent if later sets replaced every value, or if the first call of OnValue succeeded.
	// A set that was given up has neither applied nor failed.
	if len(kept) == 0 || (set.stream == nil && !set.isRetry || set.givenUp) && set.failure == "" {
		return
	}
	if set.isRetry {
		c.reportRetry(kept, set.failure)
		return
	}
	state, named := ackApplied, slices.Concat(set.named, replaced)
	if set.failure != "" {
		state = ackFailed
	}
	for _, e := range kept {
		c.record(e, set.failure)
		// The ack lists each config that is not applied, or needs a restart.
		// After a reconnect it lists all configs, because the new stream did not send the push.
		if (e.state != ackApplied || len(e.restartFor) > 0 || c.stream != set.stream || c.openPushes[set.revision]) && !slices.Contains(named, e) {
			named = append(named, e)
		}
	}
	c.ack(set.storeEpoch, set.revision, state, set.failure, named)
}

// reportRetry reports the outcome of a repeated first call. A config stays failed until its other callbacks have
// applied the value too.
func (c *configs) reportRetry(entries []*entry, failure string) {
	owed := c.owed()
	for _, e := range entries {
		hasFailed := e.state == ackFailed
		if hasFailed && !owed[e.name] {
			e.report(ackReceived, "")
		}
		if c.record(e, failure); hasFailed {
			c.reportValues([]*entry{e})
		}
	}
}

type listener struct {
	watchers []*watcher
	call     func(ctx context.Context, next, previous Snapshot, changed []string) error
	// seen has the values of its newest run, and completed those of its newest run that returned nil.
	seen, completed Snapshot
	removed         bool
	reopened        []string    // the configs whose values the file must lose before the first run
	retry           *time.Timer // repeats a first call that has failed
	retries         int

	cancel  context.CancelCauseFunc // cancels the current run; nil if there is none
	changed []*watcher              // the configs that the current run is for
	running []*changeSet            // the sets that the current run completes
	queued  []*changeSet            // the sets that wait for the next run
}

var (
	errSuperseded  = errors.New("a newer value has arrived")
	errWatchClosed = errors.New("the config was closed")
)

// changedSince returns the open watchers whose values differ between two snapshots.
func (l *listener) changedSince(then, now Snapshot) (changed []*watcher) {
	for _, w := range l.watchers {
		if old := then.values[w]; !w.closed && (old == nil || old.version != now.of(w).version) {
			changed = append(changed, w)
		}
	}
	return changed
}

// own returns the listener's part of a snapshot, so that it does not keep the old values of other configs alive.
func (l *listener) own(all Snapshot) Snapshot {
	values := make(map[*watcher]*loaded, len(l.watchers))
	for _, w := range l.watchers {
		values[w] = all.of(w)
	}
	return Snapshot{values}
}

func (l *listener) hasOpenWatcher() bool {
	return slices.ContainsFunc(l.watchers, func(w *watcher) bool { return !w.closed })
}

// listen adds a callback, and returns the function that removes it. With initial, it also runs for the current value.
func (c *configs) listen(watchers []*watcher, initial bool, call func(context.Context, Snapshot, Snapshot, []string) error) func() {
	c.mu.Lock()
	defer c.mu.Unlock()
	l := &listener{watchers: watchers, call: call}
	if !l.hasOpenWatcher() {
		return func() {}
	}
	c.listeners = append(c.listeners, l)
	if initial {
		e := c.entries[watchers[0].name]
		first := &changeSet{storeEpoch: e.held.StoreEpoch, revision: e.held.Revision, values: map[*entry]uint64{e: e.swaps}, waiting: 1}
		c.beginProbation(first)
		l.queued, l.reopened = []*changeSet{first}, c.reopen(e)
		c.run(l)
	} else {
		l.seen = l.own(c.snapshot())
		l.completed = l.seen
	}
	return func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.removeListener(l)
	}
}

// removeListener prevents further calls. A current run continues, because a callback may remove itself before it does
// its work. The listener stays listed until that run ends, so that a newer value or a Close still cancels it.
func (c *configs) removeListener(l *listener) {
	l.removed, l.call, l.completed = true, nil, Snapshot{}
	if l.cancel == nil {
		l.seen, c.listeners = Snapshot{}, without(c.listeners, l)
	}
}

func (c *configs) removeOrphans() {
	for _, l := range c.listeners {
		if l.hasOpenWatcher() {
			continue
		}
		if l.cancel != nil {
			l.cancel(errWatchClosed)
		}
		c.removeListener(l)
	}
}

// notify runs the listeners of a set that was swapped in.
func (c *configs) notify(set *changeSet) {
	set.waiting = 1 // notify counts itself, so that the set cannot complete before all listeners have started.
	hasValue := func(w *watcher) bool {
		e := c.entries[w.name]
		_, has := set.values[e]
		return has && !w.closed && !e.removed
	}
	for _, l := range c.listeners {
		if !slices.ContainsFunc(l.watchers, hasValue) {
			continue
		}
		set.waiting++
		unseen := l.changedSince(l.seen, c.snapshot())
		// The listener is already running with the current values, so that run completes this set too.
		if l.cancel != nil && len(unseen) == 0 {
			l.running = append(dropReplaced(l.running), set)
			continue
		}
		l.queued = append(dropReplaced(l.queued), set)
		if l.cancel == nil {
			c.run(l)
		} else if !slices.ContainsFunc(l.changed, func(w *watcher) bool { return !slices.Contains(unseen, w) }) {
			// Every config of the current run has a newer value.
			l.cancel(errSuperseded)
		}
	}
	if set.waiting > 1 {
		// If the callbacks are slow, an interim ack reports that the push was received.
		set.slow = time.AfterFunc(limits.ReceivedAfter, func() {
			c.mu.Lock()
			defer c.mu.Unlock()
			if set.waiting > 0 && c.stream == set.stream {
				c.ack(set.storeEpoch, set.revision, ackReceived, "", nil)
			}
		})
	}
	c.done(set, "")
}

// dropReplaced forgets the sets that get no ack, so that they do not pile up behind a stuck callback.
func dropReplaced(sets []*changeSet) []*changeSet {
	return slices.DeleteFunc(sets, func(set *changeSet) bool {
		kept, _ := set.split()
		if len(kept) == 0 && set.slow != nil {
			set.slow.Stop()
		}
		return len(kept) == 0
	})
}

// run calls an idle listener for its queued sets, and for the changes that its earlier runs did not complete.
func (c *configs) run(l *listener) {
	next, previous := c.snapshot(), l.completed
	l.changed, l.running, l.queued = l.changedSince(previous, next), l.queued, nil
	if len(l.changed) == 0 || c.k.ctx.Err() != nil {
		c.finish(l, "", len(l.changed) > 0)
		return
	}
	names := mapped(l.changed, func(w *watcher) string { return w.name })
	ctx, cancel := context.WithCancelCause(c.k.ctx)
	l.seen, l.cancel = l.own(next), cancel
	call, given, reopened := l.call, slices.Clone(names), l.reopened
	l.reopened = nil
	c.busy.Guard(func() error {
		c.catchUp(ctx, reopened)
		return call(ctx, next, previous, given)
	}, func(err error) {
		reason := ""
		if err != nil {
			reason = fault.ReasonOf(err)
		}
		// An error after a cancellation is not logged: a newer value has arrived, or the config or the client is closed.
		cause := context.Cause(ctx)
		if err != nil && cause == nil {
			logFailure(c.k.log, "a callback of a config failed", err, "configs", names)
		}
		cancel(nil)
		c.mu.Lock()
		defer c.mu.Unlock()
		failure := ""
		switch {
		case err == nil:
			l.completed = l.seen
		case cause == nil:
			failure = reason
		case l.removed && c.k.ctx.Err() == nil:
			failure = fault.Reason("the callback was removed before it completed: " + reason)
		}
		if failure != "" && previous.values == nil {
			c.retryFirstCall(l)
		}
		c.endRun(l, failure, err != nil && c.k.ctx.Err() != nil)
	})
}

// retryFirstCall repeats the current run of an OnValue that has applied no value, because the service cannot work
// without a value.
func (c *configs) retryFirstCall(l *listener) {
	failed := l.running
	c.setTimer(&l.retry, retryDelay(l.retries), func() {
		if l.removed || l.cancel != nil || l.completed.values != nil {
			return
		}
		again := &changeSet{values: map[*entry]uint64{}, waiting: 1, isRetry: true}
		for _, set := range failed {
			kept, _ := set.split()
			for _, e := range kept {
				again.values[e] = e.swaps
			}
		}
		if len(again.values) == 0 {
			return // The config was removed or closed.
		}
		c.beginProbation(again)
		l.queued = []*changeSet{again}
		c.run(l)
	})
	l.retries++
}

// endRun reports the outcome of a listener's run, and begins the next one.
func (c *configs) endRun(l *listener, failure string, givenUp bool) {
	// A removed listener gets no further run, so the sets that wait share the outcome of this one.
	if l.removed {
		l.running, l.queued = append(l.running, l.queued...), nil
	}
	c.finish(l, failure, givenUp)
	if l.removed {
		c.removeListener(l)
	} else if len(l.queued) > 0 {
		c.run(l)
	}
}

func (c *configs) finish(l *listener, failure string, givenUp bool) {
	for _, set := range l.running {
		set.givenUp = set.givenUp || givenUp
		c.done(set, failure)
	}
	l.changed, l.running, l.cancel = nil, nil, nil
}
