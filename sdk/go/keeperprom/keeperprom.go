// Package keeperprom reports the metrics of an existing Prometheus registry to Keeper.
//
//	remove, err := keeperprom.Report(k, prometheus.DefaultGatherer, "http_requests_total", "http_request_seconds")
//
// It is a module of its own, so that only the programs that import it depend on Prometheus's client.
package keeperprom

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"

	"example.com/keeper"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
)

// Report adds the named metrics of a registry to the samples of the process. Each is summed over its labels.
//
// Without names it adds all counters, gauges and histograms, except those of the runtime (go_*, process_* and promhttp_*).
// A process has up to 16 metrics. With more, the error is [keeper.ErrTooMany] and lists them, and none is added.
//
// A registered vector without series counts as 0, or as a histogram without observations. Report adds a metric that is
// registered later within 10 s. It logs a name that is still missing then, or a metric for which there is no room.
//
// The role file's errors and expect may select among all metrics of the registry, whichever are named here.
func Report(k *keeper.Client, registry prometheus.Gatherer, names ...string) (remove func(), err error) {
	return newReporter(k, registry, names, limits.SampleEvery).start()
}

func newReporter(k *keeper.Client, registry prometheus.Gatherer, names []string, every time.Duration) *reporter {
	return &reporter{
		k: k, names: slices.Compact(slices.Sorted(slices.Values(names))), every: every,
		source:  &source{registry: registry, freshFor: min(limits.Reader, every)},
		removes: map[string]func(){}, missing: map[string]bool{},
	}
}

func (r *reporter) start() (remove func(), err error) {
	if err := r.addFirst(); err != nil {
		r.removeAll()
		return func() {}, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	go r.follow(ctx)
	endSelections := r.k.SelectFrom(&selections{source: r.source, past: map[string]*selected{}})
	return func() {
		endSelections()
		cancel()
		r.removeAll()
	}, nil
}

type reporter struct {
	k      *keeper.Client
	names  []string      // empty: all of the program's own metrics
	every  time.Duration // between two searches for new metrics
	source *source

	mu      sync.Mutex
	removes map[string]func() // by the name of each metric that was added or refused; nil after removeAll
	missing map[string]bool   // the named metrics whose absence is in the log
}

// wanted returns the names to report, in order.
func (r *reporter) wanted(all families) (names []string) {
	if len(r.names) > 0 {
		return r.names
	}
	for name, family := range all {
		prefix, _, _ := strings.Cut(name, "_")
		if prefix != "go" && prefix != "process" && prefix != "promhttp" && isReportable(family) {
			names = append(names, name)
		}
	}
	if len(names) > limits.Metrics {
		// The room goes to the metrics that are in use.
		names = slices.DeleteFunc(names, func(name string) bool { return len(all[name].GetMetric()) == 0 })
	}
	slices.Sort(names)
	return names
}

func (r *reporter) addFirst() error {
	all, err := r.source.gather()
	if err != nil && len(all) == 0 {
		return fmt.Errorf("keeperprom: the registry gives no metrics: %w", err)
	}
	names := r.wanted(all)
	if len(names) > limits.Metrics {
		return fault.New(fault.TooMany, "the registry has %d metrics to report, and a process has at most %d: name those that Keeper needs, of %.2000s",
			len(names), limits.Metrics, strings.Join(names, ", "))
	}
	for _, name := range names {
		if family := all[name]; family != nil {
			if err := r.add(family); err != nil {
				return err
			}
		}
	}
	return nil
}

// follow adds the metrics that appear later. It ends with ctx, with the client, or when each named metric is added.
func (r *reporter) follow(ctx context.Context) {
	ticker := time.NewTicker(r.every)
	defer ticker.Stop()
	for !r.isComplete() {
		changed := r.k.StatusChanged()
		if state := r.k.Status().State; state == keeper.Closed || state == keeper.Fenced {
			return
		}
		select {
		case <-ticker.C:
			r.addNew()
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}

func (r *reporter) isComplete() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.names) > 0 && len(r.removes) == len(r.names)
}

func (r *reporter) addNew() {
	all, _ := r.source.gather() // A collector that fails leaves out only its own metrics.
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, name := range r.wanted(all) {
		if _, isKnown := r.removes[name]; isKnown || r.removes == nil {
			continue
		}
		if family := all[name]; family == nil {
			if !r.missing[name] {
				r.missing[name] = true
				r.k.Logger().Warn("the registry lacks a metric: check its name, and register it", "metric", name)
			}
		} else if err := r.add(family); err != nil {
			r.removes[name] = func() {} // It is not tried again, so the log has it once.
			r.k.Logger().Warn("a metric of the registry is not reported: name those that Keeper needs", "metric", name, "error", err)
		}
	}
}

func isReportable(family *dto.MetricFamily) bool {
	kinds := []dto.MetricType{dto.MetricType_COUNTER, dto.MetricType_GAUGE, dto.MetricType_UNTYPED, dto.MetricType_HISTOGRAM}
	return slices.Contains(kinds, family.GetType())
}

func (r *reporter) add(family *dto.MetricFamily) (err error) {
	var remove func()
	name := family.GetName()
	var past history
	switch {
	case !isReportable(family):
		return fault.Invalid("metric %s is a %v, which cannot be summed over labels or processes: use a histogram", name, family.GetType())
	case family.GetType() == dto.MetricType_COUNTER:
		remove, err = r.k.Counter(name, func() float64 { return past.total(r.source.family(name)) })
	case family.GetType() == dto.MetricType_HISTOGRAM:
		remove, err = r.k.Observations(name, func() []keeper.Bucket { return past.observations(r.source.family(name)) })
	default:
		remove, err = r.k.Gauge(name, func() float64 { return sumOf(r.source.family(name)) })
	}
	r.removes[name] = remove
	return err
}

func (r *reporter) removeAll() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, remove := range r.removes {
		remove()
	}
	r.removes = nil
}
