package keepertest

import (
	"os/exec"
	"syscall"
)

// endWithParent covers a test binary that ends without its cleanups, as at a timeout.
func endWithParent(command *exec.Cmd) {
	command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
}
