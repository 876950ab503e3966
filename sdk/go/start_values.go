package keeper

import (
	"cmp"
	"slices"
	"time"

	"example.com/keeper/internal/lastgood"
)

// startValues are the values of one config on which a start can fall back.
type startValues struct {
	ran, started *lastgood.Value // as in lastgood.Value
	inherited    *lastgood.Value // what an earlier run has left
	startsWith   *lastgood.Value // becomes started when the process serves
	startEnds    time.Time       // until then, a first call of OnValue belongs to the start

	firstHeld, firstNewest *lastgood.Value // the first values of held and newest in this process

	isUntried   bool // the process has begun with a value that it has never run, and is not up yet
	awaitsStart bool // the callbacks of the current value have completed, so it is applied when the process is up
	isLacking   bool // a callback has failed for every value since the start
}

// restore takes the values of an earlier run; nil for none.
func (e *entry) restore(saved *lastgood.Value) {
	e.inherited, e.saved, e.startsWith = saved, saved.WithEarlier(nil, nil), nil
	e.ran, e.started = e.saved, e.saved
	if saved != nil {
		e.ran, e.started = cmp.Or(saved.Ran, e.saved), cmp.Or(saved.Started, saved.Ran, e.saved)
	}
}

// setGood records the value whose callbacks have completed last; nil for none.
func (e *entry) setGood(good *lastgood.Value) {
	switch e.saved = good; {
	case e.takenBack != nil:
		e.saved = e.ran
	case good == nil:
		e.ran, e.started = nil, nil
	case !e.isUntried && len(e.restartFor) == 0:
		e.ran, e.started = good, cmp.Or(e.started, good)
	}
}

// earlierThan returns the values that a start can use in place of value, newest first.
func (e *entry) earlierThan(value *lastgood.Value) []*lastgood.Value {
	if value == nil || e.ran == nil {
		return nil
	}
	return slices.DeleteFunc(slices.CompactFunc([]*lastgood.Value{e.ran, e.started}, (*lastgood.Value).Equals), value.Equals)
}

func (e *entry) hasEarlier() bool { return len(e.earlierThan(e.newest())) > 0 }

func (e *entry) isNew(value *lastgood.Value) bool { return e.ran != nil && !e.ran.Equals(value) }

func (e *entry) isStarting() bool { return time.Now().Before(e.startEnds) }

func (e *entry) beginStart() {
	if e.startsWith, e.isUntried = e.held, e.isNew(e.newest()); e.firstHeld == nil {
		e.firstHeld, e.firstNewest = e.held, e.newest()
	}
}

// hasChanged reports whether code that has read the first value has missed a change.
func (e *entry) hasChanged() bool {
	return e.firstHeld != nil && !(e.firstHeld.Equals(e.held) && e.firstNewest.Equals(e.newest()))
}

// noteMissed asks for a restart for all keys that differ, if the process began with an earlier value in place of the current one.
func (e *entry) noteMissed() bool {
	if e.firstHeld == nil || !e.firstNewest.Equals(e.held) || e.firstHeld.Equals(e.held) {
		return false
	}
	e.first = e.firstHeld
	e.noteStartOnly(&change{value: e.held, needsRestart: true})
	return true
}

// noteSwap is called when the current value has changed. Parts of the start may have read either value, so it proves neither.
func (e *entry) noteSwap() {
	if e.awaitsStart = false; !e.startsWith.Equals(e.held) {
		e.startsWith = nil
	}
}

// endStart is called when the process is up. isProven is false on probation, and for a standby.
func (e *entry) endStart(isProven bool) {
	if isProven && !e.isLacking {
		e.started = cmp.Or(e.startsWith, e.started)
	}
	if isProven {
		e.startsWith = nil
	}
	if e.isUntried, e.awaitsStart = false, false; e.saved.Equals(e.held) {
		e.setGood(e.saved)
	}
}

// resumeStart undoes endStart, unless a push has come since.
func (e *entry) resumeStart() {
	if good := e.saved; e.inherited != nil && cmp.Or(e.startsWith, e.started).Equals(e.held) {
		e.restore(e.inherited)
		e.saved = good
		e.beginStart()
	}
}
