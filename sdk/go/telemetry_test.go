package keeper

import (
	"log/slog"
	"math"
	"testing"
)

func TestCountersAndHistogramsReportTheirGrowth(t *testing.T) {
	k := new(Client)
	total, buckets := 10.0, []Bucket{{2, 5}, {1, 3}}
	_, _ = k.Counter("requests", func() float64 { return total })
	_, _ = k.Histogram("seconds", func() []Bucket { return buckets })
	counter, histogram := k.telemetry.metrics[0].read, k.telemetry.metrics[1].read
	if counter() != nil || histogram() != nil {
		t.Error("a first reading has no growth")
	}
	if total = 4; !(counter().GetRate() > 0) {
		t.Error("a counter that went back counts from 0")
	}
	for _, step := range []struct {
		buckets []Bucket
		want    [2]float64
	}{{[]Bucket{{1, 4}, {2, 10}}, [2]float64{1, 4}}, {[]Bucket{{1, 2}, {2, 3}}, [2]float64{2, 1}}} {
		buckets = step.buckets
		got := histogram().GetHistogram().GetBuckets()
		if len(got) != 3 || [2]float64{got[0].Count, got[1].Count} != step.want || !math.IsInf(got[2].UpperBound, +1) {
			t.Errorf("%v: %v", step.buckets, got)
		}
	}
}

func TestAHistogramCountsLargeObservationsAndIgnoresABoundOfNaN(t *testing.T) {
	k, all := new(Client), uint64(1)
	_, _ = k.Histogram("ms", func() []Bucket { return []Bucket{{10, 1}, {math.NaN(), 9}, {math.Inf(+1), all}} })
	read := k.telemetry.metrics[0].read
	read()
	all = 4
	if got := read().GetHistogram().GetBuckets(); len(got) != 2 || got[0].Count != 0 || got[1].Count != 3 {
		t.Error(got)
	}
}

func TestASampleKeepsNaNAndLeavesOutReadersThatFail(t *testing.T) {
	t.Parallel()
	k := &Client{ctx: t.Context(), log: slog.New(slog.DiscardHandler)}
	k.telemetry.k = k
	_, _ = k.Gauge("panics", func() float64 { panic("no") })
	_, _ = k.Gauge("hangs", func() float64 { <-t.Context().Done(); return 0 })
	_, _ = k.Gauge("nan", math.NaN)
	_, _ = k.Gauge("infinite", func() float64 { return math.Inf(+1) })
	if got := k.telemetry.readAll(); len(got) != 2 || !math.IsNaN(got[0].GetValue()) || !math.IsInf(got[1].GetValue(), +1) {
		t.Error(got)
	}
	if shareOf(math.NaN()) != nil {
		t.Error("a share of NaN has no value")
	}
}
