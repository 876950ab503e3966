package session

import (
	"time"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/work"
)

// retryWaits gives the mean waits between the attempts of one request or call.
type retryWaits struct {
	doublings  int
	wasRefused bool
}

func (w *retryWaits) next() time.Duration {
	wait := work.Doubled(limits.RetryFirst, w.doublings, limits.RetryMax)
	w.doublings++
	return wait
}

// afterRefusal gives no wait for a request's first retry after a change of leader. The keeper holds that retry until
// it knows the new leader.
func (w *retryWaits) afterRefusal(code string) time.Duration {
	isFirst := !w.wasRefused
	w.wasRefused = true
	if isFirst && (code == fault.ProposalDropped || code == fault.Uncertain) {
		return 0
	}
	return w.next()
}
