package keeper

import (
	"context"
	"time"

	"example.com/keeper/internal/lastgood"
)

// ReportHealthEvery is ReportHealth with times that a test can wait for.
func (k *Client) ReportHealthEvery(every, timeout time.Duration, check func(context.Context) error) {
	k.life.setHealth(healthCheck{fn: check, every: every, timeout: timeout})
}

// GoodValues returns the values that the next write of the last-good file has.
func (k *Client) GoodValues() map[string]string {
	k.configs.mu.Lock()
	defer k.configs.mu.Unlock()
	values := map[string]string{}
	k.store.Read(func(state *lastgood.State) {
		for name, value := range state.Configs {
			values[name] = string(value.Bytes)
		}
	})
	return values
}

// WithheldSets counts the rejected change sets whose values the client holds.
func (k *Client) WithheldSets() int {
	k.configs.mu.Lock()
	defer k.configs.mu.Unlock()
	return len(k.configs.withheld)
}
