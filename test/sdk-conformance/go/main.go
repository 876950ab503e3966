// Command driver is the driver of the Go SDK. ../README.md specifies it.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"os/signal"
	"sync"
	"sync/atomic"
	"syscall"

	"example.com/keeper"
)

type object = map[string]any

// request has the fields of all operations.
type request struct {
	ID, Request, N                                 int
	Op, Name, Role, Kind, Cron, TimeZone, Strategy string
	Description, Command, Prefix, Lease, Text      string
	Error, Panic                                   string
	Key                                            *string
	Keys                                           []*string
	Near, Except, Metadata                         map[string]string
	To, Value                                      any
	Args, Schema, Result                           json.RawMessage
	TimeoutMs, Ms, Seconds, Count, AtOnce, Weight  int
	Epoch, Version, FromRevision                   uint64
	Share, Load, Errors                            float64
	NeedsSlot                                      bool
	OnValue                                        bool
}

// callback is a call of the SDK that the test answers.
type callback struct {
	ctx      context.Context
	progress func(share float64, text string)
	// check gets 0 for the holder's own epoch.
	check func(epoch uint64) error
	end   chan request
}

type driver struct {
	tolerated atomic.Value // the refusal that the validator ignores

	k *keeper.Client

	mu        sync.Mutex
	callbacks []*callback
	aborts    map[int]context.CancelFunc
	configs   map[string]*keeper.Value[config]
	peers     map[string]*keeper.Peers
}

var output sync.Mutex

func say(line object) {
	output.Lock()
	defer output.Unlock()
	if err := json.NewEncoder(os.Stdout).Encode(line); err != nil {
		os.Exit(1)
	}
}

func errorOf(err error) object {
	code := ""
	if known := (*keeper.Error)(nil); errors.As(err, &known) {
		code = known.Code
	}
	return object{"code": code, "message": err.Error()}
}

// callBack hands a callback to the test, and blocks until the test ends it.
func (d *driver) callBack(name string, line object, c callback) (json.RawMessage, error) {
	c.end = make(chan request, 1)
	d.mu.Lock()
	d.callbacks = append(d.callbacks, &c)
	n := len(d.callbacks)
	d.mu.Unlock()
	line["callback"], line["n"] = name, n
	say(line)
	ignoreCancel := context.AfterFunc(c.ctx, func() {
		say(object{"event": "cancelled", "n": n, "error": errorOf(context.Cause(c.ctx))})
	})
	end := <-c.end
	if name != "start" {
		ignoreCancel()
	}
	if end.Panic != "" {
		panic(end.Panic)
	}
	if end.Error != "" {
		return nil, errors.New(end.Error)
	}
	return end.Result, nil
}

func (d *driver) callback(n int) *callback {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.callbacks[n-1]
}

func (d *driver) read() {
	for input := json.NewDecoder(os.Stdin); ; {
		var r request
		if input.Decode(&r) != nil {
			os.Exit(0)
		}
		parent := context.Background()
		if r.Op == "send" && r.N > 0 {
			parent = context.WithoutCancel(d.callback(r.N).ctx)
		}
		ctx, abort := context.WithCancel(parent)
		d.mu.Lock()
		d.aborts[r.ID] = abort
		d.mu.Unlock()
		go func() {
			if result, err := d.do(ctx, r); err != nil {
				say(object{"id": r.ID, "error": errorOf(err)})
			} else {
				say(object{"id": r.ID, "result": result})
			}
		}()
	}
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	k, err := keeper.Join(ctx)
	if err != nil {
		say(object{"event": "refused", "error": errorOf(err)})
		os.Exit(1)
	}
	defer k.Close()
	self := k.Self()
	say(object{
		"event": "joined",
		"self":  object{"name": self.Name, "role": self.Role, "labels": self.Labels, "addresses": self.Addresses},
	})
	d := &driver{
		k:       k,
		aborts:  map[int]context.CancelFunc{},
		configs: map[string]*keeper.Value[config]{},
		peers:   map[string]*keeper.Peers{},
	}
	go d.read()
	<-ctx.Done()
}
