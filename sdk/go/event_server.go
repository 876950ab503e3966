package keeper

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"google.golang.org/protobuf/proto"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
	"example.com/keeper/internal/work"
)

// handlers serves strategies, events and schedules through one long-lived call.
type handlers struct {
	k       *Client
	running work.Group   // tasks, until their outcome is reported
	choices atomic.Int32 // the number of strategy calls that are running
	serving sync.Once

	mu      sync.Mutex
	all     []*eventHandler
	changed work.Signal
	stopped bool
	tasks   map[string]*task
	lists   map[string]*Peers // the peer lists of the roles that strategies were asked about
}

// eventHandler has a filter, a schedule or a strategy.
type eventHandler struct {
	filter   *pb.EventFilter
	schedule *pb.Schedule
	fn       func(context.Context, Event) error

	strategy string
	choose   func([]Instance, Question) ([]Instance, error)
}

func (h *eventHandler) matches(event *pb.HandlerEvent) bool {
	if event.Schedule != nil {
		return h.schedule != nil && *event.Schedule == h.schedule.TimeZone+" "+h.schedule.Cron
	}
	return h.filter != nil && h.filter.Kind == event.Kind && (h.filter.Role == nil || *h.filter.Role == event.GetRole())
}

// task is the newest attempt at a task. A task is one event or schedule firing that the keepers gave to this process.
type task struct {
	event     string
	attempt   uint64
	outcome   *pb.HandlersDone       // nil while it runs
	succeeded map[*eventHandler]bool // the handlers that succeeded in any attempt at this event; a retry skips them
}

func (h *handlers) add(handler *eventHandler) (remove func(), err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	switch {
	case h.k.ctx.Err() != nil:
		return nil, context.Cause(h.k.ctx)
	case len(h.all) >= limits.Handlers:
		return nil, fault.New(fault.TooMany, "a process has at most %d strategies, event handlers and schedules", limits.Handlers)
	case handler.strategy != "" && h.strategy(handler.strategy) != nil:
		return nil, fault.Invalid("strategy %s is served already", handler.strategy)
	}
	h.all = append(h.all, handler)
	h.changed.Fire()
	h.serving.Do(func() { h.k.group.Go(h.serve) })
	return func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.all = without(h.all, handler)
		if !h.hasStrategy() {
			for _, peers := range h.lists {
				peers.Close()
			}
			clear(h.lists)
		}
		h.changed.Fire()
	}, nil
}

func (h *handlers) hasStrategy() bool {
	return slices.ContainsFunc(h.all, func(one *eventHandler) bool { return one.strategy != "" })
}

func (h *handlers) strategy(name string) *eventHandler {
	if at := slices.IndexFunc(h.all, func(one *eventHandler) bool { return one.strategy == name }); at >= 0 {
		return h.all[at]
	}
	return nil
}

// stop refuses further tasks. The call stays open, because the keepers would reassign running tasks when it ends.
func (h *handlers) stop() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.stopped = true
}

func (h *handlers) request() *pb.Call {
	h.mu.Lock()
	defer h.mu.Unlock()
	serve := new(pb.HandlersServe)
	for _, one := range h.all {
		switch {
		case one.filter != nil:
			serve.Events = append(serve.Events, one.filter)
		case one.schedule != nil:
			serve.Schedules = append(serve.Schedules, one.schedule)
		default:
			serve.Strategies = append(serve.Strategies, one.strategy)
		}
	}
	return &pb.Call{Request: &pb.Call_HandlersServe{HandlersServe: serve}}
}

// serve keeps the long-lived call open. When the handlers change, it sends a new call before it cancels the old one.
func (h *handlers) serve() {
	cancelOld := context.CancelFunc(func() {})
	for h.k.ctx.Err() == nil {
		h.mu.Lock()
		changed, isEmpty := h.changed.Next(), len(h.all) == 0
		h.mu.Unlock()
		ctx, cancel := context.WithCancel(h.k.ctx)
		if !isEmpty {
			sent, markSent := context.WithCancel(ctx)
			h.k.group.Go(func() { h.call(ctx, markSent) })
			<-sent.Done()
		}
		cancelOld()
		cancelOld = cancel
		select {
		case <-changed:
		case <-ctx.Done():
		}
	}
	cancelOld()
}

func (h *handlers) call(ctx context.Context, sent func()) {
	defer sent()
	for {
		_, err := h.k.session.Call(ctx, session.Call{Request: h.request, Sent: sent, Part: h.take, LongLived: true})
		if state := h.k.Status().State; ctx.Err() != nil || state == Closed || state == Fenced {
			return
		}
		h.k.log.Error("the keepers refuse the strategies and event handlers of this process", "error", err)
		work.Sleep(ctx, limits.ServeRetry)
	}
}

func (h *handlers) take(result *pb.Result) {
	switch kind := result.GetHandlersServe().GetKind().(type) {
	case *pb.HandlersWork_Fault:
		h.k.log.Error("the keepers do not serve a handler of this process", "error", kind.Fault)
	case *pb.HandlersWork_Ask:
		h.k.group.Go(func() { h.answer(kind.Ask) })
	case *pb.HandlersWork_Task:
		if kind.Task.Event != nil {
			h.begin(kind.Task)
		}
	}
}

func (h *handlers) answer(ask *pb.StrategyAsk) {
	ctx, cancel := context.WithTimeout(h.k.ctx, 2*limits.Strategy)
	defer cancel()
	answer := &pb.StrategyAnswer{Id: ask.Id}
	names, err := h.choose(ctx, cmp.Or(ask.Question, new(pb.StrategyQuestion)))
	if answer.Names = names; err != nil {
		answer.Reason = new(fault.ReasonOf(err))
		if _, panicked := err.(*work.Panic); panicked {
			logFailure(h.k.log, "a strategy failed", err, "strategy", ask.Question.GetStrategy())
		}
	}
	// The keeper gives up by itself if the answer is lost.
	_, _ = h.k.session.Ask(ctx, &pb.Call{Request: &pb.Call_StrategyAnswer{StrategyAnswer: answer}})
}

func (h *handlers) choose(ctx context.Context, asked *pb.StrategyQuestion) ([]string, error) {
	h.mu.Lock()
	handler := h.strategy(asked.Strategy)
	h.mu.Unlock()
	// An empty name would match the handlers of events and schedules, which have no strategy.
	if handler == nil || asked.Strategy == "" {
		return nil, errors.New("the strategy was removed")
	}
	instances, err := h.choosable(ctx, asked.Role)
	if err != nil {
		return nil, err
	}
	offered := map[string]bool{}
	for _, one := range instances {
		offered[one.Name] = true
	}
	if h.choices.Add(+1) > limits.StrategiesRunning {
		h.choices.Add(-1)
		return nil, fmt.Errorf("%d calls of strategies have not returned", limits.StrategiesRunning)
	}
	question := Question{Key: asked.GetKey(), HasKey: asked.Key != nil, Count: int(asked.Count), Near: asked.Near, Except: asked.Except}
	var chosen []Instance
	if err := work.Within(ctx, limits.Strategy, func() (err error) {
		defer h.choices.Add(-1)
		chosen, err = handler.choose(instances, question)
		return err
	}); err != nil {
		return nil, err
	}
	var names []string
	for _, one := range chosen {
		if !offered[one.Name] {
			return nil, fmt.Errorf("it returned %q twice, or was not given that instance", one.Name)
		}
		// A count of 0 means all.
		if delete(offered, one.Name); question.Count == 0 || len(names) < question.Count {
			names = append(names, one.Name)
		}
	}
	return names, nil
}

// choosable returns the instances of a role that may be picked. It keeps following the role afterwards, but only up to
// a limit, because remote callers can ask about any number of roles.
func (h *handlers) choosable(ctx context.Context, role string) ([]Instance, error) {
	peers, err := h.k.Discover(ctx, role)
	if err != nil {
		return nil, err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.hasStrategy() && h.lists[role] == nil && len(h.lists) < limits.Roles/2 {
		h.lists[role] = peers
	} else {
		defer peers.Close()
	}
	return peers.Choosable(), nil
}

func (h *handlers) begin(sent *pb.HandlerTask) {
	h.mu.Lock()
	defer h.mu.Unlock()
	t := &task{event: sent.Event.Id, attempt: sent.Attempt, succeeded: map[*eventHandler]bool{}}
	switch known := h.tasks[sent.Task]; {
	case known == nil || known.event != t.event: // A new event.
	case known.attempt == t.attempt && known.outcome != nil: // A repeat of a finished attempt: report it again.
		h.running.Add(+1)
		h.k.group.Go(func() { h.report(known) })
		return
	case known.attempt == t.attempt: // A repeat of a running attempt.
		return
	default: // A retry.
		t.succeeded = known.succeeded
	}
	if h.stopped {
		// A stopped process does not answer. The keepers reassign the task when its call ends.
		return
	}
	// Forget finished tasks until there is room.
	for name, old := range h.tasks {
		if len(h.tasks) < limits.TasksRemembered {
			break
		} else if old.outcome != nil {
			delete(h.tasks, name)
		}
	}
	h.tasks[sent.Task] = t
	h.running.Add(+1)

	// waiting counts the running handlers, plus one for this function until it has started them all.
	outcome, waiting := &pb.HandlersDone{Task: sent.Task, Attempt: sent.Attempt, Event: t.event}, 1
	done := func() {
		if waiting--; waiting == 0 {
			t.outcome = outcome
			h.k.group.Go(func() { h.report(t) })
		}
	}
	if !slices.ContainsFunc(h.all, func(one *eventHandler) bool { return one.matches(sent.Event) }) {
		outcome.Reason = new("its handler was removed")
	}
	for _, handler := range h.all {
		if !handler.matches(sent.Event) || t.succeeded[handler] {
			continue
		}
		waiting++
		h.run(handler, sent, func(err error) {
			h.mu.Lock()
			defer h.mu.Unlock()
			if err == nil {
				t.succeeded[handler] = true
			} else if outcome.Reason == nil {
				outcome.Reason = new(fault.ReasonOf(err))
			}
			done()
		})
	}
	done()
}

// fenceKey is the context key of a running handler's fence: its task and attempt. It is cleared when the handler ends.
type fenceKey struct{}

func fenceOf(ctx context.Context) *pb.HandlerFence {
	if fence, ok := ctx.Value(fenceKey{}).(*atomic.Pointer[pb.HandlerFence]); ok {
		return fence.Load()
	}
	return nil
}

func (h *handlers) run(handler *eventHandler, sent *pb.HandlerTask, done func(error)) {
	fence := new(atomic.Pointer[pb.HandlerFence])
	fence.Store(&pb.HandlerFence{Task: sent.Task, Attempt: sent.Attempt})
	ctx, event := context.WithValue(h.k.ctx, fenceKey{}, fence), eventOf(proto.CloneOf(sent.Event))
	work.Guard(func() error { return handler.fn(ctx, event) }, func(err error) {
		fence.Store(nil)
		if err != nil {
			logFailure(h.k.log, "an event handler failed", err, "kind", event.Kind, "event", event.ID)
		}
		done(err)
	})
}

// report sends the outcome of a task to the keepers, and forgets a success once they have confirmed it.
func (h *handlers) report(t *task) {
	defer h.running.Add(-1)
	err := h.k.session.AskUntilAccepted(h.k.ctx, &pb.Call{Request: &pb.Call_HandlersDone{HandlersDone: t.outcome}})
	h.mu.Lock()
	defer h.mu.Unlock()
	if err == nil && t.outcome.Reason == nil && h.tasks[t.outcome.Task] == t {
		delete(h.tasks, t.outcome.Task)
	}
}
