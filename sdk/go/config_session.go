package keeper

import (
	"example.com/keeper/internal/delta"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/lastgood"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
)

// hello subscribes to all watched configs on a new stream.
func (c *configs) hello(hello *pb.Hello) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for name, e := range c.entries {
		if len(e.watchers) == 0 {
			delete(c.entries, name)
			continue
		}
		hello.Subscriptions = append(hello.Subscriptions, name)
		if held := c.named(e); held != nil {
			hello.Held = append(hello.Held, held)
		}
		e.inHello, e.subscribeID, e.helloState = true, 0, e.state
	}
	fitReasons(hello.Held)
	c.addTypes(hello)
	c.helloNames = hello.Subscriptions
}

func (c *configs) welcome(stream *session.Stream, welcome *pb.Welcome) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.clusterID != welcome.ClusterId {
		c.forgetDropped()
	}
	c.stream, c.offline, c.clusterID, c.storeEpoch = stream, false, welcome.ClusterId, welcome.StoreEpoch
	for _, name := range c.helloNames {
		if e := c.entries[name]; e == nil || !e.inHello {
			c.cancel(name) // It was closed since the hello.
		}
	}
	for _, e := range c.entries {
		if !e.inHello {
			c.subscribe(e)
			continue
		}
		if e.typesDue {
			c.sendTypes(e)
		}
		if e.held != nil && e.state != e.helloState {
			c.ack(e.held.StoreEpoch, e.held.Revision, e.state, e.reason, []*entry{e}) // Its callbacks ended between hello and welcome.
		}
	}
	c.answer(&pb.SubscribeResult{Refused: welcome.Refused, Absent: welcome.Absent, Current: welcome.Current})
}

// forgetDropped forgets the last good values that the store has dropped because they came from another keeper cluster.
// Values in use stay until a push replaces them.
func (c *configs) forgetDropped() {
	c.k.store.Read(func(state *lastgood.State) {
		for name, e := range c.entries {
			if state.Configs[name] == nil {
				e.saved, e.stored, e.atOpening, e.refusedWith = nil, nil, nil, nil
			}
		}
	})
}

func (c *configs) subscribed(result *pb.SubscribeResult) {
	c.mu.Lock()
	defer c.mu.Unlock()
	stream := c.stream
	c.enqueue(func() {
		if c.stream == stream {
			c.answer(result)
		}
	})
}

// answer handles a subscribe result: the configs that are up to date, absent or refused, for which no push follows.
func (c *configs) answer(result *pb.SubscribeResult) {
	// asked returns the entry only if the result answers its newest subscribe.
	asked := func(name string) *entry {
		if e := c.entries[name]; e != nil && e.subscribeID == result.Id {
			return e
		}
		return nil
	}
	var current []*entry
	for _, name := range result.Current {
		if e := asked(name); e != nil && e.claimed() != nil {
			c.holdStored(e)
			confirmed := *e.held
			confirmed.ClusterID = c.clusterID
			e.held, e.fromDisk, e.removed = &confirmed, false, false
			current = append(current, e)
		}
	}
	for _, name := range result.Absent {
		if e := asked(name); e != nil {
			e.removed = true
			c.takeStored(e)
			current = append(current, e)
		}
	}
	c.publish(current...)
	for _, refusal := range result.Refused {
		e, err := asked(refusal.Name), fault.Of(refusal.Status)
		if e == nil {
			continue
		}
		// The keeper cannot fill in the config's secrets, so the last good value is used.
		if code := fault.Code(err); code == fault.SecretKey || code == fault.SecretUnknown {
			c.takeStored(e)
		}
		e.fail(err)
		if e.held != nil {
			c.k.log.Warn("the keepers refuse a config; it keeps its value", "config", e.name, "error", err)
		} else {
			c.unsubscribe(e)
		}
	}
}

func (c *configs) lost() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.stream, c.chunks = nil, delta.Chunks{}
	c.dropSets(func(*refusedSet) bool { return true })
}

func (c *configs) unreachable() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.offline = c.stream == nil
	if c.offline {
		for _, e := range c.entries {
			c.takeStored(e)
		}
	}
}
