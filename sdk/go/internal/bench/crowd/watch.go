package main

import (
	"context"
	"io"
	"log/slog"
	"strings"

	"google.golang.org/grpc/binarylog"
	logpb "google.golang.org/grpc/binarylog/grpc_binarylog_v1"
	"google.golang.org/grpc/grpclog"

	"example.com/keeper/internal/bench/generator"
)

// watchGRPC counts hellos and connections in gRPC's logs, so the SDK needs no hook.
// The binary log needs GRPC_BINARY_LOG_FILTER.
func watchGRPC(t *generator.Tally) {
	binarylog.SetSink(hellos{t})
	grpclog.SetLoggerV2(channels{grpclog.NewLoggerV2(io.Discard, io.Discard, io.Discard), t})
}

// hellos counts the streams on which a client sent a message. The first one is the hello.
type hellos struct{ counts *generator.Tally }

func (h hellos) Write(entry *logpb.GrpcLogEntry) error {
	// Entry 1 is the client's header. gRPC logs the keeper's header at the first receive, which follows the hello.
	if entry.Type == logpb.GrpcLogEntry_EVENT_TYPE_CLIENT_MESSAGE && entry.SequenceIdWithinCall == 2 {
		h.counts.Change(func(r *generator.Report) { r.Hellos++ })
	}
	return nil
}

func (hellos) Close() error { return nil }

// channels counts gRPC's channels. The SDK makes one for each socket.
type channels struct {
	grpclog.LoggerV2
	counts *generator.Tally
}

func (c channels) Infoln(args ...any) {
	for _, arg := range args {
		if text, _ := arg.(string); strings.Contains(text, "Channel created") {
			c.counts.Change(func(r *generator.Report) { r.Connections++ })
		}
	}
}

// welcomes is the log of one client. It prints nothing, and counts the records of welcomes.
type welcomes struct {
	counts   *generator.Tally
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
	w.counts.Change(func(r *generator.Report) {
		r.LastWelcomeAt = generator.Now()
		// A later welcome that does not resume the session means that the session was lost.
		if w.welcomed && !resumed {
			r.Lost++
		}
		if w.welcomed && !r.Back[w] {
			r.Back[w], r.BackAt = true, append(r.BackAt, generator.Now())
		}
		w.welcomed = true
	})
}
