package keeper

import (
	"context"
	"maps"
	"strings"
	"time"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/settings"
)

// DefaultWeight is the weight of a process that has set none.
const DefaultWeight = 100

// SetMetadata replaces what callers see in [Instance.Metadata]. It does not block, and lasts across connections and
// sessions. Changes within a second merge. Metadata has up to 32 keys and 4 KiB, and a key or a value up to 256 bytes.
//
// After an error nothing has changed.
func (k *Client) SetMetadata(metadata map[string]string) error {
	if err := checkMetadata(metadata); err != nil {
		return err
	}
	return k.life.advertise(func(a *advert) (changed bool) {
		changed, a.metadata = !maps.Equal(a.metadata, metadata), maps.Clone(metadata)
		return changed
	})
}

// SetWeight sets this process's share of the picks, from 0 to 10,000. The default is [DefaultWeight]. With 0 it is not
// picked, unless it holds a slot or all others have 0 too. The rules of [Client.SetMetadata] apply.
func (k *Client) SetWeight(weight int) error {
	if weight < 0 || weight > limits.Weight {
		return fault.Invalid("weight: expected a number from 0 to %d, got %d", limits.Weight, weight)
	}
	wire := uint32(weight)
	return k.life.advertise(func(a *advert) (changed bool) {
		changed, a.weight = a.weight == nil || *a.weight != wire, &wire
		return changed
	})
}

func checkMetadata(metadata map[string]string) error {
	if len(metadata) > limits.MetadataKeys {
		return fault.New(fault.TooMany, "metadata has %d keys; the limit is %d", len(metadata), limits.MetadataKeys)
	}
	isText := func(text string) bool {
		return settings.IsText(text, limits.MetadataTextBytes) && !strings.ContainsAny(text, "\u2028\u2029")
	}
	bytes := 0
	for key, value := range metadata {
		if !isText(key) || value != "" && !isText(value) {
			return fault.Invalid("metadata %.64q: expected a key and a value of up to %d bytes of UTF-8, without control characters",
				key, limits.MetadataTextBytes)
		}
		bytes += len(key) + len(value)
	}
	if bytes > limits.MetadataBytes {
		return fault.New(fault.TooLarge, "metadata has %d bytes; the limit is %d", bytes, limits.MetadataBytes)
	}
	return nil
}

func weightOf(wire *uint32) int {
	if wire == nil {
		return DefaultWeight
	}
	return int(*wire)
}

// advert is what the process publishes to its callers. life.mu guards it. Its map and its weight are replaced, never
// modified.
type advert struct {
	metadata map[string]string
	weight   *uint32

	pause        *time.Timer // set while further reports must wait
	isUnreported bool
}

// advertise edits the advert, and reports it if edit has changed it.
func (l *life) advertise(edit func(*advert) (changed bool)) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case l.k.ctx.Err() != nil:
		return context.Cause(l.k.ctx)
	case edit(&l.advert):
		l.advert.isUnreported = true
		if l.advert.pause == nil {
			l.reportAdvert()
		}
	}
	return nil
}

func (l *life) reportAdvert() {
	l.advert.pause = nil
	if !l.advert.isUnreported {
		return
	}
	l.report()
	l.advert.pause = time.AfterFunc(limits.AdvertEvery, func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.reportAdvert()
	})
}
