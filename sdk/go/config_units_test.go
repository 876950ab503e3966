package keeper_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"example.com/keeper"
	"example.com/keeper/internal/delta"
	"example.com/keeper/internal/pb"
	"example.com/keeper/keepertest"
)

type timedRoute struct {
	Timeout time.Duration `json:"timeout"`
	Next    *timedRoute   `json:"next"`
}

type timedRoom struct {
	Idle   time.Duration            `json:"idle"`
	Routes []timedRoute             `json:"routes"`
	Pair   []time.Duration          `json:"pair"`
	Waits  map[string]time.Duration `json:"waits"`
	Tagged time.Duration            `json:"tagged" keeper:"unit=s"`
}

func timedSchema(idle, tagged string) string {
	return fmt.Sprintf(`{"properties": {"idle": %s, "tagged": %s,
		"routes": {"items": {"$ref": "#/definitions/route"}},
		"pair": {"prefixItems": [{"unit": "s"}], "items": {"unit": "min"}},
		"waits": {"properties": {"plain": {}}, "patternProperties": {"_ms$": {"unit": "ms"}}, "additionalProperties": {"unit": "h"}}},
		"definitions": {"route": {"properties": {"timeout": {"anyOf": [{"type": "null"}, {"unit": "ms"}]}, "next": {"$ref": "#/definitions/route"}}}}}`, idle, tagged)
}

func TestADurationHasTheUnitOfItsSchemaOrIsRejected(t *testing.T) {
	t.Parallel()
	const seconds, millis = `{"unit": "s"}`, `{"unit": "ms"}`
	const value = "idle: 30\ntagged: 2\nroutes: [{timeout: 30s, next: {timeout: 2m}}]\npair: [1m, 1h]\nwaits: {a_ms: 5, b: 2}\n"
	keepers := keepertest.Start(t, "")
	apply := func(value, schema string) error {
		return keepers.Apply(map[string]string{"push/room.yaml": value, "push/room.schema.json": schema})
	}
	if err := apply(value, timedSchema(seconds, seconds)); err != nil {
		t.Fatal(err)
	}
	room := must(keeper.Config[timedRoom]("push/room").Watch(t.Context(), keepers.Join("push/room")))
	got := room.Load()
	if got := fmt.Sprint(got.Idle, got.Tagged, got.Routes[0].Timeout, got.Routes[0].Next.Timeout, got.Pair, got.Waits); got != "30s 2s 30s 2m0s [1m0s 1h0m0s] map[a_ms:5ms b:2h0m0s]" {
		t.Errorf("the first value is %s", got)
	}
	if err := apply(value, timedSchema(millis, "{}")); err != nil || room.Load().Idle != 30*time.Millisecond {
		t.Errorf("after a change of the unit alone it is %v: %v", room.Load().Idle, err)
	}
	for reason, files := range map[string][2]string{
		"/idle: the number has no unit":                         {value, timedSchema("{}", "{}")},
		"/idle: the schema gives the number the unit bytes":     {value, timedSchema(`{"unit": "bytes"}`, "{}")},
		"/idle: the schema gives the number the unit ms and s":  {value, timedSchema(`{"anyOf": [`+millis+`,`+seconds+`]}`, "{}")},
		"/tagged: the schema's unit is ms, but the program nam": {value, timedSchema(millis, millis)},
		"Go cannot read a pattern":                              {value, strings.Replace(timedSchema(millis, "{}"), "_ms$", "(?!x)_ms$", 1)},
		"/waits/plain: the number has no unit":                  {"waits: {plain: 1}", timedSchema(millis, "{}")},
	} {
		if err := apply(files[0], files[1]); err == nil || !strings.Contains(err.Error(), reason) || room.Load().Idle != 30*time.Millisecond {
			t.Errorf("expected %q, got %v: %v", reason, room.Load().Idle, err)
		}
	}
}

// Duration reads a number as nanoseconds, as such types usually do.
type Duration struct{ time.Duration }

func (d *Duration) UnmarshalJSON(data []byte) error { return json.Unmarshal(data, &d.Duration) }

func TestADurationTypeOfTheProgramHasTheUnitOfItsSchema(t *testing.T) {
	t.Parallel()
	keepers := keepertest.Start(t, "")
	if err := keepers.Apply(map[string]string{"push/room.yaml": "idle: 30s\ntagged: 5", "push/room.schema.json": timedSchema(`{"unit": "ms"}`, "{}")}); err != nil {
		t.Fatal(err)
	}
	type own struct{ Idle, Tagged Duration }
	got := must(keeper.Config[own]("push/room").Watch(t.Context(), keepers.Join("push/room"))).Load()
	if got.Idle.Duration != 30*time.Second || got.Tagged.Duration != 5 {
		t.Errorf("the value is %v", got)
	}
}

func TestLastGoodValuesKeepTheirUnits(t *testing.T) {
	t.Parallel()
	keepers := keepertest.Start(t, "")
	if err := keepers.Apply(map[string]string{"push/room.yaml": "idle: 30s", "push/room.schema.json": timedSchema(`{"unit": "ms"}`, "{}")}); err != nil {
		t.Fatal(err)
	}
	options := []keeper.Option{keeper.WithoutEnvironment(), keeper.WithEndpoints(keepers.Endpoint()), keeper.WithStateDir(t.TempDir()),
		keeper.WithCluster("push"), keeper.WithRole("room"), keeper.WithInstance("room-1")}
	for range 2 {
		k := must(keeper.Join(t.Context(), options...))
		if idle := must(keeper.Config[timedRoom]("push/room").Watch(t.Context(), k)).Load().Idle; idle != 30*time.Second {
			t.Errorf("idle is %v", idle)
		}
		k.Close()
		keepers.Kill()
	}
}

func TestAValueThatComesAgainWithItsUnitsIsDecodedAnew(t *testing.T) {
	t.Parallel()
	s := script(t, &pb.Welcome{})
	k := s.join()
	go func() { _, _ = keeper.Config[timedRoom]("room").Watch(t.Context(), k) }()
	s.expectTypes("idle")
	value := []byte(`{"tagged":30000}`)
	push := func(units string) pb.AckState {
		change := &pb.ConfigChange{Name: "room", Revision: 1, Value: value, Hash: delta.Hash(value), Units: units}
		s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Push{Push: &pb.Push{StoreEpoch: 1, Revision: 1, Changes: []*pb.ConfigChange{change}}}}
		return s.await(func(f *pb.ClientFrame) bool { return f.GetAcks() != nil }).GetAcks().Acks[0].State
	}
	push("")
	if state := push(`{"root":[1],"nodes":[{"unit":"ms"},{"keys":{"tagged":[0]}}]}`); state != pb.AckState_ACK_STATE_REJECTED {
		t.Errorf("a unit against the tag's is %v", state)
	}
}

func TestValuesOfTheProcessAreFilledInOrTheConfigIsRejected(t *testing.T) {
	t.Setenv("KEEPER_DATA_DIR", "/srv/room")
	keepers := keepertest.Start(t, "")
	if err := keepers.Apply(map[string]string{"push/room.yaml": "dir: ${ref:process#/data}/${ref:process#/instance}"}); err != nil {
		t.Fatal(err)
	}
	asText := func(data []byte) (*string, error) { return new(string(data)), nil }
	room := must(keeper.Config[string]("push/room").WithDecoder(asText).Watch(t.Context(), keepers.Join("push/room")))
	err := keepers.Apply(map[string]string{"push/room.yaml": "dir: ${ref:process#/ports/admin}"})
	if err == nil || !strings.Contains(err.Error(), "KEEPER_PORT_ADMIN") || *room.Load() != `{"dir":"/srv/room/room-1"}` {
		t.Errorf("the value is %s: %v", *room.Load(), err)
	}
}
