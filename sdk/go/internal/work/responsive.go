package work

import (
	"context"
	"runtime"
	"time"

	"example.com/keeper/internal/limits"
)

// slices is the number of equal parts into which AfterResponsive divides a wait.
const slices = 4

// Lateness returns how long after due the caller gets a processor.
// It yields first, because Go runs timers before the goroutines that read sockets.
func Lateness(due time.Time) time.Duration {
	runtime.Gosched()
	return time.Since(due)
}

// AfterResponsive calls fire after wait, counting only time in which this process was responsive.
// A slice of the wait that ends late does not count, so that a busy process does not mistake its keeper for dead.
// The wait lasts at most about limits.BusyStretch times as long.
func AfterResponsive(wait time.Duration, fire func()) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	began, slice := time.Now(), wait/slices
	timer := time.AfterFunc(slice, func() {
		for left, due := slices, began.Add(slice); ctx.Err() == nil; Sleep(ctx, slice) {
			if Lateness(due) < max(slice/slices, limits.OwnPause) {
				left--
			}
			if (left == 0 || time.Since(began) >= wait*limits.BusyStretch) && ctx.Err() == nil {
				fire()
				return
			}
			due = time.Now().Add(slice)
		}
	})
	return func() {
		timer.Stop()
		cancel()
	}
}
