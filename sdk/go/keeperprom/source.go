package keeperprom

import (
	"math"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"

	"example.com/keeper/internal/work"
)

// families are the metrics of a registry, by name.
type families map[string]*dto.MetricFamily

// source gathers a registry. The readers of one sample share one result, because a gather runs every collector.
type source struct {
	registry prometheus.Gatherer
	freshFor time.Duration

	mu   sync.Mutex
	last families
	err  error
	at   time.Time
}

func (s *source) gather() (families, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if time.Since(s.at) >= s.freshFor {
		before := s.last
		s.last = families{}
		s.err = <-work.Start(func() error {
			all, err := s.registry.Gather()
			for _, family := range all {
				s.last[family.GetName()] = family
			}
			s.last.addEmpty(s.registry, before, err == nil)
			return err
		})
		s.at = time.Now()
	}
	return s.last, s.err
}

// family returns a metric, or nil if the registry does not give it at present.
func (s *source) family(name string) *dto.MetricFamily {
	all, _ := s.gather()
	return all[name]
}

// sumOf adds up the series of a gauge, a counter or an untyped metric. A missing metric is NaN, because 0 would pass for a value.
func sumOf(family *dto.MetricFamily) (sum float64) {
	if family == nil {
		return math.NaN()
	}
	for _, series := range family.GetMetric() {
		sum += series.GetGauge().GetValue() + series.GetCounter().GetValue() + series.GetUntyped().GetValue()
	}
	return sum
}
