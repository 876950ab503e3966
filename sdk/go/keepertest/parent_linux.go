package keepertest

import (
	"os/exec"
	"syscall"
)

// endWithParent makes the kernel kill the command if the test binary ends without its cleanups, as at a timeout.
func endWithParent(command *exec.Cmd) {
	command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
}
