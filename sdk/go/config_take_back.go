package keeper

import (
	"maps"
	"slices"

	"example.com/keeper/internal/fault"
)

// takenBack is a change that a start has replaced by the last good value, because a first call of OnValue failed for its
// change set. No file has it, so the next start tries the change again.
type takenBack struct {
	change  *change
	failure *startFailure
}

// startFailure is shared by the changes that were taken back together.
type startFailure struct{ reason string }

// takeBack swaps the last good values in for the change set of culprit's value. It is a job of the queue.
// It returns false if the config has no other good value.
func (c *configs) takeBack(culprit *entry, reason string) bool {
	failed, failure, decoded := culprit.held, &startFailure{reason}, map[*watcher]any{}
	var changes []*change
	// check releases the mutex, so the loop is over a copy.
	for _, e := range slices.Collect(maps.Values(c.entries)) {
		if e.arrival == nil || e.removed || e.held.Revision != failed.Revision || e.saved == nil || e.saved.Hash == e.held.Hash {
			continue
		}
		back := &change{entry: e, value: e.saved, takenBack: &takenBack{e.arrival, failure}}
		if c.check(back, decoded) == nil {
			changes = append(changes, back)
		}
	}
	changes = slices.DeleteFunc(changes, func(one *change) bool { return c.entries[one.entry.name] != one.entry })
	entries := entriesOf(changes)
	if !slices.Contains(entries, culprit) {
		return false
	}
	c.k.log.Warn("going back to the last good values", "revision", failed.Revision, "config", culprit.name)
	c.swap(&changeSet{storeEpoch: failed.StoreEpoch, revision: failed.Revision}, changes, decoded)
	// Any other state could pass for the answer to another push of this revision.
	c.ack(failed.StoreEpoch, failed.Revision, ackReceived, "", entries)
	return true
}

// orLastGood replaces a first value by the last good one, if the rest of its change set was taken back before it arrived.
// The configs of its own push do not count, because that push may mend the set.
func (c *configs) orLastGood(one *change, push []*change) *change {
	e := one.entry
	if one.removed || e.stored == nil || e.stored.Hash == one.value.Hash {
		return one
	}
	for _, other := range c.entries {
		if back := other.takenBack; back != nil && back.change.value.Revision == one.value.Revision && !slices.Contains(entriesOf(push), other) {
			return &change{entry: e, value: e.stored, takenBack: &takenBack{one, back.failure}}
		}
	}
	return one
}

// takenBackWith returns the other changes that were taken back together with a config of changes. They get another try with it.
func (c *configs) takenBackWith(changes []*change) (others []*change) {
	failures := map[*startFailure]bool{}
	for _, one := range changes {
		if back := one.entry.takenBack; back != nil {
			failures[back.failure] = true
		}
	}
	if len(failures) == 0 {
		return nil
	}
	changed := entriesOf(changes)
	for _, e := range c.entries {
		if e.takenBack != nil && failures[e.takenBack.failure] && !slices.Contains(changed, e) {
			others = append(others, e.takenBack.change)
		}
	}
	return others
}

// reasonOf completes the failure of a callback for the current value.
func (e *entry) reasonOf(failure string) string {
	if e.takenBack == nil {
		return failure
	}
	return fault.Reason(e.takenBack.failure.reason + "; the last good value failed too: " + failure)
}
