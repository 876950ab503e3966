package decode

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"unicode"
)

type libraries uint8

const (
	libJSON libraries = 1 << iota
	libTOML
	libYAML
	libMapstructure
)

func (l libraries) has(any libraries) bool { return l&any != 0 }

// foreign lists the libraries other than encoding/json.
var foreign = []struct {
	library libraries
	tag     string
}{{libTOML, "toml"}, {libYAML, "yaml"}, {libMapstructure, "mapstructure"}}

type tagName struct {
	library libraries
	key     string
}

type tags struct {
	libraries libraries // those that read the field
	jsonName  string
	jsonSkips bool // json:"-"
	quoted    bool // json:",string"
	names     []tagName
	skips     bool // a foreign tag is "-", and no tag reads the field
	inline    bool // yaml:",inline", mapstructure:",squash" or mapstructure:",remain"
	required  bool
	unit      string
}

func tagsOf(field reflect.StructField) tags {
	var t tags
	if tag := field.Tag.Get("json"); tag == "-" {
		t.jsonSkips = true
	} else if tag != "" {
		parts := strings.Split(tag, ",")
		t.libraries, t.quoted = libJSON, slices.Contains(parts[1:], "string")
		if isJSONName(parts[0]) {
			t.jsonName = parts[0]
		}
	}
	for _, one := range foreign {
		if tag := field.Tag.Get(one.tag); tag == "-" {
			t.skips = true
		} else if tag != "" {
			t.add(one.library, strings.Split(tag, ","), field)
		}
	}
	t.skips = t.skips && t.libraries == 0
	for option := range strings.SplitSeq(field.Tag.Get("keeper"), ",") {
		t.required = t.required || option == "required"
		if unit, ok := strings.CutPrefix(option, "unit="); ok {
			t.unit = unit
		}
	}
	return t
}

func (t *tags) add(library libraries, parts []string, field reflect.StructField) {
	t.libraries |= library
	has := func(option string) bool { return slices.Contains(parts[1:], option) }
	switch {
	case library == libYAML && has("inline"), library == libMapstructure && (has("squash") || has("remain")):
		t.inline = true
	case parts[0] != "":
		t.names = append(t.names, tagName{library, parts[0]})
	case library == libYAML:
		t.names = append(t.names, tagName{library, strings.ToLower(field.Name)})
	case library == libTOML && field.Anonymous && pointee(field.Type).Kind() == reflect.Struct:
		t.inline = true
	default:
		t.names = append(t.names, tagName{library, field.Name})
	}
}

// disagree reports whether the tags give a field different keys.
func (t *tags) disagree(goName string) bool {
	if len(t.names) == 0 {
		return false
	}
	first := t.names[0].key
	return t.jsonSkips || t.libraries.has(libJSON) && !strings.EqualFold(cmp.Or(t.jsonName, goName), first) ||
		slices.ContainsFunc(t.names, func(name tagName) bool { return !strings.EqualFold(name.key, first) })
}

// isJSONName reports whether encoding/json takes name from a tag.
func isJSONName(name string) bool {
	return !strings.ContainsFunc(name, func(r rune) bool {
		return !strings.ContainsRune("!#$%&()*+-./:;<=>?@[]^_{|}~ ", r) && !unicode.IsLetter(r) && !unicode.IsDigit(r)
	})
}

func librariesOf(t reflect.Type) (found libraries) {
	for field := range t.Fields() {
		found |= tagsOf(field).libraries
	}
	return found
}

// fold gives the same text for keys that differ only in letter case.
func fold(key string) string {
	return strings.Map(func(r rune) rune {
		for unicode.SimpleFold(r) > r {
			r = unicode.SimpleFold(r)
		}
		return unicode.SimpleFold(r)
	}, key)
}

func pointee(t reflect.Type) reflect.Type {
	if t.Kind() == reflect.Pointer {
		return t.Elem()
	}
	return t
}
