// Package hash has the hashes and the order that must be equal in all SDKs. proto/PROTOCOL.md defines them over UTF-16.
package hash

import (
	"cmp"
	"unicode/utf16"
	"unicode/utf8"
)

// Text is FNV-1a over the UTF-16 code units of text.
func Text(text string) uint32 {
	const prime = 0x01000193
	h := uint32(0x811c9dc5)
	for len(text) > 0 {
		r, size := next(text)
		if text = text[size:]; r > 0xffff {
			high, low := utf16.EncodeRune(r)
			h, r = (h^uint32(high))*prime, low
		}
		h = (h ^ uint32(r)) * prime
	}
	return h
}

// next decodes one character as the WHATWG Encoding Standard does.
// A truncated sequence is one U+FFFD there, where Go gives one for each byte.
func next(text string) (r rune, size int) {
	r, size = utf8.DecodeRuneInString(text)
	if r == utf8.RuneError && size == 1 {
		for size < len(text) && !utf8.FullRuneInString(text[:size+1]) {
			size++
		}
	}
	return r, size
}

// Mix spreads the bits of a hash. It is the finalizer of MurmurHash3.
func Mix(h uint32) uint32 {
	h = (h ^ h>>16) * 0x85ebca6b
	h = (h ^ h>>13) * 0xc2b2ae35
	return h ^ h>>16
}

// Slot returns the slot of a key, from 0 to slots-1.
func Slot(key string, slots uint32) int {
	return int(uint64(Mix(Text(key)^0x5bd1e995)) * uint64(slots) >> 32)
}

// Compare orders texts by their UTF-16 code units.
func Compare(a, b string) int {
	for a != "" && b != "" {
		x, sizeA := next(a)
		y, sizeB := next(b)
		if x != y {
			return cmp.Or(cmp.Compare(firstUnit(x), firstUnit(y)), cmp.Compare(x, y))
		}
		a, b = a[sizeA:], b[sizeB:]
	}
	return cmp.Compare(len(a), len(b))
}

func firstUnit(r rune) rune {
	if r > 0xffff {
		r, _ = utf16.EncodeRune(r)
	}
	return r
}
