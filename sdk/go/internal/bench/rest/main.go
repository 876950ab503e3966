// Rest is the idle service of `npm run bench -- go`. It is active, has a config and a peer list, and reports its load.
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
