package decode

import (
	"encoding/json"
	"regexp"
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
		Match  anchored `yaml:"match"`
		Client client   `yaml:",inline"`
		Other  *client  `yaml:"other"`
	}
	const want = "~{match:_ Client?:~{retries:_ follow:_} other:~{retries:_ follow:_} retries:_ follow:_}"
	if got := drawn(Describe[probe](nil), 0, map[int]bool{}); got != want {
		t.Errorf("\n got %s\nwant %s", got, want)
	}
}
