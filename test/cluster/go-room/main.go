// A service that had its own TOML file and struct before it had Keeper. It reads `buckets` only at its start.
package main

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"time"

	"example.com/keeper"
)

type config struct {
	Listen   string        `toml:"listen"`
	Buckets  int           `toml:"buckets" validate:"min=0"`
	MaxConns int           `toml:"max_conns"`
	Timeout  time.Duration `toml:"timeout"`
}

func defaults() *config { return &config{MaxConns: 100} }

func main() {
	keeper.Main(func(ctx context.Context, k *keeper.Client) error {
		room, err := keeper.Config[config]("shop/room").WithDefaults(defaults).Watch(ctx, k)
		if err != nil {
			return err
		}
		buckets := make([]struct{}, room.Load().Buckets) // This panics for a negative number.
		listener, err := net.Listen("tcp", room.Load().Listen)
		if err != nil {
			return err
		}
		go http.Serve(listener, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			now := room.Load()
			fmt.Fprintf(w, `{"pid":%d,"buckets":%d,"maxConns":%d,"timeout":"%v"}`, os.Getpid(), len(buckets), now.MaxConns, now.Timeout)
		}))
		return k.Run(ctx, func(_ context.Context, run *keeper.Run) error {
			<-run.Ready()
			return nil
		})
	})
}
