//go:build !linux

package keepertest

import "os/exec"

// endWithParent does nothing on this system. On Linux it makes the kernel kill the command when the test binary ends.
func endWithParent(*exec.Cmd) {}
