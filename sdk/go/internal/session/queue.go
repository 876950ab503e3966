package session

import (
	"context"
	"time"

	"example.com/keeper/internal/clock"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/work"
)

// place says when the process waited in a keeper's queue. The session's mutex guards it.
// Any attempt without an answer counts, because a host whose backlog is full answers no dial.
type place struct {
	from     clock.Time // when the open attempt counts as a place; 0 without an attempt
	left     clock.Time // when the last place ended
	progress clock.Time // when a keeper said last that its queue moves, or else when the session was made
	backlog  bool       // a host has taken a connection, and its keeper did not answer the handshake in time
}

// last returns when the process last had a place, or 0. Without news that the queue moves, a place counts for a limited time.
func (p *place) last() clock.Time {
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
	s.place.backlog = true
}

// awaitAnswer notes that the process waits for a keeper, until it calls done.
func (s *Session) awaitAnswer() (done func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.place.from = clock.Now() + limits.BacklogAfter
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.place.left, s.place.from = s.place.last(), 0
	}
}

// queued notes that the keeper's queue moves.
func (s *Session) queued() {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := clock.Now()
	s.place.from, s.place.progress = now, now
}

// AfterQueue calls fire when the process has had no place in a keeper's queue for limit. It calls onQueued when it waits on.
func (s *Session) AfterQueue(limit time.Duration, onQueued, fire func()) (stop func()) {
	ctx, cancel := context.WithCancel(s.ctx)
	var wait func(time.Duration)
	wait = func(left time.Duration) {
		context.AfterFunc(ctx, work.AfterPatiently(left, func() {
			s.mu.Lock()
			last := s.place.last()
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
