package keeper_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"runtime"
	"runtime/pprof"
	"strings"
	"syscall"
	"testing"
	"time"
	"weak"

	"example.com/keeper"
	"example.com/keeper/internal/pb"
	"example.com/keeper/keepertest"
)

func logTo(log *logBuffer) keeper.Option {
	return keeper.WithLogger(slog.New(slog.NewTextHandler(log, nil)))
}

func TestChangesOfTheWeightMergeAndOutlastTheSession(t *testing.T) {
	t.Parallel()
	s := script(t, &pb.Welcome{})
	k := s.join()
	next := func() *pb.Life {
		return s.await(func(f *pb.ClientFrame) bool { return f.GetLife().GetWeight() > 0 }).GetLife()
	}
	for weight := range 100 {
		must(0, k.SetWeight(weight+1))
	}
	must(0, k.SetMetadata(map[string]string{"shard": "7"}))
	if first, second := next(), next(); first.GetWeight() != 1 || second.GetWeight() != 100 {
		t.Errorf("%v, %v", first, second)
	}
	s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Goodbye{Goodbye: &pb.Goodbye{}}}
	if life := next(); life.GetWeight() != 100 || life.Metadata["shard"] != "7" {
		t.Error(life)
	}
}

func TestMetadataThatAKeeperWouldRefuse(t *testing.T) {
	t.Parallel()
	entries := func(count, bytes int) map[string]string {
		all := map[string]string{}
		for at := range count {
			all[fmt.Sprint(10+at)] = strings.Repeat("x", bytes-2)
		}
		return all
	}
	k := script(t, &pb.Welcome{}).join()
	for at, one := range [][2]error{
		{k.SetMetadata(entries(32, 128)), nil},
		{k.SetMetadata(entries(33, 2)), keeper.ErrTooMany},
		{k.SetMetadata(entries(17, 241)), keeper.ErrTooLarge},
		{k.SetMetadata(entries(1, 259)), keeper.ErrInvalidArgument},
		{k.SetMetadata(map[string]string{"a": "\xff"}), keeper.ErrInvalidArgument},
		{k.SetWeight(-1), keeper.ErrInvalidArgument},
	} {
		if !errors.Is(one[0], one[1]) {
			t.Errorf("case %d: %v", at, one[0])
		}
	}
}

func TestAnAddressThatNobodyCanDialGetsAWarning(t *testing.T) {
	t.Parallel()
	s := script(t, &pb.Welcome{})
	for want, addresses := range map[string][]string{
		"names no host": {":9000", "0.0.0.0:9000", "[::]:9000", ":::9000", "*:9000", "http://0.0.0.0:9000/a"},
		"port 0":        {"room-1:0", ":0"},
		"":              {"10.0.0.0:9000", "[::1]:9000", "unix:/run/a:0", "https://h"},
	} {
		for _, address := range addresses {
			log := new(logBuffer)
			must(0, s.join(logTo(log), keeper.WithAddresses(map[string]string{"tcp": address})).Close())
			if got := log.String(); !strings.Contains(got, want) || strings.Contains(got, "cannot dial") != (want != "") {
				t.Errorf("%s: %s", address, got)
			}
		}
	}
}

// It is not parallel, because it uses the CPU profiler.
func TestUnaskedProfilesEndWhenTheProgramProfilesItself(t *testing.T) {
	order := func(s *scripted, id string, unasked bool) {
		s.command(&pb.Command{Id: id, Kind: "keeper:profile", Profile: &pb.ProfileOrder{Kind: pb.ProfileKind_PROFILE_KIND_CPU, Seconds: 60, Unasked: unasked}})
	}
	refusal := func(s *scripted) string {
		call := s.call(func(call *pb.Call) bool { return call.GetProfilePart() != nil })
		s.result(&pb.Result{Id: call.Id})
		return call.GetProfilePart().GetError()
	}
	s, log := script(t, &pb.Welcome{}), new(logBuffer)
	s.join(logTo(log))
	must(0, pprof.StartCPUProfile(io.Discard))
	order(s, "a", true)
	first := refusal(s)
	pprof.StopCPUProfile()
	order(s, "b", true)
	if second := refusal(s); !strings.Contains(first, "of its own") || !strings.Contains(second, "only when you ask") {
		t.Errorf("%s; %s", first, second)
	}

	// A person still gets the profiler. The program then stops it, as one does that ignores the error of its start.
	isProfiling := func() bool {
		stacks := make([]byte, 1<<20)
		return strings.Contains(string(stacks[:runtime.Stack(stacks, true)]), "pprof.profileWriter")
	}
	eventually(t, "the program's own capture has ended", func() bool { return !isProfiling() })
	order(s, "c", false)
	eventually(t, "the capture runs", isProfiling)
	pprof.StopCPUProfile()
	if third := refusal(s); !strings.Contains(third, "of its own") || strings.Count(log.String(), "only when you ask") != 1 {
		t.Errorf("%s; %s", third, log)
	}
}

// serveUntilInput is a service whose drain repeats its signal, as a wrapper does, and ends at the end of its input.
func serveUntilInput(ctx context.Context, _ *keeper.Client) error {
	fmt.Println("serves")
	<-ctx.Done()
	time.Sleep(20 * time.Millisecond)
	must(0, must(os.FindProcess(os.Getpid())).Signal(syscall.SIGTERM))
	fmt.Println("drains")
	_, err := io.Copy(io.Discard, os.Stdin)
	return err
}

func TestMainTakesARepeatedSignalAsOne(t *testing.T) {
	if endpoint := os.Getenv("SERVICE_OF_TEST"); endpoint != "" {
		keeper.Main(serveUntilInput, (&scripted{endpoint: endpoint}).options()...)
	}
	t.Parallel()
	if runtime.GOOS == "windows" {
		t.Skip("Windows has no SIGTERM")
	}
	for _, hasSecondSignal := range []bool{false, true} {
		service := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
		service.Env = append(os.Environ(), "SERVICE_OF_TEST="+script(t, &pb.Welcome{}).endpoint)
		input, output := must(service.StdinPipe()), bufio.NewReader(must(service.StdoutPipe()))
		must(0, service.Start())
		must(output.ReadString('\n'))
		must(0, service.Process.Signal(syscall.SIGTERM))
		must(output.ReadString('\n'))
		ended := make(chan error, 1)
		go func() { ended <- service.Wait() }()
		if hasSecondSignal {
			eventually(t, "a later signal ends it", func() bool { return service.Process.Signal(syscall.SIGTERM) != nil })
		}
		_ = input.Close()
		if err := receive(t, ended); (err != nil) != hasSecondSignal {
			t.Errorf("with a second signal: %v; the end: %v", hasSecondSignal, err)
		}
	}
}

func TestRunWithoutCancelDrainsAtASignal(t *testing.T) {
	if endpoint := os.Getenv("SERVICE_OF_TEST"); endpoint != "" {
		k := must(keeper.Join(t.Context(), (&scripted{endpoint: endpoint}).options()...))
		must(0, k.Run(context.Background(), func(_ context.Context, run *keeper.Run) error {
			fmt.Println("serves")
			<-run.Ready()
			fmt.Println("drains")
			return nil
		}))
		select {}
	}
	t.Parallel()
	if runtime.GOOS == "windows" {
		t.Skip("Windows has no SIGTERM")
	}
	s := script(t, &pb.Welcome{})
	service := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
	service.Env = append(os.Environ(), "SERVICE_OF_TEST="+s.endpoint)
	output := bufio.NewReader(must(service.StdoutPipe()))
	must(0, service.Start())
	s.life(func(*pb.Life) bool { return true })
	s.assign(&pb.Assignment{})
	s.life(func(life *pb.Life) bool { return life.State == pb.LifeState_LIFE_STATE_ACTIVE })
	must(0, service.Process.Signal(syscall.SIGTERM))
	s.result(&pb.Result{Id: s.call(func(call *pb.Call) bool { return call.GetLifeHidden() != nil }).Id})
	if said, err := string(must(io.ReadAll(output))), service.Wait(); said != "serves\ndrains\n" || fmt.Sprint(err) != "signal: terminated" {
		t.Errorf("it said %q, and ended with %v", said, err)
	}
}

// It is not parallel, because it counts goroutines.
func TestWhatIsClosedOrRemovedIsReleased(t *testing.T) {
	keepers := keepertest.Start(t, "")
	must(0, apply(keepers, 1, 1))
	k := keepers.Join("push/room", quiet)
	var held []weak.Pointer[room]
	round := func(k *keeper.Client) {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		state := &struct {
			room
			_ [32]byte // Tiny objects share a block of memory, and are freed only together.
		}{}
		use := func() float64 { return float64(state.Limits.Max) }
		config, peers := must(roomConfig.Watch(ctx, k)), must(k.Discover(ctx, "push/room"))
		held = append(held, weak.Make(&state.room))
		config.OnValue(func(ctx context.Context, _, _ *room) error { use(); <-ctx.Done(); return nil })
		k.OnChange(func(context.Context, keeper.Snapshot, []string) error { use(); return nil }, config)
		must(k.KV().WatchFrom(ctx, keeper.Prefix("job/"), 0))
		k.ReportLoad(use)
		for _, remove := range []func(){
			must(k.Gauge("open", use)),
			must(keeper.Command[int, float64]("read").Handle(k, func(context.Context, int) (float64, error) { return use(), nil })),
			must(k.Strategy("all", func(all []keeper.Instance, _ keeper.Question) ([]keeper.Instance, error) { use(); return all, nil })),
			must(k.OnEvent(keeper.EventFilter{Kind: "slot.free"}, func(context.Context, keeper.Event) error { use(); return nil })),
			config.Close, peers.Close, func() { k.ReportLoad(nil) },
		} {
			remove()
		}
	}
	round(k)
	before := runtime.NumGoroutine()
	for count := range 50 {
		round(k)
		if count%10 == 0 {
			other := keepers.Join("push/room", quiet)
			round(other)
			must(0, other.SetWeight(1))
			must(0, other.Close())
		}
	}
	expectCollected(t, "the callbacks", held)
	eventually(t, "the goroutines have ended", func() bool { return runtime.NumGoroutine() <= before })
}
