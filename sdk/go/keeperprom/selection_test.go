package keeperprom

import (
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"example.com/keeper/internal/pb"
)

func selectorOf(metric string, matchers ...*pb.LabelMatcher) *pb.MetricSelector {
	return &pb.MetricSelector{Text: metric, Metric: metric, Matchers: matchers}
}

func TestSelectors(t *testing.T) {
	registry, labels := prometheus.NewRegistry(), []string{"code"}
	requests := promauto.With(registry).NewCounterVec(prometheus.CounterOpts{Name: "requests_total"}, labels)
	seconds := promauto.With(registry).NewHistogramVec(prometheus.HistogramOpts{Name: "seconds", Buckets: []float64{1}}, labels)
	promauto.With(registry).NewGaugeVec(prometheus.GaugeOpts{Name: "open"}, labels).WithLabelValues("500").Set(7)
	promauto.With(registry).NewCounterVec(prometheus.CounterOpts{Name: "unused_total"}, labels)
	promauto.With(registry).NewCounterVec(prometheus.CounterOpts{Name: "jobs_total"}, labels).WithLabelValues("ok").Inc()
	promauto.With(registry).NewCounterVec(prometheus.CounterOpts{Name: "classes_total"}, labels).WithLabelValues("2xx").Inc()
	serve := func() {
		for _, code := range []string{"200", "500", "503", "1500"} {
			requests.WithLabelValues(code).Inc()
			seconds.WithLabelValues(code).Observe(0.5)
		}
	}
	serve()
	s := &selections{source: &source{registry: registry}, past: map[string]*selected{}}
	failed := &pb.LabelMatcher{Label: "code", Value: "5..", IsRegex: true}
	for _, one := range []struct {
		selector *pb.MetricSelector
		total    float64
		fault    string
	}{
		{selectorOf("requests_total"), 4, ""},
		{selectorOf("requests_total", failed), 2, ""},
		{selectorOf("requests_total", &pb.LabelMatcher{Label: "code", Value: "5..", IsNegated: true}), 4, ""},
		{selectorOf("seconds_count", failed), 2, ""},
		{selectorOf("unused_total", failed), 0, ""},
		{selectorOf("requests_total", &pb.LabelMatcher{Label: "code", Value: "502"}), 0, ""},
		{selectorOf("requests_total", &pb.LabelMatcher{Label: "code", Value: "5xx"}), 0, `code="5xx" selects no server error`},
		{selectorOf("seconds_count", &pb.LabelMatcher{Label: "code", Value: "5*", IsRegex: true}), 0, `code=~"5*" selects no`},
		{selectorOf("requests_total", &pb.LabelMatcher{Label: "code", Value: "5xx|429", IsRegex: true}), 0, "selects no"},
		{selectorOf("jobs_total", failed), 0, "correct the value"},
		{selectorOf("classes_total", failed), 0, ""},
		{selectorOf("seconds"), 0, "write seconds_count"},
		{selectorOf("open"), 0, "is a gauge"},
		{selectorOf("request_total"), 0, "no metric request_total"},
		{selectorOf("requests_total", &pb.LabelMatcher{Label: "status"}), 0, "no label status"},
	} {
		got := s.Total(one.selector)
		if got.GetValue() != one.total || !strings.Contains(got.GetFault(), one.fault) || one.fault == "" && got.GetFault() != "" {
			t.Error(one.selector, got)
		}
	}
	if got := s.Reading(selectorOf("open", failed)); got.GetValue() != 7 {
		t.Error(got)
	}
	if got := s.Reading(selectorOf("seconds", &pb.LabelMatcher{Label: "code", Value: "ok"})); !strings.Contains(got.GetFault(), "no series") {
		t.Error(got)
	}
	for _, name := range []string{"seconds", "requests_total"} {
		if got := s.Reading(selectorOf(name, failed)); got != nil {
			t.Error("the first reading has nothing to compare with", got)
		}
	}
	serve()
	if got := s.Reading(selectorOf("seconds", failed)).GetHistogram().GetBuckets(); len(got) != 2 || got[0].Count != 2 || got[1].Count != 0 {
		t.Error(got)
	}
	if got := s.Reading(selectorOf("requests_total", failed)); got.GetRate() <= 0 {
		t.Error(got)
	}
}
