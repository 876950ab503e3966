package keeperprom

import (
	"errors"
	"fmt"
	"math"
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

func TestEachSeriesHasItsOwnIncrease(t *testing.T) {
	registry, labels := prometheus.NewRegistry(), []string{"room"}
	metrics := promauto.With(prometheus.WrapRegistererWithPrefix("my_", registry))
	counter := metrics.NewCounterVec(prometheus.CounterOpts{Name: "counter"}, labels)
	classic := metrics.NewHistogramVec(prometheus.HistogramOpts{Name: "classic"}, labels)
	native := metrics.NewHistogramVec(prometheus.HistogramOpts{Name: "native", NativeHistogramBucketFactor: 1.1}, labels)
	s := &source{registry: prometheus.Gatherers{registry}}
	var ofCounter history
	histograms := map[string]*history{"my_classic": {}, "my_native": {}}
	for name, past := range histograms {
		past.observations(s.family(name))
	}
	for _, step := range []struct {
		what, removed, added string
		want                 uint64
	}{
		{"no series", "", "", 0},
		{"new series", "", "aaabbbccc", 9},
		{"one is deleted", "a", "b", 1},
		{"one is reset while the sum grows", "b", "bccccc", 6},
		{"one returns with its total", "", "aaaa", 1},
		{"all are deleted", "abc", "", 0},
	} {
		before := ofCounter.total(s.family("my_counter"))
		for _, room := range step.removed {
			counter.DeleteLabelValues(string(room))
			classic.DeleteLabelValues(string(room))
			native.DeleteLabelValues(string(room))
		}
		for _, room := range step.added {
			counter.WithLabelValues(string(room)).Inc()
			classic.WithLabelValues(string(room)).Observe(1)
			native.WithLabelValues(string(room)).Observe(float64(room))
		}
		if got := ofCounter.total(s.family("my_counter")) - before; got != float64(step.want) {
			t.Error(step.what, got)
		}
		for name, past := range histograms {
			if got := past.observations(s.family(name)); len(got) == 0 || got[len(got)-1].Count != step.want {
				t.Error(step.what, name, got)
			}
		}
	}
	if !math.IsNaN(ofCounter.total(s.family("my_conter_total"))) {
		t.Error("a misspelled name has no value")
	}
}

func TestGaugesAndUntypedMetricsAreSummed(t *testing.T) {
	registry := prometheus.NewRegistry()
	open := promauto.With(registry).NewGaugeVec(prometheus.GaugeOpts{Name: "open"}, []string{"room"})
	promauto.With(registry).NewUntypedFunc(prometheus.UntypedOpts{Name: "untyped"}, func() float64 { return 7 })
	s := &source{registry: registry}
	empty := sumOf(s.family("open"))
	open.WithLabelValues("a").Set(1)
	open.WithLabelValues("b").Set(2)
	sum := sumOf(s.family("open"))
	registry.Unregister(open)
	if got := fmt.Sprint(empty, sum, sumOf(s.family("open")), sumOf(s.family("untyped"))); got != "0 3 NaN 7" {
		t.Error(got)
	}
}

func TestANativeHistogramHasBounds(t *testing.T) {
	registry := prometheus.NewRegistry()
	native := promauto.With(registry).NewHistogram(prometheus.HistogramOpts{
		Name: "native", NativeHistogramBucketFactor: 2, NativeHistogramZeroThreshold: 0.25, NativeHistogramMaxBucketNumber: 3,
	})
	s, past := &source{registry: registry}, new(history)
	after := func(values ...float64) string {
		for _, value := range values {
			native.Observe(value)
		}
		return fmt.Sprint(past.observations(s.family("native")))
	}
	after()
	if got := after(-3, 0, 1.5, 100, 100); got != "[{-4 0} {-2 1} {-0.25 1} {0.25 2} {1 2} {2 3} {64 3} {128 5} {+Inf 5}]" {
		t.Error(got)
	}
	if got := after(3); !strings.Contains(got, "{1 0} {4 1}") || !strings.HasSuffix(got, "{256 1} {+Inf 1}]") {
		t.Error("merged buckets are no reset: ", got)
	}
}

func TestARegistryIsReported(t *testing.T) {
	keepers := keepertest.Start(t, "")
	k, registry := keepers.Join("push/room"), prometheus.NewRegistry()
	registry.MustRegister(collectors.NewGoCollector())
	metrics := promauto.With(registry)
	metrics.NewSummary(prometheus.SummaryOpts{Name: "sizes"})
	metrics.NewGauge(prometheus.GaugeOpts{Name: "open_connections"}).Set(4711)

	r := newReporter(k, registry, nil, 10*time.Millisecond)
	remove, err := r.start()
	if err != nil || has(k, "go_goroutines") || has(k, "sizes") {
		t.Fatal("only the program's own counters, gauges and histograms count: ", err)
	}
	late := metrics.NewCounterVec(prometheus.CounterOpts{Name: "late_total"}, []string{"path"})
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
