package decode

import (
	"strings"
	"testing"
	"time"
)

// doubtsOf joins the doubts about T and a document.
func doubtsOf[T any](t *testing.T, document string) string {
	t.Helper()
	_, warnings, err := Config[T]([]byte(document), nil, nil)
	if err != nil {
		t.Fatalf("%s: %v", document, err)
	}
	var doubts []string
	for _, one := range append(Doubts[T](), warnings...) {
		if one.IsDoubt {
			doubts = append(doubts, one.Path+": "+one.Problem)
		}
	}
	return strings.Join(doubts, "\n")
}

func expectDoubts[T any](t *testing.T, document string, want ...string) {
	t.Helper()
	if got := doubtsOf[T](t, document); got != strings.Join(want, "\n") {
		t.Errorf("%s\n got %s\nwant %s", document, got, strings.Join(want, "\n     "))
	}
}

type ownTags struct {
	Port int `default:"80"`
}

func (*ownTags) UnmarshalJSON([]byte) error { return nil }

type envBase struct {
	Home string `env:"HOME"`
}

type tree struct {
	Children []*tree `koanf:"children"`
}

func TestEachUnknownTagIsNamedOnceWithoutItsValue(t *testing.T) {
	expectDoubts[struct {
		envBase
		Password string `yaml:"password" default:"hunter2"`
		Port     int    `default:"80"`
		Trees    map[string]tree
	}](t, `{}`,
		"/Home: the tag env is not read, as on the field envBase.Home",
		"/password: the tag default is not read, as on the field Password",
		"/Trees/*/Children: the tag koanf is not read, as on the field Children")
}

func TestUnknownOptions(t *testing.T) {
	// go vet and staticcheck refuse these tags in source code.
	for tag, want := range map[string]string{
		`json:",default=10000"`:                   "the option default of a json tag",
		`json:"mode,options=[dev,test],optional"`: "the option options of a json tag; the option optional of a json tag",
		`json:",range=(0:100],env=A"`:             "the option range of a json tag; the option env of a json tag",
		`mapstructure:"a,deep"`:                   "the option deep of a mapstructure tag",
		`keeper:"requried"`:                       "the option requried of a keeper tag",
		`json:",inline"`:                          "the option inline of a json tag",
		`max_conns`:                               `a tag that lacks the form name:"value"`,
		`json:"-,"`:                               "",
		`json:"a,omitempty,string" yaml:"a,flow" toml:"a,omitzero" keeper:"required,unit=ms"`: "",
	} {
		if got := strings.Join(unknownParts(tagged(tag).Elem().Type().Field(0)), "; "); got != want {
			t.Errorf("%s: got %q, want %q", tag, got, want)
		}
	}
}

func TestTagsThatDoNotConcernTheDecoderRaiseNoDoubt(t *testing.T) {
	expectDoubts[struct {
		Own     ownTags
		At      time.Time
		Skipped int `json:"-" db:"id"`
	}](t, `{"own":{"other":1}}`)
}

func TestKeysThatViperWouldChange(t *testing.T) {
	type redis struct{ Pool int }
	type service struct {
		Quota map[string]int `mapstructure:"quota"`
		Extra any            `mapstructure:"extra"`
		Redis redis          `mapstructure:"redis"`
		Rest  map[string]any `mapstructure:",remain"`
	}
	const capitals, dot = ": a map keeps the capitals of its keys, which viper turns to lower case", ": a key with a dot stays one key, which viper splits into levels"
	expectDoubts[service](t, `{"Quota":{"ios":1},"extra":[{"a.b":1}],"redis":{"Pool":1}}`)
	expectDoubts[service](t, `{"quota":{"iOS":1,"Web":2}}`, "/quota"+capitals)
	expectDoubts[service](t, `{"quota":{"example.com":1}}`, "/quota"+dot)
	expectDoubts[service](t, `{"extra":{"list":[{"Name":1}]}}`, "/extra/*"+capitals)
	expectDoubts[service](t, `{"redis.pool":32,"Other":1}`, "/"+dot, "/"+capitals)
	expectDoubts[service](t, `{"redis":{"pool":1,"pool.max":2}}`, "/redis"+dot)
	expectDoubts[struct {
		Quota map[string]int `yaml:"quota"`
	}](t, `{"quota":{"iOS":1,"a.b":2}}`)
}

func TestAStructThatTakesNoKey(t *testing.T) {
	type service struct {
		Redis struct{ MaxIdle int }
		Set   map[string]struct{}
	}
	const none = ": no key here fits a field, so the struct keeps its defaults"
	expectDoubts[service](t, `{}`)
	expectDoubts[service](t, `{"redis":{},"set":{"a":{"b":1}},"other":1}`)
	expectDoubts[service](t, `{"users":{"most":5000}}`, "/"+none)
	expectDoubts[service](t, `{"redis":{"max_idle":3}}`, "/redis"+none)
}

func TestTextInAStructNamesTheWayOut(t *testing.T) {
	expect[struct{ Port int }](t, map[string]string{`"port = 80"`: "/: expected object, got string: a config of the format text needs WithDecoder"})
}
