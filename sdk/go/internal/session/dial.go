package session

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/netip"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"example.com/keeper/internal/clock"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/settings"
	"example.com/keeper/internal/work"
)

// Stream is one connection with its call of Attach. A nil Stream drops all frames, and so does one that has ended.
type Stream struct {
	endpoint   string
	secure     bool
	credential settings.Credential
	ctx        context.Context
	drop       context.CancelCauseFunc
	conn       *grpc.ClientConn
	call       grpc.ClientStream

	dialled clock.Time
	tcp     tcpDial

	mu     sync.Mutex
	queue  []*pb.ClientFrame
	queued work.Signal
}

// Send queues a frame. It never blocks. The caller must not change the frame afterwards.
func (st *Stream) Send(frame *pb.ClientFrame) {
	if st == nil || st.ctx.Err() != nil {
		return
	}
	st.mu.Lock()
	defer st.mu.Unlock()
	if frame.GetHeartbeat() != nil {
		// A heartbeat goes before all other frames, so that large requests do not delay it.
		at := 0
		for at < len(st.queue) && st.queue[at].GetHeartbeat() != nil {
			at++
		}
		st.queue = slices.Insert(st.queue, at, frame)
	} else {
		st.queue = append(st.queue, frame)
	}
	st.queued.Fire()
}

// Drop closes the stream. The session then reconnects.
func (st *Stream) Drop(why error) {
	if st != nil {
		st.drop(why)
	}
}

// Context ends with the stream.
func (st *Stream) Context() context.Context { return st.ctx }

// write sends the queue until the stream ends or leave is sent.
func (st *Stream) write() {
	for {
		st.mu.Lock()
		st.queued.Await(st.ctx, &st.mu, func() bool { return len(st.queue) > 0 })
		if len(st.queue) == 0 {
			st.mu.Unlock()
			return
		}
		frame := st.queue[0]
		st.queue[0], st.queue = nil, st.queue[1:]
		st.mu.Unlock()
		// The reader learns why a send failed.
		if st.call.SendMsg(frame) != nil {
			return
		}
		if frame.GetLeave() != nil {
			_ = st.call.CloseSend()
			return
		}
	}
}

func (st *Stream) receive() (*pb.ServerFrame, error) {
	frame := new(pb.ServerFrame)
	err := st.call.RecvMsg(frame)
	if st.ctx.Err() != nil {
		return nil, context.Cause(st.ctx)
	}
	if err == nil {
		return frame, nil
	}
	// A keeper's error arrives in a trailer, and is handled like a goodbye.
	for _, trailer := range st.call.Trailer().Get("keeper-error-bin") {
		if reported := new(pb.Status); proto.Unmarshal([]byte(trailer), reported) == nil {
			return &pb.ServerFrame{Kind: &pb.ServerFrame_Goodbye{Goodbye: &pb.Goodbye{Status: reported}}}, nil
		}
	}
	return nil, fault.New(fault.Connection, "the stream to %s ended: %s", st.endpoint, status.Convert(err).Message())
}

func (st *Stream) close() {
	st.drop(context.Canceled)
	if st.conn != nil {
		_ = st.conn.Close()
	}
}

// open connects the stream. It returns when the keeper has answered in HTTP/2, which a hung keeper does not.
func (s *Session) open(st *Stream) error {
	host, _, _ := net.SplitHostPort(st.endpoint)
	st.credential = s.options.Credentials.Next()
	socket, err := s.connect(st, host)
	if err != nil {
		return err
	}
	// gRPC gets this one socket. The session decides when and where to connect again.
	var taken atomic.Bool
	defer func() {
		if !taken.Swap(true) {
			_ = socket.Close()
		}
	}()
	st.conn, err = grpc.NewClient("passthrough:///keeper",
		grpc.WithContextDialer(func(context.Context, string) (net.Conn, error) {
			if taken.Swap(true) {
				return nil, net.ErrClosed
			}
			return socket, nil
		}),
		grpc.WithAuthority(st.endpoint),
		grpc.WithTransportCredentials(established{insecure.NewCredentials(), st.secure}),
		// Otherwise gRPC gives up after 20 s.
		grpc.WithConnectParams(grpc.ConnectParams{Backoff: backoff.DefaultConfig, MinConnectTimeout: 2 * limits.HandshakeMax}),
		grpc.WithDisableRetry(),
		grpc.WithDisableServiceConfig(),
		grpc.WithIdleTimeout(0),
		grpc.WithReadBufferSize(limits.SocketBuffer),
		grpc.WithWriteBufferSize(limits.SocketBuffer),
		// A fixed window avoids the BDP ping that gRPC would send after each heartbeat's reply.
		grpc.WithStaticStreamWindowSize(limits.FrameIn),
		grpc.WithStaticConnWindowSize(limits.FrameIn),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(limits.FrameIn), grpc.ForceCodec(sortedCodec{})))
	if err != nil {
		return fault.New(fault.Connection, "%s: %v", st.endpoint, err)
	}
	ctx := st.ctx
	if token := st.credential.Token; token != "" && (st.secure || isLoopback(host)) {
		ctx = metadata.AppendToOutgoingContext(ctx, "authorization", "Bearer "+token)
	} else if token != "" {
		s.tokenWarning.Do(func() {
			s.log.Warn("the token is not sent without TLS; set KEEPER_CACERT or KEEPER_TLS=on", "endpoint", st.endpoint)
		})
	}
	both := &grpc.StreamDesc{ClientStreams: true, ServerStreams: true}
	if st.call, err = st.conn.NewStream(ctx, both, "/keeper.v1.Sessions/Attach"); err == nil {
		return nil
	}
	message := status.Convert(err).Message()
	switch {
	case st.ctx.Err() != nil:
		return context.Cause(st.ctx)
	case st.secure:
		// In TLS 1.3 a client learns only after its handshake that its certificate was refused.
		return fault.New(fault.TLS, "%s closed the connection after the TLS handshake; if it still runs, check KEEPER_CERT and KEEPER_KEY: %s",
			st.endpoint, message)
	}
	return fault.New(fault.Connection, "%s does not speak plain gRPC; if it has TLS, set KEEPER_CACERT: %s", st.endpoint, message)
}

func (s *Session) connect(st *Stream, host string) (net.Conn, error) {
	socket, err := st.tcp.dial(st.ctx, st.endpoint)
	if err != nil {
		return nil, fault.Wrap(err, fault.Connection, "%v", err)
	}
	config := s.options.Credentials.TLS(st.credential, host, !s.isConfigured(st.endpoint))
	if config == nil {
		return socket, nil
	}
	st.secure = true
	secured := tls.Client(socket, config)
	if err := secured.HandshakeContext(st.ctx); err != nil {
		_ = socket.Close()
		if st.ctx.Err() != nil {
			return nil, context.Cause(st.ctx)
		}
		// A keeper without TLS responds with bytes that are not TLS. So EOF or a system error means a broken connection
		// instead.
		if errors.Is(err, io.EOF) || errors.As(err, new(*os.SyscallError)) {
			return nil, fault.Wrap(err, fault.Connection, "the connection to %s broke during the TLS handshake: %v", st.endpoint, err)
		}
		return nil, fault.Wrap(err, fault.TLS, "no TLS with %s: %v", st.endpoint, err)
	}
	return secured, nil
}

// established is gRPC's credentials for a socket that has already done its TLS handshake, if it needs one.
type established struct {
	credentials.TransportCredentials
	secure bool
}

// Info makes gRPC choose the scheme https.
func (e established) Info() credentials.ProtocolInfo {
	if e.secure {
		return credentials.ProtocolInfo{SecurityProtocol: "tls"}
	}
	return e.TransportCredentials.Info()
}

func isLoopback(host string) bool {
	address, err := netip.ParseAddr(host)
	return strings.EqualFold(host, "localhost") || err == nil && address.IsLoopback()
}

// sortedCodec writes maps in key order. Picks depend on a process's first address, which must not change at a restart.
type sortedCodec struct{}

func (sortedCodec) Name() string { return "proto" }

func (sortedCodec) Marshal(frame any) ([]byte, error) {
	return proto.MarshalOptions{Deterministic: true}.Marshal(frame.(proto.Message))
}

func (sortedCodec) Unmarshal(data []byte, frame any) error {
	return proto.Unmarshal(data, frame.(proto.Message))
}
