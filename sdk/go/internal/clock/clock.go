// Package clock reads a monotonic clock that also counts while the machine sleeps.
//
// The clock of time.Now counts through SIGSTOP, but stops during a suspend on Linux and macOS.
// A holder that woke up would then trust a lease that ended long ago.
package clock

import "time"

// Time is a reading: the time since some moment in the past. It is always above 0.
type Time = time.Duration

// Millis converts milliseconds of the wire.
func Millis(ms uint32) time.Duration { return time.Duration(ms) * time.Millisecond }

// Aligned rounds wait, so that it ends when the wall clock is at a multiple of step.
// Frames of many processes then arrive in groups. That helps, because waking up costs a keeper more than a frame does.
func Aligned(from time.Time, wait, step time.Duration) time.Duration {
	return from.Add(wait).Round(step).Sub(from)
}
