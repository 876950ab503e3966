package keeper

import (
	"context"
	"sync/atomic"
	"time"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
	"example.com/keeper/internal/settings"
)

// ConfigHandle ties the name of a config to its type. `keeper types --lang go --sdk` writes one for each config.
type ConfigHandle[T any] struct {
	name     string
	decoding *decoding[T] // a pointer, so that handles stay comparable
}

// Config returns the handle of a config that decodes into T. A service that has a config library adds
// [ConfigHandle.WithDecoder]. Otherwise fields take their keys from json, toml, yaml and mapstructure tags, and a
// time.Duration reads "1m30s". docs/reference/go-structs.md has the rules.
func Config[T any](name string) ConfigHandle[T] { return ConfigHandle[T]{name: name} }

// Name returns the config's name.
func (h ConfigHandle[T]) Name() string { return h.name }

// Watch follows the config, and returns when it has a value. That is the last good value if no keeper answers,
// or if the live value is rejected. ctx bounds only this wait; without a deadline it lasts 10 s.
//
// Each new value is decoded and passed to the validators. If one of them fails, panics or takes more than 10 s, the process
// rejects the whole change set and keeps its old values, until the set passes at a later attempt.
// A value that does not fit T is rejected with its path.
// Keys that T has no field for are ignored, and `keeper ledger` lists them.
//
// The error is [ErrNotFound] for a config that does not exist, and [ErrRejected] if no value passes.
func (h ConfigHandle[T]) Watch(ctx context.Context, k *Client, validators ...func(*T) error) (*Value[T], error) {
	if !settings.IsText(h.name, limits.ConfigNameBytes) {
		return nil, fault.New(fault.BadName, "config %q: expected a name such as push/room", h.name)
	}
	w, err := h.options().watcher(h.name, k.log)
	if err != nil {
		return nil, fault.Invalid("config %s: %v", h.name, err)
	}
	if len(validators) > 0 {
		w.validate = func(value any) error {
			for _, validate := range validators {
				if validate == nil {
					continue
				}
				if err := validate(value.(*T)); err != nil {
					return err
				}
			}
			return nil
		}
	}
	bounded := k.session.BoundedOutsideQueue
	if k.store.Found {
		bounded = session.Bounded // Time in a keeper's queue counts too: a last good value is better than a longer wait.
	}
	ctx, cancel := bounded(ctx, limits.Timeout)
	defer cancel()
	if err := k.configs.watch(ctx, w); err != nil {
		return nil, err
	}
	return &Value[T]{&k.configs, w}, nil
}

// Value is a watched config.
type Value[T any] struct {
	configs *configs
	watcher *watcher
}

// Load returns the current value with one atomic read. It neither locks nor allocates. Treat the result as read-only.
func (v *Value[T]) Load() *T { return v.In(v.configs.snapshot()) }

// In returns the value in a snapshot. If the snapshot is older than the watch, it returns the current value.
func (v *Value[T]) In(snapshot Snapshot) *T { return snapshot.of(v.watcher).value.(*T) }

// ConfigStatus says where a value came from.
type ConfigStatus struct {
	Revision uint64
	// LastGood says that the value came from the disk, and that no keeper has confirmed it.
	LastGood bool
	// Removed says that the config no longer exists. The last value stays.
	Removed bool
	// Secret says that the value holds secrets. Write it to no log, and to no file that others can read.
	Secret bool
}

// Status describes the current value.
func (v *Value[T]) Status() ConfigStatus { return v.configs.snapshot().of(v.watcher).status }

// OnUpdate calls fn after each change, when all values of the change set are swapped. If fn fails, the process reports
// the set as failed, and the new values stay.
//
// previous is the last value whose call returned nil.
// fn never runs concurrently. Changes that arrive meanwhile cancel its context, and merge into one further call.
func (v *Value[T]) OnUpdate(fn func(ctx context.Context, next, previous *T) error) (remove func()) {
	return v.listen(fn, false)
}

// OnValue is [Value.OnUpdate] with a first call for the current value, in which previous is nil.
// If that call fails, it is repeated after 1 s, 2 s, up to 30 s. [Client.Settled] waits for a call, but not for the next one.
func (v *Value[T]) OnValue(fn func(ctx context.Context, next, previous *T) error) (remove func()) {
	return v.listen(fn, true)
}

func (v *Value[T]) listen(fn func(ctx context.Context, next, previous *T) error, initial bool) func() {
	return v.configs.listen([]*watcher{v.watcher}, initial, func(ctx context.Context, next, previous Snapshot, _ []string) error {
		// previous is empty in the first call of OnValue.
		if previous.values == nil {
			return fn(ctx, v.In(next), nil)
		}
		return fn(ctx, v.In(next), v.In(previous))
	})
}

// Close ends the watch. The last value stays readable.
func (v *Value[T]) Close() { v.configs.unwatch(v.watcher) }

func (v *Value[T]) watched() *watcher { return v.watcher }

// Watched is a *[Value] of any type.
type Watched interface{ watched() *watcher }

// Snapshot holds the values of all watched configs at one moment. It never has a part of a change set without the rest.
type Snapshot struct{ values map[*watcher]*loaded }

func (s Snapshot) of(w *watcher) *loaded {
	if found := s.values[w]; found != nil {
		return found
	}
	return w.last.Load()
}

// Snapshot returns the current values, to be read with [Value.In].
func (k *Client) Snapshot() Snapshot { return k.configs.snapshot() }

// OnChange calls fn once for each change set that changes any of the configs. changed has their names.
// The rules of [Value.OnUpdate] apply.
func (k *Client) OnChange(fn func(ctx context.Context, values Snapshot, changed []string) error, configs ...Watched) (remove func()) {
	return k.configs.listen(mapped(configs, Watched.watched), false, func(ctx context.Context, next, _ Snapshot, changed []string) error {
		return fn(ctx, next, changed)
	})
}

// Settled waits until no change set is being validated and no callback of a config is running.
func (k *Client) Settled(ctx context.Context) error {
	if !k.configs.busy.Wait(ctx) {
		return fault.Ended(ctx, "a validator or a callback of a config is still running")
	}
	return nil
}

// watcher is one call of Watch.
type watcher struct {
	name string
	keys *pb.ConfigType // the keys that its type takes
	// decode runs user code: the service's decoder, or the defaults and the unmarshal methods of the type.
	decode       decodeFunc
	decodeWithin func(size int) time.Duration
	validate     func(any) error // runs the validators on a decoded value; nil if there are none
	ready        chan error
	last         atomic.Pointer[loaded] // the newest value, for snapshots that lack this watcher

	// Under configs.mu:
	decoded any // from entry.held, or from entry.stored while the config has no current value
	closed  bool
}

type loaded struct {
	value   any
	version int // grows each time that the config's content changes
	status  ConfigStatus
}
