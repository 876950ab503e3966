//go:build !linux

package keepertest

import "os/exec"

func endWithParent(*exec.Cmd) {}
