package settings

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"runtime"
	"strings"
	"syscall"

	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
)

// defaultName picks an instance name: the first of HOST, HOST-2, HOST-3 … that no process of the role has on this
// machine. It locks the name with an abstract Unix socket, which the kernel frees when the process ends. All SDKs use
// the same address. Without such sockets the name is HOST-pidN.
func defaultName(namespace string, id *pb.ProcessIdentity) (name string, release func()) {
	for n := 1; n <= limits.DefaultNames && runtime.GOOS == "linux"; n++ {
		if name = id.Host; n > 1 {
			name = fmt.Sprintf("%s-%d", id.Host, n)
		}
		lock, err := net.Listen("unix", lockAddress(namespace, id, name))
		if err == nil {
			return name, func() { _ = lock.Close() }
		}
		if !errors.Is(err, syscall.EADDRINUSE) {
			break
		}
	}
	return fmt.Sprintf("%s-pid%d", id.Host, id.Pid), func() {}
}

// lockAddress returns the name of the abstract socket, padded with zero bytes to the size of sun_path.
func lockAddress(namespace string, id *pb.ProcessIdentity, name string) string {
	const addressBytes = 108
	var scope bytes.Buffer
	encoder := json.NewEncoder(&scope)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode([]string{namespace, id.Cluster, id.Role})
	sum := sha256.Sum256(fmt.Appendf(nil, "%s %s", bytes.TrimSpace(scope.Bytes()), name))
	address := fmt.Sprintf("@keeper-%x", sum[:12])
	return address + strings.Repeat("\x00", addressBytes-len(address))
}
