package profile

import (
	"bytes"
	"crypto/rand"
	"testing"
	"time"

	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
)

func TestPartsGrowOnlyOnAFastLink(t *testing.T) {
	data := make([]byte, limits.ProfileBytes)
	_, _ = rand.Read(data)
	for name, link := range map[string]struct {
		perByte time.Duration
		parts   int
	}{
		"far":  {0, 5},
		"slow": {10 * time.Microsecond, limits.ProfileBytes/limits.ProfilePartMin + 1},
	} {
		var now time.Time
		var joined []byte
		parts := 0
		sendParts(data, func(part *pb.ProfilePart) bool {
			parts++
			joined = append(joined, part.Data...)
			now = now.Add(100*time.Millisecond + time.Duration(len(part.Data))*link.perByte)
			if part.Last != (len(joined) == len(data)) {
				t.Errorf("%s: part %d has last = %v", name, parts, part.Last)
			}
			return true
		}, func() time.Time { return now })
		if parts != link.parts || !bytes.Equal(joined, data) {
			t.Errorf("%s: %d parts with %d bytes", name, parts, len(joined))
		}
	}
}
