// A service with the SDK whose config says how long an answer takes. It calls itself, and reports the last latency.
package main

import (
	"context"
	"net/http"
	"sync/atomic"
	"time"

	"example.com/keeper"
)

type config struct {
	DelayMs int `json:"delayMs"`
}

func main() {
	keeper.Main(func(ctx context.Context, k *keeper.Client) error {
		web, err := keeper.Config[config]("shop/web").Watch(ctx, k)
		if err != nil {
			return err
		}
		address := k.Self().Addresses["http"]
		http.HandleFunc("/healthz", func(http.ResponseWriter, *http.Request) {})
		http.HandleFunc("/", func(http.ResponseWriter, *http.Request) {
			time.Sleep(time.Duration(web.Load().DelayMs) * time.Millisecond)
		})
		go http.ListenAndServe(address, nil)
		var latencyMs atomic.Int64
		if _, err := k.Gauge("latency_ms", func() float64 { return float64(latencyMs.Load()) }); err != nil {
			return err
		}
		go func() {
			for range time.Tick(200 * time.Millisecond) {
				began := time.Now()
				if answer, err := http.Get("http://" + address); err == nil {
					answer.Body.Close()
					latencyMs.Store(time.Since(began).Milliseconds())
				}
			}
		}()
		return k.Run(ctx, func(ctx context.Context, run *keeper.Run) error {
			<-run.Ready()
			return nil
		})
	})
}
