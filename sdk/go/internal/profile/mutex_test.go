package profile

import (
	"context"
	"runtime"
	"sync"
	"testing"
	"time"

	"example.com/keeper/internal/limits"
)

func TestEveryContentionOfAQueueThatBeganEarlierIsRecorded(t *testing.T) {
	WatchMutexes()
	ctx, cancel := context.WithCancel(t.Context())
	var lock sync.Mutex
	var queued, workers sync.WaitGroup
	lock.Lock()
	for range 10 {
		queued.Add(1)
		workers.Go(func() {
			for queued.Done(); ctx.Err() == nil; {
				lock.Lock()
				time.Sleep(time.Millisecond)
				lock.Unlock()
			}
		})
	}
	queued.Wait()
	lock.Unlock()
	before, done := contentions(), make(chan struct{})
	go func() {
		sampleMutexes(ctx, time.Minute)
		close(done)
	}()
	for runtime.SetMutexProfileFraction(-1) != 1 || contentions() == before {
		select {
		case <-done:
			t.Fatal("the capture has not recorded every contention")
		case <-time.After(time.Millisecond):
		}
	}
	cancel()
	<-done
	workers.Wait()
	if fraction := runtime.SetMutexProfileFraction(-1); fraction != limits.MutexFractionAtRest {
		t.Errorf("the fraction stays %d", fraction)
	}
}
