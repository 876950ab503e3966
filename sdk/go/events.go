package keeper

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"
	"time"

	"example.com/keeper/internal/cron"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
)

// Event is something that happened in the cluster, or the firing of a schedule.
type Event struct {
	// ID stays the same when the event goes to another process. Pass it to [CommandID], with a suffix for each further command.
	ID   string
	Kind string
	// Role is cluster/role. It and the fields below are set only for the kinds of event that have them.
	Role, Instance, Host string
	Labels               map[string]string
	Configs              []string
	Revision             uint64
	// Slot is set for slot.taken and slot.free.
	Slot Token
	// Problem is set for problem.opened and problem.closed.
	Problem *Problem
	// At is when a schedule was due.
	At time.Time
}

// Problem is an entry of `keeper status`.
type Problem struct {
	Kind, Subject, Title string
	// Ended is zero while the problem lasts.
	Since, Ended time.Time
	// Processes lists the first affected processes, as cluster/role/instance. Count is the number of all affected ones.
	Processes []string
	Count     int
}

// EventFilter selects events.
type EventFilter struct {
	// Kind is such as "instance.lost". docs/services/strategies.md lists the kinds.
	Kind string
	// Role is cluster/role, or empty for every role.
	Role string
}

var eventKinds = []string{
	"instance.active", "instance.draining", "instance.left", "instance.lost", "slot.taken", "slot.free",
	"config.published", "config.refused", "rollout.done", "rollout.reverted", "host.lost", "problem.opened", "problem.closed",
}

// OnEvent handles events. Each goes to one process of this role. If fn fails, the keepers retry it later.
//
// The context of fn carries the handler's fence: while fn runs, a command sent with that context fails with [ErrFenced] if
// the event has gone to another process. The error of OnEvent is also logged.
func (k *Client) OnEvent(filter EventFilter, fn func(ctx context.Context, event Event) error) (remove func(), err error) {
	handler := &eventHandler{filter: &pb.EventFilter{Kind: filter.Kind}, fn: fn}
	switch {
	case !slices.Contains(eventKinds, filter.Kind):
		err = fault.Invalid("%.64q is not a kind of event: expected one of %s", filter.Kind, strings.Join(eventKinds, ", "))
	// An empty role matches every role, and needs no check.
	case filter.Role == "":
	case strings.HasPrefix(filter.Kind, "config.") || strings.HasPrefix(filter.Kind, "host."):
		err = fault.Invalid("events of the kind %s have no role", filter.Kind)
	default:
		handler.filter.Role, err = &filter.Role, checkRole(filter.Role)
	}
	if err != nil {
		return k.registered(nil, err)
	}
	return k.registered(k.handlers.add(handler))
}

// OnSchedule is [Client.OnEvent] for the firings of a cron expression: minute, hour, day, month and weekday.
// An empty timeZone is UTC.
func (k *Client) OnSchedule(expression, timeZone string, fn func(ctx context.Context, firing Event) error) (remove func(), err error) {
	timeZone = cmp.Or(timeZone, "UTC")
	expression, err = cron.Normal(expression)
	if err = cmp.Or(err, cron.CheckZone(timeZone)); err != nil {
		return k.registered(nil, err)
	}
	return k.registered(k.handlers.add(&eventHandler{schedule: &pb.Schedule{Cron: expression, TimeZone: timeZone}, fn: fn}))
}

// Strategy serves a named discovery strategy, for [Client.Ask], HTTP and the command line.
//
// choose gets the instances that may be picked, and returns some of them, best first and each once. It has 2 s.
// It must be pure: the same question gives the same answer. The error of Strategy is also logged.
func (k *Client) Strategy(name string, choose func(instances []Instance, question Question) ([]Instance, error)) (remove func(), err error) {
	if err := checkWord("strategy", name); err != nil {
		return k.registered(nil, err)
	}
	return k.registered(k.handlers.add(&eventHandler{strategy: name, choose: choose}))
}

// Ask picks up to n instances of a role with a named strategy, or all if n is 0. Some process must serve the strategy.
// Without a deadline in ctx it waits 5 s.
func (k *Client) Ask(ctx context.Context, role, strategy string, n int, options ...PickOption) ([]Instance, error) {
	if err := cmp.Or(checkRole(role), checkWord("strategy", strategy)); err != nil {
		return nil, err
	}
	if n < 0 {
		return nil, fault.Invalid("cannot ask for %d instances", n)
	}
	q := applied(Question{}, options)
	question := &pb.StrategyQuestion{Role: role, Strategy: strategy, Count: uint32(min(n, math.MaxInt32)), Near: q.Near, Except: q.Except}
	if q.HasKey {
		question.Key = &q.Key
	}
	ctx, cancel := session.Bounded(ctx, limits.Ask)
	defer cancel()
	result, err := k.session.Ask(ctx, &pb.Call{Request: &pb.Call_DiscoverAsk{DiscoverAsk: question}})
	var chosen []Instance
	for _, one := range result.GetDiscoverAsk().GetInstances() {
		chosen = append(chosen, Instance{
			Name: one.Name, Role: one.Role, State: stateOf(one.State),
			Labels: one.Labels, Addresses: one.Addresses, Load: one.Load, Slot: tokenOf(one.Slot),
			Metadata: one.Metadata, Weight: weightOf(one.Weight), Unknown: one.GetUnknown(),
		})
	}
	return chosen, err
}

func tokenOf(slot *pb.HeldSlot) Token { return Token{int(slot.GetNumber()), slot.GetEpoch()} }

func timeOf(unixMs uint64) time.Time {
	if unixMs == 0 {
		return time.Time{}
	}
	return time.UnixMilli(int64(unixMs))
}

func eventOf(sent *pb.HandlerEvent) Event {
	event := Event{
		ID: sent.Id, Kind: sent.Kind, Role: sent.GetRole(), Instance: sent.GetInstance(), Host: sent.GetHost(), Labels: sent.Labels,
		Configs: sent.Configs, Revision: sent.GetRevision(), Slot: tokenOf(sent.Slot), At: timeOf(sent.GetAtWallMs()),
	}
	if p := sent.Problem; p != nil {
		event.Problem = &Problem{
			Kind: p.Kind, Subject: p.Subject, Title: p.Title,
			Since: timeOf(p.SinceMs), Ended: timeOf(p.GetEndedMs()), Processes: p.Processes, Count: int(p.Count),
		}
	}
	return event
}
