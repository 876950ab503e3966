package main

import (
	"context"
	"encoding/json"
	"io"
	"log/slog"
	"strings"
	"sync"
	"time"

	"google.golang.org/grpc/binarylog"
	logpb "google.golang.org/grpc/binarylog/grpc_binarylog_v1"
	"google.golang.org/grpc/grpclog"

	"example.com/keeper"
)

type report struct {
	JoinedAt      []int64        `json:"joinedAt"`
	Failures      map[string]int `json:"failures"`
	Hellos        int            `json:"hellos"`
	Connections   int            `json:"connections"`
	BackAt        []int64        `json:"backAt"`
	LastWelcomeAt int64          `json:"lastWelcomeAt"`
	LastValueAt   int64          `json:"lastValueAt"`
	Lost          int            `json:"lost"`
	Updated       int            `json:"updated"`
	At            map[string]int `json:"at"`
}

// tally counts for all clients. It watches them from outside, so the SDK needs no hook.
type tally struct {
	mu      sync.Mutex
	counts  report
	clients []*keeper.Client
	back    map[*welcomes]bool // the clients that have reconnected since the last mark
}

func now() int64 { return time.Now().UnixMilli() }

func newTally() *tally {
	t := new(tally)
	t.mark()
	return t
}

func (t *tally) change(apply func(*report)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	apply(&t.counts)
}

// mark resets the counts, to begin a new phase of the benchmark.
func (t *tally) mark() {
	t.change(func(r *report) {
		*r = report{JoinedAt: []int64{}, BackAt: []int64{}, Failures: map[string]int{}}
		t.back = map[*welcomes]bool{}
	})
}

func (t *tally) joined(k *keeper.Client) {
	t.change(func(r *report) { r.JoinedAt, t.clients = append(r.JoinedAt, now()), append(t.clients, k) })
}

func (t *tally) report() (encoded json.RawMessage) {
	// A client may log while it holds its own mutex. So Status is called without the tally's mutex, to avoid a deadlock.
	var clients []*keeper.Client
	t.change(func(*report) { clients = t.clients })
	at := map[string]int{}
	for _, k := range clients {
		if status := k.Status(); status.State == keeper.Live {
			at[status.Endpoint]++
		}
	}
	t.change(func(r *report) {
		r.At = at
		encoded, _ = json.Marshal(r)
	})
	return encoded
}

// watchGRPC counts hellos and connections in gRPC's logs. The binary log needs GRPC_BINARY_LOG_FILTER.
func (t *tally) watchGRPC() {
	binarylog.SetSink(hellos{t})
	grpclog.SetLoggerV2(channels{grpclog.NewLoggerV2(io.Discard, io.Discard, io.Discard), t})
}

// hellos counts the streams on which a client sent a message. The first one is the hello.
type hellos struct{ counts *tally }

func (h hellos) Write(entry *logpb.GrpcLogEntry) error {
	// Entry 1 is the client's header. gRPC logs the keeper's header at the first receive, which follows the hello.
	if entry.Type == logpb.GrpcLogEntry_EVENT_TYPE_CLIENT_MESSAGE && entry.SequenceIdWithinCall == 2 {
		h.counts.change(func(r *report) { r.Hellos++ })
	}
	return nil
}

func (hellos) Close() error { return nil }

// channels counts gRPC's channels. The SDK makes one for each socket.
type channels struct {
	grpclog.LoggerV2
	counts *tally
}

func (c channels) Infoln(args ...any) {
	for _, arg := range args {
		if text, _ := arg.(string); strings.Contains(text, "Channel created") {
			c.counts.change(func(r *report) { r.Connections++ })
		}
	}
}

// welcomes is the log of one client. It prints nothing, and counts the records of welcomes.
type welcomes struct {
	counts   *tally
	welcomed bool
}

func (w *welcomes) Enabled(_ context.Context, level slog.Level) bool { return level == slog.LevelInfo }
func (w *welcomes) WithAttrs([]slog.Attr) slog.Handler               { return w }
func (w *welcomes) WithGroup(string) slog.Handler                    { return w }

func (w *welcomes) Handle(_ context.Context, record slog.Record) error {
	for attribute := range record.Attrs {
		if attribute.Key == "resumed" {
			w.note(attribute.Value.Bool())
		}
	}
	return nil
}

func (w *welcomes) note(resumed bool) {
	w.counts.change(func(r *report) {
		r.LastWelcomeAt = now()
		// A later welcome that does not resume the session means that the session was lost.
		if w.welcomed && !resumed {
			r.Lost++
		}
		if w.welcomed && !w.counts.back[w] {
			w.counts.back[w], r.BackAt = true, append(r.BackAt, now())
		}
		w.welcomed = true
	})
}
