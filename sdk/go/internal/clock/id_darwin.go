package clock

import "golang.org/x/sys/unix"

const withSleep = unix.CLOCK_MONOTONIC_RAW
