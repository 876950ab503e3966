package decode

import (
	"encoding/json"
	"errors"
	"math"
	"reflect"
	"regexp"
	"strconv"
	"strings"
)

const emptyText = "the text is empty, so the field keeps its default: give a value, or remove the key"

var numberType = reflect.TypeFor[json.Number]()

func isNumberOrBool(t reflect.Type) bool {
	return t.Kind() >= reflect.Bool && t.Kind() <= reflect.Float64 && methodsAt(t, place{}) == nil
}

// scalar decodes strings, numbers and booleans. encoding/json gets the rare types, and words the error for a wrong one.
func (d *decoder) scalar(data raw, v reflect.Value, at place) error {
	kind := v.Kind()
	isText := kind == reflect.String && v.Type() != numberType
	switch {
	case isText && data.isString():
		v.SetString(data.text())
	case isText && (data.isNumber() || data.isBool()) && !at.isOnly(libJSON|libTOML):
		text, err := d.asText(data)
		v.SetString(text)
		return err
	case kind == reflect.Bool && data.isBool():
		v.SetBool(data[0] == 't')
	case kind < reflect.Bool || kind > reflect.Float64:
		// encoding/json takes text for no other slice. mapstructure gives it the bytes of the text.
		if kind == reflect.Slice && data.isString() && !data.isEmptyString() && at.isOnly(^libJSON) {
			d.warn("text in a []byte is read as base64, as in encoding/json: encode it, or make the field a string")
		}
		return d.standard(data, v)
	case data.isEmptyString():
		d.warn(emptyText)
	case data.isString():
		return d.fromText(data.text(), v)
	case kind != reflect.Bool && data.isNumber():
		if v.CanFloat() && data.followsTab(d.document) {
			d.warn("a %s rounds this 64-bit integer: make the field an int64", kind)
		}
		if setNumber(v, string(data), 10) != nil {
			return d.misfit("the number does not fit %s", kind)
		}
	default:
		return d.misfit("expected %s, got %s", kind, data.kind())
	}
	return nil
}

// asText gives a number or a boolean to something that wants text. yaml.v3 gives the text of the file, which is gone here:
// a published 2.1 may have been 2.10.
func (d *decoder) asText(data raw) (string, error) {
	if data.isNumber() && !data.isInteger() {
		return "", d.misfit("expected string, got a number whose written form is lost: quote it in the file")
	}
	d.warn("the field takes text, and gets this %s in its plain form, so 1.0 is \"1\" and True is \"true\": quote it in the file", data.kind())
	return string(data), nil
}

var booleans = map[string]bool{
	"true": true, "t": true, "yes": true, "y": true, "on": true, "1": true,
	"false": false, "f": false, "no": false, "n": false, "off": false, "0": false,
}

// octalLike matches integers that are one number in base 8 and another, or none, in base 10.
var octalLike = regexp.MustCompile(`^[-+]?0[0_]*(?:[89]|[1-7][\d_])[\d_]*$`)

// fromText reads a number or a boolean from text, which is all that INI and its kin have, and how JSON keeps a large id.
func (d *decoder) fromText(text string, v reflect.Value) error {
	text = strings.TrimSpace(text)
	if v.Kind() == reflect.Bool {
		value, ok := booleans[strings.ToLower(text)]
		if !ok {
			return d.misfit("expected bool, got string")
		}
		v.SetBool(value)
		return nil
	}
	if !v.CanFloat() && octalLike.MatchString(text) {
		return d.misfit("a number with a leading zero may be octal or decimal: remove the zero, or write 0o for octal")
	}
	switch err := setNumber(v, strings.TrimPrefix(text, "+"), 0); {
	case errors.Is(err, strconv.ErrRange):
		return d.misfit("the number does not fit %s", v.Kind())
	case err != nil:
		return d.misfit("expected %s, got string", v.Kind())
	}
	return nil
}

func setNumber(v reflect.Value, text string, base int) error {
	switch bits := v.Type().Bits(); {
	case v.CanInt():
		number, err := strconv.ParseInt(text, base, bits)
		v.SetInt(number)
		return err
	case v.CanUint():
		number, err := strconv.ParseUint(text, base, bits)
		v.SetUint(number)
		return err
	default:
		number, err := strconv.ParseFloat(text, bits)
		if err == nil && (math.IsNaN(number) || math.IsInf(number, 0)) {
			return strconv.ErrSyntax
		}
		v.SetFloat(number)
		return err
	}
}

func (d *decoder) mapKey(key raw, name string, v reflect.Value, at place) error {
	own := methodsAt(v.Type(), place{})
	switch {
	case own != nil && (own.text || own.yaml.IsValid() && !at.isOnly(libJSON)):
		return d.byMethod(key, v, place{style: at.style &^ libTOML}, own) // No library calls UnmarshalTOML for a key.
	case v.Kind() == reflect.String:
		v.SetString(name)
	case v.Kind() == reflect.Interface && v.NumMethod() == 0:
		v.Set(reflect.ValueOf(name))
	case v.Type() == durationType && name != "":
		// The schema's unit is that of the key's value.
		return (&decoder{path: d.path}).duration(key, v, place{unit: at.unit})
	case (v.CanInt() || v.CanUint()) && setNumber(v, name, 10) == nil:
	case v.Kind() < reflect.Bool || v.Kind() > reflect.Float64:
		return d.misfit("a map with keys of type %s cannot be decoded", v.Type())
	case v.Kind() == reflect.Bool:
		return d.fromText(name, v)
	case d.fromText(name, v) != nil:
		return d.misfit("the number does not fit %s", v.Kind())
	}
	return nil
}

// exactNumber returns a float64, as encoding/json does, or an int64 or a uint64 for an id that a float64 would change.
func (d *decoder) exactNumber(data raw) (any, error) {
	const exactUpTo = 1 << 53
	text := string(data)
	number, err := strconv.ParseFloat(text, 64)
	if math.Abs(number) < exactUpTo || err != nil || !data.isInteger() {
		return number, err
	}
	// A float such as 1e18 is published in plain digits, too. The keepers write a tab before an exact integer.
	if !data.followsTab(d.document) && strconv.FormatFloat(number, 'f', -1, 64) == text {
		return number, nil
	}
	if id, err := strconv.ParseInt(text, 10, 64); err == nil {
		return id, nil
	}
	if id, err := strconv.ParseUint(text, 10, 64); err == nil {
		return id, nil
	}
	return number, nil
}
