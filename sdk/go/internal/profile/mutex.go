package profile

import (
	"context"
	"runtime"
	"time"

	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/work"
)

// WatchMutexes makes the runtime time the waits for mutexes, unless the program has done that. It must happen before the
// contention: the runtime never times a queue of goroutines that began without it.
func WatchMutexes() { swapFraction(0, limits.MutexFractionAtRest) }

// sampleMutexes records every contention while there are few, because a single long wait may be the only one. With many
// it records a sample, because each record costs a traceback. The runtime scales each record by the fraction that was
// set at the time.
func sampleMutexes(ctx context.Context, length time.Duration) {
	WatchMutexes()
	ctx, cancel := context.WithTimeout(ctx, length)
	defer cancel()
	fraction, before := limits.MutexFractionAtRest, contentions()
	for next := limits.MutexFraction; swapFraction(fraction, next); {
		fraction = next
		if !work.Sleep(ctx, limits.MutexStep) {
			swapFraction(fraction, limits.MutexFractionAtRest)
			return
		}
		now := contentions()
		next, before = int(max(1, (now-before)/limits.MutexRecordsPerStep)), now
	}
	// The program has a fraction of its own.
	<-ctx.Done()
}

// contentions returns the runtime's estimate of all contentions so far.
func contentions() (count int64) {
	size, _ := runtime.MutexProfile(nil)
	records := make([]runtime.BlockProfileRecord, 2*size)
	size, fits := runtime.MutexProfile(records)
	for at := 0; fits && at < size; at++ {
		count += records[at].Count
	}
	return count
}

// swapFraction changes the fraction only if it equals from, so that a fraction that the program has chosen stays.
func swapFraction(from, to int) (swapped bool) {
	// A negative argument only reads the fraction.
	if swapped = runtime.SetMutexProfileFraction(-1) == from; swapped {
		runtime.SetMutexProfileFraction(to)
	}
	return swapped
}
