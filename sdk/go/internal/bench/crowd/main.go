// Crowd is the Go load generator of `npm run bench -- crowd`: many clients in one process.
// It reads requests ("orders") and writes responses as lines of JSON on Node's IPC channel.
// test/bench/crowd/messages.ts describes them.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"log/slog"
	"os"
	"time"

	"example.com/keeper"
)

// The IPC channel is the fourth entry of the child's stdio.
const channelFD = 3

// spec is the program's argument. It asks for Count clients, numbered from First. A failed join is retried after
// RetryMs, or never if that is 0. CA is the path of the CA file, or empty without TLS.
type spec struct {
	Endpoints             []string
	CA                    string
	First, Count, RetryMs int
}

// room is the value of the config push/room, which every client watches.
type room struct {
	Payload string `json:"payload"`
	Seq     int    `json:"seq"`
}

func main() {
	var given spec
	if len(os.Args) != 2 || json.Unmarshal([]byte(os.Args[1]), &given) != nil {
		log.Fatal("start this program with `npm run bench -- crowd`")
	}
	// counts holds the statistics of all clients. watchGRPC adds their connections and streams, from gRPC's logs.
	counts := newTally()
	counts.watchGRPC()
	channel := os.NewFile(channelFD, "channel")
	orders, answers := json.NewDecoder(channel), json.NewEncoder(channel)
	answer := map[string]any{"kind": "ready"}
	for answers.Encode(answer) == nil {
		var order struct{ Do string }
		if orders.Decode(&order) != nil {
			return
		}
		// "go" starts all clients, and "mark" resets the counts. Every request is answered with a report.
		switch order.Do {
		case "go":
			for at := range given.Count {
				go supervise(given, given.First+at, counts)
			}
		case "mark":
			counts.mark()
		}
		answer = map[string]any{"kind": "report", "report": counts.report()}
	}
}

// supervise runs one client. It counts each failed start by its error, and retries if the spec says so.
func supervise(given spec, index int, counts *tally) {
	for {
		err := serve(given, index, counts)
		if err == nil {
			return
		}
		name := err.Error()
		if typed := new(keeper.Error); errors.As(err, &typed) {
			name = typed.Code
		}
		counts.change(func(r *report) { r.Failures[name]++ })
		if given.RetryMs == 0 {
			return
		}
		time.Sleep(time.Duration(given.RetryMs) * time.Millisecond)
	}
}

// serve runs one client as a service would. It returns an error only if the client did not start.
func serve(given spec, index int, counts *tally) error {
	ctx := context.Background()
	// This log handler prints nothing. It counts how often a keeper accepts the client's session.
	options := []keeper.Option{
		keeper.WithoutEnvironment(), keeper.WithoutState(), keeper.WithLogger(slog.New(&welcomes{counts: counts})),
		keeper.WithCluster("push"), keeper.WithRole("room"), keeper.WithInstance(fmt.Sprintf("room-%d", index)),
		keeper.WithEndpoints(given.Endpoints...),
	}
	if given.CA != "" {
		options = append(options, keeper.WithTLS(keeper.TLS{CAFile: given.CA}))
	}
	k, err := keeper.Join(ctx, options...)
	if err != nil {
		return err
	}
	defer k.Close()
	config, err := keeper.Config[room]("push/room").Watch(ctx, k)
	if err != nil {
		return err
	}
	config.OnUpdate(func(context.Context, *room, *room) error {
		// change edits the counts under their lock.
		counts.change(func(r *report) { r.Updated, r.LastValueAt = r.Updated+1, now() })
		return nil
	})
	started := false
	err = k.Run(ctx, func(_ context.Context, run *keeper.Run) error {
		if !started {
			started = true
			counts.joined(k)
		}
		// Ready makes the process active. Its channel closes when the process must drain.
		<-run.Ready()
		return nil
	})
	if started {
		return nil
	}
	return err
}
