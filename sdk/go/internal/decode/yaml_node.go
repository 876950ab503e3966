package decode

import (
	"reflect"
	"strconv"
	"strings"
)

// The values of yaml.Kind and yaml.Style.
const (
	yamlSequence     = 2
	yamlMapping      = 4
	yamlScalar       = 8
	yamlDoubleQuoted = 2
)

// isYAMLNode recognises the Node of yaml.v3 under each of its module paths.
func isYAMLNode(t reflect.Type) bool {
	if t.Kind() != reflect.Struct || t.Name() != "Node" || !strings.Contains(t.PkgPath(), "yaml") {
		return false
	}
	for name, kind := range map[string]reflect.Kind{"Kind": reflect.Uint32, "Style": reflect.Uint32, "Tag": reflect.String, "Value": reflect.String} {
		if field, ok := t.FieldByName(name); !ok || field.Type.Kind() != kind {
			return false
		}
	}
	content, ok := t.FieldByName("Content")
	return ok && content.Type == reflect.SliceOf(reflect.PointerTo(t))
}

// fillYAMLNode builds the node that yaml.v3 would parse from data.
func fillYAMLNode(node reflect.Value, data raw, isKey bool) {
	node.SetZero()
	set := func(kind uint64, tag, value string) {
		node.FieldByName("Kind").SetUint(kind)
		node.FieldByName("Tag").SetString(tag)
		node.FieldByName("Value").SetString(value)
	}
	add := func(part raw, isKey bool) {
		child, content := reflect.New(node.Type()), node.FieldByName("Content")
		fillYAMLNode(child.Elem(), part, isKey)
		content.Set(reflect.Append(content, child))
	}
	switch {
	case data.isObject():
		set(yamlMapping, "!!map", "")
		for key, value := range data.members() {
			add(key, true)
			add(value, false)
		}
	case data.isArray():
		set(yamlSequence, "!!seq", "")
		for item := range data.items() {
			add(item, false)
		}
	case data.isString() && isKey && isInt64(data.text()):
		// JSON quotes every key, and a map[int]T takes no quoted one.
		set(yamlScalar, "!!int", data.text())
	case data.isString():
		set(yamlScalar, "!!str", data.text())
		node.FieldByName("Style").SetUint(yamlDoubleQuoted)
	case data.isBool():
		set(yamlScalar, "!!bool", string(data))
	case data.isNull():
		set(yamlScalar, "!!null", string(data))
	case isInt64(string(data)):
		set(yamlScalar, "!!int", string(data))
	default:
		set(yamlScalar, "!!float", string(data))
	}
}

// isInt64 reports whether text is an integer of 64 bits, with or without a sign bit.
func isInt64(text string) bool {
	_, signed := strconv.ParseInt(text, 10, 64)
	_, unsigned := strconv.ParseUint(text, 10, 64)
	return signed == nil || unsigned == nil
}
