package decode

import (
	"encoding/json"
	"math"
	"reflect"
	"regexp"
	"slices"
	"strconv"
)

// value decodes data into v, which is addressable.
func (d *decoder) value(data raw, v reflect.Value, at place) error {
	if at.quoted && data.isString() && pointee(v.Type()) != durationType && asQuoted(data, v) {
		return nil
	}
	if v.Kind() == reflect.Pointer {
		return d.pointee(data, v, at)
	}
	if v.Type() == durationType {
		return d.duration(data, v, at)
	}
	if inner := wrappedDuration(v); inner.IsValid() && data.isNumber() && d.hasUnit() {
		return d.duration(data, inner, at)
	}
	if own := methodsAt(v.Type(), at); own != nil && v.CanInterface() {
		if !d.inPlace {
			d.detach(data, v)
		}
		return d.byMethod(data, v, at, own)
	}
	return d.byKind(data, v, at)
}

func (d *decoder) byKind(data raw, v reflect.Value, at place) error {
	switch kind := v.Kind(); {
	case kind == reflect.Interface:
		return d.anything(data, v, at)
	case data.isNull():
		if kind == reflect.Map || kind == reflect.Slice {
			v.SetZero()
		}
		return nil
	case kind == reflect.Struct && data.isObject():
		return d.object(data, v, at, nil)
	case kind == reflect.Map && data.isObject():
		d.own(v)
		for key, value := range data.members() {
			if err := d.entry(key, value, v, at.element()); err != nil {
				return err
			}
		}
		return nil
	case (kind == reflect.Slice || kind == reflect.Array) && data.isArray():
		return d.list(data, v, at.element())
	}
	return d.scalar(data, v, at)
}

func (d *decoder) pointee(data raw, v reflect.Value, at place) error {
	if v.CanSet() && (data.isNull() || data.isEmptyString() && isNumberOrBool(v.Type().Elem()) && v.IsNil()) {
		if !data.isNull() {
			d.warn(emptyText)
		}
		v.SetZero()
		return nil
	}
	if err := d.allocate(v); err != nil {
		return err
	}
	at.isPointee = true
	return d.value(data, v.Elem(), at)
}

func (d *decoder) entry(key, data raw, into reflect.Value, at place) error {
	name := key.text()
	if err := d.checkViperKey(name, at.style); err != nil && into.Type().Key().Kind() == reflect.String {
		return err
	}
	d.enter(step{key: name})
	defer d.leave()
	k, v := reflect.New(into.Type().Key()).Elem(), reflect.New(into.Type().Elem()).Elem()
	if err := d.mapKey(key, name, k, at); err != nil {
		return err
	}
	if err := d.value(data, v, at); err != nil {
		return err
	}
	into.SetMapIndex(k, v)
	return nil
}

// list replaces a slice or an array. Only below toml tags an item is decoded over the default's item at its index:
// BurntSushi/toml does that if the default has room for all items, and programs keep the defaults of their [[tables]] there.
func (d *decoder) list(data raw, v reflect.Value, at place) error {
	start := len(d.items)
	d.items = slices.AppendSeq(d.items, data.items())
	defer func() { d.items = d.items[:start] }()
	items := d.items[start:]
	inherits := at.isOnly(libTOML) && len(items) <= v.Len()
	if v.Kind() == reflect.Slice {
		fresh := reflect.MakeSlice(v.Type(), len(items), len(items))
		if inherits {
			reflect.Copy(fresh, v)
		}
		v.Set(fresh)
	} else if !inherits || len(items) < v.Len() {
		v.SetZero()
	}
	if len(items) > v.Len() {
		d.warn("the list has more than the %d items of its array, and the rest is dropped", v.Len())
		items = items[:v.Len()]
	}
	for index, item := range items {
		if item.isNull() && at.style.has(libYAML) && !canBeNil(v.Type().Elem()) {
			d.warn("an empty item becomes a zero value, while yaml.v3 drops it: remove it")
		}
		if err := d.below(step{index: index, isIndex: true}, item, v.Index(index), at); err != nil {
			return err
		}
	}
	return nil
}

func canBeNil(t reflect.Type) bool {
	return slices.Contains([]reflect.Kind{reflect.Pointer, reflect.Interface, reflect.Map, reflect.Slice}, t.Kind())
}

// anything decodes into an interface. One that holds a pointer keeps its type, as in encoding/json.
func (d *decoder) anything(data raw, v reflect.Value, at place) error {
	if held := v.Elem(); held.Kind() == reflect.Pointer && !held.IsNil() && !data.isNull() {
		target := reflect.New(held.Type()).Elem()
		target.Set(held)
		defer v.Set(target)
		return d.pointee(data, target, at)
	}
	if data.isNull() || v.NumMethod() > 0 {
		return d.standard(data, v)
	}
	isInOwnType := d.isOwnType || at.style != 0 || slices.ContainsFunc(d.path, func(s step) bool { return s.isField })
	value, err := untyped(data, d.exactNumber)
	if isInOwnType && !at.style.has(libJSON) {
		d.warnOfOtherTypes(value)
	}
	if err != nil {
		return d.misfit("the number does not fit float64")
	}
	v.Set(reflect.ValueOf(value))
	if at.style.has(libMapstructure) {
		return d.checkViperKeysIn(data, at.style)
	}
	return nil
}

var startsWithDate = regexp.MustCompile(`^\d{4}-\d\d?-\d\d?(?:$|[Tt ]\d)`)

// warnOfOtherTypes names the values to which the TOML and YAML libraries give another type in an `any`.
func (d *decoder) warnOfOtherTypes(value any) {
	switch value := value.(type) {
	case map[string]any:
		for key, member := range value {
			if _, err := strconv.ParseInt(key, 0, 64); err == nil || isInt64(key) {
				d.warn("a table in an `any` is a map[string]any, even if its keys are numbers: assert that type, or give the field one")
			}
			d.warnOfOtherTypes(member)
		}
	case []any:
		for _, item := range value {
			d.warnOfOtherTypes(item)
		}
	case float64:
		if value == math.Trunc(value) {
			d.warn("a whole number in an `any` is a float64, as in encoding/json: assert that type, or give the field one")
		}
	case int64:
		d.warn("a large id in an `any` is an int64: assert that type, or give the field one")
	case string:
		if startsWithDate.MatchString(value) {
			d.warn("a date in an `any` is a string, as in encoding/json: parse it, or make the field a time.Time")
		}
	}
}

// untyped builds what encoding/json puts into an `any`, with numbers of the caller's choice.
func untyped(data raw, number func(raw) (any, error)) (value any, err error) {
	switch {
	case data.isObject():
		object := map[string]any{}
		for key, member := range data.members() {
			if object[key.text()], err = untyped(member, number); err != nil {
				return nil, err
			}
		}
		return object, nil
	case data.isArray():
		list := []any{}
		for item := range data.items() {
			if value, err = untyped(item, number); err != nil {
				return nil, err
			}
			list = append(list, value)
		}
		return list, nil
	case data.isString():
		return data.text(), nil
	case data.isBool():
		return data[0] == 't', nil
	case data.isNull():
		return nil, nil
	}
	return number(data)
}

// standard leaves a value to encoding/json.
func (d *decoder) standard(data raw, v reflect.Value) error {
	if !v.CanInterface() {
		return d.misfit("expected object, got %s", data.kind())
	}
	return d.placed(json.Unmarshal(data, v.Addr().Interface()))
}

// asQuoted decodes a field with json:",string", and reports whether encoding/json takes the value.
func asQuoted(data raw, v reflect.Value) bool {
	if !v.CanSet() {
		return false
	}
	holder := reflect.New(reflect.StructOf([]reflect.StructField{{Name: "V", Type: v.Type(), Tag: `json:",string"`}}))
	kind := pointee(v.Type()).Kind()
	if kind > reflect.Float64 && kind != reflect.String || json.Unmarshal(slices.Concat([]byte(`{"V":`), data, []byte("}")), holder.Interface()) != nil {
		return false
	}
	v.Set(holder.Elem().Field(0))
	return true
}
