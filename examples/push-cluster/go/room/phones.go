package main

import (
	"context"
	"log/slog"
	"maps"
	"net"
	"regexp"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"example.com/keeper"
	"example.com/push/configs"
	"example.com/push/wire"
)

const phoneBufferMax = 1 << 20

var isName = regexp.MustCompile(`^[\w.@-]{1,64}$`).MatchString

type message struct {
	ID   string `json:"id"`
	Text string `json:"text"`
}

type session struct {
	User  string `json:"user"`
	Room  string `json:"room"`
	Login int64  `json:"login"`
}

type fromPhone struct {
	Type  string  `json:"type"`
	User  string  `json:"user"`
	Login *int64  `json:"login"`
	ID    string  `json:"id"`
	Topic string  `json:"topic"`
	Data  *string `json:"data"`
}

type toPhone struct {
	Type    string   `json:"type"`
	Message *message `json:"message,omitempty"`
	Reason  string   `json:"reason,omitempty"`
}

type phone struct {
	session session
	line    *wire.Channel
	epoch   atomic.Uint64 // of the register that has this session; 0 until one has
}

type room struct {
	name                            string
	config                          func() *configs.PushRoom
	rpc                             *wire.RPC
	registers, savers, coordinators *keeper.Peers
	broadcasts                      atomic.Int32

	mu        sync.Mutex
	phones    map[string]*phone
	isOpen    bool
	errorRate float64 // the share of upstream data that failed, as a moving average over about 20 requests
}

func dismiss(line *wire.Channel, reason string) {
	line.SendLast(toPhone{Type: "bye", Reason: reason})
}

// accept serves one phone until its connection ends.
func (r *room) accept(conn net.Conn) {
	var p *phone
	line := wire.NewChannel(conn, phoneBufferMax)
	heard := func() { conn.SetReadDeadline(time.Now().Add(r.config().IdleMs)) }
	heard()
	wire.Receive(line, func(frame fromPhone) {
		heard()
		if p != nil {
			r.receive(p, frame)
			return
		}
		var refusal string
		if p, refusal = r.admit(line, frame); p == nil {
			dismiss(line, refusal)
			return
		}
		// A login waits for no other service: later repairs make up for the calls that fail here.
		go r.repair([]*phone{p})
	})
	if p != nil {
		r.forget(p)
	}
}

func (r *room) admit(line *wire.Channel, hello fromPhone) (p *phone, refusal string) {
	if hello.Type != "hello" || !isName(hello.User) || hello.Login == nil {
		return nil, "expected hello with user and login"
	}
	config := r.config()
	r.mu.Lock()
	defer r.mu.Unlock()
	before := r.phones[hello.User]
	switch {
	case !r.isOpen:
		return nil, "draining"
	case before == nil && int64(len(r.phones)) >= config.MaxConnections && !slices.Contains(config.Whitelist, hello.User):
		return nil, "full"
	case before != nil && before.session.Login > *hello.Login:
		return nil, "replaced"
	case before != nil:
		dismiss(before.line, "replaced")
	}
	p = &phone{session: session{User: hello.User, Room: r.name, Login: *hello.Login}, line: line}
	r.phones[hello.User] = p
	line.Send(toPhone{Type: "welcome"})
	return p, ""
}

func (r *room) forget(p *phone) {
	r.mu.Lock()
	isCurrent := r.phones[p.session.User] == p
	if isCurrent {
		delete(r.phones, p.session.User)
	}
	r.mu.Unlock()
	if isCurrent {
		r.unregister(p)
	}
}

func (r *room) receive(p *phone, frame fromPhone) {
	switch {
	case frame.Type == "ping":
		p.line.Send(toPhone{Type: "pong"})
	case frame.Type == "ack" && isName(frame.ID):
		go r.acknowledge(p, frame.ID)
	case frame.Type == "upstream" && isName(frame.Topic) && frame.Data != nil:
		go r.forward(p, frame.Topic, *frame.Data)
	default:
		dismiss(p.line, "expected ping, ack or upstream")
	}
}

// tellAll sends a frame to every phone, at a pace that spares the services which the phones turn to next.
func (r *room) tellAll(ctx context.Context, frame toPhone, perSecond int64, afterBatch func()) error {
	size := (perSecond + 9) / 10
	for batch := range slices.Chunk(r.all(), int(size)) {
		for _, p := range batch {
			p.line.Send(frame)
		}
		select {
		case <-time.After(time.Duration(size) * time.Second / time.Duration(perSecond)):
			afterBatch()
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	return nil
}

// drain may last as long as phones keep leaving. Each phone connects to another room before it leaves this one.
func (r *room) drain(ctx context.Context, progress func(share float64)) error {
	count := r.count()
	report := func() { progress(1 - float64(r.count())/float64(count)) }
	for r.count() > 0 && ctx.Err() == nil {
		if err := r.tellAll(ctx, toPhone{Type: "move"}, r.config().MovesPerSecond, report); err != nil {
			return err
		}
	}
	slog.Info("drained", "moved", count-r.count())
	return nil
}

func (r *room) dismissAll(reason string) {
	for _, p := range r.all() {
		dismiss(p.line, reason)
	}
}

func (r *room) setOpen(isOpen bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.isOpen = isOpen
}

func (r *room) all() []*phone {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Collect(maps.Values(r.phones))
}

func (r *room) phoneOf(user string) *phone {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.phones[user]
}

func (r *room) count() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.phones)
}

func (r *room) fullness() float64 {
	return min(1, float64(r.count())/float64(max(1, r.config().MaxConnections)))
}

func (r *room) errors() float64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.errorRate
}

func (r *room) countOutcome(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.errorRate *= 0.95
	if err != nil {
		r.errorRate += 0.05
	}
}

func (r *room) forgetErrors() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.errorRate = 0
}
