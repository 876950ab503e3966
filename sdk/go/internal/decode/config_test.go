package decode

import (
	"encoding/json"
	"fmt"
	"math/big"
	"net"
	"reflect"
	"strings"
	"testing"
	"time"
)

// outcome is the value as %v prints it or the error, then the warnings.
func outcome[T any](document string, units ...Unit) string {
	value, warnings, err := Config[T]([]byte(document), nil, units, "")
	if err != nil {
		return err.Error()
	}
	text := fmt.Sprint(*value)
	for _, warning := range warnings {
		text += fmt.Sprintf(" ! %s: %s", warning.Path, warning.Problem)
	}
	return text
}

// expect compares outcomes. A wanted text that ends in … is a prefix.
func expect[T any](t *testing.T, cases map[string]string, units ...Unit) {
	t.Helper()
	for document, want := range cases {
		got := outcome[T](document, units...)
		if prefix, isCut := strings.CutSuffix(want, "…"); got != want && !(isCut && strings.HasPrefix(got, prefix)) {
			t.Errorf("%s\n got %s\nwant %s", document, got, want)
		}
	}
}

// tagged builds a struct of ints at run time, because go vet refuses two fields with one json tag.
func tagged(tags ...string) reflect.Value {
	var fields []reflect.StructField
	for at, tag := range tags {
		fields = append(fields, reflect.StructField{Name: string(rune('A' + at)), Type: reflect.TypeFor[int](), Tag: reflect.StructTag(tag)})
	}
	return reflect.New(reflect.StructOf(fields))
}

func TestTagsOfOtherLibraries(t *testing.T) {
	expect[struct {
		MaxConns int `toml:"max_conns"`
		Idle     int `yaml:"idle-time,omitempty"`
		Name     int `mapstructure:"app.name"`
		Skipped  int `toml:"-"`
		Hidden   int `json:"-"`
		Plain    int
	}](t, map[string]string{
		`{"max_conns":1,"idle-time":2,"app.name":3,"skipped":4,"-":4,"hidden":5,"plain":6}`: "{1 2 3 0 0 6}",
		`{"MAX_CONNS":1}`:               "{1 0 0 0 0 0}",
		`{"maxConns":1}`:                "{1 0 0 0 0 0} ! /maxConns: the field MaxConns takes this key as encoding/json would…",
		`{"idle":1,"idle-time":2}`:      `{0 2 0 0 0 0} ! /idle-time: the keys "idle-time" and "idle" both fit the field Idle, and "idle-time" counts…`,
		`{"Max_Conns":1,"max_conns":2}`: "{2 0 0 0 0 0} ! …",
		`{"MAX_CONNS":1,"Max_Conns":2}`: `/Max_Conns: the keys "MAX_CONNS" and "Max_Conns" both fit the field MaxConns: remove one`,
	})
}

func TestTagsThatDisagree(t *testing.T) {
	expect[struct {
		Limit    int `toml:"max_conns" yaml:"limit"`
		Port     int `json:"port" toml:"listen"`
		Password int `json:"-" yaml:"password"`
	}](t, map[string]string{
		`{"max_conns":1}`:           "{1 0 0} ! /max_conns: the tags of the field Limit disagree…",
		`{"listen":2}`:              "{0 2 0} ! /listen: the tags of the field Port disagree…",
		`{"password":3}`:            "{0 0 3} ! /password: the tags of the field Password disagree…",
		`{"limit":1,"max_conns":1}`: "{1 0 0} ! …",
		`{"limit":1,"max_conns":2}`: `/max_conns: the keys "limit" and "max_conns" both fit the field Limit: remove one`,
		`{"listen":1,"port":2}`:     `{0 2 0} ! /port: the keys "port" and "listen" both fit the field Port, and "port" counts…`,
	})
}

func TestAKeyThatFitsTwoFields(t *testing.T) {
	const refused = "/b: the key fits the fields "
	for _, one := range []struct{ first, second, want string }{
		{`toml:"b"`, `toml:"b"`, refused},
		{`toml:"b"`, `yaml:"b"`, refused},
		{`json:"b"`, `json:"b"`, refused},
		{`toml:"b"`, ``, refused},
		{`toml:"b"`, `toml:"a"`, "&{1 0} 0"},
		{`toml:"B"`, `toml:"b"`, "&{0 1} 0"},
		{`json:"b"`, `toml:"b"`, "&{1 0} 1"},
		{`json:"b"`, ``, "&{1 0} 0"},
	} {
		value := tagged(one.first, one.second).Interface()
		warnings, err := Into([]byte(`{"b":1}`), value, nil, "")
		got := fmt.Sprint(value, len(warnings))
		if err != nil {
			got = err.Error()
		}
		if !strings.HasPrefix(got, one.want) {
			t.Errorf("%v: %s", one, got)
		}
		if _, err := Into([]byte(`{"other":1}`), value, nil, ""); err != nil {
			t.Errorf("%v without the key: %v", one, err)
		}
	}
}

func TestAKeyOnWhichVersionsOfGoDiffer(t *testing.T) {
	type Inner struct{ ID int }
	var value struct {
		Inner
		Id int
	}
	if _, err := Into([]byte(`{"id":1}`), &value, nil, ""); err == nil || !strings.Contains(err.Error(), "the key fits the fields") {
		t.Errorf("%+v, %v", value, err)
	}
}

type Server struct {
	Port int `yaml:"http_port"`
}

type Admin struct {
	Port int `yaml:"http_port"`
}

func TestInnerStructs(t *testing.T) {
	expect[struct {
		Server
		Admin
	}](t, map[string]string{
		`{"server":{"http_port":1},"admin":{"http_port":2}}`: "{{1} {2}}",
		`{"server":"text"}`: "{{0} {0}}",
		`{"http_port":1}`:   "/http_port: the key fits the fields Server.Port and Admin.Port…",
	})
	expect[struct {
		Server `toml:"web"`
		Admin  Admin          `mapstructure:",squash"`
		Rest   map[string]int `mapstructure:",remain"`
	}](t, map[string]string{
		`{"web":{"http_port":1},"http_port":2,"x":3}`: "{{1} {2} map[x:3]}",
		`{"x":[]}`:                         "/x: expected int, got array",
		`{"port":2,"web":{"http_port":1}}`: `{{1} {0} map[]} ! /port: the keys "web" and "port" both fit…`,
	})
}

func TestDurations(t *testing.T) {
	type route struct{ Timeout time.Duration }
	type timeouts struct {
		Idle   time.Duration
		Drain  time.Duration `keeper:"unit=min"`
		Routes []route
	}
	expect[timeouts](t, map[string]string{
		`{"idle":"1m30s","drain":1.5}`:                 "{1m30s 1m30s []}",
		`{"idle":0}`:                                   "{0s 0s []}",
		`{"routes":[{"timeout":30000},{"timeout":1}]}`: "/routes/0/timeout: the number has no unit…",
		`{"idle":"30"}`:                                "/idle: the number has no unit…",
		`{"idle":1.5}`:                                 "/idle: the number has no unit…",
		`{"idle":"2d"}`:                                "/idle: expected a duration such as…",
		`{"drain":1e12}`:                               "/drain: the number does not fit a time.Duration in units of 1m0s",
	})
	units := Units{{"/Routes/*/timeout", time.Millisecond}, {"/", time.Second}}
	expect[timeouts](t, map[string]string{`{"idle":"30","drain":1,"routes":[{"timeout":250},{"timeout":"1h"}]}`: "{30s 1m0s [{250ms} {1h0m0s}]}"}, units...)
	if err := Check[timeouts](units); err != nil {
		t.Error(err)
	}
	for _, wrong := range []Unit{{"/idel", time.Second}, {"/routes/timeout", time.Second}, {"/drain", time.Second}, {"/", 0}} {
		if Check[timeouts](Units{wrong}) == nil {
			t.Errorf("%v passes", wrong)
		}
	}
	if Check[struct {
		Idle time.Duration `keeper:"unit=sec"`
	}](nil) == nil {
		t.Error("an unknown unit passes")
	}
}

func TestLargeIDs(t *testing.T) {
	expect[[]float64](t, map[string]string{"[\t9007199254740993]": "[9.007199254740992e+15] ! /*: a float64 rounds this 64-bit integer…"})
	expect[struct {
		IDs  []int64
		ByID map[uint64]int64
		Any  []any `json:"any"`
	}](t, map[string]string{
		`{"ids":[9007199254740993,"-9223372036854775808"],"byId":{"18446744073709551615":"9007199254740993"}}`:                      "{[9007199254740993 -9223372036854775808] map[18446744073709551615:9007199254740993] []}",
		`{"any":[9007199254740993,1152921504606846976,` + "\t" + `1152921504606847000,18446744073709551615,1000000000000000000,7]}`: "{[] map[] [9007199254740993 1152921504606846976 1152921504606847000 18446744073709551615 1e+18 7]}",
		`{"ids":["9223372036854775808"]}`: "/ids/0: the number does not fit int64",
	})
}

func TestTextAndNumbers(t *testing.T) {
	expect[struct {
		N       int16
		On      bool
		Ratio   float64
		Version string `yaml:"version"`
		Name    string `toml:"name"`
	}](t, map[string]string{
		`{"n":" +80","on":"Yes","ratio":"0.5"}`: "{80 true 0.5  }",
		`{"n":"0x1_0","on":"0"}`:                "{16 false 0  }",
		`{"n":"07"}`:                            "{7 false 0  }",
		`{"n":"010"}`:                           "/n: a number with a leading zero may be octal or decimal…",
		`{"n":""}`:                              "{0 false 0  } ! /n: " + emptyText,
		`{"n":"many"}`:                          "/n: expected int16, got string",
		`{"on":1}`:                              "/on: expected bool, got number",
		`{"ratio":"NaN"}`:                       "/ratio: expected float64, got string",
		`{"version":8080}`:                      "{0 false 0 8080 } ! /version: the field takes text…",
		`{"version":2.1}`:                       "/version: expected string, got a number whose written form is lost…",
		`{"name":1}`:                            "/name: expected string, got number",
	})
}

type textDuration time.Duration

func (d *textDuration) UnmarshalText(text []byte) error {
	parsed, err := time.ParseDuration(string(text))
	*d = textDuration(parsed)
	return err
}

// scrape sets its defaults and checks itself, as the structs of Prometheus do.
type scrape struct {
	Every int `json:"everySeconds" yaml:"every"`
	Limit int `yaml:"limit"`
}

func (s *scrape) UnmarshalYAML(unmarshal func(any) error) error {
	s.Limit = 10
	return unmarshal(&struct{ Every, Limit *int }{&s.Every, &s.Limit})
}

type tomlSeconds int

func (s *tomlSeconds) UnmarshalTOML(value any) error {
	*s = tomlSeconds(value.(int64) * 1000)
	return nil
}

type strange int

func (*strange) UnmarshalYAML(int, int) error { return nil }

func TestTypesThatUnmarshalThemselves(t *testing.T) {
	expect[struct {
		Idle    textDuration `toml:"idle"`
		Scrape  scrape       `yaml:"scrape"`
		Wait    tomlSeconds  `toml:"wait"`
		Raw     tomlSeconds  `json:"raw"`
		Strange strange      `yaml:"strange"`
	}](t, map[string]string{
		`{"idle":"1us","scrape":{"every":5},"wait":2,"raw":2}`: "{1000 {5 10} 2000 2 0}",
		`{"scrape":{"every":[]}}`:                              "/scrape/every: expected int, got array",
		`{"scrape":{"everySeconds":5}}`:                        "{0 {5 0} 0 0 0} ! /scrape: the value has keys that only encoding/json takes…",
		`{"idle":30}`:                                          `/idle: time: missing unit in duration "30"`,
		`{"strange":1}`:                                        "/strange: Keeper cannot call the unmarshal method of decode.strange…",
	})
	expect[struct {
		IP  net.IP
		Big *big.Int
	}](t, map[string]string{`{"ip":"10.0.0.1","big":"123456789012345678901"}`: "{10.0.0.1 123456789012345678901}"})
	expect[struct {
		Both strange `json:"both" yaml:"both"`
	}](t, map[string]string{`{"both":2}`: "{2} ! /both: the unmarshal method of decode.strange refuses the value…"})
	expect[room](t, map[string]string{`{"zones":{"a":[{},{"idle":[]}]}}`: "/zones/a/1/idle: expected int64, got array"})
	expect[zone](t, map[string]string{`{"max":1,"next":{}}`: "/next/max: it is missing", `{"max":""}`: "/max: it is missing"})
}

func TestNoMessageQuotesAValue(t *testing.T) {
	type all struct {
		N    int8
		On   bool
		Idle time.Duration
		Text string
		Own  textDuration
	}
	for _, key := range []string{"n", "on", "idle", "text", "own"} {
		for _, value := range []string{`424242`, `4242.42`, `"424242"`, `"042424"`, `"x4242"`, `[424242]`} {
			_, warnings, err := Config[all]([]byte(`{"`+key+`":`+value+`}`), nil, nil, "")
			said := fmt.Sprint(warnings)
			if err != nil {
				said = err.(*Misfit).Problem
			}
			if strings.Contains(said, "42") {
				t.Errorf("%s: %s: %s", key, value, said)
			}
		}
	}
}

func TestUnknownKeysCostTheSameEach(t *testing.T) {
	cost := func(keys int) float64 {
		object := map[string]int{"http_port": 1}
		for at := range keys {
			object[fmt.Sprint("key", at)] = at
		}
		document, _ := json.Marshal(object)
		return testing.AllocsPerRun(1, func() {
			if value, warnings, err := Config[Server](document, nil, nil, ""); err != nil || value.Port != 1 || len(warnings) > 0 {
				t.Fatal(value, warnings, err)
			}
		})
	}
	if few, many := cost(10_000), cost(100_000); many > 11*few {
		t.Errorf("%v allocations for 10,000 keys, %v for 100,000", few, many)
	}
}

func TestTextInBytesIsBase64(t *testing.T) {
	expect[struct {
		Key  []byte `mapstructure:"key"`
		Salt []byte `json:"salt"`
	}](t, map[string]string{
		`{"key":"abcd"}`:  "{[105 183 29] []} ! /key: text in a []byte is read as base64…",
		`{"salt":"abcd"}`: "{[] [105 183 29]}",
	})
}
