package decode

import "slices"

// match says which field takes a key. Its claim is nil if none does.
type match struct {
	*claim
	// rival is another field that the key fits.
	rival *field
	// isAmbiguous says that nothing decides between the two, so the value is rejected.
	isAmbiguous bool
}

func (m match) names(f *field) bool {
	return m.claim != nil && (m.field == f || m.isAmbiguous && m.rival == f)
}

// resolve chooses among claims that differ at most in letter case. key is "" for a spelling that none of them has.
//
// A field that encoding/json would fill keeps the key, unless a tag gives the key to a field that no other key can
// fill.
func resolve(claims []*claim, key string) match {
	standard := standardMatch(ranked(claims, byJSON, byGoName), key)
	tagged := shallowest(preferring(ranked(claims, byTag), func(one *claim) bool { return one.key == key }))
	if standard.claim != nil && standard.rank == byJSON && !standard.isAmbiguous {
		return againstTags(standard, tagged, key)
	}
	if len(tagged) > 0 {
		rival := otherField(tagged, tagged[0].field)
		return match{tagged[0], rival, rival != nil}
	}
	if standard.claim != nil && (standard.rank == byJSON || !standard.isAmbiguous) {
		return standard
	}
	if nested := shallowest(ranked(claims, byTypeName)); len(nested) == 1 {
		return match{claim: nested[0]}
	}
	return match{}
}

// againstTags decides between the field that encoding/json fills and those whose tags name the same key.
func againstTags(standard match, tagged []*claim, key string) match {
	at := slices.IndexFunc(tagged, func(one *claim) bool { return one.field != standard.field })
	if at < 0 {
		return standard
	}
	other := tagged[at]
	depth, otherDepth := len(standard.field.index), len(other.field.index)
	switch {
	case standard.key == key && other.key != key, depth < otherDepth:
		return standard
	case (standard.field.libraries | other.field.libraries).has(libJSON):
		return match{claim: standard.claim, rival: other.field}
	case depth > otherDepth:
		rival := otherField(tagged, other.field)
		return match{other, rival, rival != nil}
	}
	return match{standard.claim, other.field, true}
}

// standardMatch follows encoding/json: of the fields with one name the outermost counts, and among these the one with a tag.
// The exact name wins, or else the first field. The match is ambiguous where encoding/json would drop the key, or where
// its versions differ: before Go 1.27 it took the first field, and now it takes the outermost.
func standardMatch(claims []*claim, key string) match {
	var winners []*claim
	var tie match
	for _, one := range claims {
		same := slices.DeleteFunc(slices.Clone(claims), func(other *claim) bool { return other.key != one.key })
		best := preferring(shallowest(same), func(other *claim) bool { return other.field.jsonName != "" })
		switch {
		case len(best) > 1:
			tie = match{best[0], best[1].field, true}
		case best[0] == one && one.key == key:
			return match{claim: one}
		case best[0] == one:
			winners = append(winners, one)
		}
	}
	if len(winners) == 0 {
		return tie
	}
	if outermost := shallowest(winners)[0]; outermost != winners[0] {
		return match{winners[0], outermost.field, true}
	}
	return match{claim: winners[0], rival: otherField(winners, winners[0].field)}
}

func ranked(claims []*claim, ranks ...rank) []*claim {
	return slices.DeleteFunc(slices.Clone(claims), func(one *claim) bool { return !slices.Contains(ranks, one.rank) })
}

// preferring returns the claims that are better, or all if none is.
func preferring(claims []*claim, isBetter func(*claim) bool) []*claim {
	if !slices.ContainsFunc(claims, isBetter) {
		return claims
	}
	return slices.DeleteFunc(slices.Clone(claims), func(one *claim) bool { return !isBetter(one) })
}

func shallowest(claims []*claim) []*claim {
	return preferring(claims, func(one *claim) bool {
		return !slices.ContainsFunc(claims, func(other *claim) bool { return len(other.field.index) < len(one.field.index) })
	})
}

func otherField(claims []*claim, f *field) *field {
	for _, one := range claims {
		if one.field != f {
			return one.field
		}
	}
	return nil
}
