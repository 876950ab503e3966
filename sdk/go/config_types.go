package keeper

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
)

// types describes the types of the config's watchers, so that the keepers know which keys the process takes.
// It leaves out types that are too large for a frame. The process then counts as taking every key.
func (e *entry) types() *pb.ConfigTypes {
	report := &pb.ConfigTypes{Name: e.name}
	for _, w := range e.watchers {
		// Watchers of one type share its description.
		if !slices.Contains(report.Types, w.keys) {
			report.Types = append(report.Types, w.keys)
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
