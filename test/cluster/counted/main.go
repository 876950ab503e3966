// A service with Prometheus's client. Each FAIL_EVERY-th request fails. With the argument sdk it joins by itself.
package main

import (
	"context"
	"fmt"
	"log"
	"net/http"
	"os"
	"strconv"
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"example.com/keeper"
	"example.com/keeper/keeperprom"
)

func main() {
	failEvery, _ := strconv.ParseInt(os.Getenv("FAIL_EVERY"), 10, 64)
	requests := promauto.NewCounterVec(prometheus.CounterOpts{Name: "http_requests_total"}, []string{"code"})
	var number atomic.Int64
	http.Handle("/work", promhttp.InstrumentHandlerCounter(requests, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if failEvery > 0 && number.Add(1)%failEvery == 0 {
			w.WriteHeader(http.StatusInternalServerError)
		}
	})))
	http.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, failEvery) })
	if len(os.Args) == 1 {
		http.Handle("/metrics", promhttp.Handler())
	} else {
		k, err := keeper.Join(context.Background())
		if err == nil {
			_, err = keeperprom.Report(k, prometheus.DefaultGatherer)
		}
		if err != nil {
			log.Fatal(err)
		}
	}
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("KEEPER_PORT_HTTP"), nil))
}
