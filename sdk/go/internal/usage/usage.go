// Package usage measures what the process uses.
package usage

import (
	"math"
	"os"
	"runtime"
	"runtime/metrics"
	"strconv"
	"strings"
	"time"

	"example.com/keeper/internal/pb"
)

// Meter gives samples. Each covers the time since the one before.
type Meter struct {
	at     time.Time
	cpu    time.Duration
	waited float64     // the seconds that goroutines had waited for mutexes
	counts [2][]uint64 // the bucket counts at the last sample: scheduler latencies, then GC pauses
}

// Sample reads the process. The first one of a Meter only sets the baseline.
func (m *Meter) Sample() *pb.Sample {
	read := []metrics.Sample{
		{Name: "/sched/latencies:seconds"},
		{Name: "/sched/pauses/total/gc:seconds"},
		{Name: "/memory/classes/total:bytes"},
		{Name: "/memory/classes/heap/released:bytes"},
		{Name: "/cpu/classes/total:cpu-seconds"},
		{Name: "/cpu/classes/idle:cpu-seconds"},
		{Name: "/gc/heap/live:bytes"},
		{Name: "/memory/classes/heap/objects:bytes"},
		{Name: "/sync/mutex/wait/total:seconds"},
	}
	metrics.Read(read)
	// The OS's figures come first, because the runtime updates its CPU time only at a GC and ignores non-Go memory.
	now, cpu := time.Now(), processCPU()
	if cpu == 0 {
		cpu = time.Duration((read[4].Value.Float64() - read[5].Value.Float64()) * float64(time.Second))
	}
	sample := &pb.Sample{RssBytes: resident(), HeapBytes: read[6].Value.Uint64(), Goroutines: uint32(runtime.NumGoroutine())}
	// The live heap is known only after the first collection.
	if sample.HeapBytes == 0 {
		sample.HeapBytes = read[7].Value.Uint64()
	}
	waited := read[8].Value.Float64()
	if sample.RssBytes == 0 {
		sample.RssBytes = read[2].Value.Uint64() - read[3].Value.Uint64()
	}
	if elapsed := now.Sub(m.at); elapsed > 0 {
		// The unit is a thousandth of one core.
		sample.Cpu = uint32(math.Round(1000 * max(0, cpu-m.cpu).Seconds() / elapsed.Seconds()))
		sample.MutexWait = uint32(min(1000*max(0, waited-m.waited)/elapsed.Seconds(), math.MaxUint32))
	}
	m.at, m.cpu, m.waited = now, cpu, waited

	lag, longest := delays(read[0].Value.Float64Histogram(), &m.counts[0])
	_, pause := delays(read[1].Value.Float64Histogram(), &m.counts[1])
	// A stall of 0 would mean "not measured".
	sample.LagUs, sample.StallUs = Micros(lag), max(1, Micros(max(longest, pause)))
	sample.GcPauseUs = Micros(pause)
	return sample
}

// Micros converts seconds for the wire.
func Micros(seconds float64) uint32 { return uint32(min(max(seconds, 0)*1e6, math.MaxUint32)) }

// delays returns the p99 and the maximum of the observations that a histogram has gained since before. It updates
// before.
func delays(histogram *metrics.Float64Histogram, before *[]uint64) (p99, longest float64) {
	if *before == nil {
		*before = make([]uint64, len(histogram.Counts))
	}
	var total, seen uint64
	for at, count := range histogram.Counts {
		total += count - (*before)[at]
	}
	for at, count := range histogram.Counts {
		if gained := count - (*before)[at]; gained > 0 {
			longest = max(0, histogram.Buckets[at])
			if seen*100 < total*99 {
				p99 = longest
			}
			seen += gained
		}
	}
	copy(*before, histogram.Counts)
	return p99, longest
}

// resident returns the resident memory, or 0 without /proc.
func resident() uint64 {
	data, _ := os.ReadFile("/proc/self/statm")
	fields := strings.Fields(string(data))
	if len(fields) < 2 {
		return 0
	}
	pages, _ := strconv.ParseUint(fields[1], 10, 64)
	return pages * uint64(os.Getpagesize())
}
