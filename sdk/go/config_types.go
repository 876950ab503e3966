package keeper

import (
	"google.golang.org/protobuf/proto"

	"example.com/keeper/internal/decode"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
)

var wireKinds = map[decode.Kind]pb.TypeKind{
	decode.Struct: pb.TypeKind_TYPE_KIND_STRUCT,
	decode.Map:    pb.TypeKind_TYPE_KIND_MAP,
	decode.List:   pb.TypeKind_TYPE_KIND_LIST,
}

func wireType(w *watcher) *pb.ConfigType {
	sent := &pb.ConfigType{}
	for _, node := range w.nodes {
		one := &pb.TypeNode{Kind: wireKinds[node.Kind], Element: uint32(node.Element), Inferred: node.Inferred}
		for _, field := range node.Fields {
			one.Fields = append(one.Fields, &pb.TypeField{Keys: field.Keys, Node: uint32(field.Node), Spare: field.Spare})
		}
		sent.Nodes = append(sent.Nodes, one)
	}
	return sent
}

// types describes the types of the config's watchers, so that the keepers know which keys the process takes.
// It leaves out types that are too large for a frame. The process then counts as taking every key.
func (e *entry) types() *pb.ConfigTypes {
	report := &pb.ConfigTypes{Name: e.name}
	known := map[*decode.Node]bool{} // Watchers of one type share their nodes.
	for _, w := range e.watchers {
		if !known[&w.nodes[0]] {
			known[&w.nodes[0]], report.Types = true, append(report.Types, wireType(w))
		}
	}
	if proto.Size(report) > limits.TypesBytes {
		report.Types = nil
	}
	return report
}

// addTypes puts the types of as many configs into a hello as fit. The others follow after the welcome.
func (c *configs) addTypes(hello *pb.Hello) {
	size := 0
	for _, name := range hello.Subscriptions {
		e := c.entries[name]
		report := e.types()
		size += proto.Size(report)
		if e.typesDue = size > limits.TypesBytes; !e.typesDue {
			hello.Types = append(hello.Types, report)
		}
	}
}

// sendTypes reports the types of a config whose watchers have changed. Without a stream, the next welcome does that.
func (c *configs) sendTypes(e *entry) {
	if e.typesDue = c.stream == nil; e.typesDue {
		return
	}
	c.lastSubscribeID++
	frame := &pb.Subscribe{Id: c.lastSubscribeID, Types: []*pb.ConfigTypes{e.types()}}
	c.stream.Send(&pb.ClientFrame{Kind: &pb.ClientFrame_Subscribe{Subscribe: frame}})
}
