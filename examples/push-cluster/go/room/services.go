package main

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"example.com/push/wire"
)

const (
	broadcastsMax = 16
	usersPerCall  = 500
)

type fields = map[string]any

var warnedAt atomic.Int64

// warn logs at most one error a second, because a dead peer fails thousands of calls.
func warn(err error) {
	if now := time.Now().Unix(); err != nil && warnedAt.Swap(now) != now {
		slog.Warn(err.Error())
	}
}

// calls are what other services ask of a room.
func (r *room) calls() map[string]wire.Handler {
	type push struct {
		User    string
		Message message
	}
	type kick struct {
		Session session
		Reason  string
	}
	holderOf := func(s session) *phone {
		if p := r.phoneOf(s.User); p != nil && p.session.Login == s.Login {
			return p
		}
		return nil
	}
	return map[string]wire.Handler{
		"room.push": wire.Handle(func(args push) (any, error) {
			if p := r.phoneOf(args.User); p != nil {
				p.line.Send(toPhone{Type: "unicast", Message: &args.Message})
			}
			return nil, nil
		}),
		"room.broadcast": wire.Handle(func(args push) (int, error) { return r.count(), r.broadcast(args.Message) }),
		"room.holds":     wire.Handle(func(s session) (bool, error) { return holderOf(s) != nil, nil }),
		"room.count":     wire.Handle(func(any) (int, error) { return r.count(), nil }),
		"room.kick": wire.Handle(func(args kick) (bool, error) {
			p := holderOf(args.Session)
			if p != nil {
				dismiss(p.line, args.Reason)
			}
			return p != nil, nil
		}),
	}
}

func (r *room) broadcast(m message) error {
	if r.broadcasts.Add(1) > broadcastsMax {
		r.broadcasts.Add(-1)
		return fmt.Errorf("%d broadcasts are running", broadcastsMax)
	}
	go func() {
		defer r.broadcasts.Add(-1)
		warn(r.tellAll(context.Background(), toPhone{Type: "broadcast", Message: &m}, r.config().BroadcastsPerSecond, func() {}))
	}()
	return nil
}

func (r *room) acknowledge(p *phone, id string) {
	user := p.session.User
	warn(r.rpc.Any(context.Background(), r.savers, user, "saver.ack", fields{"user": user, "id": id}, nil))
}

func (r *room) forward(p *phone, topic, data string) {
	user, most := p.session.User, r.config().UpstreamBytesMax
	err := fmt.Errorf("data has more than %d bytes", most)
	if int64(len(data)) <= most {
		args := fields{"user": user, "topic": topic, "data": data}
		err = r.rpc.Any(context.Background(), r.coordinators, user, "coordinator.upstream", args, nil)
	}
	r.countOutcome(err)
	if err != nil {
		p.line.Send(toPhone{Type: "error", Reason: err.Error()})
	}
}

func (r *room) register(ctx context.Context, some []*phone, holder newHolder) error {
	for batch := range slices.Chunk(some, usersPerCall) {
		var sessions []session
		for _, p := range batch {
			sessions = append(sessions, p.session)
		}
		args := fields{"epoch": holder.Epoch, "sessions": sessions}
		if err := r.rpc.Call(ctx, holder.Address, "register.put", args, nil); err != nil {
			return err
		}
		for _, p := range batch {
			p.epoch.Store(holder.Epoch)
		}
	}
	return nil
}

func (r *room) unregister(p *phone) {
	if holder, err := r.registers.Pick(p.session.User); err == nil {
		args := fields{"epoch": holder.Slot.Epoch, "session": p.session}
		warn(r.rpc.Call(context.Background(), holder.Addresses["rpc"], "register.drop", args, nil))
	}
}

// reflush sends the sessions straight to the register, because the answer to a command has at most 64 KiB.
func (r *room) reflush(ctx context.Context, holder newHolder) (int, error) {
	some := slices.DeleteFunc(r.all(), func(p *phone) bool {
		slot, _ := r.registers.SlotOf(p.session.User)
		return slot != holder.Slot
	})
	return len(some), r.register(ctx, some, holder)
}

func (r *room) sendUnread(some []*phone) error {
	for batch := range slices.Chunk(some, usersPerCall) {
		var users []string
		for _, p := range batch {
			users = append(users, p.session.User)
		}
		var mailboxes []struct {
			User     string
			Messages []message
			IsCutOff bool
		}
		if err := r.rpc.Any(context.Background(), r.savers, r.name, "saver.load", fields{"users": users}, &mailboxes); err != nil {
			return err
		}
		for _, mailbox := range mailboxes {
			p := r.phoneOf(mailbox.User)
			if p == nil {
				continue
			}
			if mailbox.IsCutOff {
				dismiss(p.line, "never acknowledges")
			}
			for _, m := range mailbox.Messages {
				p.line.Send(toPhone{Type: "unicast", Message: &m})
			}
		}
	}
	return nil
}

// repair registers the phones that the holder of their slot lacks, and sends all that they have not acknowledged.
func (r *room) repair(some []*phone) {
	missing := map[newHolder][]*phone{}
	for _, p := range some {
		if holder, err := r.registers.Pick(p.session.User); err == nil && holder.Slot.Epoch != p.epoch.Load() {
			key := newHolder{Epoch: holder.Slot.Epoch, Address: holder.Addresses["rpc"]}
			missing[key] = append(missing[key], p)
		}
	}
	var registering sync.WaitGroup
	for holder, list := range missing {
		registering.Go(func() {
			warn(r.register(context.Background(), list, holder))
		})
	}
	warn(r.sendUnread(some))
	registering.Wait()
}

func (r *room) repairForEver() {
	for {
		time.Sleep(r.config().ResendMs)
		r.repair(r.all())
	}
}
