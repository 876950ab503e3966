package keeper_test

import (
	"context"
	"fmt"
	"strconv"
	"testing"

	"example.com/keeper"
	"example.com/keeper/internal/delta"
	"example.com/keeper/internal/pb"
)

// setBoth pushes texts for the configs x and y as one change set.
func (s *scripted) setBoth(revision uint64, x, y string) {
	push := &pb.Push{StoreEpoch: 1, Revision: revision}
	for name, text := range map[string]string{"x": x, "y": y} {
		value := []byte(strconv.Quote(text))
		push.Changes = append(push.Changes, &pb.ConfigChange{Name: name, Revision: revision, Value: value, Hash: delta.Hash(value)})
	}
	s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Push{Push: push}}
}

func expectGood(t *testing.T, k *keeper.Client, want string) {
	t.Helper()
	if got := fmt.Sprint(k.GoodValues()); got != want {
		t.Fatalf("expected the good values %s, got %s", want, got)
	}
}

func TestAChangeSetIsGoodWhenItsLastCallbackHasCompleted(t *testing.T) {
	t.Parallel()
	s, calls := script(t, &pb.Welcome{}), make(chan string, 10)
	k := s.join()
	s.watchText(k, "x")
	s.watchText(k, "y").OnUpdate(noting(calls))
	s.setBoth(2, "b", "slow")
	expectCall(t, calls, "a>slow")
	s.set("x", 3, "c")
	s.expectAck(3, applied)
	expectGood(t, k, `map[x:"a" y:"a"]`)
	s.set("y", 4, "d")
	s.expectAck(4, applied)
	expectGood(t, k, `map[x:"c" y:"d"]`)
}

func TestAFailedChangeSetIsGoodWithThePushThatMendsIt(t *testing.T) {
	t.Parallel()
	s := script(t, &pb.Welcome{})
	k := s.join()
	s.watchText(k, "x")
	s.watchText(k, "y").OnUpdate(noting(make(chan string, 10)))
	s.setBoth(2, "b", "bad")
	s.expectAck(2, failed)
	expectGood(t, k, `map[x:"a" y:"a"]`)
	s.set("y", 3, "c")
	s.expectAck(3, applied)
	expectGood(t, k, `map[x:"b" y:"c"]`)
}

func TestARemovalDoesNotProveAValueWhoseCallbackRuns(t *testing.T) {
	t.Parallel()
	s, calls := script(t, &pb.Welcome{}), make(chan string, 10)
	k := s.join()
	s.watchText(k, "x").OnUpdate(noting(calls))
	s.set("x", 2, "slow")
	expectCall(t, calls, "a>slow")
	removal := &pb.ConfigChange{Name: "x", Revision: 3, Removed: true}
	s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Push{Push: &pb.Push{StoreEpoch: 1, Revision: 3, Changes: []*pb.ConfigChange{removal}}}}
	s.expectAck(3, applied)
	expectGood(t, k, `map[x:"a"]`)
}

func TestAFirstValueIsNotGoodWhileOnValueRuns(t *testing.T) {
	t.Parallel()
	s, proceed := script(t, &pb.Welcome{}), make(chan struct{})
	k := s.join()
	s.watchText(k, "x")
	s.watchText(k, "y").OnValue(func(context.Context, *string, *string) error { <-proceed; return nil })
	expectGood(t, k, `map[x:"a"]`)
	close(proceed)
	if err := k.Settled(t.Context()); err != nil {
		t.Fatal(err)
	}
	expectGood(t, k, `map[x:"a" y:"a"]`)
}
