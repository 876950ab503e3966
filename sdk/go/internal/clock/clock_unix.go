//go:build linux || darwin

package clock

import "golang.org/x/sys/unix"

func Now() Time {
	var now unix.Timespec
	// The call fails only for an unknown clock, and every kernel that runs Go has this one.
	_ = unix.ClockGettime(withSleep, &now)
	return Time(now.Nano())
}
