package session

import (
	"context"
	"net"
	"sync"
	"syscall"

	"example.com/keeper/internal/clock"
	"example.com/keeper/internal/limits"
)

// tcpDial is one dial whose state other goroutines can query.
// It asks the kernel, because a busy process learns late that its dial has succeeded.
type tcpDial struct {
	mu        sync.Mutex
	hasBegun  bool
	began     clock.Time
	socket    syscall.RawConn
	connected bool
}

func (d *tcpDial) dial(ctx context.Context, endpoint string) (net.Conn, error) {
	d.change(func() { d.hasBegun, d.began = true, clock.Now() })
	dialer := net.Dialer{Control: func(_, _ string, socket syscall.RawConn) error {
		d.change(func() { d.socket = socket })
		return nil
	}}
	conn, err := dialer.DialContext(ctx, "tcp", endpoint)
	d.change(func() { d.connected = err == nil })
	return conn, err
}

// isUnanswered reports whether the TCP handshake is still incomplete after half of limits.DialStagger.
func (d *tcpDial) isUnanswered() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if !d.connected && d.socket != nil {
		_ = d.socket.Control(func(fd uintptr) { d.connected = hasPeer(syscall.Getpeername, fd) })
	}
	return d.hasBegun && !d.connected && clock.Now()-d.began >= limits.DialStagger/2
}

func (d *tcpDial) change(apply func()) {
	d.mu.Lock()
	defer d.mu.Unlock()
	apply()
}

// hasPeer reports whether a socket is connected. It is generic: a socket is an int on Unix and a Handle on Windows.
func hasPeer[Socket ~int | ~uintptr](getpeername func(Socket) (syscall.Sockaddr, error), fd uintptr) bool {
	_, err := getpeername(Socket(fd))
	return err == nil
}
