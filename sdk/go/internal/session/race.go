package session

import (
	"context"
	"errors"
	"slices"
	"time"

	"example.com/keeper/internal/clock"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/work"
)

var (
	errOvertaken = errors.New("another keeper answered first")
	errNoAnswer  = errors.New("no answer")
)

type outcome struct {
	stream *Stream
	err    error
}

// racing is the state of one race of dials. A keeper that has not accepted a connection may be hung or just busy.
// So that connection stays open, and other endpoints are dialled in parallel.
type racing struct {
	*Session
	limit    time.Duration
	untried  []string
	pending  []*Stream // the oldest first
	outcomes chan outcome
	dialled  clock.Time // when the last dial began
}

// race dials the endpoints in order. It returns the first stream that opens, and the endpoints that it has not tried.
func (s *Session) race(endpoints []string, limit time.Duration) (winner *Stream, rest []string) {
	r := &racing{Session: s, limit: limit, untried: endpoints, outcomes: make(chan outcome)}
	ticker := time.NewTicker(limits.DialStagger)
	defer ticker.Stop()
	defer s.awaitAnswer()()
	for r.dialNext(); len(r.pending) > 0; {
		select {
		case due := <-ticker.C:
			r.tick(work.Lateness(due) > limits.OwnPause)
		case one := <-r.outcomes:
			r.pending = slices.DeleteFunc(r.pending, func(st *Stream) bool { return st == one.stream })
			if one.err == nil {
				// The other streams are closed in the background, because the keeper waits for the hello.
				s.closing.Go(r.closeOthers)
				return one.stream, r.untried
			}
			one.stream.close()
			s.failed(one.stream.endpoint, one.err)
			r.dialNext()
		}
	}
	return nil, r.untried
}

func (r *racing) closeOthers() {
	for _, other := range r.pending {
		other.drop(errOvertaken)
	}
	for range r.pending {
		(<-r.outcomes).stream.close()
	}
}

func (r *racing) dialNext() {
	if len(r.untried) == 0 {
		return
	}
	st := &Stream{endpoint: r.untried[0], dialled: clock.Now()}
	st.ctx, st.drop = context.WithCancelCause(r.ctx)
	r.untried, r.pending, r.dialled = r.untried[1:], append(r.pending, st), st.dialled
	go func() {
		stop := st.dropAfter(limits.HandshakeMax)
		err := r.open(st)
		stop()
		r.outcomes <- outcome{st, err}
	}()
}

// tick dials one more endpoint if it is time. A busy process waits longer, as an answer may lie unread in a socket.
func (r *racing) tick(isBusy bool) {
	now, newest := clock.Now(), r.pending[len(r.pending)-1]
	// The wait before the next dial grows fourfold with each further pending dial.
	limit := work.Doubled(r.limit, 2*(len(r.pending)-1), limits.WelcomeMax)
	if isBusy {
		limit *= limits.BusyStretch
	}
	switch {
	case now-r.dialled >= limit:
		if !newest.tcp.isUnanswered() {
			r.inBacklog()
		}
		r.failed(newest.endpoint, noAnswer(newest.endpoint, (now-newest.dialled).Round(time.Second)))
		if len(r.untried) == 0 {
			r.unreachable()
			r.untried = r.freeEndpoints()
		}
		r.dialNext()
	// Dial early only after an earlier session, or if TCP got no answer. Otherwise many processes that join at once would
	// each dial every busy keeper.
	case r.isUrgent() && (r.hadSession || newest.tcp.isUnanswered()):
		r.dialNext()
	}
}

// freeEndpoints returns the endpoints without a pending dial. If there is none, it returns one to dial again, because
// a proxy may have lost the first connection.
func (r *racing) freeEndpoints() []string {
	free := slices.DeleteFunc(r.ordered(), func(endpoint string) bool {
		return slices.ContainsFunc(r.pending, func(st *Stream) bool { return st.endpoint == endpoint })
	})
	if len(free) == 0 {
		return r.ordered()[:1]
	}
	return free
}

func noAnswer(endpoint string, limit time.Duration) error {
	return fault.Wrap(errNoAnswer, fault.Connection, "%s did not answer within %v", endpoint, limit)
}

func (st *Stream) dropAfter(limit time.Duration) (stop func()) {
	return work.AfterResponsive(limit, func() { st.drop(noAnswer(st.endpoint, limit)) })
}
