package keeper

import (
	"cmp"
	"errors"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"example.com/keeper/internal/clock"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
	"example.com/keeper/internal/usage"
	"example.com/keeper/internal/work"
)

// The number of steps between 0 and 1 in the wire encoding of load and errors.
const (
	loadSteps  = 20
	errorSteps = 10_000
)

// ReportLoad calls read once a second for the load, from 0 (idle) to 1 (full). [Peers.PickAny] prefers a lower load.
// A later call replaces read, and nil ends the reports.
func (k *Client) ReportLoad(read func() float64) { k.telemetry.follow(0, "load", read) }

// ReportErrors calls read once a second for the share of the process's work that fails, from 0 to 1.
// Rollouts and `keeper status` use it. A later call replaces read, and nil ends the reports.
func (k *Client) ReportErrors(read func() float64) { k.telemetry.follow(1, "errors", read) }

// Gauge adds a metric to the samples, which go to the keepers every 10 s. A process has up to 16 metrics.
// A reader that panics or takes more than 1 s is left out of that sample, and the error is logged. NaN and infinities
// reach the keepers as they are.
func (k *Client) Gauge(name string, read func() float64) (remove func(), err error) {
	return k.registered(k.telemetry.add(name, func() *pb.MetricReading { return gauge(read()) }))
}

// Counter is [Client.Gauge] for a total that only grows. The keepers show its rate per second.
func (k *Client) Counter(name string, read func() float64) (remove func(), err error) {
	var before float64
	var then time.Time
	return k.registered(k.telemetry.add(name, func() *pb.MetricReading {
		total, now := read(), time.Now()
		if !isFinite(total) {
			return nil
		}
		rate, isFirst := growth(before, total)/now.Sub(then).Seconds(), then.IsZero()
		before, then = total, now
		if isFirst || !isFinite(rate) {
			return nil
		}
		return &pb.MetricReading{Kind: &pb.MetricReading_Rate{Rate: rate}}
	}))
}

// Bucket is a bucket of a histogram, as Prometheus has it.
type Bucket struct {
	// UpperBound is +Inf for the bucket that counts all observations.
	UpperBound float64
	// Count is the number of observations up to UpperBound since the program began.
	Count uint64
}

// Histogram is [Client.Gauge] for up to 256 cumulative buckets. The keepers show the p99 of what each sample adds.
//
// Include the bucket +Inf, because only that bucket counts the observations above the other bounds. Prometheus's client
// leaves it out of its buckets: add it with the histogram's sample count.
func (k *Client) Histogram(name string, read func() []Bucket) (remove func(), err error) {
	var before []Bucket
	return k.registered(k.telemetry.add(name, func() *pb.MetricReading {
		buckets := sortedBuckets(read())
		if buckets == nil {
			return nil
		}
		earlier := before
		before = buckets
		// The first sample, or one whose bounds have changed, has nothing to compare with.
		if !slices.EqualFunc(earlier, buckets, func(a, b Bucket) bool { return a.UpperBound == b.UpperBound }) {
			return nil
		}
		return &pb.MetricReading{Kind: &pb.MetricReading_Histogram{Histogram: gained(earlier, buckets)}}
	}))
}

// Observations is [Client.Histogram] for buckets that count only what was observed since the last call of read.
// Their bounds may differ from call to call.
func (k *Client) Observations(name string, read func() []Bucket) (remove func(), err error) {
	return k.registered(k.telemetry.add(name, func() *pb.MetricReading {
		buckets := sortedBuckets(read())
		if buckets == nil {
			return nil
		}
		return &pb.MetricReading{Kind: &pb.MetricReading_Histogram{Histogram: gained(make([]Bucket, len(buckets)), buckets)}}
	}))
}

// sortedBuckets returns a sorted copy, or nil if there are no buckets or too many.
func sortedBuckets(given []Bucket) []Bucket {
	buckets := slices.DeleteFunc(slices.Clone(given), func(b Bucket) bool { return math.IsNaN(b.UpperBound) })
	if len(buckets) == 0 || len(buckets) > limits.Buckets {
		return nil
	}
	slices.SortFunc(buckets, func(a, b Bucket) int { return cmp.Compare(a.UpperBound, b.UpperBound) })
	return buckets
}

// gained returns the increase of each bucket, not cumulative. A histogram that was reset counts from 0.
func gained(earlier, buckets []Bucket) *pb.Histogram {
	last := len(buckets) - 1
	if buckets[last].Count < earlier[last].Count {
		earlier = make([]Bucket, len(buckets))
	}
	histogram, below := new(pb.Histogram), 0.0
	for at, bucket := range buckets {
		upTo := max(below, float64(bucket.Count)-float64(earlier[at].Count))
		histogram.Buckets = append(histogram.Buckets, &pb.HistogramBucket{UpperBound: bucket.UpperBound, Count: upTo - below})
		below = upTo
	}
	if !math.IsInf(buckets[last].UpperBound, +1) {
		histogram.Buckets = append(histogram.Buckets, &pb.HistogramBucket{UpperBound: math.Inf(+1)})
	}
	return histogram
}

// growth returns the increase of a counter. A counter that was reset counts from 0.
func growth(before, total float64) float64 {
	if total < before {
		return total
	}
	return total - before
}

func isFinite(value float64) bool { return !math.IsNaN(value) && !math.IsInf(value, 0) }

func gauge(value float64) *pb.MetricReading {
	return &pb.MetricReading{Kind: &pb.MetricReading_Value{Value: value}}
}

// shareOf clamps a load or an error rate. NaN means that there is no value.
func shareOf(value float64) *pb.MetricReading {
	if math.IsNaN(value) {
		return nil
	}
	return gauge(min(max(value, 0), 1))
}

type telemetry struct {
	k          *Client
	selections selections

	mu        sync.Mutex
	metrics   []*metric
	shares    [2]*metric           // load and errors
	last      [2]*pb.MetricReading // their last readings
	following bool
	changed   work.Signal
}

// metric is a read function of the program. It is not called again while its last call is still running.
type metric struct {
	name           string
	read           func() *pb.MetricReading
	busy, isLogged atomic.Bool
}

func (t *telemetry) read(m *metric) *pb.MetricReading {
	if m == nil || m.busy.Swap(true) {
		return nil
	}
	var reading *pb.MetricReading
	err := work.Within(t.k.ctx, limits.Reader, func() error {
		defer m.busy.Store(false)
		reading = m.read()
		return nil
	})
	if err != nil {
		if !errors.Is(err, ErrClosed) && !m.isLogged.Swap(true) {
			logFailure(t.k.log, "a metric cannot be read", err, "metric", m.name)
		}
		return nil
	}
	if reading != nil {
		reading.Name = m.name
	}
	return reading
}

func (t *telemetry) add(name string, read func() *pb.MetricReading) (remove func(), err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	// Digits and the characters .:- all come before 'A' in ASCII.
	case !isWord(name) || name[0] < 'A':
		return nil, fault.Invalid("metric %.200q: expected a letter or _, then up to 127 letters, digits and characters of _.:-", name)
	case name == "load" || name == "errors":
		return nil, fault.Invalid("the metrics load and errors come from ReportLoad and ReportErrors")
	case slices.ContainsFunc(t.metrics, func(m *metric) bool { return m.name == name }):
		return nil, fault.Invalid("metric %s exists already", name)
	case len(t.metrics) >= limits.Metrics:
		return nil, fault.New(fault.TooMany, "metric %s: a process has at most %d", name, limits.Metrics)
	}
	m := &metric{name: name, read: read}
	t.metrics = append(t.metrics, m)
	return func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.metrics = without(t.metrics, m)
	}, nil
}

// follow sets the reader of the load (at is 0) or of the error rate (at is 1). A nil read removes it.
func (t *telemetry) follow(at int, name string, read func() float64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.shares[at] = nil
	if read != nil {
		t.shares[at] = &metric{name: name, read: func() *pb.MetricReading { return shareOf(read()) }}
	}
	t.changed.Fire()
	if !t.following {
		t.following = true
		t.k.group.Go(t.followShares)
	}
}

func (t *telemetry) followShares() {
	ticker := time.NewTicker(limits.ShareEvery)
	defer ticker.Stop()
	// The wire encoding is 1 plus the number of steps. 0 means that there is no value.
	steps := func(reading *pb.MetricReading, steps float64) uint32 {
		if reading == nil {
			return 0
		}
		return 1 + uint32(math.Round(reading.GetValue()*steps))
	}
	for l := &t.k.life; t.k.ctx.Err() == nil; {
		t.mu.Lock()
		shares, changed := t.shares, t.changed.Next()
		t.mu.Unlock()
		load, failing := t.read(shares[0]), t.read(shares[1])
		t.mu.Lock()
		t.last = [...]*pb.MetricReading{load, failing}
		t.mu.Unlock()
		l.setShare(&l.load, steps(load, loadSteps))
		l.setShare(&l.errors, steps(failing, errorSteps))
		if t.endsFollowing() {
			return
		}
		select {
		case <-ticker.C:
		case <-changed:
		case <-t.k.ctx.Done():
		}
	}
}

// endsFollowing reports whether both readers are gone, and their last readings too.
func (t *telemetry) endsFollowing() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.following = t.shares != [2]*metric{} || t.last != [2]*pb.MetricReading{}
	return !t.following
}

// sample sends samples until the stream ends.
func (t *telemetry) sample(stream *session.Stream) {
	var meter usage.Meter
	meter.Sample()
	// A random first wait spreads the samples of processes that connect together.
	for wait := limits.Reader + rand.N(limits.SampleEvery-limits.Reader); ; wait = limits.SampleEvery {
		wait = clock.Aligned(time.Now(), wait, limits.SampleStep)
		due := time.Now().Add(wait)
		if !work.Sleep(stream.Context(), wait) {
			return
		}
		late := time.Since(due)
		readings := t.readAll()
		sample := meter.Sample()
		sample.Readings, sample.StallUs = readings, max(sample.StallUs, usage.Micros(late.Seconds()))
		stream.Send(&pb.ClientFrame{Kind: &pb.ClientFrame_Telemetry{Telemetry: &pb.TelemetryBatch{List: []*pb.Sample{sample}}}})
		t.k.session.Beat()
	}
}

func (t *telemetry) readAll() []*pb.MetricReading {
	t.mu.Lock()
	metrics, shares := t.metrics, t.last
	t.mu.Unlock()
	readings := make([]*pb.MetricReading, len(metrics))
	var readers sync.WaitGroup
	for at, m := range metrics {
		readers.Go(func() {
			readings[at] = t.read(m)
		})
	}
	selected := t.sampled(metrics)
	readers.Wait()
	return without(slices.Concat(readings, shares[:], selected), nil)
}
