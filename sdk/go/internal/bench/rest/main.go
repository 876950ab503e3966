// Rest is the service at rest of `npm run bench -- go`. It has a config and a list of peers, reports its load, and is active.
package main

import (
	"context"
	"fmt"

	"example.com/keeper"
)

type room struct {
	MaxConnections int `json:"maxConnections"`
}

func main() {
	keeper.Main(func(ctx context.Context, k *keeper.Client) error {
		if _, err := keeper.Config[room]("push/room").Watch(ctx, k); err != nil {
			return err
		}
		if _, err := k.Discover(ctx, "push/room"); err != nil {
			return err
		}
		k.ReportLoad(func() float64 { return 0.5 })
		return k.Run(ctx, func(_ context.Context, run *keeper.Run) error {
			draining := run.Ready()
			fmt.Println("ready")
			<-draining
			return nil
		})
	})
}
