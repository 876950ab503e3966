package decode

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
)

// A doubt is a sign that a struct was written for a library which gives it other values than this package does.
// This package imitates no further library, so the cure is always the service's own decoder.

// knownOptions has the tags that this package reads, with the options that it follows or that only concern writing.
var knownOptions = map[string][]string{
	"json":         {"omitempty", "omitzero", "string"},
	"toml":         {"omitempty", "omitzero", "inline", "multiline", "commented"},
	"yaml":         {"omitempty", "omitzero", "inline", "flow"},
	"mapstructure": {"omitempty", "omitzero", "squash", "remain"},
	"keeper":       {"required", "unit"},
}

var (
	tagPair = regexp.MustCompile(`([^\s:"]+):"((?:[^"\\]|\\.)*)"`)
	// innerCommas matches the parts of an option's value whose commas end no option, as in options=[a,b].
	innerCommas = regexp.MustCompile(`[\[(][^\])]*[\])]|\\+,`)
)

// unknownParts names the tags and options of a field that this package does not know. It quotes none of their values,
// because a default may be a password.
func unknownParts(field reflect.StructField) (parts []string) {
	for _, pair := range tagPair.FindAllStringSubmatch(string(field.Tag), -1) {
		tag := pair[1]
		known, isKnown := knownOptions[tag]
		if !isKnown {
			parts = append(parts, "the tag "+tag)
			continue
		}
		options := strings.Split(innerCommas.ReplaceAllString(pair[2], ""), ",")
		if tag != "keeper" {
			options = options[1:] // The first is the key.
		}
		for _, option := range options {
			name, _, _ := strings.Cut(strings.TrimSpace(option), "=")
			// encoding/json inlines an embedded struct anyway.
			if name != "" && !slices.Contains(known, name) && !(name == "inline" && field.Anonymous) {
				parts = append(parts, fmt.Sprintf("the option %s of a %s tag", name, tag))
			}
		}
	}
	if strings.TrimSpace(tagPair.ReplaceAllString(string(field.Tag), "")) != "" {
		parts = append(parts, `a tag that lacks the form name:"value"`)
	}
	return parts
}

// Doubts returns the doubts that T raises with any value: one for each unknown tag or option, at its first field.
func Doubts[T any]() []Warning {
	finder := tagFinder{seen: map[reflect.Type]bool{}, named: map[string]bool{}}
	finder.walk(reflect.TypeFor[T](), "")
	return finder.doubts
}

type tagFinder struct {
	seen   map[reflect.Type]bool
	named  map[string]bool
	doubts []Warning
}

func (finder *tagFinder) walk(t reflect.Type, path string) {
	// A type that unmarshals itself may read its tags itself.
	if own := methodsAt(t, place{}); finder.seen[t] || own != nil && own.generated == nil {
		return
	}
	finder.seen[t] = true
	switch t.Kind() {
	case reflect.Pointer:
		finder.walk(t.Elem(), path)
	case reflect.Map, reflect.Slice, reflect.Array:
		finder.walk(t.Elem(), path+"/"+anyStep)
	case reflect.Struct:
		for _, f := range tableOf(t).fields {
			finder.field(f, path)
		}
	}
}

func (finder *tagFinder) field(f *field, path string) {
	if len(f.claims) > 0 {
		path += "/" + pointer.Replace(f.claims[0].key)
	}
	for _, part := range f.unknown {
		if !finder.named[part] {
			finder.named[part] = true
			problem := fmt.Sprintf("%s is not read, as on the field %s", part, f.name)
			finder.doubts = append(finder.doubts, Warning{Path: orRoot(path), Problem: problem, IsDoubt: true})
		}
	}
	// The fields of an inlined struct are in the outer table.
	if !f.hasParts {
		finder.walk(f.typ, path)
	}
}

// doubtUnfilled checks a struct that got none of the keys of its object.
func (d *decoder) doubtUnfilled(object raw, v reflect.Value, t *table) {
	if first, _ := next(object[1:]); first != nil && v.NumField() > 0 && t.rest == nil && len(t.readers) == 0 {
		d.doubt("no key here fits a field, so the struct keeps its defaults")
	}
}

// doubtMapKey checks a key that the program gets as it is written.
func (d *decoder) doubtMapKey(key string, at place) {
	if at.style.has(libMapstructure) && key != strings.ToLower(key) {
		d.doubt("a map keeps the capitals of its keys, which viper turns to lower case")
	}
	d.doubtDots(key, at.style)
}

// doubtDots checks a key of a map or a struct. Viper leaves those inside a list whole.
func (d *decoder) doubtDots(key string, style libraries) {
	if style.has(libMapstructure) && strings.Contains(key, ".") && !slices.ContainsFunc(d.path, func(s step) bool { return s.isIndex }) {
		d.doubt("a key with a dot stays one key, which viper splits into levels")
	}
}

// doubtKeysIn checks the keys of a value that went into an `any`.
func (d *decoder) doubtKeysIn(value any, at place) {
	switch value := value.(type) {
	case map[string]any:
		for key, member := range value {
			d.doubtMapKey(key, at)
			d.doubtKeysIn(member, at)
		}
	case []any:
		d.enter(step{isIndex: true})
		defer d.leave()
		for _, item := range value {
			d.doubtKeysIn(item, at)
		}
	}
}
