package decode

import (
	"cmp"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// missingIn returns the path of a member that data lacks although its field has the tag keeper:"required", or "".
// encoding/json would leave that field zero, so a misspelled key would pass as a limit of 0.
func missingIn(t reflect.Type, data []byte) string {
	var document any
	if json.Unmarshal(data, &document) != nil {
		return ""
	}
	return firstMissing(t, document)
}

func isRequired(field reflect.StructField) bool {
	return field.Tag.Get("keeper") != "" && tagsOf(field).required
}

func hasRequired(t reflect.Type, seen map[reflect.Type]bool) bool {
	if seen[t] {
		return false
	}
	seen[t] = true
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return hasRequired(t.Elem(), seen)
	case reflect.Struct:
		return slices.ContainsFunc(reflect.VisibleFields(t), func(field reflect.StructField) bool {
			return isRequired(field) || hasRequired(field.Type, seen)
		})
	}
	return false
}

// firstMissing returns a JSON Pointer, or "" if nothing is missing.
func firstMissing(t reflect.Type, node any) string {
	object, isObject := node.(map[string]any)
	switch t.Kind() {
	case reflect.Pointer:
		return firstMissing(t.Elem(), node)
	case reflect.Slice, reflect.Array:
		items, _ := node.([]any)
		for at, item := range items {
			if path := firstMissing(t.Elem(), item); path != "" {
				return "/" + strconv.Itoa(at) + path
			}
		}
	case reflect.Map:
		for _, key := range slices.Sorted(maps.Keys(object)) {
			if path := firstMissing(t.Elem(), object[key]); path != "" {
				return "/" + pointer.Replace(key) + path
			}
		}
	case reflect.Struct:
		if !isObject {
			break
		}
		for _, field := range reflect.VisibleFields(t) {
			key, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			key = cmp.Or(key, field.Name)
			value, isThere := object[key]
			if path := firstMissing(field.Type, value); path != "" || !isThere && isRequired(field) {
				return "/" + pointer.Replace(key) + path
			}
		}
	}
	return ""
}
