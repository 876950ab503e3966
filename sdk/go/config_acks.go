package keeper

import (
	"cmp"
	"time"

	"google.golang.org/protobuf/proto"

	"example.com/keeper/internal/delta"
	"example.com/keeper/internal/lastgood"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
)

const (
	ackReceived = pb.AckState_ACK_STATE_RECEIVED
	ackApplied  = pb.AckState_ACK_STATE_APPLIED
	ackRejected = pb.AckState_ACK_STATE_REJECTED
	ackFailed   = pb.AckState_ACK_STATE_FAILED
)

// noValue stands for no value in HeldConfig.running_hash.
const noValue = "-"

// ack answers a push. entries are the configs that the ack lists explicitly.
func (c *configs) ack(storeEpoch, revision uint64, state pb.AckState, reason string, entries []*entry) {
	ack := &pb.Ack{StoreEpoch: storeEpoch, Revision: revision, State: state, Reason: reason, AtUnixMs: uint64(time.Now().UnixMilli())}
	ack.Configs = mapped(entries, func(e *entry) *pb.HeldConfig { return e.describe(cmp.Or(e.held, e.stored)) })
	if c.openPushes[revision] {
		ack.State = ackReceived
	}
	fitReasons(ack.Configs)
	c.stream.Send(&pb.ClientFrame{Kind: &pb.ClientFrame_Acks{Acks: &pb.AckBatch{Acks: []*pb.Ack{ack}}}})
}

// fitReasons drops the reasons and shortens the lists of keys that would make a frame too large. A thousand configs can share one long reason.
func fitReasons(configs []*pb.HeldConfig) {
	total := 0
	for _, held := range configs {
		if total += proto.Size(held); total > limits.FrameOut/2 {
			held.Reason = ""
			if len(held.RestartFor) > 0 {
				held.RestartFor = []string{""} // The empty pointer stands for the whole value.
			}
		}
	}
}

// reportValues reports on configs whose pushes have been answered or left open.
func (c *configs) reportValues(entries []*entry) {
	for _, e := range entries {
		if e.isPushed {
			// The keeper could mistake any other state for the answer to another push of this revision.
			c.ack(e.held.StoreEpoch, e.held.Revision, ackReceived, "", []*entry{e})
		} else if c.stream != nil {
			// The keeper would ignore an ack for a last good value from before a restore.
			c.subscribe(e)
		}
	}
}

func (e *entry) report(state pb.AckState, reason string) {
	e.state, e.reason, e.at = state, reason, time.Now()
}

// describe builds the HeldConfig of a config: the version of value, which may be nil, and the last ack state.
func (e *entry) describe(value *lastgood.Value) *pb.HeldConfig {
	held := &pb.HeldConfig{Name: e.name, State: e.state, Reason: e.reason, RestartFor: e.restartFor, AtUnixMs: uint64(max(0, e.at.UnixMilli()))}
	if e.isLacking {
		held.RunningRevision, held.RunningHash = 0, noValue
	}
	if value != nil {
		held.StoreEpoch, held.Revision, held.Hash = value.StoreEpoch, value.Revision, value.Hash
		if value.Units != "" {
			held.UnitsHash = delta.Hash([]byte(value.Units))
		}
	}
	return held
}

// named describes the value that the process has, for a hello or a subscribe. It is nil if there is none to report.
func (c *configs) named(e *entry) *pb.HeldConfig {
	value := e.claimed()
	if value == nil {
		return nil
	}
	// A value from another keeper cluster is not reported. The exception is a deployed process whose value predates
	// a restore from a snapshot.
	if value.ClusterID != c.clusterID && !(c.k.settings.IsDeployed() && value.StoreEpoch < c.storeEpoch) {
		return nil
	}
	return e.describe(value)
}
