package wire

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"sync"

	"example.com/keeper"
	"example.com/push/configs"
)

const callBufferMax = 16 << 20

type request struct {
	ID     uint64          `json:"id"`
	Method string          `json:"method"`
	Args   json.RawMessage `json:"args"`
}

type reply struct {
	ID     uint64          `json:"id"`
	Result json.RawMessage `json:"result,omitempty"`
	Error  string          `json:"error,omitempty"`
}

// RPC makes and serves calls between services. It has one connection to each peer, with many calls at a time on it.
type RPC struct {
	limits func() *configs.PushCommon
	near   map[string]string

	mu          sync.Mutex
	lastID      uint64
	connections map[string]*connection
}

type connection struct {
	dialed  chan struct{}
	channel *Channel // nil if the dial failed
	open    map[uint64]chan reply
}

// NewRPC reads the limits for each call. Any prefers peers with the labels in near.
func NewRPC(limits func() *configs.PushCommon, near map[string]string) *RPC {
	return &RPC{limits: limits, near: near, connections: map[string]*connection{}}
}

// Call fails when the peer fails, is late or has too many open calls. A late call may still take effect. result may be nil.
func (r *RPC) Call(ctx context.Context, address, method string, args, result any) error {
	ctx, cancel := context.WithTimeout(ctx, r.limits().CallTimeoutMs)
	defer cancel()
	answer, err := r.exchange(ctx, address, method, args)
	if err != nil {
		return fmt.Errorf("%s at %s: %w", method, address, err)
	}
	if result == nil {
		return nil
	}
	return json.Unmarshal(answer, result)
}

// Any calls a near process of a role, and a second one if that fails. The call must be safe to repeat.
func (r *RPC) Any(ctx context.Context, peers *keeper.Peers, key, method string, args, result any) error {
	err := fmt.Errorf("%s: no process serves it", method)
	for _, peer := range peers.PickN(2, keeper.ByKey(key), keeper.Near(r.near)) {
		if err = r.Call(ctx, peer.Addresses["rpc"], method, args, result); err == nil {
			break
		}
	}
	return err
}

func (r *RPC) exchange(ctx context.Context, address, method string, args any) (json.RawMessage, error) {
	body, err := json.Marshal(args)
	if err != nil {
		return nil, err
	}
	answered := make(chan reply, 1)
	c, id, err := r.begin(address, answered)
	if err != nil {
		return nil, err
	}
	defer r.settle(c, reply{ID: id})
	for dialed := c.dialed; ; dialed = nil {
		select {
		case <-dialed:
			if c.channel != nil {
				c.channel.Send(request{ID: id, Method: method, Args: body})
			}
		case answer := <-answered:
			if answer.Error != "" {
				return nil, errors.New(answer.Error)
			}
			return answer.Result, nil
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

func (r *RPC) begin(address string, answered chan reply) (*connection, uint64, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	c := r.connections[address]
	if c == nil {
		c = &connection{dialed: make(chan struct{}), open: map[uint64]chan reply{}}
		r.connections[address] = c
		go r.connect(address, c)
	}
	if int64(len(c.open)) >= r.limits().OpenCallsMax {
		return nil, 0, errors.New("too many open calls")
	}
	r.lastID++
	c.open[r.lastID] = answered
	return c, r.lastID, nil
}

func (r *RPC) settle(c *connection, answer reply) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if answered, ok := c.open[answer.ID]; ok {
		delete(c.open, answer.ID)
		answered <- answer
	}
}

func (r *RPC) connect(address string, c *connection) {
	if conn, err := net.DialTimeout("tcp", address, r.limits().CallTimeoutMs); err == nil {
		c.channel = NewChannel(conn, callBufferMax)
		close(c.dialed)
		Receive(c.channel, func(answer reply) { r.settle(c, answer) })
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.connections, address)
	for id, answered := range c.open {
		delete(c.open, id)
		answered <- reply{Error: "the connection closed"}
	}
}

// Handler answers one method.
type Handler func(args json.RawMessage) (result any, err error)

// Handle makes a Handler of a typed function.
func Handle[Args, Result any](answer func(Args) (Result, error)) Handler {
	return func(body json.RawMessage) (any, error) {
		var args Args
		if err := json.Unmarshal(body, &args); err != nil {
			return nil, err
		}
		return answer(args)
	}
}

// Serve answers the calls of one connection in their order, so no handler may block.
func Serve(conn net.Conn, handlers map[string]Handler) {
	channel := NewChannel(conn, callBufferMax)
	Receive(channel, func(call request) {
		answer := reply{ID: call.ID, Error: "unknown method"}
		if handler := handlers[call.Method]; handler != nil {
			result, err := handler(call.Args)
			if err == nil {
				answer.Result, err = json.Marshal(result)
			}
			if answer.Error = ""; err != nil {
				answer.Error = err.Error()
			}
		}
		channel.Send(answer)
	})
}
