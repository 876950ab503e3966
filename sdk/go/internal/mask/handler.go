package mask

import (
	"context"
	"log/slog"
	"slices"

	"example.com/keeper/internal/fault"
)

// foreignKeys are the attributes for text that the SDK has not written. A line may quote such text nowhere else.
var foreignKeys = []string{"error", "problem"}

// Logger returns a logger that masks, and then cuts, the foreign text of each line before it passes it to log.
func (s *Secrets) Logger(log *slog.Logger) *slog.Logger { return slog.New(handler{log.Handler(), s}) }

type handler struct {
	slog.Handler
	secrets *Secrets
}

func (h handler) Handle(ctx context.Context, record slog.Record) error {
	shown := slog.NewRecord(record.Time, record.Level, record.Message, record.PC)
	for attribute := range record.Attrs {
		shown.AddAttrs(h.masked(attribute))
	}
	return h.Handler.Handle(ctx, shown)
}

func (h handler) WithAttrs(attributes []slog.Attr) slog.Handler {
	shown := make([]slog.Attr, len(attributes))
	for at, attribute := range attributes {
		shown[at] = h.masked(attribute)
	}
	return handler{h.Handler.WithAttrs(shown), h.secrets}
}

func (h handler) WithGroup(name string) slog.Handler {
	return handler{h.Handler.WithGroup(name), h.secrets}
}

// masked keeps an error that needs no change as a value, so that the service's handler can inspect it.
func (h handler) masked(attribute slog.Attr) slog.Attr {
	if !slices.Contains(foreignKeys, attribute.Key) {
		return attribute
	}
	text := attribute.Value.String()
	if shown := fault.Reason(h.secrets.Text(text)); shown != text {
		return slog.String(attribute.Key, shown)
	}
	return attribute
}
