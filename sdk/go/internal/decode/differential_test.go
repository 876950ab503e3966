package decode

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/netip"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"
)

// dice makes types and documents for encoding/json. Its few names collide often, in every letter case.
type dice struct{ *rand.Rand }

func pick[T any](d dice, from ...T) T { return from[d.IntN(len(from))] }

func (d dice) key() string {
	return pick(d, "a", "A", "ab", "Ab", "AB", "aB", "k", "K", "\u212a", "-", "é", "É", "x y", "7")
}

func (d dice) typ(depth int) reflect.Type {
	switch choice := d.IntN(12); {
	case depth == 0 || choice > 5:
		return reflect.TypeOf(pick[any](d, 0, int8(0), uint64(0), 0.5, float32(0), "", "", true, []byte{}, time.Second, time.Time{},
			netip.Addr{}, json.Number(""), json.RawMessage{}, []any{}, map[string]any{}, timed{}, textDuration(0)))
	case choice == 0:
		return reflect.PointerTo(d.typ(depth - 1))
	case choice == 1:
		return reflect.SliceOf(d.typ(depth - 1))
	case choice == 2:
		return reflect.ArrayOf(2, d.typ(depth-1))
	case choice == 3:
		return reflect.MapOf(reflect.TypeOf(pick[any](d, "", 0, uint8(0), netip.Addr{})), d.typ(depth-1))
	}
	return d.structure(depth - 1)
}

func (d dice) structure(depth int) reflect.Type {
	var fields []reflect.StructField
	names := []string{"A", "Ab", "AB", "K", "É"}
	for _, at := range d.Perm(len(names))[:1+d.IntN(4)] {
		field := reflect.StructField{Name: names[at], Type: d.typ(depth)}
		if depth > 0 && d.IntN(4) == 0 {
			inner := d.structure(depth - 1)
			field = reflect.StructField{Name: "Embedded" + names[at], Type: pick(d, inner, reflect.PointerTo(inner)), Anonymous: true}
		}
		if d.IntN(2) == 0 {
			field.Tag = reflect.StructTag(fmt.Sprintf("json:%q", pick(d, d.key(), d.key(), "")+pick(d, "", "", ",omitempty", ",string")))
		}
		fields = append(fields, field)
	}
	return reflect.StructOf(fields)
}

// document mostly fits t.
func (d dice) document(t reflect.Type) string {
	scalars := []string{`0`, `7`, `-1`, `1.5`, `1e21`, `true`, `null`, `""`, `"7"`, `"010"`, `"\"q\""`, `"a\u00e9\n\\"`, `[]`, `{}`, `{"a":[1,"]"]}`}
	some := func(opening, closing string, one func() string) string {
		parts := make([]string, d.IntN(4))
		for at := range parts {
			parts[at] = one()
		}
		return opening + strings.Join(parts, pick(d, ",", " ,\n")) + closing
	}
	if d.IntN(10) == 0 {
		return pick(d, scalars...)
	}
	switch reflect.Zero(t).Interface().(type) {
	case time.Time:
		return `"2024-02-29T12:00:00Z"`
	case netip.Addr:
		return `"10.0.0.1"`
	case textDuration:
		return `"5s"`
	case timed:
		return `{"idle":5,"ports":[80]}`
	}
	switch t.Kind() {
	case reflect.Pointer:
		return d.document(t.Elem())
	case reflect.Slice, reflect.Array:
		return some("[", "]", func() string { return d.document(t.Elem()) })
	case reflect.Map:
		return some("{ ", "}", func() string { return pick(d, `"1"`, `"010"`, `"7"`, `"::1"`) + ":" + d.document(t.Elem()) })
	case reflect.Struct:
		used := map[string]bool{}
		return some("{", " }", func() string {
			field := pick(d, reflect.VisibleFields(t)...)
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			key := pick(d, name, name, field.Name, strings.ToLower(field.Name), d.key())
			if used[key] || strings.HasPrefix(strings.ToLower(key), "embedded") {
				key = fmt.Sprint("unknown", len(used))
			}
			used[key] = true
			return fmt.Sprintf("%q: %s", key, d.document(field.Type))
		})
	case reflect.String:
		return pick(d, `"7"`, `"text"`, `"\"q\""`, `"a\u00e9\n\\"`)
	case reflect.Bool:
		return pick(d, `true`, `false`)
	case reflect.Interface:
		return pick(d, scalars...)
	}
	return pick(d, `0`, `7`, `100`, `7`, `"7"`)
}

func TestWhatEncodingJSONDecodesKeepsItsValue(t *testing.T) {
	d := dice{rand.New(rand.NewPCG(5, 7))}
	var compared, filled, ambiguous int
	for range 600 {
		typ := d.structure(3)
		for range 8 {
			document := []byte(d.document(typ))
			want, got := reflect.New(typ), reflect.New(typ)
			warnings, err := Into(document, got.Interface(), Units{{"/", time.Nanosecond}}, "")
			if json.Unmarshal(document, want.Interface()) != nil {
				continue
			}
			if compared++; !want.Elem().IsZero() {
				filled++
			}
			switch {
			case err == nil && reflect.DeepEqual(got.Interface(), want.Interface()):
			case err != nil && strings.Contains(err.Error(), "the key fits the fields") && dropsAKey(document, typ):
				ambiguous++
			case err != nil && namesAnInnerFieldFirst(err):
				ambiguous++ // Versions of encoding/json differ in which of the two wins.
			case err == nil && strings.Contains(fmt.Sprint(warnings), "both set the field") && bytes.Count(document, []byte("[")) > 1:
				ambiguous++ // Of two lists for one field, encoding/json mixes the items.
			default:
				t.Fatalf("%v\n%s\n got %+v, %v\nwant %+v", typ, document, got.Elem(), err, want.Elem())
			}
		}
	}
	if filled < 500 || ambiguous > compared/50 {
		t.Errorf("%d compared, %d of them not zero, %d ambiguous", compared, filled, ambiguous)
	}
}

var twoFields = regexp.MustCompile(`the key fits the fields ([\pL.]+) and ([\pL.]+)`)

func namesAnInnerFieldFirst(err error) bool {
	names := twoFields.FindStringSubmatch(err.Error())
	return names != nil && strings.Count(names[1], ".") > strings.Count(names[2], ".")
}

func dropsAKey(document []byte, t reflect.Type) bool {
	strict := json.NewDecoder(bytes.NewReader(document))
	strict.DisallowUnknownFields()
	return strict.Decode(reflect.New(t).Interface()) != nil
}
