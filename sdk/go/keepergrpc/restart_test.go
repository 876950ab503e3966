package keepergrpc_test

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"sync"
	"syscall"
	"testing"
	"time"

	"example.com/keeper"
	"example.com/keeper/keepergrpc"
	"example.com/keeper/keepertest"
	"google.golang.org/grpc"
	health "google.golang.org/grpc/health/grpc_health_v1"
)

const (
	servers        = 10
	callsPerSecond = 1000
	// On a starved machine, calls without a bound would take the CPU from the servers.
	inFlightMax = 1000
)

// TestMain makes the test binary a server when the test starts it as one.
func TestMain(m *testing.M) {
	if os.Getenv("RESTART_TEST_SERVER") == "" {
		os.Exit(m.Run())
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		panic(err)
	}
	keeper.Main(func(ctx context.Context, k *keeper.Client) error {
		var options []grpc.ServerOption
		if k.Self().Role == "push/register" {
			options = append(options, grpc.UnaryInterceptor(keepergrpc.UnaryServerInterceptor(k)))
		}
		server := grpc.NewServer(options...)
		health.RegisterHealthServer(server, named{name: k.Self().Name})
		go server.Serve(listener)
		return k.Run(ctx, func(_ context.Context, run *keeper.Run) error {
			<-run.Ready()
			server.GracefulStop()
			return nil
		})
	}, keeper.WithAddresses(map[string]string{"grpc": listener.Addr().String()}), keeper.WithoutState())
}

func TestRollingRestartFailsNoCall(t *testing.T) {
	keepers := keepertest.Start(t, "")
	must(t, keepers.Apply(map[string]string{"_keeper/roles/push/register.yaml": fmt.Sprint("slots: ", servers)}))
	k := keepers.Join("push/center")
	for _, role := range []string{"saver", "register"} {
		t.Run(role, func(t *testing.T) {
			start := func(number int) *exec.Cmd {
				server := exec.Command(os.Args[0])
				server.Env = []string{"RESTART_TEST_SERVER=1", "GORACE=atexit_sleep_ms=0", "KEEPER_ENDPOINTS=" + keepers.Endpoint(),
					"KEEPER_CLUSTER=push", "KEEPER_ROLE=" + role, fmt.Sprintf("KEEPER_INSTANCE=%s-%d", role, number)}
				must(t, server.Start())
				t.Cleanup(func() {
					server.Process.Kill()
					server.Wait()
				})
				return server
			}
			var running []*exec.Cmd
			for number := range servers {
				running = append(running, start(number))
			}
			choosable(t, k, "push/"+role, servers)
			stop := load(t, dial(t, "keeper:///push/"+role, keepergrpc.With(k), plain))
			defer stop()
			for number, server := range running {
				must(t, server.Process.Signal(syscall.SIGTERM))
				must(t, server.Wait())
				choosable(t, k, "push/"+role, servers-1)
				start(number)
				choosable(t, k, "push/"+role, servers)
			}
		})
	}
}

// load calls at a fixed rate, without waiting for each answer. Every second call has a key.
func load(t *testing.T, client health.HealthClient) (stop func()) {
	var calls sync.WaitGroup
	ctx, cancel := context.WithCancel(t.Context())
	began, count := time.Now(), 0
	done, inFlight := make(chan struct{}), make(chan struct{}, inFlightMax)
	go func() {
		defer close(done)
		for ; ctx.Err() == nil && !t.Failed(); count++ {
			time.Sleep(time.Until(began.Add(time.Duration(count) * time.Second / callsPerSecond)))
			call := t.Context()
			if count%2 == 0 {
				call = keepergrpc.Key(call, fmt.Sprint("user-", count))
			}
			inFlight <- struct{}{}
			calls.Add(1)
			go func() {
				defer func() { <-inFlight }()
				defer calls.Done()
				if _, _, err := ask(call, client); err != nil {
					t.Error(err)
				}
			}()
		}
	}()
	return func() {
		cancel()
		<-done
		t.Logf("%d calls in %.1f s", count, time.Since(began).Seconds())
		calls.Wait()
	}
}
