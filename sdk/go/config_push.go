package keeper

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"example.com/keeper/internal/delta"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/lastgood"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
	"example.com/keeper/internal/startonly"
)

const (
	ackReceived = pb.AckState_ACK_STATE_RECEIVED
	ackApplied  = pb.AckState_ACK_STATE_APPLIED
	ackRejected = pb.AckState_ACK_STATE_REJECTED
	ackFailed   = pb.AckState_ACK_STATE_FAILED
)

// change is a new value of a config, or its removal.
type change struct {
	entry   *entry
	value   *lastgood.Value
	removed bool
	// startOnly has the rules for start-only keys that came with the value.
	startOnly []string
	// takenBack is set if value is the last good one, in place of another.
	takenBack *takenBack
}

func entriesOf(changes []*change) []*entry {
	entries := make([]*entry, len(changes))
	for at, one := range changes {
		entries[at] = one.entry
	}
	return entries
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
	changes, added := c.addWithheld(changes, c.forgiveIfMended(changes))
	c.offer(stream, push, changes, slices.Concat(added, stale))
}

// offer swaps the changes in if they pass. named are the configs that the ack must list.
func (c *configs) offer(stream *session.Stream, push *pb.Push, changes []*change, named []*entry) {
	if changes = c.withoutRefused(push, changes); len(changes) == 0 {
		return
	}
	decoded := map[*watcher]any{}
	var taken []*change
	for _, sent := range changes {
		one := c.orLastGood(sent, changes)
		taken = append(taken, one)
		err := c.check(one, decoded)
		// After a lost stream nothing is swapped in, because the next hello may already have listed the current values.
		if c.stream != stream {
			return
		}
		if err != nil {
			c.reject(push, changes, one, err)
			return
		}
	}
	c.swap(&changeSet{stream: stream, storeEpoch: push.StoreEpoch, revision: push.Revision, named: named}, taken, decoded)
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
		// held is the value in use, and stored is the last good value from the disk.
		base := cmp.Or(e.newest(), e.stored, new(lastgood.Value))
		whole, err := delta.Resolve(sent, push.Revision, base.Bytes)
		if err != nil {
			return nil, nil, err
		}
		value := &lastgood.Value{
			Bytes: whole.Value, Hash: whole.Hash, Secret: whole.Secret, ShortSecrets: sent.ShortSecrets,
			ClusterID: c.clusterID, StoreEpoch: push.StoreEpoch, Revision: whole.Revision,
		}
		if value.IsLater(e.newest()) {
			changes = append(changes, &change{entry: e, value: value, removed: whole.Removed, startOnly: sent.StartOnly})
		} else {
			stale = append(stale, e)
		}
	}
	return changes, stale, nil
}

// addWithheld adds each set, rejected or taken back, that shares a config with changes or forgiven.
// So a set is applied only as a whole.
func (c *configs) addWithheld(changes []*change, forgiven []*entry) (all []*change, added []*entry) {
	has := map[*entry]bool{}
	for _, one := range changes {
		has[one.entry] = true
	}
	c.withheld = slices.DeleteFunc(c.withheld, func(set []*change) bool {
		if !slices.ContainsFunc(set, func(one *change) bool { return has[one.entry] || slices.Contains(forgiven, one.entry) }) {
			return false
		}
		for _, one := range set {
			if e := one.entry; !has[e] && len(e.watchers) > 0 {
				changes, added = append(changes, one), append(added, e)
			}
		}
		return true
	})
	others := c.takenBackWith(changes)
	return append(changes, others...), append(added, entriesOf(others)...)
}

// dropWithheld takes the values of an entry out of the rejected sets.
func (c *configs) dropWithheld(e *entry) {
	for at, set := range c.withheld {
		c.withheld[at] = slices.DeleteFunc(slices.Clone(set), func(one *change) bool { return one.entry == e })
	}
	c.withheld = slices.DeleteFunc(c.withheld, func(set []*change) bool { return len(set) == 0 })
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
	// The watchers have already decoded a value with the same hash.
	if known := cmp.Or(e.held, e.stored); known != nil && known.Hash == one.value.Hash {
		return nil
	}
	if e.held == nil {
		defer c.endAttempt(c.beginAttempt(e, one.value))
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

func (c *configs) reject(push *pb.Push, changes []*change, rejected *change, cause error) {
	err := c.rejection(rejected.entry.name, cause)
	reason := fault.Reason(rejected.entry.name + ": " + fault.ReasonOf(cause))
	c.k.log.Error("rejected a change of configs", "revision", push.Revision, "error", err)
	c.withheld = append(c.withheld, changes)
	entries := entriesOf(changes)
	for _, e := range entries {
		e.report(ackRejected, reason)
	}
	// The ack goes first, because a program whose Watch fails is about to leave.
	c.ack(push.StoreEpoch, push.Revision, ackRejected, reason, entries)
	for _, e := range entries {
		c.takeStored(e)
		e.fail(err)
	}
}

func (c *configs) swap(set *changeSet, changes []*change, decoded map[*watcher]any) {
	set.values = map[*entry]uint64{}
	for _, one := range changes {
		e := one.entry
		e.removed = one.removed
		if one.removed {
			// A removed config keeps its last value. If it has none in use yet, it takes the one from the disk.
			if e.held == nil && e.stored != nil {
				e.held, e.fromDisk = e.stored, true
			}
		} else {
			if e.stored != nil && e.stored.Hash != one.value.Hash {
				set.untried = append(set.untried, e)
			}
			if e.held == nil || e.held.Hash != one.value.Hash {
				e.version++
			}
			e.noteStartOnly(one)
			e.held, e.fromDisk = one.value, false
		}
		for _, w := range e.watchers {
			if value, has := decoded[w]; has {
				w.value = value
			}
		}
		e.stored = nil
		e.swaps, e.running = e.swaps+1, 0
		set.values[e] = e.swaps
		e.arrival, e.takenBack = one, one.takenBack
		e.report(ackReceived, "")
		if one.takenBack != nil {
			e.arrival, e.fromDisk = nil, true
			e.report(ackFailed, one.takenBack.failure.reason)
		}
	}
	c.publish(slices.Collect(maps.Keys(set.values))...)
	c.beginTrial(set)
	c.notify(set)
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

// noteRun is called before the function of Run, which may read the start-only keys again.
func (c *configs) noteRun() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, e := range c.entries {
		e.uncertain = e.restartFor
	}
}

// release drops what the configs hold for an entry that is no longer subscribed. Its last good value stays in the file.
func (c *configs) release(e *entry) {
	e.swaps++ // No ack follows for the sets that are still open.
	e.leaveTrial()
	c.dropWithheld(e)
	delete(c.attempts.refused, e)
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

// ack answers a push. entries are the configs that the ack lists explicitly.
func (c *configs) ack(storeEpoch, revision uint64, state pb.AckState, reason string, entries []*entry) {
	ack := &pb.Ack{StoreEpoch: storeEpoch, Revision: revision, State: state, Reason: reason, AtUnixMs: uint64(time.Now().UnixMilli())}
	for _, e := range entries {
		ack.Configs = append(ack.Configs, e.describe(cmp.Or(e.held, e.stored)))
	}
	// An ack covers its whole push, so it must list the configs that were refused while the rest went on.
	for e := range c.attempts.refused {
		if !slices.Contains(entries, e) {
			ack.Configs = append(ack.Configs, e.describe(e.held))
		}
	}
	fitReasons(ack.Configs)
	c.stream.Send(&pb.ClientFrame{Kind: &pb.ClientFrame_Acks{Acks: &pb.AckBatch{Acks: []*pb.Ack{ack}}}})
}

// fitReasons drops the reasons and shortens the lists of keys that would make a frame too large. A thousand configs can share one long reason.
func fitReasons(configs []*pb.HeldConfig) {
	total := 0
	for _, held := range configs {
		if total += proto.Size(held); total > limits.FrameOut/2 {
			held.Reason = ""
			if len(held.RestartFor) > 0 {
				held.RestartFor = []string{""} // The empty pointer stands for the whole value.
			}
		}
	}
}

// ackValue reports on a config outside a push.
func (c *configs) ackValue(e *entry) {
	c.ack(e.newest().StoreEpoch, e.newest().Revision, e.state, e.reason, []*entry{e})
}

func (e *entry) report(state pb.AckState, reason string) {
	e.state, e.reason, e.at = state, reason, time.Now()
}

// describe builds the HeldConfig of a config: the version of value, which may be nil, and the last ack state.
func (e *entry) describe(value *lastgood.Value) *pb.HeldConfig {
	held := &pb.HeldConfig{Name: e.name, State: e.state, Reason: e.reason, RestartFor: e.restartFor, AtUnixMs: uint64(max(0, e.at.UnixMilli()))}
	if e.takenBack != nil {
		held.RunningRevision, held.RunningHash, value = e.held.Revision, e.held.Hash, e.newest()
	}
	if value != nil {
		held.StoreEpoch, held.Revision, held.Hash = value.StoreEpoch, value.Revision, value.Hash
	}
	return held
}

// named describes the value that the process has, for a hello or a subscribe. It is nil if there is none to report.
func (c *configs) named(e *entry) *pb.HeldConfig {
	value := cmp.Or(e.newest(), e.stored)
	if value == nil {
		return nil
	}
	// A value from another keeper cluster is not reported. The exception is a deployed process whose value predates
	// a restore from a snapshot.
	_, isDeployed := c.k.settings.Identity.Labels["deployed"]
	if value.ClusterID != c.clusterID && !(isDeployed && value.StoreEpoch < c.storeEpoch) {
		return nil
	}
	return e.describe(value)
}
