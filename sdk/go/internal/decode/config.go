package decode

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"

	"example.com/keeper/internal/limits"
)

// Warning says that a value was taken, but perhaps not as it was meant. It never quotes the value.
type Warning struct {
	// Path is a JSON Pointer with * for each index and each key of a map.
	Path    string
	Problem string
}

// Config decodes the value of a config over defaults, which may be nil. docs/reference/go-structs.md has the rules.
// schema is the value's ConfigChange.units. Its error is a *Misfit. It runs the unmarshal methods of T, which are user code.
func Config[T any](data []byte, defaults *T, units Units, schema string) (*T, []Warning, error) {
	value := new(T)
	if defaults != nil {
		*value = *defaults
	}
	warnings, err := Into(data, value, units, schema)
	if err != nil {
		return nil, nil, err
	}
	return value, warnings, nil
}

// Into is Config for a type that is known only at run time. target is a pointer.
func Into(data []byte, target any, units Units, schema string) ([]Warning, error) {
	if !json.Valid(data) {
		return nil, &Misfit{Path: "/", Problem: "it is not valid JSON"}
	}
	root := reflect.ValueOf(target).Elem()
	if raw(bytes.TrimSpace(data)).isString() && root.Kind() == reflect.Struct && methodsAt(root.Type(), place{isPointee: true}) == nil {
		return nil, &Misfit{Path: "/", Problem: "expected object, got string: a config of the format text needs WithDecoder"}
	}
	d := decoder{document: data, schema: schema, isOwnType: root.Kind() == reflect.Map && root.Type().PkgPath() != ""}
	err := d.value(bytes.TrimSpace(data), root, place{isPointee: true}.under(units.tree()))
	return d.warnings, err
}

type decoder struct {
	document []byte
	schema   string      // as ConfigChange.units
	units    schemaUnits // parsed from schema at the first bare duration
	path     []step
	// isOwnType is set if the whole value goes into a map type that the program has declared, unlike map[string]any.
	isOwnType bool
	// items and members are stacks: each list or struct that is being decoded has its own at the end. That saves an allocation for each.
	items    []raw
	members  []taken
	warnings []Warning
	warned   map[string]map[string]bool // format → paths
	// inPlace is set within an UnmarshalYAML, which may hand over pointers to its own fields. Otherwise maps and pointees
	// are copied before a write, because defaults may share them with a value that the program is reading.
	inPlace bool
	// probe is the library whose methods a probe, which is a dry run, leaves out. misspelled counts the keys that this library would not take.
	probe      libraries
	misspelled int
}

// step is one level of the path.
type step struct {
	key     string
	index   int
	isIndex bool
	isField bool
}

// place is what a value inherits from the fields around it.
type place struct {
	style     libraries
	unit      time.Duration // of a bare number in a time.Duration; 0 if none was named
	units     *unitTree
	quoted    bool
	isPointee bool
}

// isOnly reports whether the nearest tags are all of the given libraries.
func (p place) isOnly(some libraries) bool { return p.style != 0 && p.style&^some == 0 }

func (p place) under(units *unitTree) place {
	if p.units = units; units != nil && units.unit != 0 {
		p.unit = units.unit
	}
	return p
}

func (p place) element() place {
	return place{style: p.style, unit: p.unit}.under(p.units.child(anyStep))
}

func (p place) field(f *field) place {
	inner := place{style: p.style, unit: p.unit, quoted: f.quoted}
	if f.style != 0 {
		inner.style = f.style
	}
	for _, one := range f.claims {
		if units := p.units.child(one.key); units != nil {
			inner = inner.under(units)
			break
		}
	}
	if unit, ok := tagUnits[f.unit]; ok {
		inner.unit = unit
	}
	return inner
}

// below decodes a member or an item.
func (d *decoder) below(s step, data raw, v reflect.Value, at place) error {
	d.enter(s)
	defer d.leave()
	return d.value(data, v, at)
}

func (d *decoder) enter(s step) { d.path = append(d.path, s) }
func (d *decoder) leave()       { d.path = d.path[:len(d.path)-1] }

// pointer returns the current path, which is "" for the whole value.
func (d *decoder) pointer(isPattern bool) string {
	var path strings.Builder
	for _, s := range d.path {
		switch path.WriteByte('/'); {
		case isPattern && !s.isField:
			path.WriteString(anyStep)
		case s.isIndex:
			path.WriteString(strconv.Itoa(s.index))
		default:
			path.WriteString(pointer.Replace(s.key))
		}
	}
	return path.String()
}

func orRoot(path string) string { return cmp.Or(path, "/") }

func (d *decoder) misfit(format string, args ...any) error {
	return &Misfit{Path: orRoot(d.pointer(false)), Problem: fmt.Sprintf(format, args...)}
}

func (d *decoder) misfitAt(key, format string, args ...any) error {
	d.enter(step{key: key, isField: true})
	defer d.leave()
	return d.misfit(format, args...)
}

// placed turns an error of a type's own method or of encoding/json into a misfit at the current path.
func (d *decoder) placed(err error) error {
	if err == nil {
		return nil
	}
	misfit := misfitOf(err)
	misfit.Path = orRoot(d.pointer(false))
	return misfit
}

// warn records a warning once for each path. Each kind has its own limit, so that a frequent one hides no other.
func (d *decoder) warn(format string, args ...any) {
	paths := d.warned[format]
	if len(paths) >= limits.WarningsOfAKind {
		return
	}
	path := orRoot(d.pointer(true))
	if paths[path] {
		return
	}
	if d.warned == nil {
		d.warned = map[string]map[string]bool{}
	}
	if paths == nil {
		d.warned[format] = map[string]bool{}
	}
	d.warned[format][path] = true
	d.warnings = append(d.warnings, Warning{path, fmt.Sprintf(format, args...)})
}
