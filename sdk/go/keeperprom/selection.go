package keeperprom

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	dto "github.com/prometheus/client_model/go"

	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
)

// selections applies the selectors of the role file to a registry. Reading is not called concurrently.
type selections struct {
	source *source
	past   map[string]*selected // by the selector's text
}

type selected struct {
	history
	at time.Time
}

func faultOf(selector *pb.MetricSelector, format string, args ...any) *pb.MetricReading {
	return &pb.MetricReading{Name: selector.Text, Kind: &pb.MetricReading_Fault{Fault: fmt.Sprintf(format, args...)}}
}

func (s *selections) Total(selector *pb.MetricSelector) *pb.MetricReading {
	family, err := s.family(selector, counted)
	switch kind := strings.ToLower(family.GetType().String()); {
	case err != nil:
		return faultOf(selector, "%v", err)
	case family.GetType() == dto.MetricType_HISTOGRAM || family.GetType() == dto.MetricType_SUMMARY:
		return faultOf(selector, "%s is a %s: write %[1]s_count", selector.Metric, kind)
	case family.GetType() != dto.MetricType_COUNTER && family.GetType() != dto.MetricType_UNTYPED:
		return faultOf(selector, "%s is a %s, not a counter", selector.Metric, kind)
	}
	return &pb.MetricReading{Name: selector.Text, Kind: &pb.MetricReading_Value{Value: sumOf(family)}}
}

func (s *selections) Reading(selector *pb.MetricSelector) *pb.MetricReading {
	family, err := s.family(selector, sampled)
	if err != nil {
		return faultOf(selector, "%v", err)
	}
	maps.DeleteFunc(s.past, func(_ string, one *selected) bool { return time.Since(one.at) > limits.SeriesKept })
	past, isKnown := s.past[selector.Text]
	if !isKnown {
		past = new(selected)
		s.past[selector.Text] = past
	}
	seconds := time.Since(past.at).Seconds()
	past.at = time.Now()
	reading := &pb.MetricReading{Name: selector.Text}
	switch {
	case !isReportable(family):
		return faultOf(selector, "%s is a summary, which cannot be summed over labels or processes: use a histogram", selector.Metric)
	case family.GetType() == dto.MetricType_COUNTER:
		grown := past.increase(family)
		if !isKnown || grown == nil {
			return nil
		}
		reading.Kind = &pb.MetricReading_Rate{Rate: grown[infinity] / seconds}
	case family.GetType() == dto.MetricType_HISTOGRAM:
		histogram, below := new(pb.Histogram), uint64(0)
		for _, bucket := range past.observations(family) {
			histogram.Buckets = append(histogram.Buckets, &pb.HistogramBucket{UpperBound: bucket.UpperBound, Count: float64(bucket.Count - below)})
			below = bucket.Count
		}
		if histogram.Buckets == nil {
			return nil
		}
		reading.Kind = &pb.MetricReading_Histogram{Histogram: histogram}
	case len(family.Metric) == 0:
		return faultOf(selector, "it matches no series")
	default:
		reading.Kind = &pb.MetricReading_Value{Value: sumOf(family)}
	}
	return reading
}

// family returns the selected series of a metric.
func (s *selections) family(selector *pb.MetricSelector, use use) (*dto.MetricFamily, error) {
	whole := s.source.family(selector.Metric)
	if name, isCount := strings.CutSuffix(selector.Metric, "_count"); whole == nil && isCount {
		whole = countOf(s.source.family(name))
	}
	if whole == nil {
		return nil, fmt.Errorf("the program has no metric %s: check the name. Some clients show a metric only after its first use", selector.Metric)
	}
	series := slices.Clone(whole.Metric)
	for _, matcher := range selector.Matchers {
		labelOf := func(one *dto.Metric) *dto.LabelPair {
			if at := slices.IndexFunc(one.Label, func(pair *dto.LabelPair) bool { return pair.GetName() == matcher.Label }); at >= 0 {
				return one.Label[at]
			}
			return nil
		}
		// A misspelled label would otherwise count no failure, for ever.
		if len(whole.Metric) > 0 && !slices.ContainsFunc(whole.Metric, func(one *dto.Metric) bool { return labelOf(one) != nil }) {
			return nil, fmt.Errorf("%s has no label %s", selector.Metric, matcher.Label)
		}
		pattern := matcher.Value
		if !matcher.IsRegex {
			pattern = regexp.QuoteMeta(pattern)
		}
		regex, err := regexp.Compile("^(?s:" + pattern + ")$")
		if err != nil {
			return nil, err
		}
		seen := make([]string, len(whole.Metric))
		for at, one := range whole.Metric {
			seen[at] = labelOf(one).GetValue()
		}
		if err := checkValues(selector.Metric, matcher, regex, seen, use); err != nil {
			return nil, err
		}
		series = slices.DeleteFunc(series, func(one *dto.Metric) bool { return regex.MatchString(labelOf(one).GetValue()) == matcher.IsNegated })
	}
	return &dto.MetricFamily{Type: whole.Type, Metric: series}, nil
}

// countOf returns the series NAME_count of a histogram or summary, and nil for any other metric.
func countOf(family *dto.MetricFamily) *dto.MetricFamily {
	if family.GetType() != dto.MetricType_HISTOGRAM && family.GetType() != dto.MetricType_SUMMARY {
		return nil
	}
	counts := &dto.MetricFamily{Type: dto.MetricType_COUNTER.Enum()}
	for _, one := range family.Metric {
		count := float64(one.GetHistogram().GetSampleCount() + one.GetSummary().GetSampleCount())
		counts.Metric = append(counts.Metric, &dto.Metric{Label: one.Label, Counter: &dto.Counter{Value: &count}})
	}
	return counts
}
