//go:build !linux

package keepertest

import "os/exec"

// endWithParent does nothing: it is implemented only for Linux.
func endWithParent(*exec.Cmd) {}
