package keeper

import (
	"slices"
	"time"

	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/work"
)

// refusedSet is a push that the program has refused on this stream. The whole push is withheld, and is offered again
// with a backoff, because a validator may have refused it only because of an outage.
type refusedSet struct {
	storeEpoch, revision uint64
	changes              []*change
	offers               int
	timer                *time.Timer // of the next offer
}

// retryDelay returns the pause before the program's next attempt, given the number of earlier pauses.
func retryDelay(pauses int) time.Duration {
	return work.Doubled(limits.RestartFirst, pauses, limits.RestartMax)
}

func (c *configs) offerLater(set *refusedSet) {
	c.setTimer(&set.timer, retryDelay(set.offers), func() { c.enqueue(func() { c.offerAgain(set) }) })
	set.offers++
}

// offerAgain does not report a repeated refusal, because the ledger already has the first one.
func (c *configs) offerAgain(refused *refusedSet) {
	changes := slices.DeleteFunc(slices.Clone(refused.changes), func(one *change) bool { return len(one.entry.watchers) == 0 })
	if len(changes) == 0 || !slices.Contains(c.withheld, refused) {
		return
	}
	decoded, _, err := c.checkAll(changes)
	// Validators run without the mutex, so the stream may have been lost meanwhile.
	if !slices.Contains(c.withheld, refused) {
		return
	}
	if err != nil {
		c.offerLater(refused)
		return
	}
	c.k.log.Info("a rejected change of configs is accepted now", "revision", refused.revision)
	c.dropSets(func(set *refusedSet) bool { return set == refused })
	c.openPushes[refused.revision] = true
	set := &changeSet{stream: c.stream, storeEpoch: refused.storeEpoch, revision: refused.revision}
	c.swap(set, changes, decoded)
	for _, one := range changes {
		if one.removed && c.entries[one.entry.name] == one.entry {
			c.subscribe(one.entry) // The keeper takes the ack of a removal only for a push, which a new subscription brings.
		} else if set.waiting > 0 {
			c.reportValues([]*entry{one.entry})
		}
	}
}

// dropSets forgets the rejected sets that pass the test.
func (c *configs) dropSets(passes func(*refusedSet) bool) {
	c.withheld = slices.DeleteFunc(c.withheld, func(set *refusedSet) bool {
		isDropped := passes(set)
		if isDropped {
			set.timer.Stop()
		}
		return isDropped
	})
}

// addWithheld adds the rejected sets that belong to fresh, so that a set is applied only as a whole. They share a config
// with it, or a change set: a start watches its configs one by one, and so gets one change set in several pushes.
func (c *configs) addWithheld(fresh []*change) (all []*change, added []*entry) {
	mayTie, entries := canWait(fresh), entriesOf(fresh)
	belongs := func(old *change) bool {
		return slices.ContainsFunc(fresh, func(one *change) bool {
			isTied := one.value.Revision == old.value.Revision || one.culprit() == old.entry.name || old.culprit() == one.entry.name
			return one.entry == old.entry || mayTie && isTied
		})
	}
	all = slices.Clone(fresh)
	c.dropSets(func(set *refusedSet) bool {
		if !slices.ContainsFunc(set.changes, belongs) {
			return false
		}
		for _, one := range set.changes {
			if e := one.entry; !slices.Contains(entries, e) && len(e.watchers) > 0 {
				all, added = append(all, one), append(added, e)
			}
		}
		return true
	})
	return all, added
}

// dropWithheld takes the values of an entry out of the rejected sets.
func (c *configs) dropWithheld(e *entry) {
	c.dropSets(func(set *refusedSet) bool {
		set.changes = slices.DeleteFunc(slices.Clone(set.changes), func(one *change) bool { return one.entry == e })
		return len(set.changes) == 0
	})
}

// awaitedBy returns the config that caused an earlier run to refuse some of these changes, as long as this start may
// still watch that config. Otherwise it returns "".
func (c *configs) awaitedBy(changes []*change) string {
	for _, one := range changes {
		name := one.culprit()
		if e := c.entries[name]; name == "" || e != nil && (e.held != nil || slices.Contains(entriesOf(changes), e)) {
			continue
		}
		if time.Since(c.joined) < limits.Opening && canWait(changes) {
			return name
		}
	}
	return ""
}

// culprit returns the other config that caused the program to refuse this change, or "".
func (one *change) culprit() string {
	if refused := one.entry.refusedWith; refused != nil && refused.Revision == one.value.Revision {
		return refused.Culprit
	}
	return ""
}

// canWait reports whether the process has a value to run in place of each of these.
func canWait(changes []*change) bool {
	return !slices.ContainsFunc(changes, func(one *change) bool { return one.entry.claimed() == nil })
}
