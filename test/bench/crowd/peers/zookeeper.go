package main

import (
	"crypto/tls"
	"fmt"
	"io"
	"log"
	"net"
	"time"

	"github.com/go-zookeeper/zk"

	"example.com/keeper/internal/bench/generator"
)

// joinZooKeeper returns when the session has expired, or with an error if it did not join.
func joinZooKeeper(given generator.Spec, index int, secure *tls.Config, counts *generator.Tally) error {
	dial := func(network, address string, timeout time.Duration) (net.Conn, error) {
		counts.Change(func(r *generator.Report) { r.Connections++ })
		if secure == nil {
			return net.DialTimeout(network, address, timeout)
		}
		return (&tls.Dialer{NetDialer: &net.Dialer{Timeout: timeout}, Config: secure}).Dial(network, address)
	}
	conn, events, err := zk.Connect(given.Endpoints, ttl, zk.WithDialer(dial), zk.WithLogger(log.New(io.Discard, "", 0)))
	if err != nil {
		return err
	}
	defer conn.Close()
	// A request fails if no server has taken the connection in one pass, so a service waits for its session.
	awaitState(events, zk.StateHasSession)
	path := fmt.Sprintf("/room-%d", index)
	if _, err := conn.Create(path, []byte(record), zk.FlagEphemeral, zk.WorldACL(zk.PermAll)); err != nil {
		return err
	}
	if _, _, _, err := conn.GetW(configPath); err != nil {
		return err
	}
	counts.Joined(conn.Server)
	awaitState(events, zk.StateExpired)
	counts.Change(func(r *generator.Report) { r.Lost++ })
	return nil
}

func awaitState(events <-chan zk.Event, state zk.State) {
	for event := range events {
		if event.State == state {
			return
		}
	}
}
