package keeper_test

import (
	"bytes"
	"cmp"
	"log/slog"
	"net"
	"sync"
	"testing"
	"time"

	"google.golang.org/grpc"

	"example.com/keeper"
	"example.com/keeper/internal/pb"
)

const patience = 20 * time.Second

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func receive[T any](t *testing.T, from <-chan T) (value T) {
	t.Helper()
	select {
	case value = <-from:
	case <-time.After(patience):
		t.Fatal("nothing arrived")
	}
	return value
}

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for end := time.Now().Add(patience); !holds(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("never: ", what)
		}
	}
}

type logBuffer struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (l *logBuffer) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(line)
}

func (l *logBuffer) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

var quiet = keeper.WithLogger(slog.New(slog.DiscardHandler))

// scripted is a gRPC server that sends what a real keeper does not, or not on demand. It welcomes, and confirms heartbeats.
type scripted struct {
	t        *testing.T
	endpoint string
	frames   chan *pb.ClientFrame
	beats    chan struct{}
	out      chan *pb.ServerFrame
	stop     func()
}

func script(t *testing.T, welcome *pb.Welcome, options ...grpc.ServerOption) *scripted {
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	s := &scripted{t, listener.Addr().String(), make(chan *pb.ClientFrame, 1000), make(chan struct{}), make(chan *pb.ServerFrame, 1000), nil}
	welcome.Serves, welcome.TtlMs, welcome.HeartbeatIntervalMs, welcome.SessionId = cmp.Or(welcome.Serves, 63), cmp.Or(welcome.TtlMs, 60_000), 50, 1
	server := grpc.NewServer(append(options, grpc.UnknownServiceHandler(func(_ any, stream grpc.ServerStream) error {
		own := make(chan *pb.ServerFrame, 1000)
		go func() {
			for {
				select {
				case frame := <-own:
					_ = stream.SendMsg(frame)
				case frame := <-s.out:
					_ = stream.SendMsg(frame)
				case <-stream.Context().Done():
					return
				}
			}
		}()
		for {
			frame := new(pb.ClientFrame)
			if stream.RecvMsg(frame) != nil {
				return nil
			}
			switch {
			case frame.GetHello() != nil:
				own <- &pb.ServerFrame{Kind: &pb.ServerFrame_Welcome{Welcome: welcome}}
			case frame.GetHeartbeat() != nil:
				reply := &pb.HeartbeatReply{Confirmed: frame.GetHeartbeat().Sequence}
				own <- &pb.ServerFrame{Kind: &pb.ServerFrame_Heartbeat{Heartbeat: reply}}
				select {
				case s.beats <- struct{}{}:
				default:
				}
			case frame.GetLeave() != nil:
				s.frames <- frame
				return nil
			default:
				s.frames <- frame
			}
		}
	}))...)
	go func() { _ = server.Serve(listener) }()
	s.stop = server.Stop
	t.Cleanup(s.stop)
	return s
}

func (s *scripted) options(more ...keeper.Option) []keeper.Option {
	return append([]keeper.Option{
		keeper.WithoutEnvironment(), keeper.WithoutState(), quiet, keeper.WithEndpoints(s.endpoint),
		keeper.WithCluster("push"), keeper.WithRole("room"), keeper.WithInstance("room-1"),
	}, more...)
}

func (s *scripted) join(more ...keeper.Option) *keeper.Client {
	k := must(keeper.Join(s.t.Context(), s.options(more...)...))
	s.t.Cleanup(func() { _ = k.Close() })
	return k
}

// await skips frames until one is wanted.
func (s *scripted) await(isWanted func(*pb.ClientFrame) bool) *pb.ClientFrame {
	s.t.Helper()
	for {
		if frame := receive(s.t, s.frames); isWanted(frame) {
			return frame
		}
	}
}

func (s *scripted) command(command *pb.Command) {
	s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Commands{Commands: &pb.CommandBatch{Commands: []*pb.Command{command}}}}
}

func (s *scripted) result(result *pb.Result) {
	s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Results{Results: &pb.ResultBatch{Results: []*pb.Result{result}}}}
}

// call returns the next call that is wanted.
func (s *scripted) call(isWanted func(*pb.Call) bool) *pb.Call {
	s.t.Helper()
	return s.await(func(f *pb.ClientFrame) bool { return f.GetCalls() != nil && isWanted(f.GetCalls().Calls[0]) }).GetCalls().Calls[0]
}
