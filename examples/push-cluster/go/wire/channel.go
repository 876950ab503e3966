// Package wire speaks the frames and calls of ../../src/shared/protocol.ts.
package wire

import (
	"bufio"
	"encoding/json"
	"errors"
	"net"
	"sync"
	"time"
)

// Channel carries one JSON value a line. A peer that sends no JSON, sends too long a line or does not read is disconnected.
type Channel struct {
	conn      net.Conn
	bufferMax int

	mu      sync.Mutex
	unsent  []byte
	writing bool
	closing bool
}

// NewChannel bounds the bytes that wait in each direction by bufferMax.
func NewChannel(conn net.Conn, bufferMax int) *Channel {
	return &Channel{conn: conn, bufferMax: bufferMax}
}

// Receive calls handle for each frame until the connection ends.
func Receive[Frame any](c *Channel, handle func(Frame)) {
	defer c.conn.Close()
	lines := bufio.NewScanner(c.conn)
	lines.Buffer(nil, c.bufferMax)
	for lines.Scan() {
		var frame Frame
		if json.Unmarshal(lines.Bytes(), &frame) != nil {
			return
		}
		if !c.isClosing() {
			handle(frame)
		}
	}
}

// Send never blocks. Frames that gather during one write leave together in the next.
func (c *Channel) Send(frame any) { c.send(frame, false) }

// SendLast sends a frame and then closes the connection.
func (c *Channel) SendLast(frame any) { c.send(frame, true) }

func (c *Channel) isClosing() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.closing
}

func (c *Channel) send(frame any, last bool) {
	line, err := json.Marshal(frame)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closing {
		return
	}
	if err != nil || len(c.unsent) > c.bufferMax {
		c.closing = true
		c.conn.Close()
		return
	}
	c.unsent = append(append(c.unsent, line...), '\n')
	c.closing = last
	if !c.writing {
		c.writing = true
		go c.write()
	}
}

func (c *Channel) write() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for len(c.unsent) > 0 {
		data := c.unsent
		c.unsent = nil
		c.mu.Unlock()
		_, err := c.conn.Write(data)
		c.mu.Lock()
		c.closing = c.closing || err != nil
	}
	c.writing = false
	if c.closing {
		c.conn.Close()
	}
}

// Accept serves each connection in a goroutine of its own, until the listener closes.
func Accept(listener net.Listener, serve func(net.Conn)) {
	for {
		conn, err := listener.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil {
			// The process has no file left. A closing connection frees one.
			time.Sleep(100 * time.Millisecond)
			continue
		}
		go serve(conn)
	}
}
