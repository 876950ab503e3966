// Answers the requests of libraries.ts with go-zookeeper. Arguments: connect string, session timeout in milliseconds.
package main

import (
	"bufio"
	"errors"
	"fmt"
	"log"
	"net"
	"os"
	"runtime/debug"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

var open = zk.WorldACL(zk.PermAll)

type client struct {
	*zk.Conn
	locks  map[string]*zk.Lock
	events <-chan zk.Event
}

func main() {
	timeout, err := time.ParseDuration(os.Args[2] + "ms")
	if err != nil {
		log.Fatal(err)
	}
	conn, _, err := zk.Connect(strings.Split(os.Args[1], ","), timeout)
	if err != nil {
		log.Fatal(err)
	}
	c := client{Conn: conn, locks: map[string]*zk.Lock{}}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		name, argument, _ := strings.Cut(lines.Text(), " ")
		answer, err := c.answer(name, argument)
		for isConnectionLoss(err) {
			answer, err = c.answer(name, argument)
		}
		if err != nil {
			log.Fatalf("%s: %v", lines.Text(), err)
		}
		fmt.Println(answer)
	}
}

func isConnectionLoss(err error) bool {
	var network net.Error
	return errors.Is(err, zk.ErrConnectionClosed) || errors.Is(err, zk.ErrNoServer) || errors.As(err, &network)
}

func (c *client) answer(name, argument string) (any, error) {
	switch name {
	case "version":
		info, _ := debug.ReadBuildInfo()
		return "go-zookeeper " + strings.TrimPrefix(info.Deps[0].Version, "v"), nil
	case "session":
		return c.SessionID(), nil
	case "mode":
		servers, ok := zk.FLWSrvr([]string{argument}, time.Minute)
		if !ok {
			return nil, servers[0].Error
		}
		return servers[0].Mode, nil
	case "lock":
		return "ok", c.lock(argument)
	case "unlock":
		// A retry finds no node if the first attempt took effect.
		if err := c.locks[argument].Unlock(); !errors.Is(err, zk.ErrNoNode) {
			return "ok", err
		}
		return "ok", nil
	case "append":
		path, err := c.Create("/log/entry-", []byte(argument), zk.FlagSequence, open)
		if isConnectionLoss(err) {
			return "unknown", nil
		}
		return path, err
	case "watch":
		value, _, events, err := c.GetW(argument)
		c.events = events
		return string(value), err
	case "changed":
		if event := <-c.events; event.Type != zk.EventNodeDataChanged {
			return nil, fmt.Errorf("unexpected event %v", event)
		}
		value, _, err := c.Get(argument)
		return string(value), err
	}
	return nil, errors.New("unknown request")
}

// lock first deletes this session's node of an earlier attempt, because zk.Lock leaves it after a connection loss.
func (c *client) lock(path string) error {
	names, _, err := c.Children(path)
	if err != nil {
		return err
	}
	for _, name := range names {
		found, stat, err := c.Exists(path + "/" + name)
		if err == nil && found && stat.EphemeralOwner == c.SessionID() {
			err = c.Delete(path+"/"+name, -1)
		}
		if err != nil {
			return err
		}
	}
	c.locks[path] = zk.NewLock(c.Conn, path, open)
	return c.locks[path].Lock()
}
