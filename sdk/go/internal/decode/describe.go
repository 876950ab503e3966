package decode

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"
)

// Kind says which keys a Node takes.
type Kind int

const (
	// Whole takes all that it gets: a scalar, an `any`, or a type without tagged fields that unmarshals itself.
	Whole Kind = iota
	// Struct takes only its Fields.
	Struct
	// Map takes its Fields, and every other key into Element.
	Map
	// List takes each item into Element.
	List
	// Duration is a time.Duration for which no tag names a unit.
	Duration
)

// Node describes one type. Nodes refer to each other by index, so that a type can contain itself.
type Node struct {
	Kind    Kind
	Fields  []Field
	Element int
	// Inferred marks a struct that unmarshals itself. Most such methods fill its tagged fields, but one may read further keys.
	Inferred bool
}

// Field is a field of a struct.
type Field struct {
	// Keys has every key that the field accepts in any letter case, first the one that people would write.
	Keys []string
	Node int
	// Spare marks a second way to fields that are listed anyway, such as an embedded struct by its name. It is no news if
	// such a field gets no key.
	Spare bool
}

// Describe returns the keys that Config takes for T, with the root at index 0. Callers share the result and must not change it.
func Describe[T any]() []Node { return describe[T]().nodes }

type description struct {
	nodes  []Node
	known  map[described]int
	badTag error
}

// described is all that a node depends on.
type described struct {
	typ       reflect.Type
	hasUnit   bool
	isPointee bool
}

var descriptions sync.Map

func describe[T any]() *description {
	return cached(&descriptions, reflect.TypeFor[T](), func() *description {
		d := &description{known: map[described]int{}}
		d.node(reflect.TypeFor[T](), place{isPointee: true})
		d.known = nil
		return d
	})
}

func (d *description) node(t reflect.Type, at place) int {
	for seen := map[reflect.Type]bool{}; t.Kind() == reflect.Pointer && !seen[t]; t = t.Elem() {
		seen[t], at.isPointee = true, true
	}
	own := methodsAt(t, at)
	key := described{t, at.unit != 0, at.isPointee && t.Name() == ""}
	isContainer := slices.Contains([]reflect.Kind{reflect.Struct, reflect.Map, reflect.Slice, reflect.Array}, t.Kind())
	isInferred := own != nil && own.generated == nil && hasTaggedFields(t)
	switch {
	case t == durationType && at.unit == 0:
		key = described{typ: t}
	case !isContainer || own != nil && own.generated == nil && !isInferred:
		key = described{} // All that take a whole value share a node.
	}
	if index, ok := d.known[key]; ok {
		return index
	}
	index := len(d.nodes)
	d.known[key], d.nodes = index, append(d.nodes, Node{})
	if own != nil && own.json {
		at.unit = time.Nanosecond // Any unit will do: its UnmarshalJSON decides on the durations.
	}
	var node Node
	switch {
	case key.typ == nil:
	case t == durationType:
		node.Kind = Duration
	case t.Kind() == reflect.Struct:
		node = d.object(tableOf(t), at)
		node.Inferred = node.Inferred || isInferred
	case t.Kind() == reflect.Map:
		node = Node{Kind: Map, Element: d.node(t.Elem(), at.element())}
	default:
		node = Node{Kind: List, Element: d.node(t.Elem(), at.element())}
	}
	d.nodes[index] = node
	return index
}

func (d *description) object(t *table, at place) Node {
	node := Node{Kind: Struct}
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
			node.Fields = append(node.Fields, Field{keys, d.node(f.typ, at.field(f)), f.claims[0].rank > byTag})
		}
	}
	node.Inferred = len(t.readers) > 0
	if slices.ContainsFunc(t.readers, func(f *field) bool { return !hasTaggedFields(pointee(f.typ)) }) {
		node.Kind, node.Element = Map, d.node(reflect.TypeFor[any](), place{})
		return node
	}
	for _, f := range t.readers {
		inlined := d.object(tableOf(pointee(f.typ)), at.field(f))
		if node.Fields = append(node.Fields, inlined.Fields...); inlined.Kind == Map {
			node.Kind, node.Element = Map, inlined.Element
		}
	}
	if t.rest != nil {
		node.Kind, node.Element = Map, d.node(t.rest.typ.Elem(), at.rest(t.rest))
	}
	return node
}

// hasTaggedFields reports whether t is a struct that names the key of some field.
func hasTaggedFields(t reflect.Type) bool {
	return t.Kind() == reflect.Struct && slices.ContainsFunc(tableOf(t).fields, func(f *field) bool { return f.libraries != 0 })
}
