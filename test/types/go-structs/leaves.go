package main

import (
	"errors"
	"fmt"
	"net/netip"
	"reflect"
	"time"

	"gopkg.in/yaml.v3"
)

// leaf is a type with ways to write its values. The rare ones are those on which parsers are known to differ.
type leaf struct {
	zero        any
	only        string // the one library that can read it
	usual, rare []string
	rareInYAML  []string
}

var leaves = []leaf{
	{zero: 0, usual: []string{"0", "7", "-12", "65536"}, rare: []string{"0x1F", "0o17", "+5", "1_000", "0b11"}, rareInYAML: []string{"0755", "1e3", "2.0", "~", ""}},
	{zero: uint8(0), usual: []string{"0", "255"}},
	{zero: int64(0), usual: []string{"1", "9007199254740991", "9007199254740993", "-9223372036854775808"}},
	{zero: uint64(0), usual: []string{"1", "9223372036854775807"}, rareInYAML: []string{"0xFFFFFFFFFF", "1_000", "+1", "18446744073709551615"}},
	{zero: 0.0, usual: []string{"0.5", "1.0", "3", "-2.5e-3", "1e21", "0.1"}, rare: []string{"1_0.5"}, rareInYAML: []string{".5", ".inf", "5."}},
	{zero: float32(0), usual: []string{"0.1", "16777217.0"}},
	{zero: false, usual: []string{"true", "false"}, rareInYAML: []string{"yes", "Off", "True", "y", "~"}},
	{
		zero: "", usual: []string{`"text"`, `''`, `'a\b'`, `"北京 \u00e9\n"`, `"007"`, `"true"`, `"<a&b>"`, `"${HOME}"`},
		rareInYAML: []string{"plain", "8080", "1.0", "2.10", "0x10", "True", "no", "2024-02-29", "1:30", "~", "007", "1e3"},
	},
	{zero: time.Duration(0), usual: []string{`"1m30s"`, `"250ms"`, `"-1.5h"`, `"0"`}, rare: []string{"30"}, rareInYAML: []string{"5s"}},
	{zero: time.Time{}, only: "toml", usual: []string{"2024-02-29T12:00:00Z", "2024-02-29 12:00:00.123456789+08:00"}, rare: []string{"2024-02-29", "2024-02-29T12:00:00"}},
	{zero: time.Time{}, only: "yaml", usual: []string{"2024-02-29T12:00:00Z", "2024-02-29T12:00:00.5+08:00"}, rare: []string{"2024-02-29", "2024-02-29 12:00:00"}},
	{zero: netip.Addr{}, usual: []string{`"10.0.0.1"`, `"::1"`}},
	{zero: textDuration(0), usual: []string{`"5s"`}, rare: []string{"0"}},
	{zero: seconds(0), only: "toml", usual: []string{"30", `"1m"`}},
	{zero: seconds(0), only: "yaml", usual: []string{"30", "1m"}},
	{zero: endpoint{}, only: "yaml", usual: []string{"db", "{host: db}", "{host: db, ports: {80: true}}"}},
	{zero: retry{}, only: "yaml", usual: []string{"{}", "{max_tries: 5, wait: 2s}"}},
	{zero: []any{}, usual: []string{`["a", true, 0.5]`, "[]"}, rare: []string{"[1]"}},
}

func (l leaf) typ() reflect.Type { return reflect.TypeOf(l.zero) }

type textDuration time.Duration

func (d *textDuration) UnmarshalText(text []byte) error {
	parsed, err := time.ParseDuration(string(text))
	*d = textDuration(parsed)
	return err
}

// seconds reads a number of seconds or a duration. encoding/json would take the number for nanoseconds.
type seconds time.Duration

func (s *seconds) UnmarshalTOML(value any) error {
	if number, ok := value.(int64); ok {
		value = fmt.Sprint(number, "s")
	}
	text, ok := value.(string)
	if !ok {
		return errors.New("no duration")
	}
	return (*textDuration)(s).UnmarshalText([]byte(text))
}

func (s *seconds) UnmarshalYAML(node *yaml.Node) error {
	if node.ShortTag() == "!!int" {
		return s.UnmarshalTOML(node.Value + "s")
	}
	return s.UnmarshalTOML(node.Value)
}

// endpoint has a short form and a long one.
type endpoint struct {
	Host  string
	Ports map[int]bool
}

func (e *endpoint) UnmarshalYAML(node *yaml.Node) error {
	if node.Kind == yaml.ScalarNode {
		return node.Decode(&e.Host)
	}
	type plain endpoint
	return node.Decode((*plain)(e))
}

// retry has the signature of yaml.v2, and its own defaults.
type retry struct {
	Tries int           `yaml:"max_tries"`
	Wait  time.Duration `yaml:"wait"`
}

func (r *retry) UnmarshalYAML(unmarshal func(any) error) error {
	type plain retry
	*r = retry{3, time.Second}
	return unmarshal((*plain)(r))
}
