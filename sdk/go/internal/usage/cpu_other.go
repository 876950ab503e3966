//go:build !unix

package usage

import "time"

// processCPU returns 0 for "unknown". Sample then uses the runtime's estimate.
func processCPU() time.Duration { return 0 }
