package keeper

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"example.com/keeper/internal/lastgood"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
)

// attempts keeps a value that ends the process at each start from doing so for ever.
//
// An attempt is the time in which validators or OnValue run for the value that a config starts with. Meanwhile a file
// says what the next start must believe if the process ends. A later push is no attempt: it costs no write, and a program
// may exit there on purpose, to be restarted with the new value.
type attempts struct {
	suspects map[string]lastgood.Suspect
	running  map[*attempt]bool
	refused  map[*entry]bool // the configs that have been refused a value in this run
	retry    *time.Timer     // nil unless a tentative suspect waits for its next attempt
}

type attempt struct {
	config  string
	ifEnded lastgood.Suspect
	timeout *time.Timer
}

var blameAfterDeath = map[lastgood.Blame]lastgood.Blame{
	lastgood.Suspected: lastgood.Firm,
	lastgood.Firm:      lastgood.Firm,
	lastgood.Reopened:  lastgood.Tentative,
	lastgood.Tentative: lastgood.Tentative,
}

// beginAttempt is called before code of the service gets a value as its first. The result is nil if there is nothing to note.
func (c *configs) beginAttempt(e *entry, value *lastgood.Value) *attempt {
	if e.goodHashAtStart == "" || !e.openingEnds.IsZero() && !e.isOpening() {
		return nil
	}
	known := c.attempts.suspects[e.name]
	ifEnded := lastgood.Suspect{Revision: value.Revision, Hash: value.Hash, Blame: lastgood.Suspected}
	switch {
	case value.Hash == e.goodHashAtStart && !known.IsRefused():
		return nil
	case value.Hash == e.goodHashAtStart:
		ifEnded, ifEnded.Blame = known, lastgood.Reopened
	case known.Is(value):
		ifEnded.Blame = blameAfterDeath[known.Blame]
	}
	one := &attempt{config: e.name, ifEnded: ifEnded}
	// A process that has lived this long has started, though a callback may run for good.
	one.timeout = time.AfterFunc(limits.Opening, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.endAttempt(one)
	})
	c.attempts.running[one] = true
	c.writeSuspects()
	return one
}

func (c *configs) endAttempt(one *attempt) {
	if c.attempts.running[one] {
		one.timeout.Stop()
		delete(c.attempts.running, one)
		c.writeSuspects()
	}
}

// closeAttempts is called when the process leaves in order, so that its end says nothing about the values.
func (c *configs) closeAttempts() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.attempts.retry != nil {
		c.attempts.retry.Stop()
	}
	for one := range c.attempts.running {
		c.endAttempt(one)
	}
}

func (c *configs) writeSuspects() {
	all := maps.Clone(c.attempts.suspects)
	for one := range c.attempts.running {
		all[one.config] = one.ifEnded
	}
	c.k.store.WriteSuspects(all)
}

// culpritOf returns the config for whose sake a change is refused: its own, or one of the same change set. It is "" if there is none.
func (c *configs) culpritOf(one *change) string {
	instead := cmp.Or(one.entry.held, one.entry.stored)
	if one.removed || instead == nil || instead.Hash == one.value.Hash {
		return ""
	}
	culprit := ""
	for name, suspect := range c.attempts.suspects {
		if suspect.IsRefused() && suspect.Revision == one.value.Revision && (culprit == "" || name < culprit) {
			culprit = name
		}
	}
	return culprit
}

// withoutRefused rejects the changes with which earlier starts have ended, and returns the others.
func (c *configs) withoutRefused(push *pb.Push, changes []*change) (others []*change) {
	var refused []*change
	reason := ""
	for _, one := range changes {
		culprit := c.culpritOf(one)
		if culprit == "" {
			others = append(others, one)
			continue
		}
		reason = culprit + ": the process ended at two starts while it tried this value"
		refused, c.attempts.refused[one.entry] = append(refused, one), true
		one.entry.report(ackRejected, reason)
		c.takeStored(one.entry)
	}
	if len(refused) == 0 {
		return others
	}
	c.k.log.Error("rejected a change of configs", "revision", push.Revision, "reason", reason)
	c.withheld = append(c.withheld, refused)
	if len(others) == 0 {
		c.ack(push.StoreEpoch, push.Revision, ackRejected, reason, nil)
	} else {
		c.ack(push.StoreEpoch, push.Revision, ackReceived, "", nil)
	}
	c.retryLater()
	return others
}

// forgiveIfMended drops all suspects if the config of one has another value at the keepers. It returns the configs to try again.
func (c *configs) forgiveIfMended(changes []*change) []*entry {
	if !slices.ContainsFunc(changes, func(one *change) bool {
		suspect, has := c.attempts.suspects[one.entry.name]
		return has && !suspect.Is(one.value)
	}) {
		return nil
	}
	return c.forgive()
}

// forgiveIfSettled is forgiveIfMended for the configs of which the keepers have no other value than the process.
func (c *configs) forgiveIfSettled(names []string) {
	if slices.ContainsFunc(names, func(name string) bool { return c.attempts.suspects[name] != lastgood.Suspect{} }) {
		c.tryAgain(c.forgive())
	}
}

// forgive drops all suspects, because one may have been blamed for another.
func (c *configs) forgive() []*entry {
	clear(c.attempts.suspects)
	return c.releaseRefused()
}

func (c *configs) releaseRefused() []*entry {
	entries := slices.Collect(maps.Keys(c.attempts.refused))
	clear(c.attempts.refused)
	c.writeSuspects()
	return entries
}

// retryLater gives the tentative suspects one more attempt, once the process is up without them.
func (c *configs) retryLater() {
	isTentative := func(one lastgood.Suspect) bool { return one.Blame == lastgood.Tentative }
	if c.attempts.retry != nil || !slices.ContainsFunc(slices.Collect(maps.Values(c.attempts.suspects)), isTentative) {
		return
	}
	c.attempts.retry = time.AfterFunc(limits.RetrySuspect, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		if c.attempts.retry = nil; c.k.ctx.Err() != nil {
			return
		}
		if len(c.attempts.running) > 0 {
			c.retryLater()
			return
		}
		for name, one := range c.attempts.suspects {
			if isTentative(one) {
				one.Blame = lastgood.Suspected
				c.attempts.suspects[name] = one
			}
		}
		c.tryAgain(c.releaseRefused())
	})
}

// tryAgain applies the withheld changes of these configs. After a lost stream the keeper sends them again.
func (c *configs) tryAgain(entries []*entry) {
	c.enqueue(func() {
		if changes, added := c.addWithheld(nil, entries); len(changes) > 0 {
			value := changes[0].value
			c.offer(c.stream, &pb.Push{StoreEpoch: value.StoreEpoch, Revision: value.Revision}, changes, added)
		}
	})
}
