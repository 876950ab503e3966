package decode

import (
	"encoding/json"
	"fmt"
	"math/big"
	"reflect"
	"regexp"
	"testing"
)

func TestDefaultsAreNeverWritten(t *testing.T) {
	type limits struct{ Min, Max int }
	type config struct {
		Name   string
		Limits *limits
		Zones  map[string]int
		Routes []limits
	}
	fresh := func() *config { return &config{"a", &limits{1, 2}, map[string]int{"x": 1}, []limits{{3, 4}}} }
	shared := fresh()
	got, _, err := Config([]byte(`{"limits":{"max":9},"zones":{"y":2},"routes":[{"min":5}]}`), shared, nil, "")
	if want := (&config{"a", &limits{1, 9}, map[string]int{"x": 1, "y": 2}, []limits{{5, 0}}}); !reflect.DeepEqual(got, want) {
		t.Errorf("%+v, %v", got, err)
	}
	if !reflect.DeepEqual(shared, fresh()) {
		t.Errorf("the defaults became %+v", shared)
	}
}

type common struct{ Port int }

// zoned decodes in place, as such methods do.
type zoned struct {
	Zones  map[string]int
	Limits *Server
	Routes []*Server
	Store  any
	Other  *Server
}

func (z *zoned) UnmarshalJSON(data []byte) error {
	type plain zoned
	return json.Unmarshal(data, (*plain)(z))
}

type labelled struct {
	Name   string            `yaml:"name"`
	Labels map[string]string `yaml:",inline"`
}

func (l *labelled) UnmarshalYAML(unmarshal func(any) error) error {
	type plain labelled
	return unmarshal((*plain)(l))
}

// expectUnwritten decodes over a result of fresh, which must stay as it was.
func expectUnwritten[T any](t *testing.T, fresh func() *T, document, want string) {
	t.Helper()
	shared := fresh()
	value, _, err := Config([]byte(document), shared, nil, "")
	if got, _ := json.Marshal(value); err != nil || string(got) != want {
		t.Errorf("%s\n got %s, %v\nwant %s", document, got, err, want)
	}
	if !reflect.DeepEqual(shared, fresh()) {
		t.Errorf("%s: the defaults became %s", document, fmt.Sprint(*shared))
	}
}

func TestAnUnexportedEmbeddedDefaultIsNeverWritten(t *testing.T) {
	type config struct{ *common }
	expectUnwritten(t, func() *config { return &config{&common{1}} }, `{"port":2}`, `{"Port":2}`)
}

func TestNoUnmarshalMethodWritesToTheDefaults(t *testing.T) {
	type pattern struct{ *regexp.Regexp }
	type config struct {
		Supply *big.Int
		Share  *big.Rat
		Raw    json.RawMessage
		Match  pattern
	}
	expectUnwritten(t, func() *config {
		return &config{big.NewInt(1), big.NewRat(1, 3), json.RawMessage("1"), pattern{regexp.MustCompile("a")}}
	}, `{"supply":2,"share":"2/5","raw":2,"match":"b"}`, `{"Supply":2,"Share":"2/5","Raw":2,"Match":"b"}`)
	expectUnwritten(t, func() *zoned { return &zoned{map[string]int{"a": 1}, &Server{1}, []*Server{{1}}, &Server{1}, nil} },
		`{"zones":{"b":2},"limits":{"port":2},"routes":[{"port":2},{}],"store":{"port":2}}`,
		`{"Zones":{"a":1,"b":2},"Limits":{"Port":2},"Routes":[{"Port":2},{"Port":0}],"Store":{"Port":2},"Other":null}`)
	expectUnwritten(t, func() *labelled { return &labelled{Labels: map[string]string{"a": "1"}} }, `{"b":"2"}`, `{"Name":"","Labels":{"a":"1","b":"2"}}`)
}

func TestADefaultWithoutAKeyIsNotCopied(t *testing.T) {
	defaults := &zoned{Other: &Server{1}}
	if value, _, err := Config([]byte(`{"zones":{}}`), defaults, nil, ""); err != nil || value.Other != defaults.Other {
		t.Error(value, err)
	}
}

func TestTheItemsOfATOMLListTakeTheDefaultsAtTheirIndex(t *testing.T) {
	type port struct{ Batch, Size int }
	type ports struct {
		TOML []port `toml:"toml"`
		YAML []port `yaml:"yaml"`
	}
	defaults := &ports{[]port{{5, 5}}, []port{{5, 5}}}
	for document, want := range map[string]string{
		`{"toml":[{"size":1}],"yaml":[{"size":1}]}`: "{[{5 1}] [{0 1}]} []",
		`{"toml":[{"size":1},{}]}`:                  "{[{0 1} {0 0}] [{5 5}]} []",
	} {
		value, warnings, err := Config([]byte(document), defaults, nil, "")
		if got := fmt.Sprint(*value, warnings); err != nil || got != want || defaults.TOML[0].Size != 5 {
			t.Errorf("%s: expected %s, got %s, %v and the defaults %v", document, want, got, err, defaults)
		}
	}
}

func TestAProgramsOwnMapTypeIsWarnedOfItsNumbers(t *testing.T) {
	type options map[string]any
	_, own, _ := Config[options]([]byte(`{"size":1}`), nil, nil, "")
	_, plain, _ := Config[map[string]any]([]byte(`{"size":1}`), nil, nil, "")
	for _, key := range []string{"0x10", "18446744073709551615"} {
		if _, ofKey, _ := Config[options]([]byte(`{"zones":{"`+key+`":"a"}}`), nil, nil, ""); len(ofKey) != 1 {
			t.Errorf("expected a warning of %s, which YAML reads as a number, got %v", key, ofKey)
		}
	}
	if len(own) != 1 || len(plain) != 0 {
		t.Errorf("expected a warning only for the named type, got %v and %v", own, plain)
	}
}
