package keeper

import (
	"maps"
	"slices"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/lastgood"
)

// The functions of this file give a start its values. Only jobs of the queue may call those that run validators.

// allKeys is the rule by which every key is start-only.
var allKeys = []string{""}

// accepts reports whether a value passes the validators of these watchers.
func (c *configs) accepts(watchers []*watcher, value *lastgood.Value) bool {
	return !slices.ContainsFunc(watchers, func(w *watcher) bool {
		_, err := c.validate(w, value)
		return err != nil
	})
}

// load gives a new entry the values of the last run, and picks the one for a start without keepers.
func (c *configs) load(e *entry, w *watcher) {
	var saved *lastgood.Value
	c.k.store.Read(func(state *lastgood.State) { saved = state.Configs[e.name] })
	if !c.start.usesEarlier {
		saved = saved.WithEarlier(nil, nil)
	}
	if e.restore(saved); saved != nil {
		accepts := func(one *lastgood.Value) bool { return c.accepts([]*watcher{w}, one) }
		e.stored, e.storedInstead = c.start.choose(e, e.saved, phaseStarting, accepts)
	}
}

// inherit takes the earlier value of the role or instance, if the process has no last good one.
func (c *configs) inherit(one *change) {
	e, good, decoded := one.entry, one.lastRun, map[*watcher]decodedValue{}
	if good == nil || e.held != nil || e.saved != nil || c.check(&change{entry: e, value: good}, decoded) != nil {
		return
	}
	// The instance has run the published value, and only a start needs the earlier one.
	if published := (map[*watcher]decodedValue{}); one.isLastStart && c.check(&change{entry: e, value: one.value}, published) == nil {
		good, decoded = one.value.WithEarlier(nil, one.lastRun), published
	}
	for w, value := range decoded {
		w.decoded = value
	}
	e.restore(good)
	e.stored = e.saved
	c.store(e)
}

// orEarlier replaces a change whose value has failed at a start. A first value belongs to a start, however late it is requested.
func (c *configs) orEarlier(sent *change) *change {
	e, at, one := sent.entry, c.start.phase, *sent
	if e.held == nil {
		at = phaseStarting
	}
	if !sent.removed {
		one.value, one.takenBack = c.start.choose(e, sent.value, at, func(value *lastgood.Value) bool { return c.accepts(e.watchers, value) })
	}
	return &one
}

// dueSwaps returns the changes that give each config the value and the report that its failures call for.
func (c *configs) dueSwaps(except []*entry, decoded map[*watcher]decodedValue) (changes []*change) {
	// Validators run without the mutex, so the loop is over a copy.
	for _, e := range slices.Collect(maps.Values(c.entries)) {
		if e.held == nil || e.removed || c.start.phase == phaseLeft || slices.Contains(except, e) {
			continue
		}
		one := c.orEarlier(&change{entry: e, value: e.newest(), startOnly: e.startOnly, isFromDisk: !e.isPushed})
		next, last := one.takenBack, e.takenBack
		isReported := next == last || next != nil && (next.state == ackReceived || last != nil && next.reason == last.reason)
		if !(isReported && one.value.Equals(e.held)) && c.check(one, decoded) == nil {
			changes = append(changes, one)
		}
	}
	return slices.DeleteFunc(changes, func(one *change) bool { return c.entries[one.entry.name] != one.entry })
}

// swapDue swaps those changes in, without a push. If there are any, then is called after their callbacks; it may be nil.
func (c *configs) swapDue(then func()) {
	decoded := map[*watcher]decodedValue{}
	c.replace(c.dueSwaps(nil, decoded), decoded, then)
}

func (c *configs) replace(changes []*change, decoded map[*watcher]decodedValue, then func()) {
	if len(changes) == 0 {
		return
	}
	set := &changeSet{isReplacement: true, then: then}
	if c.swap(set, changes, decoded); set.waiting > 0 {
		c.reportValues(entriesOf(changes))
	}
}

// swapAtUp is swapDue for a process that has just come up.
func (c *configs) swapAtUp() {
	decoded := map[*watcher]decodedValue{}
	changes := c.dueSwaps(nil, decoded)
	for _, one := range changes {
		c.demandRestart(one)
	}
	c.replace(changes, decoded, nil)
}

// demandRestart is for a value that was refused in doubt. Code outside callbacks has read the earlier one, so only a restart applies it.
func (c *configs) demandRestart(one *change) {
	one.needsRestart = c.needsRestart(one.entry, one.takenBack)
}

func (c *configs) needsRestart(e *entry, back *takenBack) bool {
	return c.start.phase != phaseStandby && back == nil && !c.start.readiness.calls[e.name]
}

// callFailed brings earlier values back after a first call of OnValue has failed. It reports false if the config has none.
func (c *configs) callFailed(e *entry, reason string) bool {
	failed := e.held
	if _, isKnown := c.start.fallback.calls[failed.Revision]; !isKnown && len(e.earlierThan(failed)) > 0 {
		c.start.fallback.calls[failed.Revision] = failedCall{e.name, reason}
	}
	c.swapDue(nil)
	return !e.held.Equals(failed)
}

// takeBack records whether the current value stands in for a newer one.
func (c *configs) takeBack(e *entry, back *takenBack) {
	if e.takenBack = back; back != nil {
		e.fromDisk = true
		c.save(e, e.ran)
		c.k.log.Warn("starting with an earlier value, because the newest has failed",
			"config", e.name, "revision", back.started.Revision, "newest", back.newest.Revision)
	}
}

// reasonOf completes the failure of a callback for the current value.
func (e *entry) reasonOf(failure string) string {
	if e.takenBack == nil || e.takenBack.reason == "" {
		return failure
	}
	return fault.Reason(e.takenBack.reason + "; the last good value failed too: " + failure)
}
