package keeper

import (
	"slices"
	"sync/atomic"

	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/selection"
	"example.com/keeper/internal/session"
	"example.com/keeper/internal/work"
)

// SelectFrom lets the role file's errors and expect select among the metrics of a registry. Programs do not call it:
// keeperprom.Report does. A later call replaces the source.
func (k *Client) SelectFrom(source selection.Source) (remove func()) {
	k.telemetry.selections.source.Store(&source)
	return func() { k.telemetry.selections.source.CompareAndSwap(&source, nil) }
}

// selections reads the series that the role file names. No others leave the process.
type selections struct {
	source   atomic.Pointer[selection.Source]
	assigned atomic.Pointer[pb.Assignment]
	// Each is set while a reading runs, so that a collector that hangs holds up one goroutine.
	isSampling, isCounting atomic.Bool
}

// selected reads the selectors by read. If that takes too long or panics, each has the fault.
func (t *telemetry) selected(busy *atomic.Bool, selectors []*pb.MetricSelector, read func(selection.Source, *pb.MetricSelector) *pb.MetricReading) []*pb.MetricReading {
	source := t.selections.source.Load()
	if source == nil || len(selectors) == 0 {
		return nil
	}
	var readings []*pb.MetricReading
	if !busy.Swap(true) && work.Within(t.k.ctx, limits.Selection, func() error {
		defer busy.Store(false)
		for _, selector := range selectors {
			readings = append(readings, read(*source, selector))
		}
		return nil
	}) == nil {
		return readings
	}
	var faults []*pb.MetricReading
	for _, selector := range selectors {
		faults = append(faults, &pb.MetricReading{Name: selector.Text, Kind: &pb.MetricReading_Fault{Fault: "the registry hangs or panics"}})
	}
	return faults
}

// sampled returns the readings for expect. A metric of the process hides a selector of its name.
func (t *telemetry) sampled(own []*metric) []*pb.MetricReading {
	selectors := slices.DeleteFunc(slices.Clone(t.selections.assigned.Load().GetSampled()), func(s *pb.MetricSelector) bool {
		return slices.ContainsFunc(own, func(m *metric) bool { return m.name == s.Text })
	})
	return t.selected(&t.selections.isSampling, selectors, selection.Source.Reading)
}

// count sends the totals for errors until the stream ends. It is started by the first assignment that has any.
func (t *telemetry) count(stream *session.Stream) {
	for work.Sleep(stream.Context(), limits.CountEvery) {
		if totals := t.selected(&t.selections.isCounting, t.selections.assigned.Load().GetCounted(), selection.Source.Total); totals != nil {
			stream.Send(&pb.ClientFrame{Kind: &pb.ClientFrame_Telemetry{Telemetry: &pb.TelemetryBatch{Totals: totals}}})
		}
	}
}
