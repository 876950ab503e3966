package session

import (
	"context"
	"errors"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"example.com/keeper/internal/clock"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/work"
)

// exchange holds the open requests and calls. Each is driven by its caller's goroutine, which repeats it on every new stream.
type exchange struct {
	requests       map[uint64]chan *pb.Reply
	next, lowWater uint64 // the next request's sequence, and the lowest sequence that still awaits its reply
	calls          map[uint64]*openCall
	lastCall       uint64
	failingSince   clock.Time // since when this keeper has given only retryable errors
}

// renumber restarts the sequences for a new session, and forgets the requests of the old one.
func (e *exchange) renumber() {
	clear(e.requests)
	e.next, e.lowWater = 1, 1
}

// Bounded returns a context that times out after limit, unless ctx already has a deadline.
func Bounded(ctx context.Context, limit time.Duration) (context.Context, context.CancelFunc) {
	if _, has := ctx.Deadline(); has {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, limit)
}

// BoundedOutsideQueue is Bounded, but time in a keeper's queue does not count.
func (s *Session) BoundedOutsideQueue(ctx context.Context, limit time.Duration) (context.Context, context.CancelFunc) {
	if _, has := ctx.Deadline(); has {
		return context.WithCancel(ctx)
	}
	bounded, cancel := context.WithCancelCause(ctx)
	stop := s.AfterQueue(limit, func() {}, func() { cancel(context.DeadlineExceeded) })
	return expiring{bounded}, func() {
		stop()
		cancel(nil)
	}
}

// expiring makes a cancelled context report DeadlineExceeded when that is its cause.
type expiring struct{ context.Context }

func (e expiring) Err() error {
	if context.Cause(e.Context) == context.DeadlineExceeded {
		return context.DeadlineExceeded
	}
	return e.Context.Err()
}

// await waits for a live stream, and returns it with the mutex held. If ctx or expired comes first, it returns nil.
func (s *Session) await(ctx context.Context, expired <-chan time.Time) (*Stream, error) {
	for ctx.Err() == nil {
		s.mu.Lock()
		if s.status.Ended == nil && s.live != nil && s.live.ctx.Err() == nil {
			return s.live, nil
		}
		ended, changed := s.status.Ended, s.changed.Next()
		s.mu.Unlock()
		if ended != nil {
			return nil, ended
		}
		select {
		case <-changed:
		case <-ctx.Done():
		case <-expired:
			return nil, nil
		}
	}
	return nil, nil
}

// gaveUp returns the error of an exchange that ran out of time, or whose context ended.
func (s *Session) gaveUp(ctx context.Context, sent bool, last error) error {
	message := "no keeper was in reach; nothing was sent"
	if sent {
		message = "no answer in time; it was sent, and may still take effect"
	}
	if status, _ := s.Status(); last == nil {
		last = status.Err
	}
	if last != nil {
		message += ": " + last.Error()
	}
	if ctx.Err() != nil {
		return fault.Ended(ctx, "%s", message)
	}
	return fault.New(fault.Timeout, "%s", message)
}

// checkSize refuses a message that would break every stream that it is sent on.
func checkSize(message proto.Message) (int, error) {
	data, err := proto.Marshal(message)
	if err != nil {
		return 0, fault.Invalid("a text of the call is not valid UTF-8")
	}
	if len(data) > limits.FrameOut {
		return 0, fault.New(fault.TooLarge, "the request has %d bytes; the limit is %d", len(data), limits.FrameOut)
	}
	return len(data), nil
}

// Request sends a key/value request, with retries. The keepers execute it once.
func (s *Session) Request(ctx context.Context, request *pb.Request) (*pb.Reply, error) {
	size, err := checkSize(request)
	if err != nil {
		return nil, err
	}
	ctx, cancel := Bounded(ctx, limits.Timeout)
	defer cancel()
	// The minimum weight also limits the number of requests in flight.
	weight := int64(max(size, limits.RequestBytes/limits.Requests))
	if s.inFlight.Acquire(ctx, weight) != nil {
		return nil, fault.Ended(ctx, "the deadline passed before the request could be sent")
	}
	defer s.inFlight.Release(weight)
	defer s.Waiting()()

	e, replies := &s.exchange, make(chan *pb.Reply, 1)
	var sequence uint64
	var last error
	defer func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		if e.requests[sequence] == replies {
			delete(e.requests, sequence)
		}
	}()
	var waits retryWaits
	for {
		st, err := s.await(ctx, nil)
		if err != nil {
			return nil, err
		} else if st == nil {
			// A sequence of 0 means that the request was never sent.
			return nil, s.gaveUp(ctx, sequence != 0, last)
		}
		// The request has no sequence in this session. If an earlier session sent it, only a read may be repeated.
		if e.requests[sequence] != replies {
			if sequence != 0 && request.GetRange() == nil {
				s.mu.Unlock()
				return nil, fault.New(fault.Uncertain, "the session ended before the answer: read whether the request took effect")
			}
			sequence, e.next = e.next, e.next+1
			e.requests[sequence] = replies
		}
		for e.requests[e.lowWater] == nil {
			e.lowWater++
		}
		batch := &pb.RequestBatch{Requests: []*pb.Request{{Sequence: sequence, Body: request.Body}}, LowWater: e.lowWater}
		st.Send(&pb.ClientFrame{Kind: &pb.ClientFrame_Requests{Requests: batch}})
		s.mu.Unlock()

		select {
		case reply := <-replies:
			if reply.Error == nil {
				return reply, nil
			}
			last = fault.Of(reply.Error)
			if !reply.Error.Retryable && reply.Error.Code != fault.TooMany {
				return nil, last
			}
			work.Sleep(ctx, work.Jitter(waits.afterRefusal(reply.Error.Code)))
		case <-st.ctx.Done():
		case <-ctx.Done():
		}
	}
}

func (s *Session) replies(replies []*pb.Reply) (err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, reply := range replies {
		// A reply that nobody waits for finds a nil channel, and is dropped.
		work.Offer(s.exchange.requests[reply.Sequence], reply)
		err = s.checkFailing(reply.Error)
	}
	return err
}

// checkFailing returns an error, to switch keepers, when this one has given only retryable errors for too long.
func (s *Session) checkFailing(status *pb.Status) error {
	e, now := &s.exchange, clock.Now()
	switch {
	case !status.GetRetryable():
		e.failingSince = 0
	case e.failingSince == 0:
		e.failingSince = now
	case now-e.failingSince >= limits.LeaderlessUrgent && s.hasOthers():
		return fault.Of(status)
	}
	return nil
}

type Call struct {
	// Request gives the request each time that it is sent. The session sets its id.
	Request func() *pb.Call
	// Sent, if set, is called after each send.
	Sent func()
	// Part receives each partial result (Result.More). It runs in the reading goroutine, so it must not block.
	Part func(*pb.Result)
	// A LongLived call stays open by design, so a missing answer is no sign of a hung keeper.
	LongLived bool
	// A RetryWhenBusy call is also retried after the error codes that the variable busyCodes lists.
	RetryWhenBusy bool
	// Receipt, if set, is the timeout for the keeper's first partial result, which acknowledges the call.
	Receipt time.Duration
}

type openCall struct {
	part     func(*pb.Result)
	received chan struct{}
	result   chan *pb.Result
}

// busyCodes lists the error codes that only a RetryWhenBusy call retries.
var busyCodes = []string{fault.NoSpace, fault.TooMany, fault.Timeout, fault.Conflict, fault.Internal}

// Ask makes a call that has one result.
func (s *Session) Ask(ctx context.Context, request *pb.Call) (*pb.Result, error) {
	return s.Call(ctx, Call{Request: func() *pb.Call { return request }})
}

// AskUntilAccepted is like Ask, but also retries after the error codes that the variable busyCodes lists.
func (s *Session) AskUntilAccepted(ctx context.Context, request *pb.Call) error {
	_, err := s.Call(ctx, Call{Request: func() *pb.Call { return request }, RetryWhenBusy: true})
	return err
}

var errReceipt = errors.New("no receipt")

// Call makes a call, and returns its last result. When ctx ends, it cancels the call.
func (s *Session) Call(ctx context.Context, call Call) (*pb.Result, error) {
	if _, err := checkSize(call.Request()); err != nil {
		return nil, err
	}
	open := &openCall{part: call.Part, received: make(chan struct{}, 1), result: make(chan *pb.Result, 1)}
	id, err := s.register(open, call.RetryWhenBusy)
	if err != nil {
		return nil, err
	}
	defer func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.exchange.calls, id)
	}()
	if !call.LongLived {
		defer s.Waiting()()
	}
	var due time.Time // the deadline for the receipt; zero once it has arrived
	var last error
	var waits retryWaits
	for sent := false; ; sent = true {
		if call.Receipt > 0 && due.IsZero() {
			due = time.Now().Add(call.Receipt)
		}
		st, err := s.await(ctx, at(due))
		if err != nil {
			return nil, err
		} else if st == nil {
			return nil, s.gaveUp(ctx, sent, last)
		}
		s.mu.Unlock()
		st.Send(callFrame(&pb.Call{Id: id, Request: call.Request().Request}))
		if call.Sent != nil {
			call.Sent()
		}
		result, err := open.wait(ctx, st, &due)
		if err != nil {
			st.Send(callFrame(&pb.Call{Id: id, Cancel: true}))
			return nil, s.gaveUp(ctx, true, last)
		}
		// A nil result means that the stream ended. The loop then sends the call on the next stream.
		if result != nil && result.Error == nil {
			return result, nil
		} else if result != nil {
			last = fault.Of(result.Error)
			if !result.Error.Retryable && !(call.RetryWhenBusy && slices.Contains(busyCodes, result.Error.Code)) {
				return nil, last
			}
			work.Sleep(ctx, work.Jitter(waits.next()))
		}
		if !due.IsZero() && time.Now().After(due) {
			return nil, s.gaveUp(ctx, true, last)
		}
	}
}

// register gives a call its id. The call limit exempts retryWhenBusy calls, because they release locks and tasks.
func (s *Session) register(open *openCall, retryWhenBusy bool) (uint64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	e := &s.exchange
	if len(e.calls) >= limits.Calls && !retryWhenBusy {
		return 0, fault.New(fault.TooMany, "%d commands, locks and watches are open, which is the limit", limits.Calls)
	}
	e.lastCall++
	e.calls[e.lastCall] = open
	return e.lastCall, nil
}

// wait returns the last result of the call on this stream, or nil if the stream ends first.
func (open *openCall) wait(ctx context.Context, st *Stream, due *time.Time) (*pb.Result, error) {
	var expired <-chan time.Time
	if !due.IsZero() {
		expired = time.After(max(time.Until(*due), limits.ReceiptMin))
	}
	defer func() {
		select {
		case <-open.received:
			*due = time.Time{}
		default:
		}
	}()
	for {
		select {
		case result := <-open.result:
			return result, nil
		case <-open.received:
			*due, expired = time.Time{}, nil
		case <-st.ctx.Done():
			if len(open.result) == 0 {
				return nil, nil
			}
		case <-expired:
			return nil, errReceipt
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// at returns a channel that fires at a time, or never for the zero time.
func at(due time.Time) <-chan time.Time {
	if due.IsZero() {
		return nil
	}
	return time.After(time.Until(due))
}

func callFrame(call *pb.Call) *pb.ClientFrame {
	return &pb.ClientFrame{Kind: &pb.ClientFrame_Calls{Calls: &pb.CallBatch{Calls: []*pb.Call{call}}}}
}

func (s *Session) results(results []*pb.Result) (err error) {
	for _, result := range results {
		s.mu.Lock()
		open := s.exchange.calls[result.Id]
		err = s.checkFailing(result.Error)
		s.mu.Unlock()
		switch {
		case open == nil:
		case result.More && result.Error == nil:
			if open.part != nil {
				open.part(result)
			}
			work.Offer(open.received, struct{}{})
		default:
			work.Offer(open.result, result)
		}
	}
	return err
}
