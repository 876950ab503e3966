package keeper

import (
	"cmp"
	"context"
	"iter"
	"sync"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
	"example.com/keeper/internal/work"
)

// Change is a put or a delete that a watch saw.
type Change struct {
	Deleted  bool
	Revision uint64
	// Entry has only the key after a delete.
	Entry Entry
	// Previous is the entry before the change, with [WithPrevious], if there was one.
	Previous *Entry
}

// Watch reads the keys with a prefix, and returns them with every later change, each once and in order.
// The watch is open when Watch returns, and goes on without a gap when a keeper dies.
//
// It ends with ctx, when the loop over the changes breaks, or with an error such as [ErrCompacted]. An error, also that of
// ctx, is the last item of the loop. A caller that never loops must cancel ctx.
func (kv KV) Watch(ctx context.Context, prefix string, options ...KVOption) (Range, iter.Seq2[Change, error], error) {
	// The watch opens before the read, so that it detects a restore from a snapshot between the two.
	w, err := kv.open(ctx, Prefix(prefix), 0, options)
	if err != nil {
		return Range{}, nil, err
	}
	snapshot, err := kv.Range(ctx, Prefix(prefix))
	if err != nil {
		w.close()
		return Range{}, nil, err
	}
	return snapshot, w.changes(snapshot.Revision), nil
}

// WatchFrom is [KV.Watch] without the read. It gives the changes from a revision on, or from now with a revision of 0.
func (kv KV) WatchFrom(ctx context.Context, keys Keys, revision uint64, options ...KVOption) (iter.Seq2[Change, error], error) {
	w, err := kv.open(ctx, keys, revision, options)
	if err != nil {
		return nil, err
	}
	return w.changes(0), nil
}

type watch struct {
	k        *Client
	keys     Keys
	previous bool
	ctx      context.Context
	close    context.CancelFunc

	mu         sync.Mutex
	changed    work.Signal
	next       uint64 // the first revision that is still wanted
	storeEpoch uint64
	isOpen     bool
	partial    []Change // the changes of a revision that is still incomplete
	unread     []Change
	bytes      int // the size of unread
	err        error
}

func (kv KV) open(ctx context.Context, keys Keys, revision uint64, options []KVOption) (*watch, error) {
	o := applied(kvOptions{}, options)
	if err := o.allow("a watch", kvOptions{previous: o.previous}); err != nil {
		return nil, err
	}
	w := &watch{k: kv.k, keys: keys, previous: o.previous, next: revision}
	w.ctx, w.close = context.WithCancel(ctx)
	kv.k.group.Go(w.follow)

	defer kv.k.session.Waiting()()
	opening, cancel := session.Bounded(ctx, limits.Timeout)
	defer cancel()
	w.mu.Lock()
	defer w.mu.Unlock()
	w.changed.Await(opening, &w.mu, func() bool { return w.isOpen || w.err != nil })
	if !w.isOpen {
		w.close()
		if w.err != nil {
			return nil, w.err
		}
		return nil, fault.Ended(opening, "no keeper opened the watch in time")
	}
	return w, nil
}

// follow keeps the watch's call open. If too many changes are unread, it cancels the call, and sends a new one when the
// reader has caught up.
func (w *watch) follow() {
	ctx, cancel := context.WithCancel(w.ctx)
	defer cancel()
	defer context.AfterFunc(w.k.ctx, cancel)()
	for {
		call, pause := context.WithCancel(ctx)
		_, err := w.k.session.Call(call, session.Call{LongLived: true, Request: w.request, Part: func(result *pb.Result) {
			if call.Err() == nil && w.take(result.GetKvWatch()) {
				pause()
			}
		}})
		isPaused := call.Err() != nil
		pause()
		w.mu.Lock()
		if isPaused {
			w.changed.Await(ctx, &w.mu, func() bool { return len(w.unread) == 0 })
		}
		if !isPaused || ctx.Err() != nil {
			if w.ctx.Err() != nil {
				err = fault.Ended(w.ctx, "the deadline of the watch has passed")
			}
			w.err = cmp.Or(context.Cause(w.k.ctx), err, fault.New(fault.Internal, "the keeper ended the watch"))
			w.changed.Fire()
			w.mu.Unlock()
			return
		}
		w.mu.Unlock()
	}
}

func (w *watch) request() *pb.Call {
	w.mu.Lock()
	defer w.mu.Unlock()
	return &pb.Call{Request: &pb.Call_KvWatch{KvWatch: &pb.KvWatchRequest{
		Key: []byte(w.keys.from), RangeEnd: []byte(w.keys.to), StartRevision: w.next, PrevKv: w.previous, StoreEpoch: w.storeEpoch,
	}}}
}

// take queues the changes of whole revisions, and reports whether the reader is too far behind.
func (w *watch) take(response *pb.KvWatchResponse) (isFull bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	defer w.changed.Fire()
	if response.GetCreated() {
		w.isOpen, w.storeEpoch, w.partial = true, response.StoreEpoch, nil
		w.next = cmp.Or(w.next, response.Revision+1)
		return false
	}
	for _, event := range response.GetEvents() {
		change := Change{Deleted: event.Deleted, Revision: event.Kv.GetModRevision(), Entry: entryOf(event.Kv)}
		if event.PrevKv != nil {
			change.Previous = new(entryOf(event.PrevKv))
		}
		w.partial = append(w.partial, change)
	}
	// The response's revision is the newest complete one. Changes of a later revision stay in partial.
	w.next = max(w.next, response.GetRevision()+1)
	for len(w.partial) > 0 && w.partial[0].Revision < w.next {
		w.unread, w.bytes = append(w.unread, w.partial[0]), w.bytes+w.partial[0].size()
		w.partial[0], w.partial = Change{}, w.partial[1:]
	}
	return len(w.unread) >= limits.WatchChanges || w.bytes >= limits.WatchBytes
}

func (c Change) size() int {
	size := len(c.Entry.Key) + len(c.Entry.Value)
	if c.Previous != nil {
		size += len(c.Previous.Value)
	}
	return size
}

func (w *watch) read() (Change, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.changed.Await(w.ctx, &w.mu, func() bool { return len(w.unread) > 0 || w.err != nil })
	if w.ctx.Err() != nil {
		return Change{}, fault.Ended(w.ctx, "the deadline of the watch has passed")
	} else if len(w.unread) == 0 {
		return Change{}, w.err
	}
	change := w.unread[0]
	w.unread[0], w.unread, w.bytes = Change{}, w.unread[1:], w.bytes-change.size()
	if len(w.unread) == 0 {
		w.changed.Fire()
	}
	return change, nil
}

// changes iterates over the changes after a revision.
func (w *watch) changes(after uint64) iter.Seq2[Change, error] {
	return func(yield func(Change, error) bool) {
		defer w.close()
		for {
			change, err := w.read()
			if err == nil && change.Revision <= after {
				continue
			}
			if !yield(change, err) || err != nil {
				return
			}
		}
	}
}
