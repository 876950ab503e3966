package keeper

import (
	"context"
	"maps"
	"slices"
	"time"

	"example.com/keeper/internal/lastgood"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/work"
)

// probation holds configs that arrived together. They become good together, once their callbacks have completed. Change
// sets that share a config share a probation.
type probation struct{ entries map[*entry]bool }

// proof tracks a config's current value until it is saved in the last-good file.
type proof struct {
	saved     *lastgood.Value // the value in the file
	probation *probation      // nil once the current value is good
	running   int             // the sets with the current value whose callbacks have not ended
	passed    bool            // a set with the current value has completed

	// Until openingEnds, a starting service may still register OnValue. atOpening is the value that was saved earlier.
	openingEnds time.Time
	atOpening   *lastgood.Value
}

func (e *entry) isOpening() bool { return time.Now().Before(e.openingEnds) }

// isReplaced reports whether openingEnds is still ahead, and the config had another value in the last run.
func (e *entry) isReplaced() bool {
	return e.isOpening() && e.atOpening != nil && e.atOpening.Hash != e.held.Hash
}

// isOfSet reports whether one change set has brought the values of e, which must have one, and of one of the others.
func (e *entry) isOfSet(others []*entry) bool {
	return slices.ContainsFunc(others, func(other *entry) bool { return other.held != nil && other.held.Revision == e.held.Revision })
}

func (t *probation) isRunning() bool {
	if t == nil {
		return false
	}
	for e := range t.entries {
		if e.running > 0 {
			return true
		}
	}
	return false
}

// mergeProbations puts the entries, and all that share a probation with them, into one probation.
func mergeProbations(entries []*entry) {
	merged := &probation{map[*entry]bool{}}
	for _, e := range entries {
		if !merged.entries[e] && e.probation != nil {
			maps.Copy(merged.entries, e.probation.entries)
		}
		merged.entries[e] = true
	}
	for e := range merged.entries {
		e.probation = merged
	}
}

func (e *entry) leaveProbation() {
	if e.probation != nil {
		delete(e.probation.entries, e)
		e.probation = nil
	}
}

// beginProbation is called before the callbacks of a set run.
func (c *configs) beginProbation(set *changeSet) {
	var entries []*entry
	replacesLastRun := false
	for e := range set.values {
		entries = append(entries, e)
		e.running, e.passed = e.running+1, false
		if e.openingEnds.IsZero() && e.held != nil {
			e.openingEnds, e.atOpening = time.Now().Add(limits.Opening), e.saved
			replacesLastRun = replacesLastRun || e.saved != nil
		}
	}
	// A start replaces the values of the last run as one set, though they arrive one by one.
	if replacesLastRun {
		for _, e := range c.entries {
			if e.isReplaced() && (e.probation.isRunning() || e.probation != nil && e.isOfSet(slices.Collect(maps.Keys(set.values)))) {
				entries = append(entries, e)
			}
		}
	}
	mergeProbations(entries)
}

// reopen puts a value and the rest of its set on probation again, if the value became good before the service
// registered OnValue for it. It returns the names of the affected configs.
func (c *configs) reopen(e *entry) (names []string) {
	if !e.isOpening() || e.atOpening != nil && !e.isReplaced() {
		return nil
	}
	entries := []*entry{e}
	for _, other := range c.entries {
		if other.isReplaced() && other.probation == nil {
			other.passed, entries = true, append(entries, other)
		}
	}
	mergeProbations(entries)
	for _, one := range entries {
		c.save(one, one.atOpening)
	}
	for one := range e.probation.entries {
		names = append(names, one.name)
	}
	return names
}

// catchUp waits until the reopened values are removed from the file, because the callback may end the process.
func (c *configs) catchUp(ctx context.Context, names []string) {
	if len(names) > 0 {
		// A disk that hangs must not stop the service.
		_ = work.Within(ctx, limits.CatchUp, func() error { c.k.store.CatchUp(names); return nil })
	}
}

func (c *configs) endProbation(set *changeSet) {
	completed := set.failure == "" && !set.givenUp
	probations := map[*probation]bool{}
	for e, swaps := range set.values {
		if e.swaps == swaps {
			e.running, e.passed = e.running-1, completed
		}
		probations[e.probation] = true
	}
	for t := range probations {
		if t != nil && !t.isRunning() {
			c.conclude(t, completed)
		}
	}
}

// conclude saves the values of a probation. The configs of a failed set stay on probation, and become good together
// with the set that corrects the failure.
func (c *configs) conclude(t *probation, completed bool) {
	owed := c.owed()
	entries := slices.Collect(maps.Keys(t.entries))
	unfinished := slices.DeleteFunc(slices.Clone(entries), func(e *entry) bool { return !owed[e.name] })
	isWhole := completed && len(unfinished) == 0
	for _, e := range entries {
		if isWhole || e.passed && !owed[e.name] && !(e.isReplaced() && e.isOfSet(unfinished)) {
			e.leaveProbation()
			if e.held != nil {
				c.save(e, e.held)
			}
		}
	}
}

// owed returns the configs for whose current value a callback has yet to complete a call.
func (c *configs) owed() map[string]bool {
	names := map[string]bool{}
	for _, l := range c.listeners {
		for _, w := range l.changedSince(l.completed, c.snapshot()) {
			names[w.name] = true
		}
	}
	return names
}

// save makes value, which may be nil, the last good value of a config.
func (c *configs) save(e *entry, value *lastgood.Value) {
	e.saved = value
	c.store(e)
}

// store schedules a write of a config's last good value.
func (c *configs) store(e *entry) {
	value := e.saved
	if value != nil && e.held != nil {
		noted := *value
		noted.IsUntried, noted.RefusedWith = e.isUntried || len(e.restartFor) > 0, e.refusedWith
		value = &noted
	}
	c.k.store.Change(limits.SaveDelay, func(state *lastgood.State) {
		if state.Configs[e.name] = value; value == nil || !state.Owns(value) {
			delete(state.Configs, e.name)
		}
	})
}
