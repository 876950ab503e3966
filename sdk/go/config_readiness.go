package keeper

import (
	"cmp"
	"slices"
	"time"

	"example.com/keeper/internal/clock"
	"example.com/keeper/internal/lastgood"
	"example.com/keeper/internal/limits"
)

// stage is what the lifecycle means for a start.
type stage int

const (
	stageJoined   stage = iota // no Run is in progress
	stageStarting              // its function has not called Ready
	stageRetrying              // its function has failed, and is called again without a wait for a slot
	stageRunning
)

// readiness delays the report that a value new to this instance is applied, until the process is up with that value.
// The keepers judge a failed start separately, by its health and its exits.
type readiness struct {
	stage   stage
	untried []*entry
	since   time.Time // when the first of them came
	timer   *time.Timer
}

// isNew reports whether the instance has run before, but has not been up with this value.
func (e *entry) isNew(value *lastgood.Value) bool {
	return e.saved != nil && (e.saved.IsUntried || !e.saved.Equals(value))
}

// opened is called when a config has got its first value.
func (c *configs) opened(e *entry) {
	r := &c.readiness
	if e.isUntried = e.isNew(e.held); !e.isUntried {
		return
	}
	if len(r.untried) == 0 {
		r.since = time.Now()
	}
	r.untried = append(r.untried, e)
	c.awaitUp()
}

func (c *configs) calledBack(set *changeSet) {
	if slices.ContainsFunc(c.readiness.untried, func(e *entry) bool { _, has := set.values[e]; return has }) {
		c.awaitUp()
	}
}

// follow is called at each change of the lifecycle.
func (c *configs) follow(next stage) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if now := c.readiness.stage; now != next && (now != stageRetrying || next != stageStarting) {
		c.readiness.stage = next
		c.awaitUp()
	}
}

func (c *configs) awaitUp() {
	r := &c.readiness
	if len(r.untried) == 0 {
		return
	}
	delay := limits.UpWithoutRun
	switch r.stage {
	case stageRunning:
		delay = limits.UpAfterReady
	case stageStarting:
		// A start that makes progress may exceed its role's limit. The report must not, or the rollout is reverted.
		var limit time.Duration
		c.k.store.Read(func(state *lastgood.State) { limit = cmp.Or(clock.Millis(state.Policy.StartMs), limits.Start) })
		delay = time.Duration(float64(limit)*limits.ReportWithinStart) - time.Since(r.since)
	}
	c.setTimer(&r.timer, delay, c.becomeUp)
}

func (c *configs) becomeUp() {
	r := &c.readiness
	if r.stage == stageRetrying || slices.ContainsFunc(r.untried, func(e *entry) bool { return e.probation.isRunning() }) {
		return
	}
	for _, e := range r.untried {
		if e.isUntried = false; c.entries[e.name] != e {
			continue
		}
		if c.store(e); e.state == ackReceived {
			e.report(ackApplied, "")
			c.reportValues([]*entry{e})
		}
	}
	r.untried = nil
}

// beforeRun is called before the function of Run, which may read the start-only keys again.
func (c *configs) beforeRun() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, e := range c.entries {
		e.uncertain = e.restartFor
	}
}
