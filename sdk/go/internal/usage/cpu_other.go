//go:build !unix

package usage

import "time"

func processCPU() time.Duration { return 0 }
