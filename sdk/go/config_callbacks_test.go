package keeper_test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strconv"
	"testing"
	"weak"

	"example.com/keeper"
	"example.com/keeper/internal/delta"
	"example.com/keeper/internal/pb"
)

// set pushes a text as the value of a config.
func (s *scripted) set(name string, revision uint64, text string) {
	value := []byte(strconv.Quote(text))
	change := &pb.ConfigChange{Name: name, Revision: revision, Value: value, Hash: delta.Hash(value)}
	s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Push{Push: &pb.Push{StoreEpoch: 1, Revision: revision, Changes: []*pb.ConfigChange{change}}}}
}

// expectAck checks the next ack that is not an interim one.
func (s *scripted) expectAck(revision uint64, state pb.AckState) {
	s.t.Helper()
	ack := s.await(func(f *pb.ClientFrame) bool {
		return f.GetAcks() != nil && f.GetAcks().Acks[0].State != pb.AckState_ACK_STATE_RECEIVED
	}).GetAcks().Acks[0]
	if ack.Revision != revision || ack.State != state {
		s.t.Fatalf("expected r%d %v, got %v", revision, state, ack)
	}
}

const applied, failed = pb.AckState_ACK_STATE_APPLIED, pb.AckState_ACK_STATE_FAILED

// watchText watches a config whose value is "a" at revision 1.
func (s *scripted) watchText(k *keeper.Client, name string) *keeper.Value[string] {
	s.t.Helper()
	watched := make(chan *keeper.Value[string])
	go func() { watched <- must(keeper.Config[string](name).Watch(s.t.Context(), k)) }()
	s.await(func(f *pb.ClientFrame) bool { return len(f.GetSubscribe().GetNames()) > 0 })
	s.set(name, 1, "a")
	s.expectAck(1, applied)
	return receive(s.t, watched)
}

// noting returns a callback that notes its calls. It fails on "bad", and waits for its cancellation on "slow".
func noting(calls chan<- string) func(context.Context, *string, *string) error {
	return func(ctx context.Context, next, previous *string) error {
		if previous == nil {
			previous = new(string)
		}
		calls <- *previous + ">" + *next
		switch *next {
		case "bad":
			return errors.New("no redis")
		case "slow":
			<-ctx.Done()
		}
		return ctx.Err()
	}
}

func expectCall(t *testing.T, calls <-chan string, want string) {
	t.Helper()
	if got := receive(t, calls); got != want {
		t.Fatalf("expected the call %s, got %s", want, got)
	}
}

func TestPreviousIsTheLastValueWhoseCallCompleted(t *testing.T) {
	t.Parallel()
	s, calls := script(t, &pb.Welcome{}), make(chan string, 10)
	s.watchText(s.join(), "room").OnUpdate(noting(calls))
	s.set("room", 2, "slow")
	expectCall(t, calls, "a>slow")
	s.set("room", 3, "a")
	expectCall(t, calls, "a>a")
	s.expectAck(3, applied)
	// The same value under a later revision is not applied either.
	for _, revision := range []uint64{4, 5} {
		s.set("room", revision, "bad")
		expectCall(t, calls, "a>bad")
		s.expectAck(revision, failed)
	}
	s.set("room", 6, "b")
	expectCall(t, calls, "a>b")
	s.expectAck(6, applied)
	s.set("room", 7, "c")
	expectCall(t, calls, "b>c")
}

func TestOnValueHasNoPreviousUntilACallCompletes(t *testing.T) {
	t.Parallel()
	s, calls := script(t, &pb.Welcome{}), make(chan string, 10)
	room := s.watchText(s.join(), "room")
	s.set("room", 2, "slow")
	s.expectAck(2, applied)
	room.OnValue(noting(calls))
	expectCall(t, calls, ">slow")
	s.set("room", 3, "b")
	expectCall(t, calls, ">b")
}

func TestOnChangeNamesAgainTheConfigThatItFailedOn(t *testing.T) {
	t.Parallel()
	s, calls := script(t, &pb.Welcome{}), make(chan string, 10)
	k := s.join()
	room, common := s.watchText(k, "room"), s.watchText(k, "common")
	k.OnChange(func(_ context.Context, values keeper.Snapshot, changed []string) error {
		calls <- fmt.Sprint(changed)
		if *common.In(values) == "a" {
			return errors.New("no redis")
		}
		return nil
	}, room, common)
	s.set("room", 2, "b")
	expectCall(t, calls, "[room]")
	s.expectAck(2, failed)
	s.set("common", 3, "b")
	expectCall(t, calls, "[room common]")
	s.expectAck(3, applied)
	s.set("common", 4, "c")
	expectCall(t, calls, "[common]")
}

func TestACallThatACloseGivesUpIsNotApplied(t *testing.T) {
	t.Parallel()
	s, calls := script(t, &pb.Welcome{}), make(chan string, 10)
	k := s.join()
	kept := s.watchText(k, "room")
	closed := must(keeper.Config[string]("room").Watch(t.Context(), k))
	closed.OnUpdate(noting(calls))
	s.set("room", 2, "slow")
	expectCall(t, calls, "a>slow")
	closed.Close()
	s.expectAck(2, failed)
	kept.Close()
}

func TestACallbackMayRemoveItselfBeforeItWorks(t *testing.T) {
	t.Parallel()
	s, removal := script(t, &pb.Welcome{}), make(chan func(), 1)
	removal <- s.watchText(s.join(), "room").OnUpdate(func(ctx context.Context, _, _ *string) error {
		(<-removal)()
		return ctx.Err()
	})
	for _, revision := range []uint64{2, 3} {
		s.set("room", revision, fmt.Sprint(revision))
		s.expectAck(revision, applied)
	}
}

// expectCollected waits until the garbage collector has freed all the values.
func expectCollected[T any](t *testing.T, what string, values []weak.Pointer[T]) {
	t.Helper()
	eventually(t, what+" are freed", func() bool {
		runtime.GC()
		for _, value := range values {
			if value.Value() != nil {
				return false
			}
		}
		return true
	})
}

func TestAClosedConfigReleasesItsCallbacksAndValues(t *testing.T) {
	t.Parallel()
	s, calls := script(t, &pb.Welcome{}), make(chan string, 1)
	k := s.join()
	stays := s.watchText(k, "stays")
	var values []weak.Pointer[string]
	for n := range 50 {
		name := fmt.Sprint("room-", n)
		room := s.watchText(k, name)
		room.OnUpdate(noting(calls))
		stays.OnUpdate(noting(calls)) // It must not keep the values of the other config.
		values = append(values, weak.Make(room.Load()))
		s.set(name, 2, "slow")
		expectCall(t, calls, "a>slow")
		values = append(values, weak.Make(room.Load()))
		room.Close()
	}
	expectCollected(t, "the values", values)
	must(0, k.Settled(t.Context()))
}

func TestAWatchThatIsRejectedAgainKeepsOnlyItsLastValue(t *testing.T) {
	t.Parallel()
	s := script(t, &pb.Welcome{})
	k := s.join()
	for range 3 {
		ended := make(chan error, 1)
		go func() { _, err := keeper.Config[int]("room").Watch(t.Context(), k); ended <- err }()
		s.await(func(f *pb.ClientFrame) bool { return len(f.GetSubscribe().GetNames()) > 0 })
		s.set("room", 1, "no number")
		if err := receive(t, ended); !errors.Is(err, keeper.ErrRejected) {
			t.Fatal(err)
		}
	}
	if kept := k.WithheldSets(); kept != 1 {
		t.Errorf("%d rejected sets are kept", kept)
	}
}
