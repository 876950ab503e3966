package keepergrpc

import (
	"context"

	"example.com/keeper"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

// TokenHeader is the metadata that carries the token of a slot, as NUMBER:EPOCH.
const TokenHeader = "keeper-slot"

// UnaryServerInterceptor refuses a call if this process holds no slot, or if the call carries the token of another
// slot or epoch. The refusal has the code Unavailable, and the handler has not run.
func UnaryServerInterceptor(k *keeper.Client) grpc.UnaryServerInterceptor {
	return func(ctx context.Context, request any, _ *grpc.UnaryServerInfo, handler grpc.UnaryHandler) (any, error) {
		if _, err := check(ctx, k); err != nil {
			return nil, err
		}
		return handler(ctx, request)
	}
}

// StreamServerInterceptor checks a stream like [UnaryServerInterceptor], at its start and at each message. The stream
// fails once the process has lost the slot that it held at the start.
func StreamServerInterceptor(k *keeper.Client) grpc.StreamServerInterceptor {
	return func(server any, stream grpc.ServerStream, _ *grpc.StreamServerInfo, handler grpc.StreamHandler) error {
		slot, err := check(stream.Context(), k)
		if err != nil {
			return err
		}
		return handler(server, &slotStream{ServerStream: stream, slot: slot})
	}
}

func check(ctx context.Context, k *keeper.Client) (keeper.Slot, error) {
	slot, ok := k.Slot()
	if !ok {
		return slot, status.Errorf(codes.Unavailable, "keeper: %s holds no slot", k.Self().Name)
	}
	// A call without a token passes as long as this process holds its slot.
	token := slot.Token()
	if given := metadata.ValueFromIncomingContext(ctx, TokenHeader); len(given) > 0 {
		var err error
		// The last token is the balancer's. Earlier ones may have been forwarded by a caller.
		if token, err = keeper.ParseToken(given[len(given)-1]); err != nil {
			return slot, status.Errorf(codes.InvalidArgument, "%s: %v", TokenHeader, err)
		}
	}
	return slot, unavailable(slot.Check(token))
}

func unavailable(err error) error {
	if err == nil {
		return nil
	}
	return status.Error(codes.Unavailable, err.Error())
}

type slotStream struct {
	grpc.ServerStream
	slot keeper.Slot
}

func (s *slotStream) RecvMsg(message any) error {
	if err := s.ServerStream.RecvMsg(message); err != nil {
		return err
	}
	return unavailable(s.slot.Err())
}

func (s *slotStream) SendMsg(message any) error {
	if err := s.slot.Err(); err != nil {
		return unavailable(err)
	}
	return s.ServerStream.SendMsg(message)
}
