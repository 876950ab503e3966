package keeperprom

import (
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	dto "github.com/prometheus/client_model/go"

	"example.com/keeper"
	"example.com/keeper/internal/limits"
)

var infinity = math.Inf(+1)

// counts has the count of each bucket alone, by upper bound. A counter has only the bound infinity.
type counts map[float64]float64

type seen struct {
	counts counts
	at     time.Time
}

// history finds the increase of a counter or histogram as Prometheus does: in each series first, and then summed.
type history struct {
	series map[string]seen // by labels; nil before the first reading
	sum    float64
}

// total returns a counter's sum of all increases, or NaN if it has no value.
func (h *history) total(family *dto.MetricFamily) float64 {
	grown := h.increase(family)
	if grown == nil {
		return math.NaN()
	}
	h.sum += grown[infinity]
	return h.sum
}

// observations returns the cumulative buckets of what a histogram has gained since the last call.
func (h *history) observations(family *dto.MetricFamily) (buckets []keeper.Bucket) {
	isFirst := h.series == nil
	grown := h.increase(family)
	if isFirst {
		return nil
	}
	bounds, upTo := slices.Sorted(maps.Keys(grown)), 0.0
	// Neighbours are merged if there are too many. The last bound always stays.
	stride := 1 + (len(bounds)-1)/limits.BucketsStored
	for at, bound := range bounds {
		upTo += grown[bound]
		if (len(bounds)-1-at)%stride == 0 {
			buckets = append(buckets, keeper.Bucket{UpperBound: bound, Count: uint64(upTo)})
		}
	}
	return buckets
}

// increase returns nil for a missing metric, and for values that are not finite.
func (h *history) increase(family *dto.MetricFamily) counts {
	if family == nil {
		return nil
	}
	now, sums, next := time.Now(), counts{infinity: 0}, map[string]seen{}
	for _, series := range family.GetMetric() {
		key, current := keyOf(series), countsOf(series)
		for bound, count := range current.since(h.series[key].counts) {
			if math.IsNaN(count) || math.IsInf(count, 0) {
				return nil
			}
			sums[bound] += count
		}
		next[key] = seen{current, now}
	}
	// A collector may leave a series out for a while. Its whole total must not count when it returns.
	most := len(next) + limits.SeriesGone
	for key, one := range h.series {
		if _, isThere := next[key]; !isThere && now.Sub(one.at) < limits.SeriesKept && len(next) < most {
			next[key] = one
		}
	}
	h.series = next
	return sums
}

// since subtracts earlier counts. A series that is new or was reset counts from 0.
func (c counts) since(before counts) counts {
	grown, bounds := maps.Clone(c), slices.Sorted(maps.Keys(c))
	for bound, count := range before {
		// A native histogram merges its buckets when they become too many.
		at, _ := slices.BinarySearch(bounds, bound)
		grown[bounds[at]] -= count
		if grown[bounds[at]] < 0 {
			return c
		}
	}
	return grown
}

func keyOf(series *dto.Metric) string {
	var parts []string
	for _, label := range series.GetLabel() {
		parts = append(parts, label.GetName(), label.GetValue())
	}
	return strings.Join(parts, "\xff")
}

// countsOf always has the bound infinity. Of a histogram with both kinds of buckets, it takes the classic ones.
func countsOf(series *dto.Metric) counts {
	histogram := series.GetHistogram()
	if histogram == nil {
		return counts{infinity: series.GetCounter().GetValue()}
	}
	all, below := counts{}, 0.0
	for _, bucket := range histogram.GetBucket() {
		if bound, upTo := bucket.GetUpperBound(), float64(bucket.GetCumulativeCount()); bound < infinity {
			all[bound], below = upTo-below, upTo
		}
	}
	if len(all) == 0 && histogram.Schema != nil {
		all[-histogram.GetZeroThreshold()] = 0
		all[histogram.GetZeroThreshold()] = float64(histogram.GetZeroCount())
		below = float64(histogram.GetZeroCount()) +
			all.addNative(histogram.GetSchema(), +1, histogram.GetPositiveSpan(), histogram.GetPositiveDelta()) +
			all.addNative(histogram.GetSchema(), -1, histogram.GetNegativeSpan(), histogram.GetNegativeDelta())
	}
	all[infinity] += max(0, float64(histogram.GetSampleCount())-below)
	return all
}

// addNative adds the buckets on one side of zero, and returns their sum. Each delta is relative to the bucket before.
func (c counts) addNative(schema int32, sign float64, spans []*dto.BucketSpan, deltas []int64) (sum float64) {
	edge := func(index int32) float64 { return sign * math.Exp2(math.Ldexp(float64(index), -int(schema))) }
	var index int32
	var count float64
	for _, span := range spans {
		index += span.GetOffset()
		for range min(int(span.GetLength()), len(deltas)) {
			count, deltas = count+float64(deltas[0]), deltas[1:]
			// The lower edge is a bound too, so that a gap before the bucket does not widen it.
			c[min(edge(index-1), edge(index))] += 0
			c[max(edge(index-1), edge(index))] += count
			sum += count
			index++
		}
	}
	return sum
}
