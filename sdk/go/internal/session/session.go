// Package session keeps one process attached to the keepers: streams, heartbeats, the lease, requests and calls.
//
// One goroutine connects and reads. It calls the Handler, and never while it holds the session's mutex.
// So a Handler may use the session under a mutex of its own.
package session

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"

	"example.com/keeper/internal/clock"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/settings"
	"example.com/keeper/internal/work"
)

const (
	protocol        = 1
	briefDeltas     = 1 | 2 // bits of Hello.features
	takesQueued     = 8     // a bit of Hello.features
	knowsStartOnly  = 32    // a bit of Hello.features
	takesSelectors  = 64    // a bit of Hello.features
	takesUnits      = 512   // a bit of Hello.features
	supportedKeeper = 32    // the bit of Welcome.serves that keepers set in every welcome from 0.14.0 on
)

// Handler is the rest of the SDK. Its methods must not block.
type Handler interface {
	// Hello adds the subscriptions and the process's current config revisions to a hello.
	Hello(*pb.Hello)
	// Welcome sends the process's state again on a new stream. Calls and requests follow when it returns.
	Welcome(*Stream, *pb.Welcome)
	// Frame takes each frame that is not the session's own. An error drops the stream.
	Frame(*pb.ServerFrame) error
	// Confirmed says that the lease was renewed.
	Confirmed(Lease)
	// Lost says that the welcomed stream ended.
	Lost()
	// Unreachable says that every endpoint has failed once more.
	Unreachable()
	// Fenced says that a newer process has joined as this instance. No further method is called.
	Fenced(error)
}

type Options struct {
	*settings.Settings
	SDK string
	// ClusterID and LastEndpoint come from the last good values.
	ClusterID, LastEndpoint string
}

type Status struct {
	Live bool
	// These fields come from the last welcome.
	Endpoint, Member, ClusterID string
	StoreEpoch                  uint64
	// Err is the last failure while the session is not live.
	Err error
	// Ended is set when the session is fenced or has left.
	Ended error
	// Refusal is set when a keeper has permanently refused a process that has never joined.
	Refusal error
	// Unreachable says that every endpoint has failed since the last welcome.
	Unreachable bool
}

// Session is the process's session with the keepers. It survives reconnects.
type Session struct {
	options      Options
	log          *slog.Logger
	handler      Handler
	ctx          context.Context
	end          context.CancelCauseFunc
	done         chan struct{}
	closing      work.Group // streams that lost a race
	inFlight     *semaphore.Weighted
	tokenWarning sync.Once

	// Only the connecting goroutine uses these.
	id, attempt    uint64
	secret         []byte
	hadSession     bool
	seenRevision   uint64 // the greatest revision of the last welcome and the pushes since
	requestedDelay time.Duration
	isRenewing     bool             // the last stream ended for a renewed token or certificate
	broken         string           // the endpoint whose stream ended last
	failures       map[string]error // by endpoint, in this round of connection attempts
	hasWarnedOfOld bool             // since the last welcome
	timedOut       bool             // an endpoint of this round did not answer

	mu         sync.Mutex
	status     Status
	changed    work.Signal
	live       *Stream
	leaving    bool
	learned    []string // endpoints that keepers named, beyond the configured ones
	queueWait  queueWait
	lease      Lease
	heartbeats heartbeats
	exchange   exchange
}

// New returns a session that does nothing until Start.
func New(options Options, handler Handler) *Session {
	s := &Session{options: options, log: options.Log, handler: handler, done: make(chan struct{})}
	s.ctx, s.end = context.WithCancelCause(context.Background())
	s.inFlight = semaphore.NewWeighted(limits.RequestBytes)
	s.status.ClusterID, s.status.Endpoint = options.ClusterID, options.LastEndpoint
	s.heartbeats.reconnect, s.queueWait.progress = limits.ReconnectFirst, clock.Now()
	s.exchange.requests, s.exchange.calls = map[uint64]chan *pb.Reply{}, map[uint64]*openCall{}
	return s
}

func (s *Session) Start() { go s.run() }

// Status returns the state, and a channel that closes when it changes.
func (s *Session) Status() (Status, <-chan struct{}) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.status, s.changed.Next()
}

// Close ends the session with why. With leave it notifies the keeper, which frees the slot and the locks at once.
func (s *Session) Close(why error, leave bool) {
	s.mu.Lock()
	st := s.live
	s.leaving, s.status.Ended = true, cmp.Or(s.status.Ended, why)
	s.changed.Fire()
	s.mu.Unlock()
	if st != nil && leave {
		st.Send(leaveFrame("the program left"))
		work.Sleep(st.ctx, limits.LeaveWait)
	}
	s.end(why)
	<-s.done
}

func leaveFrame(reason string) *pb.ClientFrame {
	return &pb.ClientFrame{Kind: &pb.ClientFrame_Leave{Leave: &pb.Leave{Reason: reason}}}
}

func (s *Session) run() {
	defer close(s.done)
	defer s.closing.Wait(context.Background())
	// Both count since the last steady stream: all rounds, and the failed rounds in which an endpoint timed out.
	rounds, silentRounds := 0, 0
	for s.ctx.Err() == nil {
		lasted, welcomed := s.round(silentRounds)
		switch {
		case welcomed && lasted >= limits.StreamSteady:
			rounds, silentRounds = 0, 0
		case s.timedOut && !welcomed:
			rounds, silentRounds = rounds+1, silentRounds+1
		default:
			rounds++
		}
		if !welcomed && s.ctx.Err() == nil {
			s.unreachable()
		}
		s.pause(rounds)
	}
}

// pause waits before the next round. A caller that begins to wait shortens a long wait.
func (s *Session) pause(rounds int) {
	// Callers do not pick the process until it is back.
	if s.isRenewing {
		s.isRenewing = false
		return
	}
	if requestedDelay := s.requestedDelay; requestedDelay > 0 {
		s.requestedDelay = 0
		work.Sleep(s.ctx, requestedDelay)
		return
	}
	s.mu.Lock()
	first, wake, longest := s.heartbeats.reconnect, s.heartbeats.wake.Next(), limits.ReconnectMax
	// A short TTL shortens the waits, because restarted keepers give a session only one TTL to return.
	if ttl := s.lease.TTL; ttl > 0 {
		longest = max(limits.ReconnectUrgent, min(longest, ttl/8))
	}
	s.mu.Unlock()
	wait := func(limit time.Duration) time.Duration {
		return work.Jitter(work.Doubled(first, rounds, max(first, limit)))
	}
	if !s.isUrgent() {
		select {
		case <-time.After(wait(longest)):
			return
		case <-wake:
		case <-s.ctx.Done():
		}
	}
	work.Sleep(s.ctx, wait(limits.ReconnectUrgent))
}

// round tries each endpoint once, until one welcomes the process. It then returns when that stream has ended.
func (s *Session) round(silentRounds int) (lasted time.Duration, welcomed bool) {
	endpoints := s.ordered()
	s.failures, s.timedOut = map[string]error{}, false
	limit := limits.WelcomeWait
	if len(endpoints) == 1 {
		limit = limits.WelcomeSingle
	}
	limit = work.Doubled(limit, silentRounds, limits.WelcomeMax)
	for len(endpoints) > 0 && s.ctx.Err() == nil {
		var st *Stream
		if st, endpoints = s.race(endpoints, limit); st == nil {
			break
		}
		err := s.handshake(st, limit)
		if err == nil {
			began := clock.Now()
			s.serve(st)
			return clock.Now() - began, true
		}
		st.close()
		s.failed(st.endpoint, err)
		// A keeper that refuses may name others.
		for _, endpoint := range s.ordered() {
			if s.failures[endpoint] == nil && !slices.Contains(endpoints, endpoint) {
				endpoints = append(endpoints, endpoint)
			}
		}
	}
	return 0, false
}

// ordered returns all endpoints in random order. The last one that worked comes first. The one whose stream ended last
// comes last, even if it is the same.
func (s *Session) ordered() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := slices.Concat(s.options.Endpoints, s.learned)
	rand.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	rank := map[string]int{s.status.Endpoint: -1}
	rank[s.broken] = 1
	slices.SortStableFunc(all, func(a, b string) int { return rank[a] - rank[b] })
	return all
}

func (s *Session) isConfigured(endpoint string) bool {
	return slices.Contains(s.options.Endpoints, endpoint)
}

// learn adds endpoints that a keeper named. The caller holds the mutex.
func (s *Session) learn(endpoints []string) {
	for _, endpoint := range endpoints {
		isNew := !s.isConfigured(endpoint) && !slices.Contains(s.learned, endpoint)
		if isNew && len(s.learned) < limits.Endpoints && settings.IsEndpoint(endpoint) {
			s.learned = append(s.learned, endpoint)
		}
	}
}

// hasOthers reports whether more than one endpoint is known, so that the process can switch keepers.
func (s *Session) hasOthers() bool { return len(s.options.Endpoints)+len(s.learned) > 1 }

// failed notes why an endpoint gave no welcome.
func (s *Session) failed(endpoint string, err error) {
	s.failures[endpoint] = err
	s.timedOut = s.timedOut || errors.Is(err, errNoAnswer)
	if s.ctx.Err() != nil {
		return
	}
	s.log.Debug("no session with a keeper", "endpoint", endpoint, "error", err)
	s.mu.Lock()
	defer s.mu.Unlock()
	// An error from a keeper is more useful than a connection error. So a connection error replaces it only at the
	// first failure of a round.
	isFromKeeper := func(err error) bool { return err != nil && fault.Code(err) != fault.Connection }
	if isFromKeeper(err) || !isFromKeeper(s.status.Err) || len(s.failures) == 1 {
		s.status.Err = err
	}
	switch fault.Code(err) {
	case fault.BadName, fault.InvalidArgument, fault.Permission, fault.Unauthenticated:
		// A refusal is final only before the first welcome, while lease.Session is 0.
		if s.lease.Session == 0 {
			s.status.Refusal = err
			s.changed.Fire()
		}
	}
}

func (s *Session) unreachable() {
	allTooOld := true
	for _, err := range s.failures {
		allTooOld = allTooOld && fault.Code(err) == fault.Unsupported
	}
	s.handler.Unreachable()
	s.mu.Lock()
	was := s.status
	if allTooOld && s.lease.Session == 0 {
		s.status.Refusal = s.status.Err
	}
	s.status.Unreachable = true
	if !was.Unreachable || allTooOld {
		s.changed.Fire()
	}
	s.mu.Unlock()
	if !was.Unreachable {
		s.log.Warn("no keeper accepts this process", "error", was.Err)
	}
}
