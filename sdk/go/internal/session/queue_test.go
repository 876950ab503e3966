package session

import (
	"testing"
	"time"

	"example.com/keeper/internal/clock"
)

func TestAPlaceBeforeTheHandshakeOutlastsASilentHost(t *testing.T) {
	now := clock.Now()
	p := queueWait{from: 1, progress: now - time.Minute}
	if p.last() >= now {
		t.Error("a silent host gives a place after a minute")
	}
	if p.backlog = true; p.last() < now {
		t.Error("a connection that waits for its handshake has no place after a minute")
	}
}
