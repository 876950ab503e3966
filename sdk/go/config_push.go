package keeper

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	"example.com/keeper/internal/delta"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/lastgood"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
	"example.com/keeper/internal/startonly"
)

// change is a new value of a config, or its removal.
type change struct {
	entry   *entry
	value   *lastgood.Value
	removed bool
	// startOnly has the rules for start-only keys that came with the value.
	startOnly []string
}

func entriesOf(changes []*change) []*entry {
	return mapped(changes, func(one *change) *entry { return one.entry })
}

func (c *configs) chunk(chunk *pb.PushChunk) error {
	c.mu.Lock()
	push, err := c.chunks.Add(chunk)
	c.mu.Unlock()
	// push is nil until the last chunk has arrived.
	if push == nil {
		return err
	}
	return c.push(push)
}

func (c *configs) push(push *pb.Push) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.queue) >= limits.PushesQueued+limits.Subscriptions {
		return fault.New(fault.TooMany, "pushes arrive faster than the validators end")
	}
	stream := c.stream
	c.enqueue(func() {
		// A push from a stream that was lost in the meantime is dropped.
		if c.stream == stream {
			c.apply(stream, push)
		}
	})
	return nil
}

func (c *configs) apply(stream *session.Stream, push *pb.Push) {
	changes, stale, err := c.resolve(push)
	if err != nil {
		stream.Drop(err)
		return
	}
	// After the ack, the configs that have lost all their watchers are unsubscribed.
	defer func() {
		for _, e := range stale {
			if len(e.watchers) == 0 && c.entries[e.name] == e {
				c.unsubscribe(e)
			}
		}
	}()
	if len(changes) == 0 {
		// The push has nothing new, so the ack repeats the outcome that was reported before.
		state, reason := ackApplied, ""
		if at := slices.IndexFunc(stale, func(e *entry) bool {
			return e.state != ackApplied && e.state != pb.AckState_ACK_STATE_UNSPECIFIED
		}); at >= 0 {
			state, reason = stale[at].state, stale[at].reason
		}
		c.ack(push.StoreEpoch, push.Revision, state, reason, stale)
		return
	}
	changes, added := c.addWithheld(changes)
	c.offer(stream, push, changes, slices.Concat(added, stale))
}

// offer swaps the changes in if they pass. named are the configs that the ack must list.
func (c *configs) offer(stream *session.Stream, push *pb.Push, changes []*change, named []*entry) {
	decoded, culprit, err := c.checkAll(changes)
	switch {
	// After a lost stream nothing is swapped in, because the next hello may already have listed the current values.
	case c.stream != stream:
	case err != nil:
		c.reject(push, changes, culprit, err)
	default:
		c.swap(&changeSet{stream: stream, storeEpoch: push.StoreEpoch, revision: push.Revision, named: named}, changes, decoded)
	}
}

// resolve expands the deltas of a push. changes are the values that are newer than the current ones.
// stale are the configs that have no watcher, or whose pushed value is not newer.
func (c *configs) resolve(push *pb.Push) (changes []*change, stale []*entry, err error) {
	for _, sent := range push.Changes {
		e := c.entries[sent.Name]
		if e == nil {
			continue
		}
		if len(e.watchers) == 0 {
			stale = append(stale, e)
			continue
		}
		base := cmp.Or(e.claimed(), new(lastgood.Value))
		whole, err := delta.Resolve(sent, push.Revision, base.Bytes)
		if err != nil {
			return nil, nil, err
		}
		value := &lastgood.Value{
			Bytes: whole.Value, Hash: whole.Hash, Secret: whole.Secret, ShortSecrets: sent.ShortSecrets, Units: sent.Units,
			ClusterID: c.clusterID, StoreEpoch: push.StoreEpoch, Revision: whole.Revision,
		}
		// A value that came from a keeper of 0.14.0 comes again under the same revision, with its units.
		if value.IsLater(e.held) || value.Units != e.held.Units && !e.held.IsLater(value) && value.Hash == e.held.Hash {
			changes = append(changes, &change{entry: e, value: value, removed: whole.Removed, startOnly: sent.StartOnly})
		} else {
			stale = append(stale, e)
		}
	}
	return changes, stale, nil
}

// checkAll returns what each watcher has decoded, or the config for which the process refuses the changes, and why.
func (c *configs) checkAll(changes []*change) (decoded map[*watcher]any, culprit string, err error) {
	decoded = map[*watcher]any{}
	for _, one := range changes {
		if err := c.check(one, decoded); err != nil {
			return nil, one.entry.name, err
		}
	}
	if awaited := c.awaitedBy(changes); awaited != "" {
		return nil, awaited, errors.New("this change set was refused before the restart")
	}
	return decoded, "", nil
}

// check runs the validators of a change, and notes what each watcher decoded.
func (c *configs) check(one *change, decoded map[*watcher]any) (err error) {
	e := one.entry
	if one.removed {
		return nil
	}
	if delta.Hash(one.value.Bytes) != one.value.Hash {
		return errors.New("the value does not have its hash")
	}
	// The watchers have already decoded an equal value.
	if one.value.Equals(cmp.Or(e.held, e.stored)) {
		return nil
	}
	for _, w := range e.watchers {
		if decoded[w], err = c.validate(w, one.value); err != nil {
			return err
		}
	}
	return nil
}

// rejection builds the error for the log and for Watch. It is masked, because a service logs the error of Watch.
func (c *configs) rejection(name string, err error) error {
	return fault.Wrap(err, fault.Rejected, "%s: %s", name, fault.Reason(c.k.secrets.Text(fault.TextOf(err))))
}

func (c *configs) reject(push *pb.Push, changes []*change, culprit string, cause error) {
	err := c.rejection(culprit, cause)
	reason := fault.Reason(culprit + ": " + fault.ReasonOf(cause))
	c.k.log.Error("rejected a change of configs", "revision", push.Revision, "error", err)
	set := &refusedSet{storeEpoch: push.StoreEpoch, revision: push.Revision, changes: changes}
	c.withheld = append(c.withheld, set)
	c.offerLater(set)
	entries := entriesOf(changes)
	for _, e := range entries {
		e.report(ackRejected, reason)
	}
	// The ack goes first, because a program whose Watch fails is about to leave.
	c.ack(push.StoreEpoch, push.Revision, ackRejected, reason, entries)
	for _, one := range changes {
		e := one.entry
		if e.refusedWith = nil; e.name != culprit {
			e.refusedWith = &lastgood.RefusedWith{Revision: one.value.Revision, Culprit: culprit}
		}
		c.takeStored(e)
		c.store(e)
		e.fail(err)
	}
}

func (c *configs) swap(set *changeSet, changes []*change, decoded map[*watcher]any) {
	set.values = map[*entry]uint64{}
	for _, one := range changes {
		e := one.entry
		c.move(one)
		for _, w := range e.watchers {
			if value, has := decoded[w]; has {
				w.decoded = value
			}
		}
		e.swaps, e.running = e.swaps+1, 0
		set.values[e] = e.swaps
		if e.report(ackReceived, ""); e.isUntried {
			c.openPushes[set.revision] = true
		}
	}
	c.publish(slices.Collect(maps.Keys(set.values))...)
	c.beginProbation(set)
	c.notify(set)
}

func (c *configs) move(one *change) {
	e := one.entry
	if e.removed, e.refusedWith = one.removed, nil; one.removed {
		// A removed config keeps its last value. If it has none in use yet, it takes the one from the disk.
		c.holdStored(e)
		e.isUntried = false
		return
	}
	isFirst := e.held == nil
	if !e.held.Equals(one.value) {
		e.version++
	}
	e.noteStartOnly(one)
	e.held, e.stored, e.fromDisk, e.isPushed = one.value, nil, false, true
	if isFirst {
		c.opened(e)
	}
}

// noteStartOnly updates restartFor for a value that is about to replace the current one.
func (e *entry) noteStartOnly(next *change) {
	e.restartFor = nil
	if len(next.startOnly) == 0 {
		return
	}
	if e.first = cmp.Or(e.first, e.held); e.first != nil {
		for _, key := range slices.Concat(e.uncertain, startonly.Changes(e.first.Bytes, next.value.Bytes, next.startOnly)) {
			if len(e.restartFor) < limits.RestartKeys && !slices.Contains(e.restartFor, key) {
				e.restartFor = append(e.restartFor, key)
			}
		}
	}
}

// release drops what the configs hold for an entry that is no longer subscribed. Its last good value stays in the file.
func (c *configs) release(e *entry) {
	e.swaps++ // No ack follows for the sets that are still open.
	e.leaveProbation()
	c.dropWithheld(e)
	c.k.store.Change(limits.SaveDelay, func(state *lastgood.State) {
		if !c.k.store.HasFile() {
			delete(state.Configs, e.name)
		}
		state.TrimConfigs(limits.Subscriptions, func(name string) bool { return c.entries[name] != nil })
		maps.DeleteFunc(state.Selectors, func(name string, _ []string) bool {
			return state.Configs[name] == nil && c.entries[name] == nil
		})
	})
}
