package clock

import "golang.org/x/sys/unix"

// withSleep is the monotonic clock that also counts while the machine is suspended.
const withSleep = unix.CLOCK_BOOTTIME
