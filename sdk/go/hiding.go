package keeper

import (
	"context"
	"time"

	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
)

// outageOf returns a context that ends when the stream has been lost for limits.HiddenOutage.
func outageOf(stream *session.Stream) context.Context {
	outage, begin := context.WithCancel(context.Background())
	context.AfterFunc(stream.Context(), func() { time.AfterFunc(limits.HiddenOutage, begin) })
	return outage
}

// awaitHidden waits until no process picks this one any more, also across a move to another keeper. It logs a warning
// if the wait ends without a confirmation. It returns false if the drain must be skipped.
func (l *life) awaitHidden(r *Run) bool {
	if l.outage == nil || l.outage.Err() != nil || l.fenced != nil {
		return true
	}
	ctx, cancel := context.WithTimeout(context.Background(), limits.Hidden)
	defer cancel()
	var err error
	ended := make(chan struct{})
	l.k.group.Go(func() {
		defer close(ended)
		_, err = l.k.session.Ask(ctx, &pb.Call{Request: &pb.Call_LifeHidden{LifeHidden: &pb.LifeHidden{}}})
	})
	for {
		// Each welcome replaces l.outage, which interrupts the step.
		outage := l.outage
		stop := context.AfterFunc(outage, cancel)
		result := l.step(r, ended, 0, func(g goal) bool { return skipsDrain(g) || l.outage != outage })
		stop()
		if result == reached {
			if err != nil {
				l.k.log.Warn("draining while callers may still pick this process", "error", err)
			}
			return true
		}
		if result == returned || skipsDrain(l.goal()) {
			return false
		}
	}
}
