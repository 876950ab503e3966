package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
)

// testCase is a random struct for one library, and a file for it.
type testCase struct {
	*rand.Rand
	library string
	keys    map[string]string // by the name of the field, which is unique
	typ     reflect.Type
	text    string
	schema  any
}

// shape is a type with a way to make its values.
type shape struct {
	typ    reflect.Type
	value  func() node
	schema map[string]any // names only the 64-bit integers
}

func pick[T any](c *testCase, from ...T) T { return from[c.IntN(len(from))] }

func newCase(random *rand.Rand) *testCase {
	c := &testCase{Rand: random, keys: map[string]string{}}
	c.library = pick(c, "toml", "toml", "yaml", "yaml", "mapstructure")
	root := c.structure(3, true)
	c.typ, c.schema = root.typ, root.schema
	if c.library == "toml" {
		c.text = root.value().tomlTable(nil)
	} else {
		c.text = root.value().yamlBlock("")
	}
	return c
}

func (c *testCase) files() map[string]string {
	files := map[string]string{"push/room.yaml": c.text}
	if c.library == "toml" {
		files = map[string]string{"push/room.toml": c.text}
	}
	if schema, _ := json.Marshal(c.schema); strings.Contains(string(schema), "int64") {
		files["push/room.schema.json"] = string(schema)
	}
	return files
}

// defaults returns a pointer to a new struct whose plain numbers, texts, maps of numbers and lists of structs are set.
func (c *testCase) defaults() reflect.Value {
	value := reflect.New(c.typ)
	c.setDefaults(value.Elem())
	return value
}

func (c *testCase) setDefaults(value reflect.Value) {
	for _, one := range value.Fields() {
		one := one
		switch field := one.Addr().Interface().(type) {
		case *int:
			*field = 42
		case *string:
			*field = "default"
		case *map[string]int:
			*field = map[string]int{"default": 1}
		}
		// mapstructure keeps the default's further items behind a shorter list. Keeper does not follow it there.
		if c.library != "mapstructure" && one.Kind() == reflect.Slice && one.Type().Elem().Kind() == reflect.Struct && one.Type().Elem().Name() == "" {
			one.Set(reflect.MakeSlice(one.Type(), 2, 2))
			c.setDefaults(one.Index(0))
			c.setDefaults(one.Index(1))
		}
	}
}

func (c *testCase) shape(depth int) shape {
	choice := c.IntN(10)
	if depth == 0 || choice > 4 {
		return c.leaf()
	}
	if choice > 2 {
		return c.structure(depth-1, true)
	}
	inner := c.shape(depth - 1)
	switch {
	case choice == 0 && inner.typ.Kind() != reflect.Pointer:
		return shape{reflect.PointerTo(inner.typ), inner.value, inner.schema}
	case choice == 1:
		return shape{reflect.SliceOf(inner.typ), func() node {
			list := node{isList: true}
			for range c.IntN(4) {
				list.members = append(list.members, member{value: inner.value()})
			}
			return list
		}, map[string]any{"items": inner.schema}}
	}
	key, keys := reflect.TypeFor[string](), []string{"north", "South", `"a.b"`, `"北京"`, "7"}
	if c.library != "toml" && c.IntN(3) == 0 {
		key, keys = reflect.TypeFor[int64](), []string{"1", "-2", "9007199254740993", "0x10"}
	}
	return shape{reflect.MapOf(key, inner.typ), func() (table node) {
		for _, at := range c.Perm(len(keys))[:c.IntN(4)] {
			table.members = append(table.members, member{keys[at], inner.value()})
		}
		return table
	}, map[string]any{"additionalProperties": inner.schema}}
}

func (c *testCase) leaf() shape {
	one := pick(c, leaves...)
	if one.only != "" && one.only != c.library {
		return c.leaf()
	}
	rare, schema := one.rare, map[string]any{}
	if c.library != "toml" {
		rare = slices.Concat(rare, one.rareInYAML)
	}
	if name := one.typ().Name(); name == "int64" || name == "uint64" {
		schema["format"] = "int64"
	}
	return shape{one.typ(), func() node {
		if len(rare) > 0 && c.IntN(4) == 0 {
			return node{literal: pick(c, rare...), isScalar: true}
		}
		return node{literal: pick(c, one.usual...), isScalar: true}
	}, schema}
}

// structure makes a struct. Only one that is not inlined may have a map for all other keys.
func (c *testCase) structure(depth int, mayHaveRest bool) shape {
	var fields []reflect.StructField
	var makers []func() []member
	properties := map[string]any{}
	for range 1 + c.IntN(5) {
		field, maker := c.field(depth, properties)
		fields, makers = append(fields, field), append(makers, maker)
	}
	if option := map[string]string{"yaml": ",inline", "mapstructure": ",remain"}[c.library]; option != "" && mayHaveRest && c.IntN(5) == 0 {
		fields = append(fields, reflect.StructField{Name: "Rest", Type: reflect.TypeFor[map[string]any](), Tag: c.tag(option)})
	}
	return shape{reflect.StructOf(fields), func() (table node) {
		for _, maker := range makers {
			if c.IntN(5) > 0 {
				table.members = append(table.members, maker()...)
			}
		}
		if mayHaveRest && c.IntN(4) == 0 {
			table.members = append(table.members, member{"unknown", node{literal: `"x"`, isScalar: true}})
		}
		return table
	}, map[string]any{"properties": properties}}
}

func (c *testCase) field(depth int, properties map[string]any) (reflect.StructField, func() []member) {
	number := len(c.keys)
	field := reflect.StructField{Name: fmt.Sprint("MaxF", number)}
	key := strings.ToLower(field.Name)
	c.keys[field.Name] = key
	var inner shape
	if depth > 0 && c.IntN(6) == 0 {
		isFlat := c.IntN(2) == 0
		inner = c.structure(depth-1, !isFlat)
		field.Type, field.Anonymous = inner.typ, c.library == "toml" || !isFlat || c.IntN(2) == 0
		if isFlat {
			field.Tag = c.tag(map[string]string{"yaml": ",inline", "mapstructure": ",squash"}[c.library])
			maps.Copy(properties, inner.schema["properties"].(map[string]any))
			return field, func() []member { return inner.value().members }
		}
	} else {
		inner = c.shape(depth)
		field.Type = inner.typ
	}
	switch choice := c.IntN(10); {
	case choice == 0:
		field.Tag = c.tag("-")
	case choice > 2 || field.Anonymous && c.library == "toml":
		key = fmt.Sprintf(pick(c, "max_f%d", "key-%d", "Key%d", "maxF%d"), number)
		field.Tag = c.tag(key + pick(c, "", ",omitempty"))
	case c.library != "yaml":
		key = pick(c, key, field.Name, strings.ToUpper(key))
	}
	c.keys[field.Name], properties[key] = key, inner.schema
	return field, func() []member { return []member{{key, inner.value()}} }
}

func (c *testCase) tag(value string) reflect.StructTag {
	return reflect.StructTag(fmt.Sprintf("%s:%q", c.library, value))
}
