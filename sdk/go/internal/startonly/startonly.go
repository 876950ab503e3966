// Package startonly finds the changed keys that a program reads only at its start. proto/PROTOCOL.md has the rules.
package startonly

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"example.com/keeper/internal/limits"
)

type rule struct {
	isException bool
	steps       []string // escaped as in a JSON Pointer
}

// Changes returns the start-only keys whose values differ, as JSON Pointers. Both values are canonical JSON.
func Changes(before, after []byte, rules []string) []string {
	open := make([]rule, len(rules))
	for at, text := range rules {
		open[at] = rule{strings.HasPrefix(text, "!"), strings.Split(text, "/")[1:]}
	}
	// The space after a value with secrets is their salt.
	return compare(nil, bytes.TrimSpace(before), bytes.TrimSpace(after), "", 0, open)
}

var escape = strings.NewReplacer("~", "~0", "/", "~1")

// compare appends to found. open has the rules that cover pointer, or something below it. depth counts the pointer's steps.
func compare(found []string, a, b json.RawMessage, pointer string, depth int, open []rule) []string {
	if len(found) == limits.RestartKeys || bytes.Equal(a, b) || !slices.ContainsFunc(open, func(r rule) bool { return !r.isException }) {
		return found
	}
	left, right := members(a), members(b)
	keys := slices.AppendSeq(slices.Collect(maps.Keys(left)), maps.Keys(right))
	slices.Sort(keys)
	for _, key := range slices.Compact(keys) {
		step := escape.Replace(key)
		below := slices.DeleteFunc(slices.Clone(open), func(r rule) bool {
			return depth < len(r.steps) && r.steps[depth] != "*" && r.steps[depth] != step
		})
		found = compare(found, left[key], right[key], pointer+"/"+step, depth+1, below)
	}
	covering := slices.IndexFunc(open, func(r rule) bool { return len(r.steps) <= depth })
	if len(keys) == 0 && covering >= 0 && !open[covering].isException {
		return append(found, pointer)
	}
	return found
}

// members returns the members of an object or the items of an array by their keys. Any other value has none.
func members(value json.RawMessage) (all map[string]json.RawMessage) {
	var items []json.RawMessage
	if bytes.HasPrefix(value, []byte("[")) && json.Unmarshal(value, &items) == nil {
		all = make(map[string]json.RawMessage, len(items))
		for at, item := range items {
			all[strconv.Itoa(at)] = item
		}
	} else if bytes.HasPrefix(value, []byte("{")) {
		_ = json.Unmarshal(value, &all) // The value has been decoded before.
	}
	return all
}
