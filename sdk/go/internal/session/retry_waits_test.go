package session

import (
	"testing"

	"example.com/keeper/internal/fault"
)

func TestOnlyTheFirstRetryAfterAChangeOfLeaderDoesNotWait(t *testing.T) {
	for code, want := range map[string][3]int64{
		fault.ProposalDropped: {0, 25, 50},
		fault.Uncertain:       {0, 25, 50},
		fault.TooMany:         {25, 50, 100},
	} {
		var waits retryWaits
		var got [3]int64
		for at := range got {
			got[at] = waits.afterRefusal(code).Milliseconds()
		}
		if got != want {
			t.Errorf("%s: waits of %v ms, not %v", code, got, want)
		}
	}
}
