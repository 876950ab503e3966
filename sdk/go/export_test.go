package keeper

import (
	"context"
	"time"
)

// ReportHealthEvery is ReportHealth with times that a test can wait for.
func (k *Client) ReportHealthEvery(every, timeout time.Duration, check func(context.Context) error) {
	k.life.setHealth(healthCheck{fn: check, every: every, timeout: timeout})
}
