package decode

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	"example.com/keeper/internal/pb"
)

// Describe returns the keys that Config takes for T. Callers share the result and must not change it.
//
// A scalar, an `any`, and a type without tagged fields that unmarshals itself take a whole value. A struct with tagged
// fields that unmarshals itself is inferred: most such methods fill those fields, but one may read further keys.
func Describe[T any]() *pb.ConfigType { return &describe[T]().ConfigType }

type description struct {
	pb.ConfigType
	known  map[described]uint32
	badTag error
}

// described is all that a node depends on.
type described struct {
	typ       reflect.Type
	hasUnit   bool
	isPointee bool
}

// bareDuration is a time.Duration for which no tag names a unit.
var bareDuration = described{typ: durationType}

var descriptions sync.Map

func describe[T any]() *description {
	return cached(&descriptions, reflect.TypeFor[T](), func() *description {
		d := &description{known: map[described]uint32{}}
		d.node(reflect.TypeFor[T](), place{isPointee: true})
		return d
	})
}

func (d *description) node(t reflect.Type, at place) uint32 {
	for seen := map[reflect.Type]bool{}; t.Kind() == reflect.Pointer && !seen[t]; t = t.Elem() {
		seen[t], at.isPointee = true, true
	}
	own := methodsAt(t, at)
	key := described{t, at.unit != 0, at.isPointee && t.Name() == ""}
	isContainer := slices.Contains([]reflect.Kind{reflect.Struct, reflect.Map, reflect.Slice, reflect.Array}, t.Kind())
	isInferred := own != nil && own.generated == nil && hasTaggedFields(t)
	switch {
	case t == durationType && at.unit == 0:
		key = bareDuration
	case !isContainer || own != nil && own.generated == nil && !isInferred:
		key = described{} // All that take a whole value share a node.
	}
	if index, ok := d.known[key]; ok {
		return index
	}
	index, node := uint32(len(d.Nodes)), new(pb.TypeNode)
	d.known[key], d.Nodes = index, append(d.Nodes, node)
	if own != nil && own.json {
		at.unit = time.Nanosecond // Any unit will do: its UnmarshalJSON decides on the durations.
	}
	switch {
	case key.typ == nil, key == bareDuration:
	case t.Kind() == reflect.Struct:
		node.Kind, node.Inferred = pb.TypeKind_TYPE_KIND_STRUCT, isInferred
		d.addFields(node, tableOf(t), at)
	case t.Kind() == reflect.Map:
		node.Kind, node.Element = pb.TypeKind_TYPE_KIND_MAP, d.node(t.Elem(), at.element())
	default:
		node.Kind, node.Element = pb.TypeKind_TYPE_KIND_LIST, d.node(t.Elem(), at.element())
	}
	return index
}

// addFields adds the keys of a struct to its own node, or to that of the struct in which it is inlined.
func (d *description) addFields(node *pb.TypeNode, t *table, at place) {
	for _, f := range t.fields {
		if _, ok := tagUnits[f.unit]; !ok && f.unit != "" {
			d.badTag = fmt.Errorf("the tag of the field %s has the unit %q: expected ns, us, ms, s, min or h", f.name, f.unit)
		}
		var keys []string
		for _, one := range f.claims {
			if !slices.ContainsFunc(keys, func(key string) bool { return strings.EqualFold(key, one.key) }) {
				keys = append(keys, one.key)
			}
		}
		if len(keys) > 0 {
			node.Fields = append(node.Fields, &pb.TypeField{Keys: keys, Node: d.node(f.typ, at.field(f)), Spare: f.claims[0].rank > byTag})
		}
	}
	node.Inferred = node.Inferred || len(t.readers) > 0
	if slices.ContainsFunc(t.readers, func(f *field) bool { return !hasTaggedFields(pointee(f.typ)) }) {
		node.Kind, node.Element = pb.TypeKind_TYPE_KIND_MAP, d.node(reflect.TypeFor[any](), place{})
		return
	}
	for _, f := range t.readers {
		d.addFields(node, tableOf(pointee(f.typ)), at.field(f))
	}
	if t.rest != nil {
		node.Kind, node.Element = pb.TypeKind_TYPE_KIND_MAP, d.node(t.rest.typ.Elem(), at.rest(t.rest))
	}
}

func hasTaggedFields(t reflect.Type) bool {
	return t.Kind() == reflect.Struct && slices.ContainsFunc(tableOf(t).fields, func(f *field) bool { return f.libraries != 0 })
}
