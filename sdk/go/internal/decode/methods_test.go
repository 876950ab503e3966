package decode

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"
)

// anchored gets an UnmarshalText from its embedded pointer, which panics while that is nil.
type anchored struct{ *regexp.Regexp }

func (a *anchored) UnmarshalYAML(unmarshal func(any) error) (err error) {
	var text string
	if err = unmarshal(&text); err == nil {
		a.Regexp, err = regexp.Compile("^" + text + "$")
	}
	return err
}

// client has a method for each library, and only that of YAML sets a default.
type client struct {
	Retries int  `json:"retries" yaml:"retries"`
	Follow  bool `json:"follow" yaml:"follow"`
}

func (c *client) UnmarshalYAML(unmarshal func(any) error) error {
	type plain client
	c.Retries = 3
	return unmarshal((*plain)(c))
}

func (c *client) UnmarshalJSON(data []byte) error {
	type plain client
	return json.Unmarshal(data, (*plain)(c))
}

func TestTheLibraryOfTheTagsChoosesTheMethod(t *testing.T) {
	expect[struct {
		Match  anchored `yaml:"match"`
		Client client   `yaml:"client"`
	}](t, map[string]string{
		`{"match":"a+","client":{"follow":"yes"}}`: "{^a+$ {3 true}}",
		`{"match":"("}`: "/match: error parsing regexp…",
	})
	expect[struct {
		Client client `json:"client" yaml:"client"`
	}](t, map[string]string{`{"client":{"follow":true}}`: "{{0 true}}"})
}

func TestAMethodThatPanicsIsNamedWithItsPath(t *testing.T) {
	expect[struct {
		Match []anchored `json:"match"`
	}](t, map[string]string{`{"match":["a"]}`: "/match/0: an unmarshal method of decode.anchored panics: …"})
}

func TestAStructThatUnmarshalsItselfIsDescribedByItsTaggedFields(t *testing.T) {
	type probe struct {
		Match anchored `yaml:"match"`
		Pool  Pool     `yaml:",inline"`
		Other *client  `yaml:"other"`
	}
	const want = "~{match:_ Pool?:~{size:_} other:~{retries:_ follow:_} size:_}"
	if got := drawn(describe[probe](), 0, map[uint32]bool{}); got != want {
		t.Errorf("\n got %s\nwant %s", got, want)
	}
}

// hosts is a list in JSON, and one text in YAML.
type hosts []string

func (h *hosts) UnmarshalYAML(unmarshal func(any) error) error {
	var text string
	err := unmarshal(&text)
	*h = strings.Split(text, ",")
	return err
}

type upper string

func (u *upper) UnmarshalYAML(unmarshal func(any) error) error {
	err := unmarshal((*string)(u))
	*u = upper(strings.ToUpper(string(*u)))
	return err
}

// upstream has no tags, because its method has a struct of its own for the keys.
type upstream struct {
	MaxConns int
	Host     string
}

func (u *upstream) UnmarshalYAML(unmarshal func(any) error) error {
	var keys struct {
		MaxConns int    `yaml:"maxConns"`
		Address  string `yaml:"address"`
	}
	err := unmarshal(&keys)
	*u = upstream{keys.MaxConns, keys.Address}
	return err
}

func TestAFieldWithOnlyAJSONTagKeepsWhatEncodingJSONGaveIt(t *testing.T) {
	expect[struct {
		Hosts    hosts         `json:"hosts"`
		Levels   map[upper]int `json:"levels"`
		Pool     Pool          `json:"pool"`
		Upstream upstream      `json:"upstream"`
	}](t, map[string]string{
		`{"hosts":["a","b"]}`:          "{[a b] map[] {0} {0 }}",
		`{"hosts":"a,b"}`:              "{[a b] map[] {0} {0 }}",
		`{"levels":{"a":1}}`:           "{[] map[a:1] {0} {0 }}",
		`{"pool":{}}`:                  "{[] map[] {0} {0 }}",
		`{"upstream":{"host":"a"}}`:    "{[] map[] {0} {0 a}}",
		`{"upstream":{"address":"a"}}`: "{[] map[] {0} {0 }} ! /upstream: the value has keys that no field of decode.upstream takes…",
	})
}

func TestAFieldWithAYAMLTagGetsItsMethod(t *testing.T) {
	expect[struct {
		Levels   map[upper]int    `yaml:"levels"`
		Routes   map[anchored]int `yaml:"routes"`
		Upstream upstream         `yaml:"upstream"`
	}](t, map[string]string{
		`{"levels":{"a":1}}`:                        "{map[A:1] map[] {0 }}",
		`{"routes":{"a":1}}`:                        "{map[] map[^a$:1] {0 }}",
		`{"upstream":{"maxConns":1,"address":"a"}}`: "{map[] map[] {1 a}}",
	})
}
