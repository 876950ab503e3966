package session

import (
	"runtime"
	"slices"
	"time"

	"example.com/keeper/internal/clock"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/work"
)

// Lease is the state of the session's lease, from which the deadlines of slots and locks follow.
type Lease struct {
	// Session counts the sessions of this process, from 1 on.
	Session int
	// Confirmed is when the newest confirmed renewal was sent.
	Confirmed clock.Time
	TTL       time.Duration
}

// Alive is the time until which the session certainly lives. Locks end then.
func (l Lease) Alive() clock.Time { return l.Confirmed + l.TTL*90/100 }

// StopEnds is when the work in a slot must have stopped.
func (l Lease) StopEnds() clock.Time { return l.Confirmed + l.TTL*95/100 }

// SlotEnds is the time at which the holder gives up its slot, in a role with this stop timeout.
func (l Lease) SlotEnds(stop time.Duration, keepWhenCutOff bool) clock.Time {
	// A short stop timeout is reserved before the lease ends, unless the role keeps its slot while disconnected.
	if stop <= l.TTL/4 && !keepWhenCutOff {
		return min(l.Alive(), l.StopEnds()-stop)
	}
	return l.Alive()
}

func (s *Session) Lease() Lease {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.lease
}

type beat struct {
	sequence uint64
	sent     clock.Time
}

// heartbeats is the state of heartbeats. One timer serves both the next heartbeat and the timeout for its response.
type heartbeats struct {
	interval, reconnect, silence time.Duration // as the keeper sets them

	timer      *time.Timer
	due        clock.Time // when the timer fires
	began      clock.Time // when the stream began
	last       clock.Time // when the last heartbeat was sent
	lastWall   time.Time  // the same by the wall clock
	unanswered clock.Time // since when the keeper has been silent after a heartbeat; 0 if it has not
	sequence   uint64
	beats      []beat        // not yet confirmed
	slowest    time.Duration // a decaying maximum of the keeper's response time
	silences   int           // recent heartbeat timeouts; each one doubles the next timeout
	timedOut   clock.Time    // when the last one happened; 0 after the next welcome
	lag        time.Duration // the timer's longest delay since the last heartbeat

	holders, waiters int // the counts of Holding and of Waiting
	waitingSince     clock.Time
	wake             work.Signal // shortens the wait before a reconnect
}

// Holding adjusts the count of slots and locks that the process has or wants. Above 0, heartbeats are more frequent.
func (s *Session) Holding(delta int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.heartbeats.holders += delta
	s.heartbeats.wake.Fire()
	s.schedule()
}

// Waiting counts a caller that waits for a keeper, until it calls done.
func (s *Session) Waiting() (done func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.heartbeats.waiters++; s.heartbeats.waiters == 1 {
		s.heartbeats.waitingSince = clock.Now()
		s.heartbeats.wake.Fire()
		s.schedule()
	}
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.heartbeats.waiters--
	}
}

// isUrgent reports whether a caller waits, or a slot or lock can still be renewed in time.
func (s *Session) isUrgent() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.heartbeats.waiters > 0 || s.heartbeats.holders > 0 && clock.Now() < s.lease.Alive()
}

// Beat sends a heartbeat now, so that it shares a packet with another frame. It does nothing just after a heartbeat.
func (s *Session) Beat() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if now := clock.Now(); s.live != nil && now-s.heartbeats.last >= limits.BeatMin {
		s.beat(now)
		s.schedule()
	}
}

func (s *Session) startPulse(welcome *pb.Welcome) {
	p := &s.heartbeats
	p.interval, p.silence = s.lease.TTL/3, clock.Millis(welcome.SilenceMs)
	p.adopt(welcome.HeartbeatIntervalMs, welcome.ReconnectDelayMs)
	p.began, p.unanswered, p.beats = clock.Now(), 0, nil
	// If the next keeper responds quickly, only one keeper was in trouble.
	if p.timedOut != 0 && p.began-p.timedOut <= limits.QuickMove {
		p.silences--
	}
	p.timedOut = 0
	s.exchange.failingSince = 0
	// The hour is a placeholder: schedule sets the real time.
	p.timer = time.AfterFunc(time.Hour, s.tick)
	// A new session has a fresh lease. A resumed one, and a holder's, needs a confirmation.
	if p.last, p.lastWall = p.began, time.Now(); welcome.Resumed || p.holders > 0 {
		s.beat(p.began)
	}
	s.schedule()
}

// adopt takes the times that the keeper sets. A value of 0 leaves a time as it is.
func (p *heartbeats) adopt(intervalMs, reconnectMs uint32) {
	if intervalMs > 0 {
		p.interval = clock.Millis(intervalMs)
	}
	if reconnectMs > 0 {
		p.reconnect = min(clock.Millis(reconnectMs), limits.ReconnectDelayMax)
	}
}

func (s *Session) tick() {
	// Yields first, so that a response that has already arrived is read.
	runtime.Gosched()
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.live == nil {
		return
	}
	p, now := &s.heartbeats, clock.Now()
	late := now - p.due
	p.lag = max(p.lag, late)
	if p.unanswered != 0 && late > limits.OwnPause {
		// The process did not run, so the answer may lie unread in the socket.
		p.unanswered = min(now, p.unanswered+late+limits.OwnPause)
	}
	if now-p.began > limits.SilenceForgotten {
		p.silences = 0
	}
	if allowed := s.allowedSilence(); p.unanswered != 0 && now-p.unanswered >= allowed {
		p.silences, p.timedOut = p.silences+1, now
		s.live.drop(fault.New(fault.Connection, "%s was silent for %v", s.live.endpoint, allowed.Round(time.Millisecond)))
		return
	}
	if now >= s.nextBeat(now) {
		s.beat(now)
	}
	s.schedule()
}

func (s *Session) beat(now clock.Time) {
	p := &s.heartbeats
	p.sequence++
	p.beats = append(p.beats[max(0, len(p.beats)+1-limits.BeatsRemembered):], beat{p.sequence, now})
	p.last, p.lastWall = now, time.Now()
	if p.unanswered == 0 {
		p.unanswered = now
	}
	heartbeat := &pb.Heartbeat{Sequence: p.sequence, EventLoopLagMs: uint32(p.lag.Milliseconds())}
	p.lag = 0
	s.live.Send(&pb.ClientFrame{Kind: &pb.ClientFrame_Heartbeat{Heartbeat: heartbeat}})
}

func (s *Session) schedule() {
	if s.live == nil {
		return
	}
	p, now := &s.heartbeats, clock.Now()
	if p.unanswered != 0 && now-p.due > limits.OwnPause && p.due > p.began {
		return // The timer is overdue. Leave due as it is, so that tick detects the pause of this process.
	}
	p.due = s.nextBeat(now)
	if p.unanswered != 0 {
		p.due = min(p.due, p.unanswered+s.allowedSilence())
	}
	p.due = max(p.due, now)
	p.timer.Reset(p.due - now)
}

func (s *Session) nextBeat(now clock.Time) clock.Time {
	p, ttl := &s.heartbeats, s.lease.TTL
	interval := p.interval
	// A holder of a slot or lock sends heartbeats more often as its lease runs out.
	if p.holders > 0 {
		switch {
		case now >= s.lease.Alive():
			interval = limits.BeatMin
		case now >= s.lease.Confirmed+ttl/2:
			interval = min(interval, ttl/15)
		default:
			interval = min(interval, ttl/6)
		}
	}
	interval = max(interval, limits.BeatMin/2)
	next := p.last + clock.Aligned(p.lastWall, interval, interval/limits.BeatSteps)
	// While a caller waits, frequent heartbeats detect a hung keeper early. That helps only if there is another keeper.
	// One that is unanswered has started the timeout, and further ones would only add to a busy keeper's load.
	if p.waiters > 0 && s.hasOthers() && p.unanswered == 0 {
		next = min(next, max(p.last, p.waitingSince)+limits.BeatWaiting)
	}
	return next
}

// allowedSilence is how long the keeper may leave a heartbeat unanswered.
func (s *Session) allowedSilence() time.Duration {
	p, ttl := &s.heartbeats, s.lease.TTL
	allowed := max(ttl/5, 4*p.slowest)
	switch {
	case !s.hasOthers():
		allowed = ttl * 2 / 3
	case p.waiters > 0 && p.silence > 0 && !s.wasQueuedRecently():
		allowed = min(ttl/5, p.silence)
	}
	allowed = work.Doubled(allowed, min(p.silences, limits.SilenceDoublings), ttl)
	// A holder of a slot or lock gives up sooner, to have time to renew its lease at another keeper.
	if left := s.lease.Alive() - p.unanswered; p.holders > 0 && left > 0 {
		allowed = min(allowed, max(left/2, ttl/10))
	}
	return allowed
}

// wasQueuedRecently reports whether the process recently waited in a keeper's admission queue.
// If it switched keepers during such a burst, it would have to queue again.
func (s *Session) wasQueuedRecently() bool {
	last := s.queueWait.last()
	return last != 0 && clock.Now()-last < limits.BusyAfterQueue
}

// frameReceived notes a frame. Any frame is an answer, but only a heartbeat's reply confirms the lease.
func (s *Session) frameReceived() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if p := &s.heartbeats; p.unanswered != 0 {
		p.slowest = max(p.slowest*7/8, min(clock.Now()-p.unanswered, s.lease.TTL/4))
		p.unanswered = 0
	}
}

func (s *Session) heartbeatReply(reply *pb.HeartbeatReply) error {
	s.mu.Lock()
	p := &s.heartbeats
	p.adopt(reply.HeartbeatIntervalMs, reply.ReconnectDelayMs)
	at := slices.IndexFunc(p.beats, func(b beat) bool { return b.sequence == reply.Confirmed })
	if at >= 0 {
		s.lease.Confirmed = max(s.lease.Confirmed, p.beats[at].sent)
		p.beats = slices.Delete(p.beats, 0, at+1)
	}
	leaderlessLimit := limits.Leaderless
	if p.waiters > 0 || p.holders > 0 {
		leaderlessLimit = limits.LeaderlessUrgent
	}
	// The duration is capped by the stream's age. Otherwise, while no keeper has a leader, the process would switch
	// keepers at each heartbeat.
	leaderless := min(clock.Millis(reply.LeaderlessMs), clock.Now()-p.began+limits.LeaderlessUrgent/2)
	moves, lease := leaderless >= leaderlessLimit && s.hasOthers(), s.lease
	s.schedule()
	s.mu.Unlock()
	if at >= 0 {
		s.handler.Confirmed(lease)
	}
	if moves && reply.Trouble != "" {
		return fault.New(fault.Connection, "the keeper is sick: %s", reply.Trouble)
	}
	if moves {
		return fault.New(fault.Connection, "the keeper has known no leader for %v", clock.Millis(reply.LeaderlessMs))
	}
	return nil
}
