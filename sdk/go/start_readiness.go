package keeper

import (
	"maps"
	"slices"
	"time"

	"example.com/keeper/internal/lastgood"
	"example.com/keeper/internal/limits"
)

// stage is what the lifecycle means for a start.
type stage int

const (
	stageJoined   stage = iota // no Run is in progress
	stageIdle                  // Run waits for the keepers, drains or stops
	stageStarting              // its function has not called Ready, or has failed and is called again without a wait for a slot
	stageActive
)

// readiness finds out when a service is up. A service cannot say what it has yet to do, so its last start stands in for that.
type readiness struct {
	crashedAfterMs int64 // as in lastgood.Notes
	expected       lastgood.Routine
	joined         time.Time
	stage          stage
	runs           bool
	calls          map[string]bool
	took           time.Duration
}

// routine returns what this run has done.
func (r *readiness) routine() *lastgood.Routine {
	calls := append([]string{}, slices.Sorted(maps.Keys(r.calls))...)
	return &lastgood.Routine{Runs: r.runs, Calls: calls, TookMs: r.took.Milliseconds()}
}

func (r *readiness) lacksRun() bool { return r.expected.Runs && !r.runs }

// isComplete reports whether this run has begun all that the last start did.
func (r *readiness) isComplete() bool {
	return !r.lacksRun() && !slices.ContainsFunc(r.expected.Calls, func(name string) bool { return !r.calls[name] })
}

// upIn returns how long the process must live on to be up, if neither a first callback runs nor the function of Run starts.
func (r *readiness) upIn() time.Duration {
	outlive := time.Duration(limits.OutliveFactor*float64(r.crashedAfterMs)) * time.Millisecond
	wait := limits.UpWithoutRun + max(0, outlive-time.Since(r.joined))
	if r.runs {
		wait = limits.UpAfterReady
	}
	if r.isComplete() {
		return wait
	}
	// The program may have changed under the same version, so the wait has an end.
	return max(wait, limits.RoutineSlack+2*time.Duration(r.expected.TookMs)*time.Millisecond-time.Since(r.joined))
}

func (r *readiness) enter(next stage) {
	if r.stage = next; !r.runs && next != stageJoined {
		r.runs, r.took = true, min(time.Since(r.joined), limits.Opening)
	}
}

// called notes that a callback gets the first value of a config.
func (r *readiness) called(name string) {
	if !r.calls[name] && len(r.calls) < limits.Subscriptions {
		r.calls[name], r.took = true, time.Since(r.joined)
	}
}
