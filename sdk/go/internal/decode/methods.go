package decode

import (
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"sync"
	"time"
)

// methods lists the ways in which a type unmarshals itself.
type methods struct {
	json, text  bool
	yaml, toml  reflect.Value // functions that take the receiver first
	isYAMLNode  bool
	hasRequired bool
	generated   *generated
}

var methodSets sync.Map // reflect.Type → *methods

func methodsOf(t reflect.Type) *methods {
	return cached(&methodSets, t, func() *methods {
		receiver := reflect.PointerTo(t)
		yaml, _ := receiver.MethodByName("UnmarshalYAML")
		toml, _ := receiver.MethodByName("UnmarshalTOML")
		own := &methods{
			json: receiver.Implements(reflect.TypeFor[json.Unmarshaler]()),
			text: receiver.Implements(reflect.TypeFor[encoding.TextUnmarshaler]()),
			yaml: yaml.Func, toml: toml.Func, isYAMLNode: isYAMLNode(t),
		}
		if own.json {
			own.generated, own.hasRequired = generatedOf(t), hasRequired(t, map[reflect.Type]bool{})
		}
		return own
	})
}

// methodsAt returns nil for a type that has none. As in encoding/json, an unnamed struct has those of its embedded fields
// only behind a pointer.
func methodsAt(t reflect.Type, at place) *methods {
	if t.PkgPath() == "" && !(at.isPointee && t.Kind() == reflect.Struct) {
		return nil
	}
	if own := methodsOf(t); own.json || own.text || own.yaml.IsValid() || own.toml.IsValid() || own.isYAMLNode {
		return own
	}
	return nil
}

func (d *decoder) byMethod(data raw, v reflect.Value, at place, own *methods) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			problem := fmt.Sprintf("an unmarshal method of %s panics", v.Type())
			err = &Misfit{Path: orRoot(d.pointer(false)), Problem: problem, Cause: fmt.Errorf("%s: %v", problem, cause)}
		}
	}()
	library, method := libYAML, own.yaml
	if !method.IsValid() || own.toml.IsValid() && at.style.has(libTOML) && !at.style.has(libYAML) {
		library, method = libTOML, own.toml
	}
	// The library of the field's tags calls its own method, and not an UnmarshalText that the type has embedded.
	isPreferred := method.IsValid() && (own.json || own.text) && at.style.has(library) && !at.style.has(libJSON)
	if !isPreferred || d.probe != 0 || data.isNull() || d.isForJSON(data, v, at, library) {
		return d.byFirstMethod(data, v, at, own, library, method)
	}
	err = d.byForeign(data, v, at, library, method)
	// The program may have run on such a value through encoding/json.
	if err != nil && own.json && !data.isObject() && !data.isArray() && d.standard(data, v) == nil {
		d.warn(readAsJSON, v.Type())
		return nil
	}
	return err
}

const readAsJSON = "the unmarshal method of %s refuses the value, so it is read as encoding/json reads it: write a value that the method takes"

// byFirstMethod tries the methods in the order of encoding/json, and then that of another library.
func (d *decoder) byFirstMethod(data raw, v reflect.Value, at place, own *methods, library libraries, method reflect.Value) error {
	switch {
	case own.generated != nil && data.isObject() && v.Kind() == reflect.Struct:
		return d.object(data, v, place{}, own.generated.fields)
	case own.generated != nil && v.Kind() != reflect.Struct:
		return d.byKind(data, v, place{style: libJSON, unit: own.generated.unit})
	case own.json:
		return d.byJSON(data, v, at, own)
	case own.isYAMLNode:
		fillYAMLNode(v, data, false)
		return nil
	case own.text && data.isString():
		return d.byText(data.text(), v)
	case data.isNull():
		return d.byKind(data, v, at)
	case method.IsValid() && (d.probe != 0 || !own.text && d.isForJSON(data, v, at, library)):
		return d.byKind(data, v, at)
	case method.IsValid():
		err := d.byForeign(data, v, at, library, method)
		// A program with both tags may have run on such a value through encoding/json.
		if err != nil && at.style.has(libJSON) && !data.isObject() && !data.isArray() && d.standard(data, v) == nil {
			d.warn(readAsJSON, v.Type())
			return nil
		}
		return err
	case data.isObject() || data.isArray() || at.isOnly(libJSON):
		return d.misfit("expected string, got %s", data.kind())
	}
	text, err := d.asText(data)
	if err != nil {
		return err
	}
	return d.byText(text, v)
}

func (d *decoder) byText(text string, v reflect.Value) error {
	return d.placed(v.Addr().Interface().(encoding.TextUnmarshaler).UnmarshalText([]byte(text)))
}

func (d *decoder) byJSON(data raw, v reflect.Value, at place, own *methods) error {
	// Clip keeps a method from appending into the document.
	err := v.Addr().Interface().(json.Unmarshaler).UnmarshalJSON(slices.Clip(data))
	if err == nil && own.hasRequired {
		if path := missingIn(v.Type(), data); path != "" {
			return &Misfit{Path: d.pointer(false) + path, Problem: "it is missing"}
		}
	}
	if err == nil {
		return nil
	}
	if data.isString() && v.Type() == reflect.TypeFor[time.Time]() {
		if parsed, ok := localTime(data.text(), at); ok && at.style.has(libTOML) == at.style.has(libYAML) {
			return d.misfit("the time has no offset, and no tag says which zone is meant: write it as 2006-01-02T15:04:05Z")
		} else if ok {
			v.Set(reflect.ValueOf(parsed))
			return nil
		}
	}
	// A big.Int, for one, reads a quoted number only as text.
	if data.isString() && own.text && !at.isOnly(libJSON) && d.byText(data.text(), v) == nil {
		return nil
	}
	misfit := locatedMisfit(v.Type(), data, err)
	misfit.Path = orRoot(d.pointer(false) + misfit.Path)
	return misfit
}

// localTime reads a date or a time without an offset, in the zone that the field's library assumes.
func localTime(text string, at place) (time.Time, bool) {
	zone := time.UTC
	if at.style.has(libTOML) {
		zone = time.Local
	}
	for _, layout := range []string{"2006-1-2", "2006-1-2T15:4:5", "2006-1-2 15:4:5"} {
		if parsed, err := time.ParseInLocation(layout, text, zone); err == nil {
			return parsed, true
		}
	}
	return time.Time{}, false
}

// isForJSON reports whether a value was written for encoding/json, which knows neither UnmarshalYAML nor UnmarshalTOML.
// The method would lose or change such a value: it has keys that only encoding/json takes, or its field has only a json tag.
func (d *decoder) isForJSON(data raw, v reflect.Value, at place, library libraries) bool {
	if !data.isObject() && !data.isArray() {
		return at.isOnly(libJSON) && json.Unmarshal(data, reflect.New(v.Type()).Interface()) == nil
	}
	probe := decoder{probe: library}
	if probe.byKind(data, reflect.New(v.Type()).Elem(), at) != nil {
		return false
	}
	isTagged := hasTaggedFields(v.Type())
	// The method of a struct without tags often has a struct of its own for the keys.
	hasOtherKeys := v.Kind() == reflect.Struct && !isTagged && tableOf(v.Type()).lacksAKeyOf(data)
	switch {
	case at.isOnly(libJSON):
		if hasOtherKeys {
			d.warn("the value has keys that no field of %s takes, and its unmarshal method is not called below a json tag: remove them, or change the tag", v.Type())
		}
		return !isTagged || librariesOf(v.Type()).has(libJSON) || probe.misspelled > 0
	case probe.misspelled == 0, hasOtherKeys && at.style.has(library) && !at.style.has(libJSON):
		return false
	}
	d.warn("the value has keys that only encoding/json takes, so the unmarshal method of %s is not called: use the keys of its tags", v.Type())
	return true
}

var (
	callbackType = reflect.TypeFor[func(any) error]()
	errorType    = reflect.TypeFor[error]()
)

// byForeign calls an UnmarshalYAML or an UnmarshalTOML. It knows their signatures, and imports none of their libraries.
func (d *decoder) byForeign(data raw, v reflect.Value, at place, library libraries, method reflect.Value) error {
	if v.Kind() == reflect.String && data.isNumber() {
		if _, err := d.asText(data); err != nil {
			return err
		}
	}
	var argument reflect.Value
	if signature := method.Type(); signature.NumIn() == 2 && signature.NumOut() == 1 && signature.Out(0) == errorType {
		argument = d.argument(signature.In(1), data, at, library)
	}
	if !argument.IsValid() {
		return d.misfit("Keeper cannot call the unmarshal method of %s with this %s: give the type an UnmarshalJSON or an UnmarshalText", v.Type(), data.kind())
	}
	err, _ := method.Call([]reflect.Value{v.Addr(), argument})[0].Interface().(error)
	if misfit, ok := errors.AsType[*Misfit](err); ok {
		return misfit
	}
	return d.placed(err)
}

// argument returns the zero Value for a parameter that it cannot fill.
func (d *decoder) argument(parameter reflect.Type, data raw, at place, library libraries) reflect.Value {
	switch {
	case parameter == reflect.TypeFor[[]byte]() && (library == libYAML || !data.isObject()):
		return reflect.ValueOf([]byte(slices.Clone(data)))
	case parameter == callbackType:
		return reflect.ValueOf(func(target any) error { return d.callback(data, target, at, library) })
	case parameter.Kind() == reflect.Pointer && isYAMLNode(parameter.Elem()):
		node := reflect.New(parameter.Elem())
		fillYAMLNode(node.Elem(), data, false)
		return node
	case parameter == reflect.TypeFor[any]():
		if value, err := untyped(data, tomlNumber); err == nil {
			return reflect.ValueOf(withTables(value))
		}
	}
	return reflect.Value{}
}

// callback is the function that an UnmarshalYAML in the style of yaml.v2 decodes with.
func (d *decoder) callback(data raw, target any, at place, library libraries) error {
	v := reflect.ValueOf(target)
	if v.Kind() != reflect.Pointer || v.IsNil() {
		return d.misfit("the type's unmarshal method decodes into %T, which is no pointer", target)
	}
	defer func(was bool) { d.inPlace = was }(d.inPlace)
	d.inPlace, at.style, at.isPointee = true, library, true
	return d.value(data, v.Elem(), at)
}

func tomlNumber(data raw) (any, error) {
	if whole, err := strconv.ParseInt(string(data), 10, 64); err == nil {
		return whole, nil
	}
	return strconv.ParseFloat(string(data), 64)
}

// withTables turns each list of objects into the type that BurntSushi/toml has for [[tables]].
func withTables(value any) any {
	switch value := value.(type) {
	case map[string]any:
		for key, member := range value {
			value[key] = withTables(member)
		}
	case []any:
		var tables []map[string]any
		for at, item := range value {
			value[at] = withTables(item)
			if table, ok := item.(map[string]any); ok {
				tables = append(tables, table)
			}
		}
		if len(tables) > 0 && len(tables) == len(value) {
			return tables
		}
	}
	return value
}
