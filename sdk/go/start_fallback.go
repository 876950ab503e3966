package keeper

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"example.com/keeper/internal/blame"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/lastgood"
	"example.com/keeper/internal/pb"
)

// fallback chooses between the newest value of a config and its earlier ones, by the failures of starts.
// Only ends outlast the process. It lives to see the other failures, so the next start may as well try again.
type fallback struct {
	ends      blame.Blame // the ends of earlier starts
	found     blame.Blame // ends as the process found it
	isMended  bool
	runs      blame.Blame // the failures of the function of Run
	runReason string
	calls     map[uint64]failedCall // by revision
}

// failedCall is the failure of a first call of OnValue.
type failedCall struct{ config, reason string }

// startRefusal is what the process reports of a value that it does not start with.
type startRefusal struct {
	state  pb.AckState
	reason string
}

// takenBack says that the process starts with an earlier value, in place of the newest one.
type takenBack struct {
	newest, started *lastgood.Value
	startRefusal
}

// refusalOf returns nil for a value that may be used. The keepers take a refusal for evidence, and an end or a failed run
// is none before the earlier values have worked.
func (f *fallback) refusalOf(value *lastgood.Value, at phase) *startRefusal {
	call, hasFailed := f.calls[value.Revision]
	switch ended := f.ends.CulpritOf(value.Revision); {
	case hasFailed:
		return &startRefusal{ackFailed, call.reason}
	case ended == "" && (at == phaseStandby || f.runs.CulpritOf(value.Revision) == ""):
		return nil
	case at == phaseStarting:
		return &startRefusal{state: ackReceived}
	case ended != "":
		return &startRefusal{ackRejected, ended + ": two starts have failed with this value"}
	}
	return &startRefusal{ackFailed, fault.Reason("its start fails with this value: " + f.runReason)}
}

// choose returns the value for the process, if the keepers know it to have newest.
func (f *fallback) choose(e *entry, newest *lastgood.Value, at phase, accepts func(*lastgood.Value) bool) (*lastgood.Value, *takenBack) {
	refused := f.refusalOf(newest, at)
	if refused == nil {
		return newest, nil
	}
	earlier := slices.DeleteFunc(e.earlierThan(newest), func(one *lastgood.Value) bool { return !accepts(one) })
	if len(earlier) == 0 {
		return newest, nil
	}
	started := earlier[0]
	if f.refusalOf(started, at) != nil {
		started = earlier[len(earlier)-1]
	}
	// Once it is up, the process gets the pushes of its last run again. They may span months.
	for _, ran := range []*lastgood.Value{newest, earlier[0]} {
		if at != phaseStarting && ran.Equals(e.ran) && ran != started {
			reason := fmt.Sprintf("%s; it starts with r%d, and then gets r%d", refused.reason, started.Revision, ran.Revision)
			return ran, &takenBack{newest, started, startRefusal{ackFailed, fault.Reason(reason)}}
		}
	}
	return started, &takenBack{newest, started, *refused}
}

// candidatesOf returns the newest value of each config that is not refused, unless no earlier one is left.
func candidatesOf(entries map[string]*entry, inCall map[*entry]*lastgood.Value, isRefused func(*lastgood.Value) bool) (all []blame.Candidate) {
	for _, name := range slices.Sorted(maps.Keys(entries)) {
		e := entries[name]
		value := cmp.Or(e.newest(), inCall[e])
		for _, earlier := range e.earlierThan(value) {
			if !isRefused(value) {
				id := blame.Value{Name: name, Revision: value.Revision, Hash: value.Hash}
				all = append(all, blame.Candidate{Value: id, IsNew: e.isNew(value), IsInCall: inCall[e] != nil})
				break
			}
			value = earlier
		}
	}
	return all
}

// endsAfterDeath returns what ends becomes if the process ends now. inCall has the first values for which its code runs.
func (f *fallback) endsAfterDeath(entries map[string]*entry, inCall map[*entry]*lastgood.Value) blame.Blame {
	return f.ends.AfterFailure(candidatesOf(entries, inCall, func(one *lastgood.Value) bool { return f.ends.CulpritOf(one.Revision) != "" }))
}

// endsAfterGivingUp returns what the next start must believe if this process gives up, because the function of Run has failed with all values.
func (f *fallback) endsAfterGivingUp(entries map[string]*entry) blame.Blame {
	candidates := candidatesOf(entries, nil, func(one *lastgood.Value) bool { return f.found.CulpritOf(one.Revision) != "" })
	return f.found.AfterGivingUp(slices.DeleteFunc(candidates, func(one blame.Candidate) bool {
		first := entries[one.Name].firstHeld
		return first == nil || first.Hash != one.Hash
	}))
}

// endsSoFar returns what the next start must believe. Once the process serves, a value that it has run gets another
// attempt there, because a database that was late is the likelier cause.
func (f *fallback) endsSoFar(entries map[string]*entry, at phase) blame.Blame {
	return f.ends.Retrying(func(one blame.Value) bool {
		e := entries[one.Name]
		return at == phaseServing && e != nil && e.ran != nil && e.ran.Hash == one.Hash
	})
}

// runFailed reports false if the function has failed with all values, and gets the newest again.
func (f *fallback) runFailed(entries map[string]*entry, reason string) bool {
	candidates := candidatesOf(entries, nil, func(one *lastgood.Value) bool { return f.refusalOf(one, phaseStarting) != nil })
	if !f.runs.Refuses() {
		f.runReason = reason
	}
	if f.runs = f.runs.AfterFailure(candidates); len(candidates) == 0 {
		f.ends = f.ends.AfterFailure(nil)
	}
	return len(candidates) > 0
}

func (f *fallback) up(at phase) {
	if at == phaseServing {
		f.runs = f.runs.AfterSuccess()
	}
	if at == phaseServing || f.ends.IsDoubtful {
		f.ends = f.ends.AfterSuccess()
	}
}

// forgiveIfMended takes note of the value that the keepers have for a config, which may be nil. If it replaces a suspect,
// all others are dropped too, because they may have been blamed for that one. It reports true then.
func (f *fallback) forgiveIfMended(e *entry, live *lastgood.Value) bool {
	var all []blame.Value
	for _, one := range slices.Concat(f.ends.Suspects, f.runs.Suspects) {
		all = append(all, one.Value)
	}
	for revision, call := range f.calls {
		all = append(all, blame.Value{Name: call.config, Revision: revision})
	}
	if e.takenBack != nil {
		all = append(all, blame.Value{Name: e.name, Revision: e.takenBack.newest.Revision})
	}
	isBlamed := live != nil && slices.ContainsFunc(all, func(one blame.Value) bool { return one.Revision == live.Revision })
	own := slices.DeleteFunc(all, func(one blame.Value) bool { return one.Name != e.name })
	if isBlamed || len(own) == 0 {
		return false
	}
	for _, one := range own {
		delete(f.calls, one.Revision)
	}
	f.ends.Suspects, f.runs.Suspects, f.isMended = nil, nil, true
	return true
}

// hasEndedStarts reports whether the last run has left a suspect of this change set, and no change has mended it.
// After a start without keepers, it comes as a push.
func (f *fallback) hasEndedStarts(value *lastgood.Value) bool {
	return !f.isMended && slices.ContainsFunc(f.found.Suspects, func(one blame.Suspect) bool { return one.Revision == value.Revision })
}
