// Crowd is the load generator of `npm run bench -- crowd` with the Go SDK.
package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"

	"example.com/keeper"
	"example.com/keeper/internal/bench/generator"
)

// room is the value of the config push/room, which every client watches.
type room struct {
	Payload string `json:"payload"`
	Seq     int    `json:"seq"`
}

func main() {
	counts := new(generator.Tally)
	watchGRPC(counts)
	generator.Run(counts, func(given generator.Spec, index int) error {
		err := serve(given, index, counts)
		// Failures are counted by their code, because their messages differ.
		if typed := new(keeper.Error); errors.As(err, &typed) {
			return errors.New(typed.Code)
		}
		return err
	})
}

// serve runs one client as a service would. It returns an error only if the client did not start.
func serve(given generator.Spec, index int, counts *generator.Tally) error {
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
		counts.Change(func(r *generator.Report) { r.Updated, r.LastValueAt = r.Updated+1, generator.Now() })
		return nil
	})
	started := false
	err = k.Run(ctx, func(_ context.Context, run *keeper.Run) error {
		if !started {
			started = true
			counts.Joined(func() string { return k.Status().Endpoint })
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
