package keeper

import (
	"context"
	"fmt"
	"time"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/work"
)

// ReportHealth calls check every 5 s while the process is active, or has not called [Client.Run]. A call fails if it
// returns an error, panics, or has not returned at the deadline of its context, after 2 s. No call begins while another runs.
//
// After three failures in a row the process is unhealthy, until a call passes. Discovery then skips it, a rollout is
// taken back, and a slot goes to a standby. To detect a deadlock, take the mutexes in check that the work takes.
//
// A later call replaces check, and nil ends the checks.
func (k *Client) ReportHealth(check func(ctx context.Context) error) {
	k.life.setHealth(healthCheck{fn: check, every: limits.HealthEvery, timeout: limits.HealthTimeout})
}

var errHealthOverdue = fmt.Errorf("the health function did not return within %g s", limits.HealthTimeout.Seconds())

// healthCheck is a health function with its results. The mutex of life guards it.
type healthCheck struct {
	fn             func(context.Context) error // nil: the process is not checked
	every, timeout time.Duration

	period  *healthPeriod // nil while the process starts or stands by
	overdue *healthPeriod // the period of a call that outlasts its timeout; nil without such a call
}

// healthPeriod has the results of one period of work.
type healthPeriod struct {
	stopChecks context.CancelFunc
	probes     uint32 // as Life.probes. It begins at 1, so that a rollout waits for a check that passed, and not for a heartbeat.
	failures   int    // consecutive checks that failed
	fault      string // why the process is unhealthy
}

// hangs reports whether a call has outlasted both its timeout and its period. The process is probably deadlocked.
func (h *healthCheck) hangs() bool { return h.overdue != nil && h.overdue != h.period }

// failureOf returns the result of a call as text for the keepers. It is empty if the call passed.
func failureOf(err error) string {
	switch err {
	case nil:
		return ""
	case errHealthOverdue:
		return err.Error()
	}
	return fault.Reason("the health function failed: " + fault.ReasonOf(err))
}

// results returns Life.probes and Life.probe_fault.
func (h *healthCheck) results() (probes uint32, probeFault string) {
	if h.period != nil {
		probes, probeFault = h.period.probes, h.period.fault
	}
	if h.hangs() {
		probeFault = errHealthOverdue.Error()
	}
	return probes, probeFault
}

func (h *healthCheck) endPeriod() {
	if h.period != nil {
		h.period.stopChecks()
		h.period = nil
	}
}

func (l *life) setHealth(h healthCheck) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.health.endPeriod()
	l.health = &h
	l.followHealth()
	l.report()
}

// followHealth starts or stops the checks for the current state. A fault lasts while the process drains and stops.
func (l *life) followHealth() {
	h := l.health
	switch l.state.(type) {
	case joined, active:
		if h.fn != nil && h.period == nil {
			ctx, stop := context.WithCancel(l.k.ctx)
			period := &healthPeriod{stopChecks: stop, probes: 1}
			h.period = period
			l.k.group.Go(func() { l.checkHealth(ctx, h, period) })
		}
	case draining, stopping:
		if h.period != nil {
			h.period.stopChecks()
		}
	default:
		h.endPeriod()
	}
}

// checkHealth does the checks of one period, until ctx ends.
func (l *life) checkHealth(ctx context.Context, h *healthCheck, period *healthPeriod) {
	for due := time.Now().Add(h.every); work.Sleep(ctx, time.Until(due)) && ctx.Err() == nil; {
		due = time.Now().Add(h.every)
		err := l.callHealth(h, period)
		// A call that Close has cut short says nothing about the process.
		if l.k.ctx.Err() != nil || !l.recordHealth(h, period, failureOf(err)) {
			continue
		}
		if err == nil {
			l.k.log.Info("this process is healthy again")
		} else {
			logFailure(l.k.log, "this process is unhealthy", err)
		}
	}
}

// callHealth returns within the timeout, with the result of the function or errHealthOverdue.
func (l *life) callHealth(h *healthCheck, period *healthPeriod) error {
	l.mu.Lock()
	isPending := h.overdue != nil
	l.mu.Unlock()
	if isPending {
		return errHealthOverdue
	}
	ctx, cancel := context.WithTimeout(l.k.ctx, h.timeout)
	defer cancel()
	returned := work.Start(func() error { return h.fn(ctx) })
	select {
	case err := <-returned:
		if ctx.Err() == nil {
			return err
		}
	case <-ctx.Done():
		l.awaitOverdue(h, period, returned)
	}
	return errHealthOverdue
}

// awaitOverdue marks a call as overdue until it has returned.
func (l *life) awaitOverdue(h *healthCheck, period *healthPeriod, returned <-chan error) {
	mark := func(overdue *healthPeriod) {
		l.mu.Lock()
		defer l.mu.Unlock()
		hung := h.hangs()
		if h.overdue = overdue; h.hangs() != hung {
			l.report()
		}
	}
	mark(period)
	l.k.group.Go(func() {
		select {
		case <-returned:
			mark(nil)
		case <-l.k.ctx.Done():
		}
	})
}

// recordHealth counts the result of a check, and reports whether the process has become healthy or unhealthy.
func (l *life) recordHealth(h *healthCheck, period *healthPeriod, failure string) (hasTurned bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if period != h.period {
		return false
	}
	before := period.fault
	if failure == "" {
		period.probes, period.failures, period.fault = period.probes+1, 0, ""
		l.report()
	} else if period.failures++; period.failures == limits.HealthFailures {
		// The first reason stays, because the keepers write each new one to their log.
		period.fault = failure
		l.report()
	}
	return period.fault != before
}
