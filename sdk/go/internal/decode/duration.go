package decode

import (
	"math"
	"reflect"
	"strconv"
	"strings"
	"time"
)

var durationType = reflect.TypeFor[time.Duration]()

// tagUnits are the values of keeper:"unit=…".
var tagUnits = map[string]time.Duration{
	"ns": time.Nanosecond, "us": time.Microsecond, "ms": time.Millisecond, "s": time.Second, "min": time.Minute, "h": time.Hour,
}

const nameTheUnit = `write a duration such as "30s", or name the unit with WithUnit on the config's handle`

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
	if at.unit != 0 {
		scaled, ok := inUnit(number, at.unit)
		if !ok {
			return d.misfit("the number does not fit a time.Duration in units of %v", at.unit)
		}
		v.SetInt(int64(scaled))
		return nil
	}
	nanoseconds, err := strconv.ParseInt(number, 10, 64)
	if err != nil || data.isString() && !at.quoted {
		return d.misfit("the number has no unit: " + nameTheUnit)
	}
	if nanoseconds != 0 {
		d.warn("a bare number in a time.Duration counts as nanoseconds: " + nameTheUnit)
	}
	v.SetInt(nanoseconds)
	return nil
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
