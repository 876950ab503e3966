package profile

import (
	"compress/gzip"
	"errors"
	"io"
	"runtime"
	"runtime/pprof"
	"time"

	"google.golang.org/protobuf/encoding/protowire"

	"example.com/keeper/internal/limits"
)

// The fields of the message Profile in pprof's profile.proto.
const (
	fieldSampleType, fieldSample, fieldLocation, fieldFunction, fieldString = 1, 2, 4, 5, 6
	fieldTimeNanos, fieldPeriodType, fieldPeriod                            = 9, 11, 12
)

// takeGoroutines profiles many goroutines without their labels. The runtime's pprof has a sample for each goroutine with a
// label of its own, which takes about as much memory as the goroutine.
func takeGoroutines(out io.Writer) error {
	count := runtime.NumGoroutine()
	if count <= limits.LabelledGoroutines {
		return pprof.Lookup("goroutine").WriteTo(out, 0)
	}
	var records []runtime.StackRecord
	for fits := false; !fits; {
		records = make([]runtime.StackRecord, count+count/20)
		count, fits = runtime.GoroutineProfile(records)
	}
	counts := map[runtime.StackRecord]int{}
	for _, record := range records[:count] {
		counts[record]++
	}
	zipped := gzip.NewWriter(out)
	_, err := zipped.Write(encodeGoroutines(counts))
	return errors.Join(err, zipped.Close())
}

func encodeGoroutines(counts map[runtime.StackRecord]int) []byte {
	file := message{}.bytes(fieldString, nil)
	texts, functions, locations := ids[string]{}, ids[string]{}, ids[[2]int]{}
	text := func(one string) int {
		return texts.of(one, func(int) { file = file.bytes(fieldString, []byte(one)) })
	}
	unit := numbers(text("goroutine"), text("count"))
	file = file.bytes(fieldSampleType, unit).bytes(fieldPeriodType, unit).number(fieldPeriod, 1)
	for record, count := range counts {
		var sample message
		for frames, more := runtime.CallersFrames(record.Stack()), true; more; {
			var frame runtime.Frame
			if frame, more = frames.Next(); frame.Function == "runtime.goexit" {
				break
			}
			name, path := text(frame.Function), text(frame.File)
			// A Function has an id, a name, a system name and a file. A Location has an id, and a Line as field 4.
			function := functions.of(frame.Function, func(id int) { file = file.bytes(fieldFunction, numbers(id, name, name, path)) })
			sample = sample.number(1, int64(locations.of([2]int{function, frame.Line}, func(id int) {
				file = file.bytes(fieldLocation, numbers(id).bytes(4, numbers(function, frame.Line)))
			})))
		}
		// A Sample has its locations, and then its value.
		file = file.bytes(fieldSample, sample.number(2, int64(count)))
	}
	return file.number(fieldTimeNanos, time.Now().UnixNano())
}

// ids numbers its keys from 1 on.
type ids[Key comparable] map[Key]int

func (all ids[Key]) of(key Key, add func(id int)) int {
	if all[key] == 0 {
		id := len(all) + 1
		all[key] = id
		add(id)
	}
	return all[key]
}

type message []byte

func (m message) number(field protowire.Number, value int64) message {
	return protowire.AppendVarint(protowire.AppendTag(m, field, protowire.VarintType), uint64(value))
}

func (m message) bytes(field protowire.Number, value []byte) message {
	return protowire.AppendBytes(protowire.AppendTag(m, field, protowire.BytesType), value)
}

// numbers returns a message that has the values in its fields from 1 on.
func numbers(values ...int) (m message) {
	for at, value := range values {
		m = m.number(protowire.Number(at+1), int64(value))
	}
	return m
}
