package keeper

import (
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
