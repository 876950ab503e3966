// Package generator is the frame of the Go load generators of `npm run bench -- crowd`: many clients in one process.
// It reads requests ("orders") and writes responses as lines of JSON on Node's IPC channel.
// test/bench/crowd/messages.ts describes them.
package generator

import (
	"encoding/json"
	"log"
	"os"
	"time"
)

// The IPC channel is the fourth entry of the child's stdio.
const channelFD = 3

// Spec is the program's argument. It asks for Count clients, numbered from First. A failed join is retried after
// RetryMs, or never if that is 0. CA is the path of the CA file, or empty without TLS.
type Spec struct {
	Kind                  string
	Endpoints             []string
	CA                    string
	First, Count, RetryMs int
}

// Serve runs one client. It returns an error only if the client did not join. Errors are counted by their text.
type Serve func(given Spec, index int) error

// Run follows the bench's orders until its channel closes.
func Run(counts *Tally, serve Serve) {
	var given Spec
	if len(os.Args) != 2 || json.Unmarshal([]byte(os.Args[1]), &given) != nil {
		log.Fatal("start this program with `npm run bench -- crowd`")
	}
	counts.mark()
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
				go supervise(given, given.First+at, counts, serve)
			}
		case "mark":
			counts.mark()
		}
		answer = map[string]any{"kind": "report", "report": counts.report()}
	}
}

// supervise runs one client. It counts each failed start by its error, and retries if the spec says so.
func supervise(given Spec, index int, counts *Tally, serve Serve) {
	for {
		err := serve(given, index)
		if err == nil {
			return
		}
		counts.Change(func(r *Report) { r.Failures[err.Error()]++ })
		if given.RetryMs == 0 {
			return
		}
		time.Sleep(time.Duration(given.RetryMs) * time.Millisecond)
	}
}
