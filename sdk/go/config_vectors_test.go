package keeper

import (
	"encoding/json"
	"reflect"
	"slices"
	"testing"

	"example.com/keeper/internal/processvalues"
	"example.com/keeper/internal/startonly"
)

func TestVectorsOfStartOnlyKeys(t *testing.T) {
	file := vectors[struct {
		Cases []struct {
			Name, Before, After string
			Rules, Keys         []string
		}
	}](t, "start-only.json")
	for _, one := range some(t, file.Cases) {
		if got := startonly.Changes([]byte(one.Before), []byte(one.After), one.Rules); !slices.Equal(got, one.Keys) {
			t.Errorf("%s: got %q, want %q", one.Name, got, one.Keys)
		}
	}
}

func TestVectorsOfProcessValues(t *testing.T) {
	file := vectors[struct {
		Instance string
		Env      map[string]string
		Cases    []struct{ Name, Value, Filled string }
	}](t, "process-values.json")
	values := &processvalues.Values{Instance: file.Instance, Env: func(name string) string { return file.Env[name] }}
	for _, one := range some(t, file.Cases) {
		filled, err := values.Fill([]byte(one.Value))
		if (err != nil) != (one.Filled == "") {
			t.Errorf("%s: got the error %v", one.Name, err)
		}
		var got, want any
		if err == nil && (json.Unmarshal(filled, &got) != nil || json.Unmarshal([]byte(one.Filled), &want) != nil || !reflect.DeepEqual(got, want)) {
			t.Errorf("%s: got %s, want %s", one.Name, filled, one.Filled)
		}
	}
}
