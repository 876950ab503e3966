package decode

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"sync"
)

type field struct {
	tags
	id        int
	name      string // such as Base.Port
	goName    string
	index     []int
	typ       reflect.Type
	style     libraries // those of its tags, or else those of its neighbours
	disagrees bool      // its tags give it different keys
	unread    []unread  // the tags and options that this package does not follow
	hasParts  bool      // its own fields take keys of the outer struct, too
	claims    []*claim  // those that can win, the strongest first
}

// contains reports whether other is f or lies within it.
func (f *field) contains(other *field) bool {
	return len(f.index) <= len(other.index) && slices.Equal(f.index, other.index[:len(f.index)])
}

func (f *field) key() string {
	if len(f.claims) == 0 {
		return f.goName
	}
	return f.claims[0].key
}

// rank says why a field takes a key. If a value has two keys for a field, the lower rank wins.
type rank int

const (
	byJSON     rank = iota // as encoding/json has it, and no other tag overrules that
	byTag                  // as a toml, yaml or mapstructure tag has it
	byGoName               // as encoding/json has it, although another tag says otherwise
	byTypeName             // an embedded struct as a table of its own, as yaml.v3 and mapstructure have it
)

// claim is a key that a field takes.
type claim struct {
	key   string
	rank  rank
	field *field
}

// table holds the fields of a struct by their keys. Decoding and Describe both read it.
type table struct {
	fields  []*field
	style   libraries // those of all its tags
	exact   map[string]match
	folded  map[string]match
	rest    *field   // the map that takes all other keys
	readers []*field // inlined structs whose UnmarshalYAML reads the whole object
}

// find returns the match for a key, and the key's text.
func (t *table) find(key raw) (match, string) {
	// Most keys are written as their tag has them, and need no copy.
	if found := t.exact[string(key[1:len(key)-1])]; found.claim != nil && found.key == string(key[1:len(key)-1]) && !slices.Contains(key, '\\') {
		return found, found.key
	}
	name := key.text()
	if found, ok := t.exact[name]; ok {
		return found, name
	}
	return t.folded[fold(name)], name
}

// lacksAKeyOf reports whether an object has a key that no field takes.
func (t *table) lacksAKeyOf(object raw) bool {
	for key := range object.members() {
		if found, _ := t.find(key); found.claim == nil {
			return true
		}
	}
	return false
}

var tables sync.Map // reflect.Type → *table

func tableOf(t reflect.Type) *table {
	return cached(&tables, t, func() *table {
		c := collector{table: &table{exact: map[string]match{}, folded: map[string]match{}}, claims: map[string][]*claim{}}
		c.walk(t, scope{inJSON: true, inTags: true})
		for folded, claims := range c.claims {
			c.folded[folded] = resolve(claims, "")
			for _, one := range claims {
				c.exact[one.key] = resolve(claims, one.key)
			}
		}
		for _, f := range c.fields {
			c.style |= f.libraries
			f.claims = slices.DeleteFunc(f.claims, func(one *claim) bool { return !c.exact[one.key].names(f) })
			slices.SortStableFunc(f.claims, func(a, b *claim) int { return cmp.Compare(a.rank, b.rank) })
		}
		return c.table
	})
}

func cached[V any](cache *sync.Map, key any, build func() V) V {
	value, ok := cache.Load(key)
	if !ok {
		value, _ = cache.LoadOrStore(key, build())
	}
	return value.(V)
}

type collector struct {
	*table
	claims map[string][]*claim // by folded key, in the order of the fields
}

// scope says how the fields of an inner struct reach the outer one.
type scope struct {
	outer     []reflect.Type
	index     []int
	prefix    string
	style     libraries
	inJSON    bool // encoding/json lifts them
	inTags    bool // the other libraries lift them
	isImplied bool // an embedded struct has no tag that lifts them, so its map gets no keys of the outer struct
	overruled bool // encoding/json lifts them against a tag
	unit      string
}

func (c *collector) walk(t reflect.Type, in scope) {
	if slices.Contains(in.outer, t) {
		return
	}
	in.outer = append(slices.Clip(in.outer), t)
	in.style = cmp.Or(librariesOf(t), in.style)
	for at := range t.NumField() {
		one := t.Field(at)
		tags := tagsOf(one)
		isEmbedded := one.Anonymous && pointee(one.Type).Kind() == reflect.Struct
		if tags.skips || tags.jsonSkips && tags.libraries == 0 || !one.IsExported() && !isEmbedded {
			continue
		}
		tags.unit = cmp.Or(tags.unit, in.unit)
		f := &field{
			tags: tags, id: len(c.fields), name: in.prefix + one.Name, goName: one.Name, typ: one.Type,
			index: append(slices.Clip(in.index), at), style: cmp.Or(tags.libraries, in.style), disagrees: tags.disagree(one.Name),
			unread: unreadOf(one, tags),
		}
		c.fields = append(c.fields, f)
		c.add(f, isEmbedded, in)
	}
}

// add makes the claims of a field, and those of the fields that it lifts.
func (c *collector) add(f *field, isEmbedded bool, in scope) {
	inner := pointee(f.typ)
	liftsForJSON := isEmbedded && f.jsonName == "" && !f.jsonSkips
	liftsForTags := f.inline && inner.Kind() == reflect.Struct || liftsForJSON && len(f.names) == 0
	hasOnlyForeignTags := f.libraries != 0 && !f.libraries.has(libJSON)
	overruled := in.overruled || hasOnlyForeignTags && !(liftsForJSON && liftsForTags)
	// The method of an embedded struct is mostly that of the outer one, too, which has been called or passed over already.
	isReader := in.inTags && f.readsWholeObject() && (!isEmbedded || hasOnlyForeignTags && !methodsOf(in.outer[0]).yaml.IsValid())

	switch key := cmp.Or(f.jsonName, f.goName); {
	case liftsForJSON || f.jsonSkips:
	case isReader && hasOnlyForeignTags && tableOf(inner).folded[fold(key)].claim != nil: // The key is for one of its own fields.
	case in.inJSON && overruled:
		c.claim(f, key, byGoName)
	case in.inJSON:
		c.claim(f, key, byJSON)
	case !hasOnlyForeignTags:
		c.claim(f, key, byTag)
	}
	if in.inTags {
		for _, name := range f.names {
			c.claim(f, name.key, byTag)
		}
		if liftsForJSON && f.libraries == 0 {
			if style := in.style | librariesOf(inner); style == 0 || style.has(libYAML|libMapstructure) {
				c.claim(f, f.goName, byTypeName)
			}
		}
		if f.inline && f.typ.Kind() == reflect.Map && c.rest == nil && !in.isImplied {
			c.rest = f
		}
		if isReader {
			c.readers = append(c.readers, f)
			return
		}
	}
	in.inJSON, in.inTags = in.inJSON && liftsForJSON, in.inTags && liftsForTags
	if f.hasParts = in.inJSON || in.inTags; f.hasParts {
		in.index, in.prefix, in.style, in.overruled, in.unit = f.index, f.name+".", f.style, overruled, f.unit
		in.isImplied = in.isImplied || !f.inline
		c.walk(inner, in)
	}
}

// readsWholeObject reports whether f is an inlined struct whose UnmarshalYAML gets the outer object. yaml.v2 and yaml.v3
// call no method of an inlined struct that takes a function, and fill its fields instead.
func (f *field) readsWholeObject() bool {
	inner := pointee(f.typ)
	if !f.inline || !f.libraries.has(libYAML) || inner.Kind() != reflect.Struct {
		return false
	}
	method := methodsOf(inner).yaml
	return method.IsValid() && (method.Type().NumIn() != 2 || method.Type().In(1) != callbackType)
}

func (c *collector) claim(f *field, key string, why rank) {
	one := &claim{key, why, f}
	f.claims = append(f.claims, one)
	c.claims[fold(key)] = append(c.claims[fold(key)], one)
}

// isSpelled reports whether a library would give this key to the field.
func (f *field) isSpelled(library libraries, key string) bool {
	own := strings.ToLower(f.goName)
	for _, name := range f.names {
		if name.library == library {
			own = name.key
		}
	}
	return key == own || library != libYAML && strings.EqualFold(key, own)
}
