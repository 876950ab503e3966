package decode

import (
	"reflect"
	"strings"
	"testing"
	"time"
)

func TestATagThatIsNotFollowedRejectsOnlyWhereItChangesAValue(t *testing.T) {
	t.Setenv("UNREAD_SET", "7")
	t.Setenv("UNREAD_DB_HOST", "a")
	type inner struct{ Port int }
	number, flag, text := reflect.TypeFor[int](), reflect.TypeFor[bool](), reflect.TypeFor[string]()
	for _, one := range []struct {
		tag                string
		typ                reflect.Type
		accepted, rejected string // documents, separated by spaces
	}{
		{`json:"a,default=true"`, flag, `{"a":false} {"a":true}`, `{} {"a":null} {"a":""}`},
		{`json:",options=[x,y],default=hunter2"`, text, `{"a":""}`, `{}`},
		{`json:"a,default=false"`, flag, `{}`, ``},
		{`default:"0s"`, durationType, `{}`, ``},
		{`default:"0"`, text, `{"a":"x"}`, `{}`},
		{`default:"false"`, reflect.PointerTo(flag), `{"a":false}`, `{}`},
		{`default:"[]"`, reflect.SliceOf(text), `{}`, ``},
		{`yaml:"a" env-default:"80"`, number, `{"a":1}`, `{}`},
		{`envDefault:"80"`, number, `{"a":1}`, `{}`},
		{`conf:"default:80"`, number, `{"a":1}`, `{}`},
		{`env:"UNREAD_SET"`, number, `{"a":7}`, `{} {"a":1}`},
		{`json:"a,env=UNREAD_SET"`, number, `{"a":7}`, `{"a":1}`},
		{`env:"UNREAD_UNSET,required"`, number, `{} {"a":1}`, `{"UNREAD_UNSET":1}`},
		{`envPrefix:"UNREAD_DB_"`, reflect.TypeFor[inner](), ``, `{}`},
		{`ini:"max_conns"`, number, `{} {"a":1}`, `{"max_conns":1} {"a":2,"max_conns":1}`},
		{`koanf:"redis.pool"`, number, `{"other":1}`, `{"redis":{"pool":1}}`},
		{`json:"a" db:"id"`, number, `{"a":1,"id":2}`, ``},
		{`json:",inline"`, reflect.TypeFor[inner](), `{"other":1}`, `{"port":1}`},
		{`koanf:",squash"`, reflect.TypeFor[inner](), `{}`, `{"port":1}`},
		{`yaml:",inline"`, reflect.TypeFor[inner](), `{"port":1,"other":1}`, ``},
		{`json:",inherit"`, number, `{"a":1}`, `{}`},
		{`json:"a,format:hex"`, reflect.TypeFor[[]byte](), `{}`, `{"a":"abcd"}`},
		{`json:"default,optional,range=[0:9],omitempy" validate:"min=1" jsonschema:"default=8,format=uri"`, number, `{} {"default":1}`, ``},
	} {
		typ := reflect.StructOf([]reflect.StructField{{Name: "A", Type: one.typ, Tag: reflect.StructTag(one.tag)}})
		for document := range strings.FieldsSeq(one.accepted) {
			if _, err := Into([]byte(document), reflect.New(typ).Interface(), nil, ""); err != nil {
				t.Errorf("%s with %s: %v", one.tag, document, err)
			}
		}
		for document := range strings.FieldsSeq(one.rejected) {
			_, err := Into([]byte(document), reflect.New(typ).Interface(), nil, "")
			if err == nil || !strings.Contains(err.Error(), "WithDecoder") || strings.Contains(err.Error(), "hunter2") {
				t.Errorf("%s with %s: expected a rejection that names WithDecoder, got %v", one.tag, document, err)
			}
		}
	}
}

type readsItsTags struct {
	Port int `default:"80"`
}

func (*readsItsTags) UnmarshalJSON([]byte) error { return nil }

func TestADefaultCountsInEachStructThatTheProgramGets(t *testing.T) {
	type pool struct {
		Size int `default:"8"`
	}
	type service struct {
		Pool    pool
		Spare   *pool
		Pools   []pool
		Own     readsItsTags
		At      time.Time
		Skipped int `json:"-" default:"1"`
	}
	expect[service](t, map[string]string{
		`{}`: "/Pool/Size: the built-in decoder cannot follow the tag default on the field Size, and its key is missing: " + useOwnLoader,
		`{"pool":{"size":1},"pools":[{"size":1},{}]}`: "/pools/1/Size: …",
		`{"pool":{"size":1},"own":{}}`:                "{{1} <nil> [] {0}…",
	})
	if _, _, err := Config([]byte(`{}`), &service{Pool: pool{8}}, nil, ""); err != nil {
		t.Errorf("with defaults of the program: %v", err)
	}
}

func TestKeysThatViperWouldChangeAreRejected(t *testing.T) {
	type redis struct{ Pool int }
	const capitals, dot = ": below a mapstructure tag, a map has a key with capitals…", ": below a mapstructure tag, a key has a dot…"
	expect[struct {
		Quota map[string]int `mapstructure:"quota"`
		Extra any            `mapstructure:"extra"`
		Redis redis          `mapstructure:"redis"`
	}](t, map[string]string{
		`{"Quota":{"ios":1},"extra":[{"a.b":"x"}],"redis":{"Pool":1},"log.level":1}`: "{map[ios:1] [map[a.b:x]] {1}}",
		`{"quota":{"iOS":1}}`:               "/quota" + capitals,
		`{"quota":{"example.com":1}}`:       "/quota" + dot,
		`{"extra":{"list":[{"Name":1}]}}`:   "/extra/0" + capitals,
		`{"redis.pool":32}`:                 "/" + dot,
		`{"redis":{"pool":1,"pool.max":2}}`: "/redis" + dot,
	})
	expect[struct {
		Quota map[string]int `yaml:"quota"`
	}](t, map[string]string{`{"quota":{"iOS":1,"a.b":2}}`: "{map[a.b:2 iOS:1]}"})
}

func TestAKeyThatOnlyANameMapperWouldGiveToAFieldIsRejected(t *testing.T) {
	expect[struct{ MaxIdle int }](t, map[string]string{
		`{"max_idle":3}`: "/max_idle: the field MaxIdle does not take this key: give it a tag, or " + useOwnLoader,
		`{"other":3}`:    "{0}",
	})
}

func TestTextInAStructNamesTheWayOut(t *testing.T) {
	expect[struct{ Port int }](t, map[string]string{`"port = 80"`: "/: expected object, got string: a config of the format text needs WithDecoder"})
}
