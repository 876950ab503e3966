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

type service = func(context.Context, *keeper.Client) error

func TestAnErrorOfMainCountsAgainstANewValue(t *testing.T) {
	expectFallback(t, func(run service, options []keeper.Option) { keeper.Serve(t.Context(), run, options) })
}

func TestADeferredCloseOfAServiceThatIsNotUpCountsAgainstANewValue(t *testing.T) {
	expectFallback(t, func(run service, options []keeper.Option) {
		k := must(keeper.Join(t.Context(), options...))
		defer k.Close()
		_ = run(t.Context(), k)
	})
}

// expectFallback starts a service four times through main, and the last three with a value that makes it fail.
func expectFallback(t *testing.T, main func(service, []keeper.Option)) {
	t.Setenv("KEEPER_RUNS_AS", "service")
	folder := t.TempDir()
	var got []string
	for _, revision := range []uint64{1, 2, 2, 2} {
		s, ended := script(t, &pb.Welcome{}), make(chan bool)
		options := []keeper.Option{
			quiet, keeper.WithEndpoints(s.endpoint), keeper.WithStateDir(folder),
			keeper.WithCluster("push"), keeper.WithRole("room"), keeper.WithInstance("room-1"),
		}
		go func() {
			main(func(ctx context.Context, k *keeper.Client) error {
				value := *must(keeper.Config[string]("x").Watch(ctx, k)).Load()
				if got = append(got, value); value == "bad" {
					return errors.New("no such store")
				}
				return nil
			}, options)
			ended <- true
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
	s.out <- withLastRun(false)
	expectCall(t, calls, ">bad")
	expectCall(t, calls, ">a")
}

func TestAMovedInstanceStartsAsItLastDidAndThenGetsThePublishedValue(t *testing.T) {
	t.Parallel()
	s, starts := script(t, &pb.Welcome{}), make(chan string, 10)
	k := s.join(keeper.WithStateDir(t.TempDir()))
	go func() {
		x := must(keeper.Config[string]("x").Watch(t.Context(), k))
		x.OnUpdate(func(_ context.Context, next, _ *string) error { starts <- *next; return nil })
		_ = k.Run(t.Context(), func(_ context.Context, run *keeper.Run) error {
			if *x.Load() == "bad" {
				return errors.New("no such port")
			}
			run.Ready()
			<-t.Context().Done()
			return nil
		})
	}()
	s.await(isSubscribe)
	s.out <- withLastRun(true)
	s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Assignment{Assignment: &pb.Assignment{}}}
	expectCall(t, starts, "a")
	expectCall(t, starts, "bad")
}

// withLastRun returns a push of "bad", with "a" as the earlier value.
func withLastRun(isLastStart bool) *pb.ServerFrame {
	change := func(revision uint64, text string) *pb.ConfigChange {
		return &pb.ConfigChange{Name: "x", Revision: revision, Value: []byte(text), Hash: delta.Hash([]byte(text))}
	}
	published := change(2, `"bad"`)
	published.LastRun = change(1, `"a"`)
	published.LastRun.IsLastStart = isLastStart
	return &pb.ServerFrame{Kind: &pb.ServerFrame_Push{Push: &pb.Push{StoreEpoch: 1, Revision: 2, Changes: []*pb.ConfigChange{published}}}}
}
