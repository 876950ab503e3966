package decode

import (
	"encoding/json"
	"errors"
	"reflect"
	"slices"
	"time"
)

// wireUnits has the types through which the code of `keeper types` reads durations. Text has no unit.
var wireUnits = map[string]time.Duration{
	"keeperMilliseconds": time.Millisecond,
	"keeperSeconds":      time.Second,
	"keeperMinutes":      time.Minute,
	"keeperHours":        time.Hour,
	"keeperDuration":     0,
}

// generated describes a type of `keeper types` whose UnmarshalJSON only converts durations.
type generated struct {
	fields map[string]time.Duration // of a struct, by name
	unit   time.Duration            // of a slice or a map
}

// generatedOf recognises such a type, or returns nil.
//
// Released generators left no mark on it. But its UnmarshalJSON hands the data to encoding/json with a wire type, and the
// error for a value that fits nothing names that type. Only types that look generated are asked.
func generatedOf(t reflect.Type) (found *generated) {
	if !looksGenerated(t) {
		return nil
	}
	defer func() { _ = recover() }() // A method that panics was written by hand.
	var wrong *json.UnmarshalTypeError
	if !errors.As(reflect.New(t).Interface().(json.Unmarshaler).UnmarshalJSON([]byte("true")), &wrong) || wrong.Type.Kind() != t.Kind() {
		return nil
	}
	wire := wrong.Type
	if t.Kind() != reflect.Struct {
		if unit, ok := wireUnit(wire, t); ok {
			return &generated{unit: unit}
		}
		return nil
	}
	if wire.NumField() < 2 || !wire.Field(0).Anonymous || !pointee(wire.Field(0).Type).ConvertibleTo(t) {
		return nil
	}
	fields := map[string]time.Duration{}
	for at := 1; at < wire.NumField(); at++ {
		unit, ok := wireUnit(wire.Field(at).Type, t)
		if !ok {
			return nil
		}
		fields[wire.Field(at).Name] = unit
	}
	return &generated{fields: fields}
}

func looksGenerated(t reflect.Type) bool {
	if !t.Implements(reflect.TypeFor[json.Marshaler]()) {
		return false
	}
	if t.Kind() != reflect.Struct {
		return (t.Kind() == reflect.Slice || t.Kind() == reflect.Map) && innermost(t.Elem()) == durationType
	}
	fields := reflect.VisibleFields(t)
	return slices.ContainsFunc(fields, func(f reflect.StructField) bool { return innermost(f.Type) == durationType }) &&
		!slices.ContainsFunc(fields, func(f reflect.StructField) bool { return f.Anonymous || tagsOf(f).libraries != libJSON })
}

func wireUnit(wire, owner reflect.Type) (time.Duration, bool) {
	wire = innermost(wire)
	unit, ok := wireUnits[wire.Name()]
	return unit, ok && wire.PkgPath() == owner.PkgPath()
}

// innermost looks through unnamed pointers, slices and maps.
func innermost(t reflect.Type) reflect.Type {
	for t.Name() == "" && canBeNil(t) && t.Kind() != reflect.Interface {
		t = t.Elem()
	}
	return t
}
