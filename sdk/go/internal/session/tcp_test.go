package session

import (
	"net"
	"testing"
	"time"

	"example.com/keeper/internal/clock"
)

func TestADialThatHasNotBegunIsNotUnanswered(t *testing.T) {
	if new(tcpDial).isUnanswered() {
		t.Fatal("unanswered")
	}
}

func TestTheKernelSaysWhetherADialHasConnected(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	var done tcpDial
	conn, err := done.dial(t.Context(), listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	// Neither goroutine has heard of its dial. A listening socket has no peer, as one that still dials.
	peerless, _ := listener.(*net.TCPListener).SyscallConn()
	began := clock.Now() - time.Second
	connected, waiting := &tcpDial{hasBegun: true, began: began, socket: done.socket}, &tcpDial{hasBegun: true, began: began, socket: peerless}
	if connected.isUnanswered() || !waiting.isUnanswered() {
		t.Fatalf("unanswered: %v and %v", connected.isUnanswered(), waiting.isUnanswered())
	}
}
