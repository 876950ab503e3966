package keeper_test

import (
	"context"
	"errors"
	"slices"
	"testing"

	"example.com/keeper"
	"example.com/keeper/internal/delta"
	"example.com/keeper/internal/pb"
)

func isSubscribe(f *pb.ClientFrame) bool { return len(f.GetSubscribe().GetNames()) > 0 }

func TestAnErrorOfMainCountsAgainstANewValue(t *testing.T) {
	t.Setenv("KEEPER_RUNS_AS", "service")
	folder := t.TempDir()
	var got []string
	for _, revision := range []uint64{1, 2, 2, 2} {
		s, ended := script(t, &pb.Welcome{}), make(chan int)
		options := []keeper.Option{
			quiet, keeper.WithEndpoints(s.endpoint), keeper.WithStateDir(folder),
			keeper.WithCluster("push"), keeper.WithRole("room"), keeper.WithInstance("room-1"),
		}
		go func() {
			ended <- keeper.Serve(t.Context(), func(ctx context.Context, k *keeper.Client) error {
				value := *must(keeper.Config[string]("x").Watch(ctx, k)).Load()
				if got = append(got, value); value == "bad" {
					return errors.New("no such store")
				}
				return nil
			}, options)
		}()
		s.await(isSubscribe)
		s.set("x", revision, map[uint64]string{1: "good", 2: "bad"}[revision])
		receive(t, ended)
	}
	if want := []string{"good", "bad", "bad", "good"}; !slices.Equal(got, want) {
		t.Fatalf("expected the starts %q, got %q", want, got)
	}
}

func TestAFirstStartFallsBackOnTheValueThatItsRoleLastRan(t *testing.T) {
	t.Parallel()
	s, calls := script(t, &pb.Welcome{}), make(chan string, 10)
	k := s.join()
	go func() { must(keeper.Config[string]("x").Watch(t.Context(), k)).OnValue(noting(calls)) }()
	s.await(isSubscribe)
	change := func(revision uint64, text string) *pb.ConfigChange {
		return &pb.ConfigChange{Name: "x", Revision: revision, Value: []byte(text), Hash: delta.Hash([]byte(text))}
	}
	refused := change(2, `"bad"`)
	refused.LastRun = change(1, `"a"`)
	s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Push{Push: &pb.Push{StoreEpoch: 1, Revision: 2, Changes: []*pb.ConfigChange{refused}}}}
	expectCall(t, calls, ">bad")
	expectCall(t, calls, ">a")
}
