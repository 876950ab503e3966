// Package blame decides which values the failures of starts count against.
package blame

import (
	"cmp"
	"slices"

	"example.com/keeper/internal/limits"
)

// Value is the identity of a config's value.
type Value struct {
	Name     string `json:"name"`
	Revision uint64 `json:"revision"`
	Hash     string `json:"hash"`
}

// State says how far a value is blamed. One failure may have any cause, so it takes two to refuse the value.
type State string

// The states of a suspect.
const (
	Suspected State = "suspected"
	Refused   State = "refused"
)

// Suspect is a value with which a start has failed.
type Suspect struct {
	Value
	State State `json:"state"`
}

// Blame is replaced, never changed.
type Blame struct {
	Suspects []Suspect `json:"suspects"`
	// IsDoubtful says that a start has failed with proven values too, so a start that works says little against the others.
	IsDoubtful bool `json:"isDoubtful"`
}

// Candidate is a value of a start that an earlier value could replace.
type Candidate struct {
	Value
	IsNew    bool // no process of this instance has run with it
	IsInCall bool // a validator or a first callback runs for it
}

// CulpritOf returns the config for whose sake the values of a change set are refused, or "".
func (b Blame) CulpritOf(revision uint64) string {
	for _, one := range b.Suspects {
		if one.State == Refused && one.Revision == revision {
			return one.Name
		}
	}
	return ""
}

// Refuses reports whether any value is refused.
func (b Blame) Refuses() bool { return slices.ContainsFunc(b.Suspects, isRefused) }

// AfterFailure counts a failure against the likeliest candidates. Without any, the refused values get another attempt.
func (b Blame) AfterFailure(candidates []Candidate) Blame {
	if len(candidates) == 0 {
		return Blame{b.Suspects, true}.Retrying(func(Value) bool { return true })
	}
	candidates = narrowed(candidates, func(one Candidate) bool { return one.IsNew })
	candidates = narrowed(candidates, func(one Candidate) bool { return one.IsInCall })
	slices.SortStableFunc(candidates, func(a, b Candidate) int { return cmp.Compare(b.Revision, a.Revision) })
	suspects := slices.Clone(b.Suspects)
	for _, one := range candidates[:min(len(candidates), limits.SuspectsAtOnce)] {
		if at := slices.IndexFunc(b.Suspects, func(known Suspect) bool { return known.Value == one.Value }); at >= 0 {
			suspects[at].State = Refused
		} else {
			suspects = append(suspects, Suspect{one.Value, Suspected})
		}
	}
	return Blame{suspects[max(0, len(suspects)-limits.Suspects):], b.IsDoubtful}
}

// AfterGivingUp returns the blame after a process has given up on the values that it began with. An outage may end during
// its restart, so a value is refused for good only at the second time.
func (b Blame) AfterGivingUp(candidates []Candidate) Blame {
	if len(candidates) == 0 {
		return b
	}
	once := b.AfterFailure(candidates)
	isFirst := slices.ContainsFunc(candidates, func(one Candidate) bool { return once.CulpritOf(one.Revision) == "" })
	return Blame{once.AfterFailure(candidates).Suspects, b.IsDoubtful || isFirst}
}

// AfterSuccess clears the values that a working start has tried, and confirms the refusals unless there is doubt.
func (b Blame) AfterSuccess() Blame {
	return Blame{Suspects: filtered(b.Suspects, isRefused)}.Retrying(func(Value) bool { return b.IsDoubtful })
}

// Retrying gives some of the refused values one more attempt.
func (b Blame) Retrying(gets func(Value) bool) Blame {
	b.Suspects = append([]Suspect{}, b.Suspects...)
	for at, one := range b.Suspects {
		if gets(one.Value) {
			b.Suspects[at].State = Suspected
		}
	}
	return b
}

func isRefused(one Suspect) bool { return one.State == Refused }

func filtered[T any](all []T, keeps func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(one T) bool { return !keeps(one) })
}

func narrowed(all []Candidate, by func(Candidate) bool) []Candidate {
	if some := filtered(all, by); len(some) > 0 {
		return some
	}
	return all
}
