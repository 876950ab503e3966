package decode

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/netip"
	"strings"
	"testing"
	"time"
)

// timed decodes as the structs of `keeper types` with durations do.
type timed struct {
	Idle  time.Duration `json:"idle"`
	Ports []uint16      `json:"ports"`
}

func (v *timed) UnmarshalJSON(data []byte) error {
	type plain timed
	shadow := struct {
		*plain
		Idle int64 `json:"idle"`
	}{plain: (*plain)(v)}
	err := json.Unmarshal(data, &shadow)
	v.Idle = time.Duration(shadow.Idle) * time.Millisecond
	return err
}

type room struct {
	Limits struct {
		Max int8 `json:"max"`
	} `json:"limits"`
	Hosts  []string           `json:"hosts"`
	Zones  map[string][]timed `json:"zones"`
	ByID   map[int]bool       `json:"byId"`
	Listen *netip.Addr        `json:"listen"`
	Ratio  float32            `json:"ratio"`
}

func TestPaths(t *testing.T) {
	for document, want := range map[string]string{
		`[]`:                                        "/: expected object, got array",
		`{"limits":`:                                "/: it is not valid JSON",
		`{"limits":{"max":"7"}}`:                    "/limits/max: expected int8, got string",
		`{"extra":1,"limits":{"max":300}}`:          "/limits/max: the number does not fit int8",
		`{"limits":{"max":1.5}}`:                    "/limits/max: the number does not fit int8",
		`{"limits":{"max":{"a":[1]}}}`:              "/limits/max: expected int8, got object",
		`{"ratio":1e300}`:                           "/ratio: the number does not fit float32",
		`{"hosts":["a","b",3,4]}`:                   "/hosts/2: expected string, got number",
		`{"hosts":{"a":1}}`:                         "/hosts: expected array, got object",
		`{"byId":{"1":true,"x":true}}`:              "/byId/x: the number does not fit int",
		`{"zones":{"a/b~":[{},{"idle":"1s"}]}}`:     "/zones/a~1b~0/1/idle: expected int64, got string",
		`{"zones":{"北京":[{"ports":[80,-1]}]}}`:      "/zones/北京/0/ports/1: the number does not fit uint16",
		`{"hosts":[1],"zones":{"a":[{"idle":[]}]}}`: "/hosts/0: expected string, got number",
		`{"listen":"nowhere"}`:                      `/listen: ParseAddr("nowhere"): unable to parse IP`,
	} {
		if _, err := JSON[room]([]byte(document)); err == nil || err.Error() != want {
			t.Errorf("%s: %v, want %s", document, err, want)
		}
	}
}

func TestAProblemNeverQuotesTheValue(t *testing.T) {
	for _, document := range []string{`{"limits":{"max":424242}}`, `{"listen":"424242"}`, `{"ratio":"424242"}`, `{"ratio":x424242}`} {
		if _, err := JSON[room]([]byte(document)); strings.Contains(err.(*Misfit).Problem, "42") {
			t.Errorf("%s: %v", document, err)
		}
	}
}

func TestOneWrongValueAnywhereIsFound(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		zones := map[string][]map[string][]any{}
		var paths []string
		var lists [][]any
		for zone := range 1 + random.IntN(5) {
			for at := range 1 + random.IntN(5) {
				ports := make([]any, 1+random.IntN(9))
				for i := range ports {
					ports[i] = i
				}
				name := fmt.Sprint("z", zone)
				zones[name] = append(zones[name], map[string][]any{"ports": ports})
				paths, lists = append(paths, fmt.Sprintf("/zones/%s/%d/ports/", name, at)), append(lists, ports)
			}
		}
		list := random.IntN(len(lists))
		at := random.IntN(len(lists[list]))
		lists[list][at] = []any{70000, "x", true, []int{1}, map[string]int{"a": 1}}[random.IntN(5)]
		document, _ := json.Marshal(map[string]any{"zones": zones})
		if _, err := JSON[room](document); err == nil || err.(*Misfit).Path != fmt.Sprint(paths[list], at) {
			t.Fatalf("%s: %v, want %s%d", document, err, paths[list], at)
		}
	}
}

type counted struct{}

var decodings int

func (*counted) UnmarshalJSON(data []byte) error {
	decodings++
	return json.Unmarshal(data, new(int))
}

func TestTheSearchGrowsAsTheDocumentDoes(t *testing.T) {
	const items = 20_000
	_, err := JSON[[]counted]([]byte("[" + strings.Repeat("1,", items) + `"x"]`))
	if err == nil || err.(*Misfit).Path != fmt.Sprint("/", items) || decodings > 3*items {
		t.Errorf("%v after %d decodings", err, decodings)
	}
}
