package decode

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"example.com/keeper/internal/pb"
)

// drawn writes a table of nodes as one expression. ^ stands for a node that contains itself, and ~ marks an inferred one.
func drawn(d *description, at uint32, open map[uint32]bool) string {
	if open[at] {
		return "^"
	}
	open[at] = true
	defer delete(open, at)
	var parts []string
	for _, field := range d.Nodes[at].Fields {
		parts = append(parts, strings.Join(field.Keys, "|")+map[bool]string{true: "?"}[field.Spare]+":"+drawn(d, field.Node, open))
	}
	switch node := d.Nodes[at]; node.Kind {
	case pb.TypeKind_TYPE_KIND_WHOLE:
		if d.isBareDuration(at) {
			return "ns"
		}
		return "_"
	case pb.TypeKind_TYPE_KIND_LIST:
		return "[" + drawn(d, node.Element, open) + "]"
	case pb.TypeKind_TYPE_KIND_MAP:
		parts = append(parts, "*:"+drawn(d, node.Element, open))
	}
	return map[bool]string{true: "~"}[d.Nodes[at].Inferred] + "{" + strings.Join(parts, " ") + "}"
}

type keeperSeconds time.Duration

// released has the methods that the released `keeper types` writes.
type released struct {
	Idle  time.Duration `json:"idle" keeper:"required"`
	Inner Server        `json:"inner"`
}

func (v released) MarshalJSON() ([]byte, error) { return nil, nil }

func (v *released) UnmarshalJSON(data []byte) error {
	type plain released
	return json.Unmarshal(data, &struct {
		*plain
		Idle keeperSeconds `json:"idle"`
	}{plain: (*plain)(v)})
}

func TestDescribe(t *testing.T) {
	type tree struct {
		Server
		MaxConns int            `toml:"max_conns"`
		Skipped  int            `yaml:"-"`
		Idle     *time.Duration `json:"idle"`
		Children []tree         `json:"children"`
		Raw      json.RawMessage
		ByHand   timed
		Released released
		Rest     map[string]time.Duration `json:"-" yaml:",inline"`
	}
	const want = "{Server?:{http_port|Port:_} http_port|Port:_ max_conns|MaxConns:_ idle:ns children:[^] Raw:_ ByHand:~{idle:_ ports:[_]} " +
		"Released:{idle:_ inner:{http_port|Port:_}} *:ns}"
	if got := drawn(describe[tree](), 0, map[uint32]bool{}); got != want {
		t.Errorf("\n got %s\nwant %s", got, want)
	}
	if first, second := Describe[tree](), Describe[tree](); first != second {
		t.Error("the description is not cached")
	}
	expect[released](t, map[string]string{`{"idle":1.5,"inner":{"port":"80"}}`: "{1.5s {80}} ! …", `{}`: "/idle: it is missing"})
}
