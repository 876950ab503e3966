package decode

import (
	"bytes"
	"encoding/json"
	"iter"
	"unicode/utf8"
)

// raw is one valid JSON value without space around it.
type raw []byte

func (r raw) isObject() bool { return r[0] == '{' }
func (r raw) isArray() bool  { return r[0] == '[' }
func (r raw) isString() bool { return r[0] == '"' }
func (r raw) isNull() bool   { return r[0] == 'n' }
func (r raw) isBool() bool   { return r[0] == 't' || r[0] == 'f' }
func (r raw) isNumber() bool { return r[0] == '-' || '0' <= r[0] && r[0] <= '9' }

func (r raw) isInteger() bool     { return r.isNumber() && !bytes.ContainsAny(r, ".eE") }
func (r raw) isEmptyString() bool { return string(r) == `""` }

// followsTab reports whether a tab comes before r, which is a part of document.
func (r raw) followsTab(document []byte) bool {
	at := cap(document) - cap(r)
	return at > 0 && at <= len(document) && document[at-1] == '\t'
}

// kind names the JSON type as encoding/json does.
func (r raw) kind() string {
	switch {
	case r.isObject():
		return "object"
	case r.isArray():
		return "array"
	case r.isString():
		return "string"
	case r.isBool():
		return "bool"
	case r.isNull():
		return "null"
	}
	return "number"
}

func (r raw) text() string {
	if inner := r[1 : len(r)-1]; bytes.IndexByte(inner, '\\') < 0 && utf8.Valid(inner) {
		return string(inner)
	}
	var text string
	_ = json.Unmarshal(r, &text) // r is a valid string.
	return text
}

func (r raw) items() iter.Seq[raw] {
	return func(yield func(raw) bool) {
		for item, rest := next(r[1:]); item != nil && yield(item); item, rest = next(rest) {
		}
	}
}

// members yields the keys and values of an object, in the order of the text.
func (r raw) members() iter.Seq2[raw, raw] {
	return func(yield func(raw, raw) bool) {
		for key, rest := next(r[1:]); key != nil; key, rest = next(rest) {
			var value raw
			if value, rest = next(rest); !yield(key, value) {
				return
			}
		}
	}
}

// next cuts the first value from the inside of a valid array or object. At the closing bracket it returns nil.
func next(inside []byte) (value raw, rest []byte) {
	for inside[0] <= ' ' || inside[0] == ',' || inside[0] == ':' {
		inside = inside[1:]
	}
	depth := 0
	for at := 0; ; at++ {
		switch inside[at] {
		case '"':
			for at++; inside[at] != '"'; at++ {
				if inside[at] == '\\' {
					at++
				}
			}
			if depth == 0 {
				return inside[:at+1], inside[at+1:]
			}
		case '{', '[':
			depth++
		case '}', ']':
			if at == 0 {
				return nil, nil
			}
			if depth == 0 {
				return inside[:at], inside[at:]
			}
			if depth--; depth == 0 {
				return inside[:at+1], inside[at+1:]
			}
		case ',', ' ', '\t', '\r', '\n':
			if depth == 0 {
				return inside[:at], inside[at:]
			}
		}
	}
}

// Unquoted returns a copy of valid JSON without the space around it. Of a string it returns the content.
func Unquoted(data []byte) []byte {
	value := raw(bytes.TrimSpace(data))
	if value.isString() {
		return []byte(value.text())
	}
	return bytes.Clone(value)
}
