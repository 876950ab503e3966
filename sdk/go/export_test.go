package keeper

import (
	"context"
	"time"
)

// ReportHealthEvery is ReportHealth with times that a test can wait for.
func (k *Client) ReportHealthEvery(every, timeout time.Duration, check func(context.Context) error) {
	k.life.setHealth(healthCheck{fn: check, every: every, timeout: timeout})
}

// WithheldSets counts the rejected change sets whose values the client holds.
func (k *Client) WithheldSets() int {
	k.configs.mu.Lock()
	defer k.configs.mu.Unlock()
	return len(k.configs.withheld)
}
