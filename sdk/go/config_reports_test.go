package keeper_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"example.com/keeper"
	"example.com/keeper/internal/delta"
	"example.com/keeper/internal/pb"
)

type bucketsOnly struct {
	Buckets int `toml:"buckets"`
}

type limitOnly struct {
	Limit int `yaml:"limit"`
}

// pushRoom pushes a value whose key buckets is start-only, and returns the keys that its ack needs a restart for.
func (s *scripted) pushRoom(revision uint64, value string) (keys []string) {
	s.t.Helper()
	change := &pb.ConfigChange{Name: "room", Revision: revision, Value: []byte(value), Hash: delta.Hash([]byte(value)), StartOnly: []string{"/buckets"}}
	s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Push{Push: &pb.Push{StoreEpoch: 1, Revision: revision, Changes: []*pb.ConfigChange{change}}}}
	for _, held := range s.await(func(f *pb.ClientFrame) bool { return f.GetAcks() != nil }).GetAcks().Acks[0].Configs {
		keys = append(keys, held.RestartFor...)
	}
	return keys
}

// expectTypes checks the first key of each type in the next report.
func (s *scripted) expectTypes(want ...string) {
	s.t.Helper()
	var got []string
	for _, one := range s.await(func(f *pb.ClientFrame) bool { return len(f.GetSubscribe().GetTypes()) > 0 }).GetSubscribe().Types[0].Types {
		got = append(got, one.Nodes[0].Fields[0].Keys[0])
	}
	if !slices.Equal(got, want) {
		s.t.Fatalf("expected the types %q, got %q", want, got)
	}
}

func TestTypesFollowTheWatchersAndAcksNameChangedStartOnlyKeys(t *testing.T) {
	t.Parallel()
	s := script(t, &pb.Welcome{})
	k := s.join()
	go func() { _, _ = keeper.Config[bucketsOnly]("room").Watch(t.Context(), k) }()
	s.expectTypes("buckets")
	for at, step := range []struct {
		value string
		keys  []string
	}{
		{`{"buckets":1,"limit":1}`, nil},
		{`{"buckets":1,"limit":2}`, nil},
		{`{"buckets":2,"limit":2}`, []string{"/buckets"}},
		{`{"buckets":2,"limit":3}`, []string{"/buckets"}},
		{`{"buckets":1,"limit":3}`, nil},
	} {
		if got := s.pushRoom(uint64(at+1), step.value); !slices.Equal(got, step.keys) {
			t.Fatalf("%s: expected a restart for %q, got %q", step.value, step.keys, got)
		}
	}
	second := must(keeper.Config[limitOnly]("room").Watch(t.Context(), k))
	s.expectTypes("buckets", "limit")
	second.Close()
	s.expectTypes("buckets")
}

func TestAKeyThatDifferedAtARunNeedsARestartAlsoWhenItIsBack(t *testing.T) {
	t.Parallel()
	s := script(t, &pb.Welcome{})
	k := s.join()
	go func() { _, _ = keeper.Config[bucketsOnly]("room").Watch(t.Context(), k) }()
	s.expectTypes("buckets")
	s.pushRoom(1, `{"buckets":1}`)
	s.pushRoom(2, `{"buckets":2}`)
	s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Assignment{Assignment: &pb.Assignment{}}}
	if err := k.Run(t.Context(), func(context.Context, *keeper.Run) error { return nil }); err != nil {
		t.Fatal(err)
	}
	if got := s.pushRoom(3, `{"buckets":1}`); !slices.Equal(got, []string{"/buckets"}) {
		t.Fatalf("expected a restart for /buckets, got %q", got)
	}
}

func TestAFailedRunNamesTheFirstFailureToo(t *testing.T) {
	t.Parallel()
	s := script(t, &pb.Welcome{})
	k := s.join()
	s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Assignment{Assignment: &pb.Assignment{}}}
	next := "bad level"
	go func() {
		_ = k.Run(t.Context(), func(context.Context, *keeper.Run) (err error) {
			err, next = errors.New(next), "lock is taken"
			return err
		})
	}()
	got := s.await(func(f *pb.ClientFrame) bool { return strings.HasPrefix(f.GetLife().GetReason(), "lock") }).GetLife().Reason
	if want := "lock is taken (the first try: bad level)"; got != want {
		t.Fatalf("expected %q, got %q", want, got)
	}
}
