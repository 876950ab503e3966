package profile

import (
	"bytes"
	"context"
	"errors"
	"runtime/pprof"
	"sync"
	"time"
)

var errCPUShared = errors.New("the program is taking a CPU profile of its own: try again when that has ended")

// takeCPU takes a CPU profile. It returns errCPUShared if the program has the profiler, or stops it meanwhile.
func takeCPU(ctx context.Context, length time.Duration, out *bytes.Buffer) error {
	profile := &cpuProfile{stopped: make(chan struct{})}
	if pprof.StartCPUProfile(profile) != nil {
		return errCPUShared
	}
	ctx, cancel := context.WithTimeout(ctx, length)
	defer cancel()
	select {
	case <-profile.stopped:
		// A further stop would end the profile that the program may have started since.
		return errCPUShared
	case <-ctx.Done():
	}
	pprof.StopCPUProfile()
	_, err := profile.data.WriteTo(out)
	return err
}

// cpuProfile receives a CPU profile. The runtime writes only after the profiler has stopped, so the first write signals
// the stop.
type cpuProfile struct {
	data    bytes.Buffer
	stopped chan struct{}
	once    sync.Once
}

func (p *cpuProfile) Write(data []byte) (int, error) {
	p.once.Do(func() { close(p.stopped) })
	return p.data.Write(data)
}
