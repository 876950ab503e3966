// Package selection joins the SDK, which gets the selectors of the role file, with keeperprom, which has the registry.
package selection

import "example.com/keeper/internal/pb"

// Source gives the series that a selector names. A reading may be a fault.
type Source interface {
	// Reading is for a sample. It is nil at the first reading of a counter or histogram.
	Reading(*pb.MetricSelector) *pb.MetricReading
	// Total is the sum of the selected counters.
	Total(*pb.MetricSelector) *pb.MetricReading
}
