package keeper

import (
	"log/slog"
	"slices"
	"sync"
	"time"

	"example.com/keeper/internal/decode"
	"example.com/keeper/internal/limits"
)

// decoding holds the options of a handle.
type decoding[T any] struct {
	defaults func() *T
	units    decode.Units
}

func (h ConfigHandle[T]) options() decoding[T] {
	if h.decoding == nil {
		return decoding[T]{}
	}
	return *h.decoding
}

// WithDefaults returns a handle that decodes each value over a new result of defaults. A key that the config lacks, or
// loses, has its default. A map keeps the default's entries beside the config's, and a list replaces the default's.
// Below toml tags, the items of a list that is no longer than the default's are decoded over those, as BurntSushi/toml does.
//
//	room, err := keeper.Config[conf.Room]("push/room").WithDefaults(conf.Default).Watch(ctx, k)
func (h ConfigHandle[T]) WithDefaults(defaults func() *T) ConfigHandle[T] {
	how := h.options()
	how.defaults = defaults
	return ConfigHandle[T]{h.name, &how}
}

// WithUnit returns a handle that reads a bare number in a time.Duration as a count of unit. Without it, such a number
// counts as nanoseconds and gets a warning. Text such as "1m30s" has its own unit.
//
// Without paths it applies to the whole config. A path such as /routes/*/timeout limits it to what is at or below that key,
// where * stands for the items of a list or the keys of a map. The longest path wins. Watch fails for a path that leads to
// no duration.
//
//	keeper.Config[Room]("push/room").WithUnit(time.Second).WithUnit(time.Millisecond, "/redis/timeout")
func (h ConfigHandle[T]) WithUnit(unit time.Duration, paths ...string) ConfigHandle[T] {
	how := h.options()
	if len(paths) == 0 {
		paths = []string{"/"}
	}
	for _, path := range paths {
		how.units = append(slices.Clip(how.units), decode.Unit{Path: path, Unit: unit})
	}
	return ConfigHandle[T]{h.name, &how}
}

// decoder returns the decoding function of one watch. It logs each warning once.
func (how decoding[T]) decoder(name string, log *slog.Logger) func([]byte) (any, error) {
	var mu sync.Mutex // A call that has timed out may still run.
	logged := map[decode.Warning]bool{}
	return func(data []byte) (any, error) {
		var defaults *T
		if how.defaults != nil {
			defaults = how.defaults()
		}
		value, warnings, err := decode.Config(data, defaults, how.units)
		mu.Lock()
		defer mu.Unlock()
		for _, warning := range warnings {
			if !logged[warning] && len(logged) < limits.WarningsLogged {
				logged[warning] = true
				log.Warn("a value may not be what its file means", "config", name, "path", warning.Path, "problem", warning.Problem)
			}
		}
		return value, err
	}
}
