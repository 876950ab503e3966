// Package keeper lets a Go service take part in a Keeper cluster: typed configs, start, drain and stop,
// slots, locks, discovery, commands, events, keys, metrics and profiles. docs/services/go.md is the manual.
//
// Everything is safe for concurrent use. Callbacks run in goroutines of their own. One that panics, blocks
// or ignores its context neither stops heartbeats nor ends the program.
package keeper

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"maps"
	"runtime"
	"strings"
	"sync"
	"time"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/lastgood"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/mask"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/profile"
	"example.com/keeper/internal/session"
	"example.com/keeper/internal/settings"
	"example.com/keeper/internal/work"
)

const version = "0.15.0"

var sdkName = "keeper-go " + version + " " + runtime.Version()

// Client is a process that has joined. A program has one, and shares it.
type Client struct {
	secrets  *mask.Secrets
	settings *settings.Settings
	log      *slog.Logger
	session  *session.Session
	store    *lastgood.Store
	// ctx ends when the client closes or is fenced (replaced by a newer process of the same instance).
	ctx     context.Context
	cancel  context.CancelCauseFunc
	group   work.Group // the SDK's goroutines
	closed  sync.Once
	closing chan struct{}

	configs   configs
	life      life
	locks     locks
	discovery discovery
	commands  commands
	handlers  handlers
	telemetry telemetry
	profiler  profile.Profiler
}

// Join connects to the keepers. It returns when one has accepted the process. If none answers and an earlier run
// has left last good values, it returns a client that works with those and keeps connecting.
//
// ctx bounds only the joining. The caller must call [Client.Close].
func Join(ctx context.Context, with ...Option) (*Client, error) {
	resolved, err := settings.Resolve(applied(options{}, with).Given)
	if err != nil {
		return nil, err
	}
	k := newClient(resolved)
	k.warnOfUndialable()
	if err := k.join(ctx); err != nil {
		_ = k.Close()
		return nil, err
	}
	return k, nil
}

func newClient(resolved *settings.Settings) *Client {
	secrets := new(mask.Secrets)
	resolved.Log = secrets.Logger(resolved.Log)
	k := &Client{settings: resolved, secrets: secrets, log: resolved.Log, store: lastgood.Open(resolved), closing: make(chan struct{})}
	k.ctx, k.cancel = context.WithCancelCause(context.Background())
	options := session.Options{Settings: resolved, SDK: sdkName}
	k.store.Read(func(state *lastgood.State) {
		options.ClusterID, options.LastEndpoint, k.life.policy = state.ClusterID, state.Endpoint, state.Policy
	})
	k.session = session.New(options, &link{k: k})
	k.profiler = profile.Profiler{Session: k.session, Group: &k.group, Allowed: resolved.Profiles, Log: k.log}
	if resolved.Profiles {
		profile.WatchMutexes()
	}
	k.configs.init(k)
	k.life.k, k.life.state, k.life.health = k, joined{}, new(healthCheck)
	k.locks = locks{k: k, byName: map[string]*lockQueue{}}
	k.discovery = discovery{k: k, roles: map[string]*followed{}}
	k.commands = commands{k: k, handlers: map[string]*commandHandler{}, known: map[string]*execution{}, active: map[*execution]bool{}}
	k.handlers = handlers{k: k, tasks: map[string]*task{}, lists: map[string]*Peers{}}
	k.telemetry.k = k
	return k
}

func (k *Client) join(ctx context.Context) error {
	defer k.session.Waiting()()
	k.session.Start()
	expired := make(chan struct{}, 1)
	// By default, a process without last good values keeps waiting while a keeper queues it. A negative timeout never
	// expires.
	expire := func() { expired <- struct{}{} }
	switch timeout := k.settings.JoinTimeout; {
	// Timeout 0 selects the default. store.Found means that last good values exist.
	case timeout == 0 && !k.store.Found:
		defer k.session.AfterQueue(limits.JoinTimeout, func() { k.log.Warn("still joining, waiting for a keeper") }, expire)()
	case timeout >= 0:
		defer time.AfterFunc(cmp.Or(timeout, limits.JoinTimeout), expire).Stop()
	}
	for isLate := false; ; {
		status, changed := k.session.Status()
		switch {
		case status.Ended != nil:
			return status.Ended
		case status.Live:
			return nil
		case status.Refusal != nil:
			return status.Refusal
		case k.store.Found && (isLate || status.Unreachable):
			k.log.Warn("starting with the last good values, without a keeper")
			k.life.startAlone()
			(&link{k: k}).Unreachable()
			return nil
		case isLate:
			return k.notJoined(status.Err)
		}
		select {
		case <-changed:
		case <-expired:
			isLate = true
		case <-ctx.Done():
			status, _ = k.session.Status()
			return fault.Ended(ctx, "%v", k.notJoined(status.Err))
		}
	}
}

func (k *Client) notJoined(last error) error {
	cause := &Error{Code: fault.Connection, Message: "no answer"}
	errors.As(last, &cause)
	code := fault.Connection
	if cause.Code == fault.TLS || cause.Code == fault.Unsupported {
		code = cause.Code
	}
	return fault.Wrap(last, code, "no keeper at %s accepted this process: %s", strings.Join(k.settings.Endpoints, ","), cause.Message)
}

func logFailure(log *slog.Logger, message string, err error, attributes ...any) {
	attributes = append(attributes, "error", fault.TextOf(err))
	if panicked, ok := err.(*work.Panic); ok {
		attributes = append(attributes, "stack", panicked.Stack)
	}
	log.Error(message, attributes...)
}

// Close leaves the cluster. It drains and stops a running [Client.Run] within the role's time limits. It then cancels
// commands and holders of locks, and waits up to 3 s for each of them and for event handlers. Configs keep their last values.
//
// No goroutine of the SDK is left when Close returns. It may be called more than once, and its error is always nil.
func (k *Client) Close() error {
	k.closed.Do(func() {
		close(k.closing)
		k.commands.admit(false)
		k.life.end(nil)
		k.life.runs.Wait(context.Background())
		k.commands.cancelAll(ErrClosed)
		k.handlers.stop()
		settle(&k.commands.running, &k.handlers.running)
		k.locks.endAll("the client is closing", ErrClosed)
		// Sending leave frees all locks at once, so it is sent only if every lock holder has returned.
		// Otherwise the locks last until the TTL is over.
		holdersReturned := settle(&k.locks.working)
		k.session.Close(ErrClosed, holdersReturned)
		k.cancel(ErrClosed)
		settle(&k.configs.busy)
		k.group.Wait(context.Background())
		k.store.Close()
		k.settings.Release()
	})
	return nil
}

// settle waits up to limits.CloseWait for user code, and reports whether it has ended.
func settle(groups ...*work.Group) (ended bool) {
	ctx, cancel := context.WithTimeout(context.Background(), limits.CloseWait)
	defer cancel()
	ended = true
	for _, group := range groups {
		ended = group.Wait(ctx) && ended
	}
	return ended
}

// mapped returns the results of fn for all items, in order. The result is never nil.
func mapped[T, R any](items []T, fn func(T) R) []R {
	results := make([]R, len(items))
	for at, item := range items {
		results[at] = fn(item)
	}
	return results
}

// Self is the identity of a process.
type Self struct {
	// Name is the instance's name.
	Name string
	// Role is cluster/role.
	Role              string
	Labels, Addresses map[string]string
}

// Self returns the identity with which the process joined.
func (k *Client) Self() Self {
	id := k.settings.Identity
	return Self{Name: id.Instance, Role: id.Cluster + "/" + id.Role, Labels: maps.Clone(id.Labels), Addresses: maps.Clone(id.Addresses)}
}

// Logger returns the logger of the SDK, for packages that extend it.
func (k *Client) Logger() *slog.Logger { return k.log }

// ConnState is the state of the connection to the keepers.
type ConnState string

const (
	// Live means that a keeper serves the process.
	Live ConnState = "live"
	// Away means that the client is connecting. Configs and lists of instances keep their values.
	Away ConnState = "away"
	// Fenced means that a newer process has joined as the same instance. It is final.
	Fenced ConnState = "fenced"
	// Closed means that the process has left.
	Closed ConnState = "closed"
)

// String returns the state's name.
func (s ConnState) String() string { return string(s) }

// Status describes the connection to the keepers.
type Status struct {
	State ConnState
	// Keeper and Endpoint are the name and the address of the keeper. They are set while the state is Live.
	Keeper, Endpoint string
	// Err says why the state is not Live, if that is known.
	Err error
}

// Status returns the state of the connection.
func (k *Client) Status() Status {
	switch status, _ := k.session.Status(); {
	case errors.Is(status.Ended, ErrFenced):
		return Status{State: Fenced, Err: status.Ended}
	case status.Ended != nil:
		return Status{State: Closed, Err: status.Ended}
	case status.Live:
		return Status{State: Live, Keeper: status.Member, Endpoint: status.Endpoint}
	default:
		return Status{State: Away, Err: status.Err}
	}
}

// StatusChanged returns a channel that closes when the status may have changed. Take it before you read [Client.Status].
func (k *Client) StatusChanged() <-chan struct{} {
	_, changed := k.session.Status()
	return changed
}

// link passes the events of the session to the client's components.
type link struct {
	k      *Client
	stream *session.Stream
	// The stream on which the totals of the role's errors are sent.
	counted *session.Stream
}

func (l *link) Hello(hello *pb.Hello) { l.k.configs.hello(hello) }

func (l *link) Welcome(stream *session.Stream, welcome *pb.Welcome) {
	k := l.k
	l.stream = stream
	if !welcome.Resumed {
		k.locks.endAll("its session has ended", nil)
	}
	status, _ := k.session.Status()
	k.store.Welcomed(welcome, status.Endpoint)
	k.life.welcome(stream, welcome)
	k.configs.welcome(stream, welcome)
	k.commands.attach(stream)
	k.discovery.attach(stream)
	k.group.Go(func() { k.telemetry.sample(stream) })
}

func (l *link) Frame(frame *pb.ServerFrame) error {
	k := l.k
	switch kind := frame.Kind.(type) {
	case *pb.ServerFrame_Push:
		return k.configs.push(kind.Push)
	case *pb.ServerFrame_Chunk:
		return k.configs.chunk(kind.Chunk)
	case *pb.ServerFrame_Subscribed:
		k.store.Select(kind.Subscribed.Selectors)
		k.configs.subscribed(kind.Subscribed)
	case *pb.ServerFrame_Assignment:
		k.life.assign(kind.Assignment)
		k.telemetry.selections.assigned.Store(kind.Assignment)
		if stream := l.stream; len(kind.Assignment.Counted) > 0 && l.counted != stream {
			l.counted = stream
			k.group.Go(func() { k.telemetry.count(stream) })
		}
	case *pb.ServerFrame_Presence:
		k.discovery.presence(kind.Presence)
	case *pb.ServerFrame_Commands:
		for _, command := range kind.Commands.Commands {
			if command.Kind == profile.Kind || k.profiler.Has(command.Id) {
				k.profiler.Serve(l.stream.Context(), command)
			} else {
				k.commands.arrive(command)
			}
		}
	}
	return nil
}

func (l *link) Confirmed(lease session.Lease) {
	l.k.life.refresh()
	l.k.locks.confirmed(lease)
}

func (l *link) Lost() {
	l.k.configs.lost()
	l.k.commands.attach(nil)
	l.k.discovery.attach(nil)
}

func (l *link) Unreachable() {
	l.k.configs.unreachable()
	l.k.discovery.unreachable()
}

func (l *link) Fenced(err error) {
	k := l.k
	k.log.Error("a newer process has this name; this one stops for good", "error", err)
	k.store.Freeze()
	k.locks.endAll("a newer process has this name", err)
	k.life.end(err)
	k.commands.admit(false)
	k.commands.cancelAll(err)
	k.cancel(err)
	k.group.Go(func() {
		k.life.runs.Wait(context.Background())
		k.discovery.empty()
	})
	// The keepers show a fenced process as a problem for as long as it keeps this session.
	k.group.Go(func() {
		sign := session.New(session.Options{Settings: k.settings, SDK: sdkName + " +fenced"}, fencedSign{})
		sign.Start()
		<-k.closing
		sign.Close(ErrClosed, true)
	})
}

// fencedSign is the handler of the companion session that a fenced process keeps. It requests nothing.
type fencedSign struct{}

func (fencedSign) Hello(hello *pb.Hello)                { hello.IsCompanion = true }
func (fencedSign) Welcome(*session.Stream, *pb.Welcome) {}
func (fencedSign) Frame(*pb.ServerFrame) error          { return nil }
func (fencedSign) Confirmed(session.Lease)              {}
func (fencedSign) Lost()                                {}
func (fencedSign) Unreachable()                         {}
func (fencedSign) Fenced(error)                         {}
