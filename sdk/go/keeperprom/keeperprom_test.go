package keeperprom

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"example.com/keeper"
	"example.com/keeper/keepertest"
)

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for end := time.Now().Add(30 * time.Second); !holds(); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("never: ", what)
		}
	}
}

// has reports whether the client has a metric of this name.
func has(k *keeper.Client, name string) bool {
	remove, err := k.Gauge(name, func() float64 { return 0 })
	remove()
	return err != nil
}

func TestSeriesAreSummedOverTheirLabels(t *testing.T) {
	registry := prometheus.NewRegistry()
	requests := promauto.With(registry).NewCounterVec(prometheus.CounterOpts{Name: "requests"}, []string{"path"})
	seconds := promauto.With(registry).NewHistogramVec(prometheus.HistogramOpts{Name: "seconds", Buckets: []float64{1, 2}}, []string{"path"})
	for path, value := range map[string]float64{"a": 0.5, "b": 1.5, "c": 9} {
		requests.WithLabelValues(path).Add(value)
		seconds.WithLabelValues(path).Observe(value)
	}
	s := &source{registry: registry}
	buckets := bucketsOf(s.family("seconds"))
	slices.SortFunc(buckets, func(a, b keeper.Bucket) int { return cmp.Compare(a.UpperBound, b.UpperBound) })
	if got := fmt.Sprint(sumOf(s.family("requests")), buckets); got != "11 [{1 1} {2 2} {+Inf 3}]" {
		t.Error(got)
	}
	if !math.IsNaN(sumOf(s.family("none"))) || bucketsOf(s.family("none")) != nil {
		t.Error("a missing metric has no value")
	}
}

func TestARegistryIsReported(t *testing.T) {
	keepers := keepertest.Start(t, "")
	k, registry := keepers.Join("push/room"), prometheus.NewRegistry()
	registry.MustRegister(collectors.NewGoCollector())
	metrics := promauto.With(registry)
	metrics.NewSummary(prometheus.SummaryOpts{Name: "sizes"})
	metrics.NewGauge(prometheus.GaugeOpts{Name: "open_connections"}).Set(4711)
	late := metrics.NewCounterVec(prometheus.CounterOpts{Name: "late_total"}, []string{"path"})

	r := newReporter(k, registry, nil, 10*time.Millisecond)
	remove, err := r.start()
	if err != nil || has(k, "go_goroutines") || has(k, "sizes") || has(k, "late_total") {
		t.Fatal("only the program's own counters, gauges and histograms count: ", err)
	}
	late.WithLabelValues("/").Inc()
	eventually(t, "a metric that appears later is added", func() bool {
		// has takes the name for a moment, so the reporter must not try to add it meanwhile.
		r.mu.Lock()
		defer r.mu.Unlock()
		return has(k, "late_total")
	})
	eventually(t, "the keeper has the gauge", func() bool {
		output, _ := keepers.Run("ps", "--output", "json")
		return strings.Contains(output, "open_connections") && strings.Contains(output, "4711")
	})
	remove()

	if _, err := Report(k, registry, "open_connections", "sizes"); !errors.Is(err, keeper.ErrInvalidArgument) {
		t.Error("a summary: ", err)
	}
	for n := range 15 {
		metrics.NewGauge(prometheus.GaugeOpts{Name: fmt.Sprint("more_", n)})
	}
	if _, err := Report(k, registry); !errors.Is(err, keeper.ErrTooMany) || !strings.Contains(err.Error(), "17 metrics") {
		t.Error(err)
	}
	if has(k, "open_connections") || has(k, "late_total") {
		t.Error("a removal and a refusal leave no metric behind")
	}
}
