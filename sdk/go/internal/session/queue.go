package session

import (
	"context"
	"time"

	"example.com/keeper/internal/clock"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/work"
)

// queueWait records when the process waited in a keeper's queue. The session's mutex guards it.
// Any unanswered attempt counts, because a host with a full backlog drops dials.
type queueWait struct {
	from     clock.Time // from when the current attempt counts as queued; 0 without an attempt
	left     clock.Time // when the last wait ended
	progress clock.Time // the time of the last queued frame, or else of the session's creation
	backlog  bool       // TCP was up, but the keeper did not answer the handshake in time
}

// last returns when the process last waited in a queue, or 0. If the queue does not move, the result stops advancing
// after a limit.
func (p *queueWait) last() clock.Time {
	last := p.left
	if now := clock.Now(); p.from != 0 && now >= p.from {
		last = now
	}
	if p.backlog {
		return min(last, p.progress+limits.HandshakeMax)
	}
	return min(last, p.progress+limits.BacklogMax)
}

// inBacklog notes that a connection waits for its handshake.
func (s *Session) inBacklog() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.queueWait.backlog = true
}

// awaitAnswer notes that the process waits for a keeper, until it calls done.
func (s *Session) awaitAnswer() (done func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.queueWait.from = clock.Now() + limits.BacklogAfter
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.queueWait.left, s.queueWait.from = s.queueWait.last(), 0
	}
}

// queued notes that the keeper's queue moves.
func (s *Session) queued() {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := clock.Now()
	s.queueWait.from, s.queueWait.progress = now, now
}

// AfterQueue calls fire when the process has been outside any keeper's queue for limit.
// It calls onQueued each time that it extends the wait.
func (s *Session) AfterQueue(limit time.Duration, onQueued, fire func()) (stop func()) {
	ctx, cancel := context.WithCancel(s.ctx)
	var wait func(time.Duration)
	wait = func(left time.Duration) {
		context.AfterFunc(ctx, work.AfterResponsive(left, func() {
			s.mu.Lock()
			last := s.queueWait.last()
			s.mu.Unlock()
			if left := last + limit - clock.Now(); last == 0 || left <= 0 {
				fire()
			} else {
				onQueued()
				wait(max(left, limits.BacklogAfter))
			}
		}))
	}
	wait(limit)
	return cancel
}
