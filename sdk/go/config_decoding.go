package keeper

import (
	"errors"
	"log/slog"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"example.com/keeper/internal/decode"
	"example.com/keeper/internal/limits"
)

// decodeFunc decodes a value with its ConfigChange.units.
type decodeFunc func(data []byte, schemaUnits string) (any, error)

type decoding[T any] struct {
	own      *func([]byte) (*T, error) // set by WithDecoder, also to a nil function
	defaults func() *T
	units    decode.Units
}

func (h ConfigHandle[T]) options() decoding[T] {
	if h.decoding == nil {
		return decoding[T]{}
	}
	return *h.decoding
}

// WithDecoder returns a handle that decodes each value with the service's own function, in place of the built-in decoder.
// decoder gets the value as JSON, which is YAML too. Of a config with the format text it gets the text.
//
// The process rejects the value if decoder fails, panics, returns nil, or takes more than 10 s and 5 s for each MiB.
// decoder must return a new T each time and change nothing else, because the old value stays in use after a rejection.
// A call that has taken too long may run beside the next one.
//
//	room, err := keeper.Config[conf.Room]("push/room").WithDecoder(conf.Parse).Watch(ctx, k)
func (h ConfigHandle[T]) WithDecoder(decoder func(data []byte) (*T, error)) ConfigHandle[T] {
	how := h.options()
	how.own = &decoder
	return ConfigHandle[T]{h.name, &how}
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

// WithUnit returns a handle that reads a bare number in a time.Duration as a count of unit. A number whose schema
// has a unit needs none, and text such as "1m30s" has its own. The process rejects a number that has no unit, or two that differ.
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

// watcher returns a watcher that decodes in this way, or an error for options that do not fit T or each other.
func (how decoding[T]) watcher(name string, log *slog.Logger) (*watcher, error) {
	w := &watcher{name: name, ready: make(chan error, 1)}
	log = log.With("config", name)
	if how.own == nil {
		if err := decode.Check[T](how.units); err != nil {
			return nil, err
		}
		warnings := &warningLog{log: log, logged: map[decode.Warning]bool{}}
		w.keys, w.decode = decode.Describe[T](), how.builtIn(warnings)
		w.decodeWithin = func(int) time.Duration { return limits.Decoding }
		return w, nil
	}
	if *how.own == nil {
		return nil, errors.New("the function of WithDecoder is nil")
	}
	if how.defaults != nil || len(how.units) > 0 {
		return nil, errors.New("WithDefaults and WithUnit are for the built-in decoder: set defaults and units in the function of WithDecoder")
	}
	// Only the function knows which keys it reads, so the process counts as taking all.
	w.keys, w.decode = decode.Describe[any](), ownDecoder(*how.own, log)
	w.decodeWithin = func(size int) time.Duration { return limits.Validation + time.Duration(size>>20)*limits.DecodingPerMiB }
	return w, nil
}

func ownDecoder[T any](decoder func([]byte) (*T, error), log *slog.Logger) decodeFunc {
	var last atomic.Pointer[T]
	warnOfReuse := sync.OnceFunc(func() {
		log.Warn("the decoder has returned one pointer twice, so a rejected value would replace the old one: decode into a new struct each time")
	})
	return func(data []byte, _ string) (any, error) {
		value, err := decoder(decode.Unquoted(data))
		switch {
		case err != nil:
			return nil, err
		case value == nil:
			return nil, errors.New("the decoder returned neither a value nor an error")
		case last.Swap(value) == value && reflect.TypeFor[T]().Size() > 0:
			warnOfReuse()
		}
		return value, nil
	}
}

func (how decoding[T]) builtIn(log *warningLog) decodeFunc {
	return func(data []byte, schemaUnits string) (any, error) {
		var defaults *T
		if how.defaults != nil {
			defaults = how.defaults()
		}
		value, warnings, err := decode.Config(data, defaults, how.units, schemaUnits)
		log.note(warnings)
		return value, err
	}
}

// warningLog logs each warning of one watch once.
type warningLog struct {
	log    *slog.Logger
	mu     sync.Mutex // A decoding that has timed out may still run.
	logged map[decode.Warning]bool
}

func (l *warningLog) note(warnings []decode.Warning) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, warning := range warnings {
		if !l.logged[warning] && len(l.logged) < limits.WarningsLogged {
			l.logged[warning] = true
			l.log.Warn("a value may not be what its file means", "path", warning.Path, "problem", warning.Problem)
		}
	}
}
