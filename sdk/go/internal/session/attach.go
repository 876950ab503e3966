package session

import (
	"cmp"
	"time"

	"example.com/keeper/internal/clock"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
)

var errRenewed error = fault.New(fault.Connection, "the token or certificate was renewed")

// handshake sends the hello on an open stream. If the keeper welcomes the process, that stream becomes the live one.
func (s *Session) handshake(st *Stream, limit time.Duration) error {
	s.attempt++
	known, _ := s.Status()
	hello := &pb.Hello{
		Protocol:       protocol,
		Features:       briefDeltas | takesQueued | knowsStartOnly | takesSelectors | takesUnits,
		Sdk:            s.options.SDK,
		Identity:       s.options.Identity,
		SessionId:      s.id,
		SessionSecret:  s.secret,
		ClusterId:      known.ClusterID,
		Namespace:      s.options.Namespace,
		RequestedTtlMs: uint32(s.options.TTL.Milliseconds()),
		Attempt:        s.attempt,
		HadSession:     s.hadSession,
		SeenRevision:   s.seenRevision,
	}
	s.handler.Hello(hello)
	sent, answered := clock.Now(), s.awaitAnswer()
	stop := st.dropAfter(limit)
	defer func() { stop() }()
	// If the send fails, the next receive returns the reason.
	_ = st.call.SendMsg(&pb.ClientFrame{Kind: &pb.ClientFrame_Hello{Hello: hello}})
	frame, err := st.receive()
	// A busy keeper sends Queued frames before its welcome. Each of them restarts the timeout.
	for ; frame.GetQueued() != nil; frame, err = st.receive() {
		stop()
		stop = st.dropAfter(min(max(limit, clock.Millis(frame.GetQueued().NextWithinMs)), limits.BacklogMax))
		s.queued()
	}
	answered()
	welcome := frame.GetWelcome()
	switch {
	case err != nil:
		return err
	case frame.GetGoodbye() != nil:
		return s.goodbye(frame.GetGoodbye())
	case welcome == nil:
		return fault.New(fault.Connection, "%s answered a hello with no welcome", st.endpoint)
	}
	s.hadSession = true
	if welcome.Serves&supportedKeeper == 0 {
		return s.refuseOld(st, welcome)
	}
	s.accept(st, welcome, sent)
	return nil
}

// refuseOld uses only the endpoints from a keeper that is too old. The process sends its leave after its lease has run
// out. An earlier leave would free a slot or lock that is still in use. Without a leave, each hello would keep a
// successor from getting the slot or lock.
func (s *Session) refuseOld(st *Stream, welcome *pb.Welcome) error {
	s.mu.Lock()
	s.learn(welcome.Endpoints)
	lease := s.lease
	s.mu.Unlock()
	if lease.Session == 0 || clock.Now() >= lease.Confirmed+lease.TTL {
		s.id, s.secret = 0, nil
		_ = st.call.SendMsg(leaveFrame("the keeper is too old for this SDK"))
		_ = st.call.CloseSend()
		// Reading to the end of the stream gives the keeper time to receive the leave.
		for err := error(nil); err == nil; {
			err = st.call.RecvMsg(new(pb.ServerFrame))
		}
	}
	err := fault.New(fault.Unsupported, "the keeper at %s is older than 0.14.0: upgrade the keepers first, one at a time to 0.14.0, "+
		"or all together to this release. See docs/operating/upgrading.md", st.endpoint)
	if !s.hasWarnedOfOld {
		s.hasWarnedOfOld = true
		s.log.Warn("refused a keeper", "error", err)
	}
	return err
}

func (s *Session) accept(st *Stream, welcome *pb.Welcome, helloSent clock.Time) {
	s.id, s.seenRevision, s.hasWarnedOfOld = welcome.SessionId, welcome.Revision, false
	s.options.Credentials.Accepted(st.credential)
	s.mu.Lock()
	if !welcome.Resumed {
		s.secret = welcome.SessionSecret
		s.lease.Session++
		s.lease.Confirmed = helloSent
		s.exchange.renumber()
	}
	s.lease.TTL = clock.Millis(welcome.TtlMs)
	s.learned = nil
	s.learn(welcome.Endpoints)
	s.status.Endpoint, s.status.Member = st.endpoint, welcome.MemberName
	s.status.ClusterID, s.status.StoreEpoch = welcome.ClusterId, welcome.StoreEpoch
	s.mu.Unlock()

	s.handler.Welcome(st, welcome)

	s.mu.Lock()
	s.live = st
	s.status.Live, s.status.Unreachable, s.status.Err = true, false, nil
	s.startPulse(welcome)
	s.changed.Fire()
	s.mu.Unlock()
	s.log.Info("connected to a keeper", "keeper", welcome.MemberName, "endpoint", st.endpoint, "resumed", welcome.Resumed)
}

// serve reads the live stream until it ends.
func (s *Session) serve(st *Stream) {
	written := make(chan struct{})
	go func() {
		defer close(written)
		st.write()
	}()
	var err error
	for err == nil {
		var frame *pb.ServerFrame
		if frame, err = st.receive(); err == nil {
			err = s.take(frame)
		}
	}
	s.broken = st.endpoint
	s.mu.Lock()
	s.heartbeats.timer.Stop()
	s.live, s.status.Live, s.status.Err = nil, false, err
	ended, leaving := s.status.Ended, s.leaving
	s.changed.Fire()
	s.mu.Unlock()
	if leaving {
		s.end(ended)
	}
	st.close()
	<-written
	s.handler.Lost()
	if s.isRenewing = err == errRenewed; s.isRenewing {
		s.log.Info("connecting with the renewed token or certificate")
	} else if ended == nil {
		s.log.Warn("lost the keeper", "endpoint", st.endpoint, "error", err)
	}
}

func (s *Session) take(frame *pb.ServerFrame) error {
	s.frameReceived()
	switch kind := frame.Kind.(type) {
	case *pb.ServerFrame_Heartbeat:
		confirmed := s.Lease().Confirmed
		if err := s.heartbeatReply(kind.Heartbeat); err != nil {
			return err
		}
		// The lease has the most time left for a new connection just after a confirmation.
		if s.Lease().Confirmed > confirmed && s.options.Credentials.IsRenewed(time.Now()) {
			return errRenewed
		}
		return nil
	case *pb.ServerFrame_Push:
		s.seenRevision = max(s.seenRevision, kind.Push.Revision)
	case *pb.ServerFrame_Replies:
		return s.replies(kind.Replies.Replies)
	case *pb.ServerFrame_Results:
		return s.results(kind.Results.Results)
	case *pb.ServerFrame_Goodbye:
		return s.goodbye(kind.Goodbye)
	case *pb.ServerFrame_Welcome:
		return fault.New(fault.FrameGarbage, "the keeper sent a second welcome")
	}
	return s.handler.Frame(frame)
}

func (s *Session) goodbye(goodbye *pb.Goodbye) error {
	reported := goodbye.Status
	if reported.GetCode() == "" {
		reported = &pb.Status{Code: fault.Connection, Message: "the keeper said goodbye"}
	}
	err := fault.Of(reported)
	s.requestedDelay = min(clock.Millis(goodbye.ReconnectAfterMs), limits.ReconnectDelayMax)
	// Without an id, the next hello asks for a new session. A refused token does not end the session, because its file
	// may get a new one in time.
	if reported.Code == fault.SessionUnknown {
		s.id, s.secret = 0, nil
	}
	// StreamReplaced means that only this stream was replaced, by a newer stream of the same session.
	isFinal := reported.Code == fault.Fenced && !reported.StreamReplaced
	if isFinal {
		s.handler.Fenced(err)
		s.end(err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.learn(goodbye.Endpoints)
	if isFinal {
		s.status.Ended = cmp.Or(s.status.Ended, err)
		s.changed.Fire()
	}
	return err
}
