//go:build !linux && !darwin

package clock

import "time"

var start = time.Now()

// Now reads Go's own monotonic clock. The added second keeps every reading above 0.
func Now() Time { return time.Since(start) + time.Second }
