package keeperprom

import (
	"errors"
	"fmt"
	"strings"

	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"
)

// describer is a registry that can list what is registered, as *prometheus.Registry can.
type describer interface {
	prometheus.Registerer
	Describe(chan<- *prometheus.Desc)
}

// addEmpty adds the metrics that are registered but have no series, because Gather leaves them out. isComplete is false
// if a collector has failed. Its metrics must then not be reported as empty.
func (all families) addEmpty(gatherer prometheus.Gatherer, before families, isComplete bool) {
	several, _ := gatherer.(prometheus.Gatherers)
	for _, one := range several {
		all.addEmpty(one, before, isComplete)
	}
	registry, ok := gatherer.(describer)
	if !ok {
		return
	}
	for name, desc := range described(registry) {
		if all[name] != nil {
			continue
		}
		kind := vectorKind(registry, desc)
		if kind == nil && isComplete {
			kind = customKind(name, before[name])
		}
		if kind != nil {
			all[name] = &dto.MetricFamily{Name: &name, Type: kind}
		}
	}
}

func described(registry describer) map[string]*prometheus.Desc {
	descs, result := make(chan *prometheus.Desc), make(chan map[string]*prometheus.Desc, 1)
	go func() {
		byName := map[string]*prometheus.Desc{}
		for desc := range descs {
			// A Desc shows its name only in this form.
			var name string
			if _, err := fmt.Sscanf(fmt.Sprint(desc), "Desc{fqName: %q", &name); err == nil {
				byName[name] = desc
			}
		}
		result <- byName
	}()
	func() {
		defer close(descs)
		registry.Describe(descs)
	}()
	return <-result
}

// twin describes the same metric as a registered collector. A registry refuses it, and names that collector.
type twin struct{ desc *prometheus.Desc }

func (t twin) Describe(descs chan<- *prometheus.Desc) { descs <- t.desc }
func (twin) Collect(chan<- prometheus.Metric)         {}

// vectorKind returns the kind of a vector of Prometheus's client, or nil for a summary or a custom collector.
func vectorKind(registry describer, desc *prometheus.Desc) *dto.MetricType {
	if err := registry.Register(twin{desc}); err == nil {
		registry.Unregister(twin{desc}) // The program has just removed the metric.
	} else if refusal, ok := errors.AsType[prometheus.AlreadyRegisteredError](err); ok {
		switch refusal.ExistingCollector.(type) {
		case *prometheus.CounterVec:
			return dto.MetricType_COUNTER.Enum()
		case *prometheus.GaugeVec:
			return dto.MetricType_GAUGE.Enum()
		case *prometheus.HistogramVec:
			return dto.MetricType_HISTOGRAM.Enum()
		}
	}
	return nil
}

// customKind returns the kind of a custom collector's metric, if its last series or its name tells it.
// A gauge stays missing, because collectors leave out a value that they could not measure.
func customKind(name string, before *dto.MetricFamily) *dto.MetricType {
	if before == nil && strings.HasSuffix(name, "_total") {
		return dto.MetricType_COUNTER.Enum()
	}
	if kind := before.GetType(); before != nil && (kind == dto.MetricType_COUNTER || kind == dto.MetricType_HISTOGRAM) {
		return &kind
	}
	return nil
}
