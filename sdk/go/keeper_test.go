package keeper_test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"example.com/keeper"
	"example.com/keeper/keepertest"
)

type room struct {
	Limits struct {
		Max int8 `json:"max"`
	} `json:"limits"`
}

var (
	roomConfig   = keeper.Config[room]("push/room")
	commonConfig = keeper.Config[room]("push/common")
)

func apply(keepers *keepertest.Keeper, roomMax, commonMax int) error {
	return keepers.Apply(map[string]string{
		"push/room.yaml": fmt.Sprintf("limits: {max: %d}", roomMax), "push/common.yaml": fmt.Sprintf("limits: {max: %d}", commonMax),
	})
}

func serve(_ context.Context, run *keeper.Run) error {
	<-run.Ready()
	return nil
}

// It is not parallel, because it counts goroutines and allocations.
func TestAServiceLeavesNoGoroutine(t *testing.T) {
	keepers, ctx := keepertest.Start(t, ""), t.Context()
	must(0, keepers.Apply(map[string]string{"push/room.yaml": "limits: {max: 1}", "_keeper/roles/push/room.yaml": "slots: 1"}))
	before := runtime.NumGoroutine()
	k := keepers.Join("push/room", quiet, keeper.WithStateDir(t.TempDir()))
	config, peers := must(roomConfig.Watch(ctx, k)), must(k.Discover(ctx, "push/room"))
	own := must(roomConfig.WithDecoder(func([]byte) (*room, error) { return new(room), nil }).Watch(ctx, k))
	if count := testing.AllocsPerRun(1000, func() { _, _, _ = config.Load(), config.In(k.Snapshot()), own.Load() }); count != 0 {
		t.Errorf("Load makes %v allocations", count)
	}
	k.ReportLoad(func() float64 { return 0.5 })
	double := keeper.Command[int, int]("double")
	must(double.Handle(k, func(_ context.Context, n int) (int, error) { return 2 * n, nil }))
	must(k.Strategy("all", func(all []keeper.Instance, _ keeper.Question) ([]keeper.Instance, error) { return all, nil }))
	must(k.Strategy("panics", func([]keeper.Instance, keeper.Question) ([]keeper.Instance, error) { panic("boom") }))
	must(k.KV().WatchFrom(ctx, keeper.Prefix("job/"), 0))
	ran, locked, inLock := make(chan error, 1), make(chan error, 1), make(chan bool)
	go func() { ran <- k.Run(ctx, serve) }()
	go func() {
		locked <- k.WithLock(ctx, "job", func(ctx context.Context, _ keeper.Hold) error { close(inLock); <-ctx.Done(); return nil })
	}()
	receive(t, inLock)

	var holder keeper.Instance
	eventually(t, "the process is picked with its load", func() bool { holder, _ = peers.Pick("user"); return holder.Load == 0.5 })
	slot, _ := k.Slot()
	if err := slot.Check(must(keeper.ParseToken(holder.Slot.String()))); err != nil || slot.Of != 1 {
		t.Errorf("%+v: %v", slot, err)
	}
	if answers := must(double.Send(ctx, k, keeper.Role("push/room"), 21)); len(answers) != 1 || answers[0].Result != 42 {
		t.Errorf("%+v", answers)
	}
	eventually(t, "the strategy chooses", func() bool { chosen, _ := k.Ask(ctx, "push/room", "all", 0); return len(chosen) == 1 })
	eventually(t, "the panic is reported", func() bool { _, err := k.Ask(ctx, "push/room", "panics", 0); return errors.Is(err, keeper.ErrStrategy) })

	must(0, k.Close())
	if ran, locked := receive(t, ran), receive(t, locked); ran != nil || !errors.Is(locked, keeper.ErrLockLost) || slot.Err() == nil {
		t.Errorf("Run: %v, WithLock: %v", ran, locked)
	}
	if _, _, err := k.KV().Get(ctx, "a"); !errors.Is(err, keeper.ErrClosed) || config.Load().Limits.Max != 1 {
		t.Error(err)
	}
	eventually(t, "all goroutines have ended", func() bool { return runtime.NumGoroutine() <= before })
}

func TestChangeSetsAndLastGoodValues(t *testing.T) {
	t.Parallel()
	keepers, ctx := keepertest.Start(t, ""), t.Context()
	must(0, apply(keepers, 1, 1))
	same := []keeper.Option{quiet, keeper.WithStateDir(t.TempDir()), keeper.WithInstance("room-1")}
	k := keepers.Join("push/room", same...)
	first, second := must(roomConfig.Watch(ctx, k)), must(commonConfig.Watch(ctx, k))
	seen := make(chan string, 10)
	k.OnChange(func(_ context.Context, values keeper.Snapshot, _ []string) error {
		seen <- fmt.Sprint(first.In(values).Limits.Max, second.In(values).Limits.Max)
		return nil
	}, first, second)

	if err := apply(keepers, 300, 2); err == nil || !strings.Contains(err.Error(), "push/room: /limits/max") || second.Load().Limits.Max != 1 {
		t.Errorf("%v, %+v", err, second.Load())
	}
	must(0, apply(keepers, 3, 2))
	if got := receive(t, seen); got != "3 2" {
		t.Errorf("the withheld value must come with the mended one: %s", got)
	}
	must(0, k.Close())

	keepers.Kill()
	k = keepers.Join("push/room", same...)
	first = must(roomConfig.Watch(ctx, k))
	if first.Load().Limits.Max != 3 || !first.Status().LastGood || k.Status().State != keeper.Away {
		t.Errorf("%+v, %+v", first.Load(), first.Status())
	}
	keepers.Restart()
	eventually(t, "a keeper confirms the value", func() bool { return !first.Status().LastGood })
}

func TestKeys(t *testing.T) {
	t.Parallel()
	k, ctx := keepertest.Start(t, "").Join("push/room", quiet), t.Context()
	kv := k.KV()

	t.Run("a slow watch and a range in pages miss nothing", func(t *testing.T) {
		const count, batch = 12_000, 100
		must(kv.Put(ctx, "job/first", nil))
		snapshot, changes, err := kv.Watch(ctx, "job/")
		if err != nil || len(snapshot.Entries) != 1 {
			t.Fatal(snapshot, err)
		}
		for from := 0; from < count; from += batch {
			var txn keeper.Txn
			for n := range batch {
				txn.Then = append(txn.Then, keeper.OpPut(fmt.Sprintf("job/%05d", from+n), make([]byte, 400)))
			}
			must(kv.Txn(ctx, txn))
		}
		n := 0
		for change, err := range changes {
			if err != nil || change.Entry.Key != fmt.Sprintf("job/%05d", n) {
				t.Fatalf("change %d: %s, %v", n, change.Entry.Key, err)
			}
			if n++; n == count {
				break
			}
		}
		if read := must(kv.Range(ctx, keeper.Prefix("job/"), keeper.Limit(count))); len(read.Entries) != count || !read.More || read.Count != count+1 {
			t.Errorf("%d of %d", len(read.Entries), read.Count)
		}
	})

	t.Run("a lease ends its keys", func(t *testing.T) {
		lease := must(kv.Grant(ctx, time.Minute))
		must(kv.Put(ctx, "owner", []byte("me"), keeper.WithLease(lease.ID)))
		must(0, kv.Revoke(ctx, must(kv.Renew(ctx, lease.ID)).ID))
		_, renewed := kv.Renew(ctx, lease.ID)
		if _, found, err := kv.Get(ctx, "owner"); found || err != nil || !errors.Is(renewed, keeper.ErrLeaseNotFound) {
			t.Error(found, err, renewed)
		}
	})

	t.Run("too much is refused, and the stream stays", func(t *testing.T) {
		if _, err := kv.Put(ctx, "large", make([]byte, 5<<20)); !errors.Is(err, keeper.ErrTooLarge) || k.Status().State != keeper.Live {
			t.Error(err)
		}
	})

	t.Run("goroutines take a lock in turn", func(t *testing.T) {
		var all sync.WaitGroup
		epochs := make(chan uint64, 8)
		for range cap(epochs) {
			all.Go(func() {
				_ = k.WithLock(ctx, "job", func(_ context.Context, hold keeper.Hold) error { epochs <- hold.Epoch; panic("boom") })
			})
		}
		last := uint64(0)
		for range cap(epochs) {
			epoch := receive(t, epochs)
			if epoch <= last {
				t.Errorf("epoch %d after %d", epoch, last)
			}
			last = epoch
		}
		all.Wait()
	})
}
