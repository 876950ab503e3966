// Command structs compares Keeper with BurntSushi/toml, yaml.v3 and mapstructure on random structs and files.
//
//	structs files SEED COUNT    prints the files of each case
//	structs judge SEED COUNT    reads what the compiler made of them, and prints a verdict for each
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"example.com/keeper/internal/decode"
	"github.com/BurntSushi/toml"
	"github.com/go-viper/mapstructure/v2"
	"gopkg.in/yaml.v3"
)

// compiled is what the compiler made of a case.
type compiled struct {
	JSON     string // "" after an error
	Error    string
	Warnings []string // their pointers
}

type verdict struct {
	Outcome string `json:"outcome"`
	Library string `json:"library"`
	Detail  string `json:"detail"`
}

func main() {
	seed, _ := strconv.ParseUint(os.Args[2], 10, 64)
	count, _ := strconv.Atoi(os.Args[3])
	var results []compiled
	if os.Args[1] == "judge" {
		if err := json.NewDecoder(os.Stdin).Decode(&results); err != nil {
			log.Fatal(err)
		}
	}
	var printed []any
	for at := range count {
		one := newCase(rand.New(rand.NewPCG(seed, uint64(at))))
		if results == nil {
			printed = append(printed, one.files())
		} else {
			outcome, detail := one.judge(results[at])
			printed = append(printed, verdict{outcome, one.library, fmt.Sprintf("%s\n%s\n%v", detail, one.text, one.typ)})
		}
	}
	if err := json.NewEncoder(os.Stdout).Encode(printed); err != nil {
		log.Fatal(err)
	}
}

// byLibrary decodes the file as the service did before it moved to Keeper.
func (c *testCase) byLibrary(target any) error {
	switch c.library {
	case "toml":
		return toml.Unmarshal([]byte(c.text), target)
	case "yaml":
		return yaml.Unmarshal([]byte(c.text), target)
	}
	var loose map[string]any
	if err := yaml.Unmarshal([]byte(c.text), &loose); err != nil {
		return err
	}
	hooks := mapstructure.ComposeDecodeHookFunc(mapstructure.StringToTimeDurationHookFunc(), mapstructure.TextUnmarshallerHookFunc())
	decoder, err := mapstructure.NewDecoder(&mapstructure.DecoderConfig{Result: target, DecodeHook: hooks, WeaklyTypedInput: true})
	if err != nil {
		return err
	}
	return decoder.Decode(loose)
}

func (c *testCase) judge(result compiled) (outcome, detail string) {
	want, got := c.defaults(), c.defaults()
	if err := c.byLibrary(want.Interface()); err != nil {
		return "invalid", err.Error()
	}
	if result.JSON == "" {
		return "refused", result.Error
	}
	warnings, err := decode.Into([]byte(result.JSON), got.Interface(), decode.Units{{Path: "/", Unit: time.Nanosecond}}, "") // As the libraries read a number.
	if err != nil && strings.Contains(err.Error(), "viper would") {
		return "changed by viper", err.Error()
	} else if err != nil {
		return "refused", err.Error()
	}
	paths := result.Warnings
	for _, warning := range warnings {
		paths = append(paths, warning.Path)
	}
	outcome = "equal"
	differences(want, got, "", func(field string, want, got reflect.Value) {
		// Only a warning about this very field says why.
		isNamed := func(path string) bool {
			return slices.ContainsFunc(strings.Split(path, "/"), func(step string) bool { return strings.EqualFold(step, c.keys[field]) })
		}
		if !slices.ContainsFunc(paths, isNamed) {
			outcome, detail = "wrong", fmt.Sprintf("%s is %#v, not %#v, from %s", field, got, want, result.JSON)
		} else if outcome == "equal" {
			outcome, detail = "warned", fmt.Sprintf("%s is %#v, not %#v", field, got, want)
		}
	})
	return outcome, detail
}

// differences reports each value that differs, with the name of the nearest field. An empty list or map equals nil.
func differences(want, got reflect.Value, field string, report func(field string, want, got reflect.Value)) {
	switch kind := want.Kind(); {
	case !want.IsValid() || !got.IsValid() || want.Type() != got.Type():
		if want.IsValid() || got.IsValid() {
			report(field, want, got)
		}
	case want.Type() == reflect.TypeFor[time.Time]():
		if !want.Interface().(time.Time).Equal(got.Interface().(time.Time)) {
			report(field, want, got)
		}
	case kind == reflect.Pointer || kind == reflect.Interface:
		differences(want.Elem(), got.Elem(), field, report)
	case kind == reflect.Struct && want.Type().Name() == "":
		for at := range want.NumField() {
			differences(want.Field(at), got.Field(at), want.Type().Field(at).Name, report)
		}
	case kind == reflect.Slice && want.Len() == got.Len():
		for at := range want.Len() {
			differences(want.Index(at), got.Index(at), field, report)
		}
	case kind == reflect.Map && want.Len() == got.Len():
		for key, value := range want.Seq2() {
			differences(value, got.MapIndex(key), field, report)
		}
	case !reflect.DeepEqual(want.Interface(), got.Interface()):
		report(field, want, got)
	}
}
