package decode

import (
	"cmp"
	"encoding/json"
	"math"
	"reflect"
	"strconv"
	"strings"
	"time"
)

var durationType = reflect.TypeFor[time.Duration]()

// tagUnits are the values of keeper:"unit=…", and the durations among those of a schema's unit.
var tagUnits = map[string]time.Duration{
	"ns": time.Nanosecond, "us": time.Microsecond, "ms": time.Millisecond, "s": time.Second, "min": time.Minute, "h": time.Hour,
}

func (d *decoder) duration(data raw, v reflect.Value, at place) error {
	number := string(data)
	switch {
	case data.isNull():
		return nil
	case data.isEmptyString():
		d.warn(emptyText)
		return nil
	case data.isString():
		number = strings.TrimSpace(data.text())
		if parsed, err := time.ParseDuration(number); err == nil {
			v.SetInt(int64(parsed))
			return nil
		}
		if _, err := strconv.ParseFloat(number, 64); err != nil {
			return d.misfit(`expected a duration such as "1m30s", in the units ns, us, ms, s, m and h`)
		}
	case !data.isNumber():
		return d.misfit("expected a duration, got %s", data.kind())
	}
	if size, _ := strconv.ParseFloat(number, 64); size == 0 {
		v.SetInt(0) // Zero needs no unit.
		return nil
	}
	unit, err := d.unitOf(at.unit)
	if err != nil {
		return err
	}
	scaled, ok := inUnit(number, unit)
	if !ok {
		return d.misfit("the number does not fit a time.Duration in units of %v", unit)
	}
	v.SetInt(int64(scaled))
	return nil
}

// wrappedDuration returns the nanoseconds of a program's own duration type, whose methods cannot know a schema's unit.
// That is an int64 with the name Duration, or a struct that only embeds a time.Duration. Otherwise the result is not valid.
func wrappedDuration(v reflect.Value) reflect.Value {
	switch t := v.Type(); {
	case t.Kind() == reflect.Int64 && t.Name() == durationType.Name():
		return v
	case t.Kind() == reflect.Struct && t.NumField() == 1 && t.Field(0).Anonymous && t.Field(0).Type == durationType:
		return v.Field(0)
	}
	return reflect.Value{}
}

func (d *decoder) readUnits() error {
	if d.schema == "" || d.units.Root != nil {
		return nil
	}
	err := json.Unmarshal([]byte(d.schema), &d.units)
	if err != nil {
		d.units = schemaUnits{}
	}
	return err
}

// hasUnit says whether the schema may give the current number a unit.
func (d *decoder) hasUnit() bool {
	return d.readUnits() != nil || len(d.units.at(d.path)) > 0
}

// unitOf returns the unit of the current number: the schema's, or else the one that the program has named.
func (d *decoder) unitOf(named time.Duration) (time.Duration, error) {
	if err := d.readUnits(); err != nil {
		return 0, d.misfit("the unit of the number is unknown, because Go cannot read a pattern of the schema: %v", err)
	}
	switch units := d.units.at(d.path); {
	case len(units) == 0 && named == 0 && d.probe == 0:
		return 0, d.misfit(`the number has no unit: write a duration such as "30s", give it a unit in the schema, or name the unit with WithUnit on the config's handle`)
	case len(units) == 0:
		return cmp.Or(named, time.Nanosecond), nil // A probe only asks which keys fit.
	case len(units) > 1 || tagUnits[units[0]] == 0:
		return 0, d.misfit("the schema gives the number the unit %s: a time.Duration needs one of ms, s, min and h", strings.Join(units, " and "))
	case named != 0 && named != tagUnits[units[0]]:
		return 0, d.misfit("the schema's unit is %s, but the program names %v: correct its tag or WithUnit, or run `keeper types` again", units[0], named)
	default:
		return tagUnits[units[0]], nil
	}
}

// inUnit rounds as the structs of `keeper types` do.
func inUnit(number string, unit time.Duration) (time.Duration, bool) {
	whole, err := strconv.ParseInt(number, 10, 64)
	if most := math.MaxInt64 / int64(unit); err == nil && whole <= most && whole >= -most {
		return time.Duration(whole) * unit, true
	}
	fraction, err := strconv.ParseFloat(number, 64)
	scaled := fraction * float64(unit)
	return time.Duration(math.Round(scaled)), err == nil && math.Abs(scaled) < math.MaxInt64
}
