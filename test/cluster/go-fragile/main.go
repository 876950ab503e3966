// A program that a value of its config ends. Its argument says how it lives.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"time"

	"example.com/keeper"
)

type config struct {
	N    int    `json:"n"`
	Dies string `json:"dies"`
}

func serve(ctx context.Context, k *keeper.Client) error {
	web, err := keeper.Config[config](os.Getenv("KEEPER_CLUSTER")+"/web").Watch(ctx, k)
	if err != nil {
		return err
	}
	fmt.Println("has", web.Load().N)
	if web.Load().Dies == "start" {
		os.Exit(1)
	}
	if os.Args[1] == "script" || os.Args[1] == "abrupt-script" {
		return nil
	}
	return k.Run(ctx, func(_ context.Context, run *keeper.Run) error {
		for {
			switch web.Load().Dies {
			case "error":
				return errors.New("the value is wrong")
			case "panic":
				// The SDK recovers a panic of this goroutine.
				go panic("the value is wrong")
				select {}
			case "exit":
				os.Exit(1)
			}
			select {
			case <-run.Ready():
				return nil
			case <-time.After(100 * time.Millisecond):
			}
		}
	})
}

func main() {
	if os.Args[1] == "service" || os.Args[1] == "script" {
		keeper.Main(serve)
	}
	// It neither handles signals nor closes its client.
	k, err := keeper.Join(context.Background())
	if err == nil {
		err = serve(context.Background(), k)
	}
	if err != nil {
		log.Fatal(err)
	}
}
