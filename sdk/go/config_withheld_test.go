package keeper_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"

	"example.com/keeper"
	"example.com/keeper/internal/pb"
)

// awaitReport waits for an ack that names a config with this revision and state.
func (s *scripted) awaitReport(name string, revision uint64, state pb.AckState) {
	s.t.Helper()
	s.await(func(f *pb.ClientFrame) bool {
		for _, ack := range f.GetAcks().GetAcks() {
			for _, held := range ack.Configs {
				if held.Name == name && held.Revision == revision && held.State == state {
					return true
				}
			}
		}
		return false
	})
}

func TestARefusedSetIsOfferedUntilItsValidatorAcceptsIt(t *testing.T) {
	t.Parallel()
	s := script(t, &pb.Welcome{})
	k := s.join()
	x, y := s.watchText(k, "x"), s.watchText(k, "y")
	var offers atomic.Int32
	must(keeper.Config[string]("y").Watch(t.Context(), k, func(text *string) error {
		if *text == "b" && offers.Add(1) < 3 {
			return errors.New("the database is down")
		}
		return nil
	}))
	s.setBoth(2, "b", "b")
	s.expectAck(2, pb.AckState_ACK_STATE_REJECTED)
	s.awaitReport("y", 2, applied)
	if got := *x.Load() + *y.Load(); got != "bb" || offers.Load() != 3 || k.WithheldSets() != 0 {
		t.Fatalf("it has %q after %d offers, and withholds %d sets", got, offers.Load(), k.WithheldSets())
	}
}

func TestAFirstCallIsRepeatedUntilItCompletes(t *testing.T) {
	t.Parallel()
	s, calls := script(t, &pb.Welcome{}), 0
	k := s.join()
	s.watchText(k, "x").OnValue(func(context.Context, *string, *string) error {
		if calls++; calls < 3 {
			return errors.New("the database is down")
		}
		return nil
	})
	s.expectAck(1, failed)
	s.awaitReport("x", 1, applied)
	expectGood(t, k, `map[x:"a"]`)
}
