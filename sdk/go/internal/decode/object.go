package decode

import (
	"bytes"
	"cmp"
	"reflect"
	"slices"
	"strings"
	"time"
)

// taken is a member of an object with the field that it fits.
type taken struct {
	match
	name      string
	data      raw
	isDropped bool
}

// object decodes into a struct. units has those of a generated struct, by the names of its fields.
func (d *decoder) object(data raw, v reflect.Value, at place, units map[string]time.Duration) error {
	t := tableOf(v.Type())
	start := len(d.members)
	others := d.sort(t, data)
	defer func() { d.members = d.members[:start] }()
	members := d.members[start:]
	if err := d.settleAll(t, members); err != nil {
		return err
	}
	for _, one := range members {
		if one.isDropped {
			continue
		}
		inner := at.field(one.field)
		if unit, ok := units[one.field.name]; ok {
			inner.unit, inner.units = unit, nil
		}
		if err := d.member(one, v, inner); err != nil {
			return err
		}
	}
	for _, f := range t.readers {
		// A method that sets defaults would overwrite the values that were decoded under the struct's own name.
		if slices.ContainsFunc(members, f.isGivenBy) {
			continue
		}
		if err := d.reader(data, v, f, at); err != nil {
			return err
		}
	}
	if err := d.others(others, v, t, at); err != nil {
		return err
	}
	for _, f := range t.fields {
		if f.required && len(f.claims) > 0 && !slices.ContainsFunc(members, f.isGivenBy) {
			return d.misfitAt(f.claims[0].key, "it is missing")
		}
	}
	if d.probe != 0 {
		return nil
	}
	ignored := make([]string, len(others))
	for index, one := range others {
		ignored[index] = one[0].text()
		if first, _, hasDot := strings.Cut(ignored[index], "."); hasDot && t.folded[fold(first)].claim != nil {
			if err := d.checkViperKey(strings.ToLower(ignored[index]), cmp.Or(t.style, at.style)); err != nil {
				return err
			}
		}
	}
	return d.checkUnread(v, members, ignored)
}

func (f *field) isGivenBy(one taken) bool {
	return one.field.contains(f) && !(one.data.isEmptyString() && isNumberOrBool(pointee(f.typ)))
}

// sort pushes the members that fit a field. It returns the keys and values of the others.
func (d *decoder) sort(t *table, data raw) (others [][2]raw) {
	for key, value := range data.members() {
		found, name := t.find(key)
		if found.claim != nil && (found.rank != byTypeName || value.isObject()) {
			d.members = append(d.members, taken{match: found, name: name, data: value})
		} else {
			others = append(others, [2]raw{key, value})
		}
	}
	return others
}

// settleAll decides wherever two keys would write to the same field.
func (d *decoder) settleAll(t *table, members []taken) error {
	holders := make([]*taken, len(t.fields))
	for at := range members {
		one := &members[at]
		if one.isAmbiguous {
			return d.misfitAt(one.name, "the key fits the fields %s and %s: give one of them another key in its tag", one.field.name, one.rival.name)
		}
		if holder := holders[one.field.id]; holder != nil {
			if err := d.settle(holder, one); err != nil {
				return err
			}
		}
		if !one.isDropped {
			holders[one.field.id] = one
		}
	}
	for _, whole := range holders {
		if whole == nil || !whole.field.hasParts {
			continue
		}
		for _, part := range holders {
			if part != nil && part != whole && !whole.isDropped && whole.field.contains(part.field) {
				if err := d.settle(whole, part); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// settle drops the weaker of two keys for one field, or fails if neither is weaker.
func (d *decoder) settle(first, second *taken) error {
	d.enter(step{key: second.name, isField: true})
	defer d.leave()
	isRespelled := strings.EqualFold(first.name, second.name)
	winner, loser := first, second
	switch {
	case first.field == second.field && bytes.Equal(first.data, second.data):
		return nil
	case first.rank > second.rank:
		winner, loser = second, first
	case first.rank < second.rank:
	case first.rank != byTag:
		// encoding/json decodes both, so objects merge.
		d.warn("the keys %q and %q both set the field %s, and the second counts: remove one", first.name, second.name, second.field.name)
		return nil
	case isRespelled && second.name == second.key && first.name != first.key:
		winner, loser = second, first
	case !isRespelled || first.name != first.key || second.name == second.key:
		return d.misfit("the keys %q and %q both fit the field %s: remove one", first.name, second.name, second.field.name)
	}
	loser.isDropped = true
	d.warn("the keys %q and %q both fit the field %s, and %[1]q counts: remove the other", winner.name, loser.name, second.field.name)
	return nil
}

func (d *decoder) member(one taken, v reflect.Value, at place) error {
	d.enter(step{key: one.name, isField: true})
	defer d.leave()
	f := one.field
	switch {
	case one.rival != nil:
		d.warn("the key fits the fields %s and %s, and only the first gets it: give one of them another key in its tag", f.name, one.rival.name)
	case f.disagrees:
		d.warn("the tags of the field %s disagree, and it takes this key: give them one name", f.name)
	case one.rank == byGoName:
		d.warn("the field %s takes this key as encoding/json would, although a tag names another: use the tag's key", f.name)
	}
	if d.probe != 0 && !f.isSpelled(d.probe, one.name) {
		d.misspelled++
	}
	target, err := d.reach(v, f)
	if err != nil {
		return err
	}
	return d.value(one.data, target, at)
}

// reader gives the whole object to an inlined struct with UnmarshalYAML.
func (d *decoder) reader(object raw, v reflect.Value, f *field, at place) error {
	target, err := d.reach(v, f)
	if err != nil {
		return err
	}
	return d.value(object, target, at.field(f))
}

// others gives an inlined map the members that no field took.
func (d *decoder) others(members [][2]raw, v reflect.Value, t *table, at place) error {
	if len(members) == 0 || t.rest == nil {
		return nil
	}
	target, err := d.reach(v, t.rest)
	if err != nil {
		return err
	}
	d.own(target)
	for _, one := range members {
		if err := d.entry(one[0], one[1], target, at.rest(t.rest)); err != nil {
			return err
		}
	}
	return nil
}

// rest is the place of the values in an inlined map. Their keys are those of the struct.
func (p place) rest(f *field) place {
	inner := p.field(f)
	inner.units = p.units
	return inner.element()
}

// reach returns a field of v, and allocates the embedded pointers on the way.
func (d *decoder) reach(v reflect.Value, f *field) (reflect.Value, error) {
	for _, at := range f.index {
		if v.Kind() == reflect.Pointer {
			if err := d.allocate(v); err != nil {
				return v, err
			}
			v = v.Elem()
		}
		v = v.Field(at)
	}
	return v, nil
}
