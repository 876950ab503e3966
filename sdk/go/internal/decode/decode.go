// Package decode reads JSON into Go values, and says where a value does not fit.
package decode

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"example.com/keeper/internal/limits"
)

// Misfit is the error for JSON that does not fit a type.
type Misfit struct {
	// Path is a JSON Pointer, such as /limits/max. It is "/" for the whole value.
	Path string
	// Problem never quotes the value, which may be a secret.
	Problem string
	// Cause is the error of a type's own UnmarshalJSON or UnmarshalText. It may quote the value.
	Cause error
}

func (m *Misfit) Error() string {
	if m.Cause != nil {
		return fmt.Sprintf("%s: %v", m.Path, m.Cause)
	}
	return m.Path + ": " + m.Problem
}

func (m *Misfit) Unwrap() error { return m.Cause }

// JSON decodes the arguments or the result of a command, by the rules of encoding/json. Its error is a *Misfit.
// It runs the UnmarshalJSON methods of T, which are user code.
func JSON[T any](data []byte) (*T, error) {
	value, t := new(T), reflect.TypeFor[T]()
	err := json.Unmarshal(data, value)
	if err == nil {
		if !hasRequired(t, map[reflect.Type]bool{}) {
			return value, nil
		}
		if path := missingIn(t, data); path != "" {
			return nil, &Misfit{Path: path, Problem: "it is missing"}
		}
		return value, nil
	}
	if !json.Valid(data) {
		return nil, &Misfit{Path: "/", Problem: "it is not valid JSON"}
	}
	misfit := locatedMisfit(t, bytes.TrimSpace(data), err)
	misfit.Path = orRoot(misfit.Path)
	return nil, misfit
}

// locatedMisfit explains the error that encoding/json gave for data and t. The path is "" for the whole of data.
func locatedMisfit(t reflect.Type, data raw, err error) *Misfit {
	misfit := misfitOf(err)
	same := misfit.Error()
	misfit.Path = locate(data, func(part []byte) bool {
		err := json.Unmarshal(part, reflect.New(t).Interface())
		return err != nil && misfitOf(err).Error() == same
	})
	return misfit
}

func misfitOf(err error) *Misfit {
	wrong, ok := errors.AsType[*json.UnmarshalTypeError](err)
	if !ok || wrong.Type == nil {
		return &Misfit{Problem: "its type refuses the value", Cause: err}
	}
	// For a number that does not fit, Value is such as "number 300". Otherwise it is only the JSON type.
	got, number, _ := strings.Cut(wrong.Value, " ")
	if number != "" && wrong.Type.Kind() >= reflect.Int && wrong.Type.Kind() <= reflect.Float64 {
		return &Misfit{Problem: fmt.Sprintf("the number does not fit %s", wrong.Type.Kind())}
	}
	expected := wrong.Type.Kind().String()
	switch wrong.Type.Kind() {
	case reflect.Struct, reflect.Map:
		expected = "object"
	case reflect.Slice:
		expected = "array"
	}
	return &Misfit{Problem: fmt.Sprintf("expected %s, got %s", expected, got)}
}

// member is one entry of an object or an array.
type member struct {
	name  string
	key   []byte // `"name":` in an object
	value raw
}

// locate returns the path of the first value that makes a document fail.
//
// encoding/json names neither indices nor keys of maps, and a type's UnmarshalJSON hides all that lies below it.
// So locate asks the decoder itself. At each level it halves the members until one is left that still fails.
func locate(node raw, fails func(document []byte) bool) string {
	var path strings.Builder
	// before and after are the JSON around node, without its siblings.
	var before, after []byte
	for range limits.PathDepth {
		members, opening, closing := split(node)
		failsWith := func(some []member) bool {
			document := append(slices.Clone(before), opening)
			for at, one := range some {
				if at > 0 {
					document = append(document, ',')
				}
				document = append(append(document, one.key...), one.value...)
			}
			return fails(append(append(document, closing), after...))
		}
		if len(members) == 0 || failsWith(nil) {
			break
		}
		for len(members) > 1 {
			if half := len(members) / 2; failsWith(members[:half]) {
				members = members[:half]
			} else {
				members = members[half:]
			}
		}
		if !failsWith(members) {
			break // The members fail only together.
		}
		path.WriteString("/" + pointer.Replace(members[0].name))
		before = append(append(before, opening), members[0].key...)
		after = append([]byte{closing}, after...)
		node = members[0].value
	}
	return path.String()
}

var pointer = strings.NewReplacer("~", "~0", "/", "~1")

// split returns the members of valid JSON with its brackets, or none for a scalar.
func split(node raw) (members []member, opening, closing byte) {
	if node.isObject() {
		for key, value := range node.members() {
			members = append(members, member{key.text(), append(slices.Clone(key), ':'), value})
		}
	} else if node.isArray() {
		for item := range node.items() {
			members = append(members, member{name: strconv.Itoa(len(members)), value: item})
		}
	}
	return members, node[0], node[len(node)-1]
}
