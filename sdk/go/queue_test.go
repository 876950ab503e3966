package keeper_test

import (
	"context"
	"errors"
	"net"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc"

	"example.com/keeper"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
)

// queueing is a keeper that lets each stream wait, and says meanwhile that its queue moves.
func queueing(t *testing.T, wait time.Duration, streams *atomic.Int32) *scripted {
	return script(t, &pb.Welcome{SilenceMs: 100}, grpc.StreamInterceptor(func(_ any, stream grpc.ServerStream, _ *grpc.StreamServerInfo, next grpc.StreamHandler) error {
		streams.Add(1)
		for end := time.Now().Add(wait); time.Now().Before(end) && stream.Context().Err() == nil; time.Sleep(100 * time.Millisecond) {
			_ = stream.SendMsg(&pb.ServerFrame{Kind: &pb.ServerFrame_Queued{Queued: &pb.Queued{NextWithinMs: 5000}}})
		}
		return next(nil, busy{stream})
	}))
}

// busy answers no heartbeat.
type busy struct{ grpc.ServerStream }

func (b busy) SendMsg(frame any) error {
	if frame.(*pb.ServerFrame).GetHeartbeat() != nil {
		return nil
	}
	return b.ServerStream.SendMsg(frame)
}

// unaccepted returns an endpoint whose connections stay in the kernel's backlog.
func unaccepted(t *testing.T) net.Listener {
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	t.Cleanup(func() { _ = listener.Close() })
	return listener
}

func TestAQueuedHelloOutlastsTheDefaultTimeout(t *testing.T) {
	t.Parallel()
	var streams atomic.Int32
	queueing(t, limits.JoinTimeout+500*time.Millisecond, &streams).join()
	if streams.Load() != 1 {
		t.Fatalf("%d attempts", streams.Load())
	}
}

func TestAProcessWhoseQueueIsStuckTriesAgain(t *testing.T) {
	t.Parallel()
	var streams atomic.Int32
	script(t, &pb.Welcome{}, grpc.StreamInterceptor(func(_ any, stream grpc.ServerStream, _ *grpc.StreamServerInfo, next grpc.StreamHandler) error {
		if streams.Add(1) > 1 {
			return next(nil, stream)
		}
		_ = stream.SendMsg(&pb.ServerFrame{Kind: &pb.ServerFrame_Queued{Queued: &pb.Queued{NextWithinMs: 5500}}})
		<-stream.Context().Done()
		return nil
	})).join()
}

func TestAJoinOutlastsHellosWithoutAnAnswer(t *testing.T) {
	t.Parallel()
	answers := time.Now().Add(limits.JoinTimeout)
	script(t, &pb.Welcome{}, grpc.StreamInterceptor(func(_ any, stream grpc.ServerStream, _ *grpc.StreamServerInfo, next grpc.StreamHandler) error {
		time.Sleep(time.Until(answers) + 500*time.Millisecond)
		return next(nil, stream)
	})).join()
}

func TestABusyKeeperIsNotLeftAfterAShortSilence(t *testing.T) {
	t.Parallel()
	var streams atomic.Int32
	s := queueing(t, 100*time.Millisecond, &streams)
	k := s.join(keeper.WithEndpoints(s.endpoint, unaccepted(t).Addr().String()))
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	_, _ = keeper.Config[string]("push/room").Watch(ctx, k)
	if state := k.Status().State; state != keeper.Live || streams.Load() != 1 {
		t.Fatalf("%v after %d attempts", state, streams.Load())
	}
}

func TestAGivenTimeoutHoldsInAQueue(t *testing.T) {
	t.Parallel()
	s := queueing(t, time.Minute, new(atomic.Int32))
	if _, err := keeper.Join(t.Context(), s.options(keeper.WithJoinTimeout(300*time.Millisecond))...); !errors.Is(err, keeper.ErrConnection) {
		t.Fatal(err)
	}
}

func TestAConnectionKeepsItsPlaceInTheBacklog(t *testing.T) {
	t.Parallel()
	s, slow := script(t, &pb.Welcome{}), unaccepted(t)
	time.AfterFunc(limits.JoinTimeout+time.Second, func() {
		// Only the first connection is ever served.
		client, server := must(slow.Accept()), must(net.Dial("tcp", s.endpoint))
		go func() { _, _ = client.(*net.TCPConn).WriteTo(server) }()
		_, _ = server.(*net.TCPConn).WriteTo(client)
	})
	s.join(keeper.WithEndpoints(slow.Addr().String()))
}

func TestAKeeperThatHangsIsLeftForAnother(t *testing.T) {
	t.Parallel()
	s := script(t, &pb.Welcome{})
	k := s.join(keeper.WithEndpoints(unaccepted(t).Addr().String(), unaccepted(t).Addr().String(), s.endpoint))
	if status := k.Status(); status.Endpoint != s.endpoint {
		t.Fatalf("%+v", status)
	}
}

func TestAKeeperThatDiesInTheHandshakeIsNoFaultOfTLS(t *testing.T) {
	t.Parallel()
	listener := unaccepted(t)
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			_ = conn.Close()
		}
	}()
	ca := filepath.Join(t.TempDir(), "ca.pem")
	certify(t, ca)
	options := script(t, &pb.Welcome{}).options(keeper.WithEndpoints(listener.Addr().String()),
		keeper.WithTLS(keeper.TLS{CAFile: ca}), keeper.WithJoinTimeout(300*time.Millisecond))
	if _, err := keeper.Join(t.Context(), options...); !errors.Is(err, keeper.ErrConnection) {
		t.Fatal(err)
	}
}
