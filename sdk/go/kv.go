package keeper

import (
	"cmp"
	"context"
	"math"
	"time"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
)

// KV stores the program's own keys, with etcd's model: revisions, leases, transactions and watches.
//
// Each write is executed once, also when its keeper dies. A call without a deadline in its context has 10 s.
// A key is any bytes. A value has at most 1.5 MB, and a transaction 4 MB.
type KV struct{ k *Client }

// KV returns the key/value store.
func (k *Client) KV() KV { return KV{k} }

// Keys selects one key or a range of keys.
type Keys struct{ from, to string }

// noEnd is the range end that selects all later keys.
const noEnd = "\x00"

// Key selects one key.
func Key(key string) Keys { return Keys{from: key} }

// Prefix selects the keys that begin with prefix. The empty prefix selects all.
func Prefix(prefix string) Keys {
	// The range ends at the prefix with its last byte incremented. A byte that overflows is dropped.
	for end := []byte(prefix); len(end) > 0; end = end[:len(end)-1] {
		if end[len(end)-1]++; end[len(end)-1] != 0 {
			return Keys{prefix, string(end)}
		}
	}
	return Between(prefix, "")
}

// Between selects the keys in the range [from, to). If to is empty, the range has no upper bound.
func Between(from, to string) Keys { return Keys{cmp.Or(from, "\x00"), cmp.Or(to, noEnd)} }

// LeaseID names a lease. 0 is none.
type LeaseID int64

// Entry is a key with its value.
type Entry struct {
	Key   string
	Value []byte
	// CreateRevision and ModRevision are the revisions of its first and its last put. Version counts its puts.
	CreateRevision, ModRevision, Version uint64
	Lease                                LeaseID
}

func entryOf(kv *pb.KeyValue) Entry {
	return Entry{string(kv.GetKey()), kv.GetValue(), kv.GetCreateRevision(), kv.GetModRevision(), kv.GetVersion(), LeaseID(kv.GetLease())}
}

func appendEntries(entries []Entry, kvs ...*pb.KeyValue) []Entry {
	for _, kv := range kvs {
		if kv != nil {
			entries = append(entries, entryOf(kv))
		}
	}
	return entries
}

// KVOption configures a read, a write or a watch. An option that does not apply to a call is [ErrInvalidArgument].
type KVOption func(*kvOptions)

type kvOptions struct {
	read     readOptions
	lease    LeaseID
	previous bool
}

type readOptions struct {
	limit                      uint32
	revision                   uint64
	keysOnly, countOnly, stale bool
}

// Limit reads at most n entries. An n below 1 is no limit.
func Limit(n int) KVOption {
	return func(o *kvOptions) { o.read.limit = uint32(min(max(n, 0), math.MaxInt32)) }
}

// AtRevision reads the keys as they were at a revision.
func AtRevision(revision uint64) KVOption { return func(o *kvOptions) { o.read.revision = revision } }

// KeysOnly reads entries without their values.
func KeysOnly() KVOption { return func(o *kvOptions) { o.read.keysOnly = true } }

// CountOnly reads only the number of keys.
func CountOnly() KVOption { return func(o *kvOptions) { o.read.countOnly = true } }

// Stale lets a keeper answer a read without asking a quorum, so the answer may be old.
func Stale() KVOption { return func(o *kvOptions) { o.read.stale = true } }

// WithLease makes a put's key end with a lease.
func WithLease(lease LeaseID) KVOption { return func(o *kvOptions) { o.lease = lease } }

// WithPrevious makes a put, a delete or a watch give the entries as they were before.
func WithPrevious() KVOption { return func(o *kvOptions) { o.previous = true } }

// allow returns an error unless o equals taken, which is a copy of o with only the options that the call supports.
func (o kvOptions) allow(call string, taken kvOptions) error {
	if o != taken {
		return fault.Invalid("an option does not apply to %s", call)
	}
	return nil
}

// Range is the result of a read.
type Range struct {
	// Entries are in the order of their keys' bytes.
	Entries []Entry
	// Count counts all keys of the range, whatever the limit.
	Count int
	// More says that the limit left entries out.
	More bool
	// Revision is that of the store at which the entries were read.
	Revision uint64
}

// Get reads one key, and reports whether it exists.
func (kv KV) Get(ctx context.Context, key string, options ...KVOption) (Entry, bool, error) {
	read, err := kv.Range(ctx, Key(key), options...)
	if len(read.Entries) == 0 {
		return Entry{}, false, err
	}
	return read.Entries[0], true, nil
}

// Range reads keys. It reads a large range in pages, all at one revision.
func (kv KV) Range(ctx context.Context, keys Keys, options ...KVOption) (Range, error) {
	op := OpRange(keys, options...)
	if op.err != nil {
		return Range{}, op.err
	}
	ctx, cancel := session.Bounded(ctx, limits.Timeout)
	defer cancel()
	var read Range
	for request := op.operation.GetRange(); ; {
		reply, err := kv.k.session.Request(ctx, &pb.Request{Body: &pb.Request_Range{Range: request}})
		if err != nil {
			return Range{}, err
		}
		page := reply.GetRange()
		// Only the first page has the count. It also fixes the revision of the later pages.
		if !request.WithoutCount {
			read.Count, read.Revision = int(page.GetCount()), cmp.Or(request.Revision, page.GetRevision(), reply.Revision)
		}
		read.Entries, read.More = appendEntries(read.Entries, page.GetKvs()...), page.GetMore()
		got := uint32(len(page.GetKvs()))
		if !read.More || got == 0 || request.Limit != 0 && got >= request.Limit {
			return read, nil
		}
		// The next page begins after the last key. A limit of 0 (none) stays 0.
		request = &pb.RangeRequest{
			Key: []byte(read.Entries[len(read.Entries)-1].Key + "\x00"), RangeEnd: request.RangeEnd, Limit: max(request.Limit, got) - got,
			Revision: read.Revision, KeysOnly: request.KeysOnly, Serializable: request.Serializable, WithoutCount: true,
		}
	}
}

// Result is the result of a put, a delete, or one operation of a transaction.
type Result struct {
	// Revision is that of the store after the write.
	Revision uint64
	// Deleted counts the keys that a delete removed.
	Deleted int
	// Entries are those that a range read, or those before a write with [WithPrevious].
	Entries []Entry
	// Count and More are as in [Range], for a range in a transaction.
	Count int
	More  bool
}

// Put writes a key.
func (kv KV) Put(ctx context.Context, key string, value []byte, options ...KVOption) (Result, error) {
	return kv.one(ctx, OpPut(key, value, options...))
}

// Delete removes keys, all in one revision.
func (kv KV) Delete(ctx context.Context, keys Keys, options ...KVOption) (Result, error) {
	return kv.one(ctx, OpDelete(keys, options...))
}

func (kv KV) one(ctx context.Context, op Op) (Result, error) {
	done, err := kv.Txn(ctx, Txn{Then: []Op{op}})
	if len(done.Results) == 0 {
		return Result{Revision: done.Revision}, err
	}
	return done.Results[0], nil
}

// Op is an operation of a transaction.
type Op struct {
	operation *pb.Operation
	err       error
}

// OpPut is [KV.Put] in a transaction.
func OpPut(key string, value []byte, options ...KVOption) Op {
	o := applied(kvOptions{}, options)
	// The value is copied, because a frame may still be queued when its call has timed out.
	put := &pb.PutRequest{Key: []byte(key), Value: append([]byte(nil), value...), Lease: int64(o.lease), PrevKv: o.previous}
	return Op{&pb.Operation{Body: &pb.Operation_Put{Put: put}}, o.allow("a put", kvOptions{lease: o.lease, previous: o.previous})}
}

// OpDelete is [KV.Delete] in a transaction.
func OpDelete(keys Keys, options ...KVOption) Op {
	o := applied(kvOptions{}, options)
	remove := &pb.DeleteRequest{Key: []byte(keys.from), RangeEnd: []byte(keys.to), PrevKv: o.previous}
	return Op{&pb.Operation{Body: &pb.Operation_Delete{Delete: remove}}, o.allow("a delete", kvOptions{previous: o.previous})}
}

// OpRange is [KV.Range] in a transaction. It reads one page.
func OpRange(keys Keys, options ...KVOption) Op {
	o := applied(kvOptions{}, options)
	read := &pb.RangeRequest{
		Key: []byte(keys.from), RangeEnd: []byte(keys.to), Limit: o.read.limit, Revision: o.read.revision,
		KeysOnly: o.read.keysOnly, CountOnly: o.read.countOnly, Serializable: o.read.stale,
	}
	return Op{&pb.Operation{Body: &pb.Operation_Range{Range: read}}, o.allow("a read", kvOptions{read: o.read})}
}

// Comparison relates what a key has to a given value.
type Comparison int

// The comparisons. The key's property is the left operand.
const (
	Equal    = Comparison(pb.Compare_EQUAL)
	Greater  = Comparison(pb.Compare_GREATER)
	Less     = Comparison(pb.Compare_LESS)
	NotEqual = Comparison(pb.Compare_NOT_EQUAL)
)

// Compare is a condition of a transaction. A missing key has the version and the revisions 0.
type Compare struct{ compare *pb.Compare }

func compareOf(key string, target pb.Compare_Target, is Comparison, with *pb.Compare) Compare {
	with.Key, with.Target, with.Comparison = []byte(key), target, pb.Compare_Comparison(is)
	return Compare{with}
}

// CompareValue compares the value of a key.
func CompareValue(key string, is Comparison, value []byte) Compare {
	return compareOf(key, pb.Compare_VALUE, is, &pb.Compare{Value: append([]byte(nil), value...)})
}

// CompareVersion compares the number of puts of a key.
func CompareVersion(key string, is Comparison, version uint64) Compare {
	return compareOf(key, pb.Compare_VERSION, is, &pb.Compare{Number: version})
}

// CompareCreated compares the revision at which a key was created.
func CompareCreated(key string, is Comparison, revision uint64) Compare {
	return compareOf(key, pb.Compare_CREATE, is, &pb.Compare{Number: revision})
}

// CompareModified compares the revision of the last put of a key.
func CompareModified(key string, is Comparison, revision uint64) Compare {
	return compareOf(key, pb.Compare_MOD, is, &pb.Compare{Number: revision})
}

// CompareLease compares the lease of a key.
func CompareLease(key string, is Comparison, lease LeaseID) Compare {
	return compareOf(key, pb.Compare_LEASE, is, &pb.Compare{Lease: int64(lease)})
}

// Txn runs Then if all of If hold, and otherwise Else. It may write each key once.
type Txn struct {
	If         []Compare
	Then, Else []Op
}

// TxnResult is the result of a transaction.
type TxnResult struct {
	// Succeeded says that Then ran.
	Succeeded bool
	Revision  uint64
	// Results has one entry for each operation that ran.
	Results []Result
}

// Txn runs a transaction, all in one revision.
func (kv KV) Txn(ctx context.Context, txn Txn) (TxnResult, error) {
	request := new(pb.TxnRequest)
	var err error
	for _, condition := range txn.If {
		request.Compares = append(request.Compares, condition.compare)
		if condition.compare == nil {
			err = fault.Invalid("a transaction has a zero Compare")
		}
	}
	operations := func(ops []Op) (all []*pb.Operation) {
		for _, op := range ops {
			all, err = append(all, op.operation), cmp.Or(err, op.err)
			if op.operation == nil {
				err = fault.Invalid("a transaction has a zero Op")
			}
		}
		return all
	}
	request.Success, request.Failure = operations(txn.Then), operations(txn.Else)
	if err != nil {
		return TxnResult{}, err
	}
	reply, err := kv.k.session.Request(ctx, &pb.Request{Body: &pb.Request_Txn{Txn: request}})
	done := TxnResult{Succeeded: reply.GetTxn().GetSucceeded(), Revision: reply.GetRevision()}
	for _, one := range reply.GetTxn().GetResults() {
		entries := appendEntries(appendEntries(nil, one.GetPut().GetPrevKv()), one.GetDelete().GetPrevKvs()...)
		done.Results = append(done.Results, Result{
			Revision: done.Revision, Deleted: int(one.GetDelete().GetDeleted()), Entries: appendEntries(entries, one.GetRange().GetKvs()...),
			Count: int(one.GetRange().GetCount()), More: one.GetRange().GetMore(),
		})
	}
	return done, err
}

// Lease expires when it is not renewed within its TTL. Its keys are then deleted.
type Lease struct {
	ID  LeaseID
	TTL time.Duration
}

// Grant makes a lease. Its TTL is rounded up to whole seconds. The program must renew it.
func (kv KV) Grant(ctx context.Context, ttl time.Duration) (Lease, error) {
	if ttl <= 0 {
		return Lease{}, fault.Invalid("the TTL of a lease is %v: expected more than 0", ttl)
	}
	grant := &pb.LeaseGrantRequest{TtlSeconds: uint32(min(math.Ceil(ttl.Seconds()), math.MaxUint32))}
	reply, err := kv.k.session.Request(ctx, &pb.Request{Body: &pb.Request_LeaseGrant{LeaseGrant: grant}})
	granted := reply.GetLeaseGrant()
	return Lease{LeaseID(granted.GetId()), time.Duration(granted.GetTtlSeconds()) * time.Second}, err
}

// Renew restarts the TTL of a lease. It returns [ErrLeaseNotFound] if the lease has ended.
func (kv KV) Renew(ctx context.Context, lease LeaseID) (Lease, error) {
	renew := &pb.LeaseKeepAliveRequest{Id: int64(lease)}
	reply, err := kv.k.session.Request(ctx, &pb.Request{Body: &pb.Request_LeaseKeepAlive{LeaseKeepAlive: renew}})
	seconds := reply.GetLeaseKeepAlive().GetTtlSeconds()
	// A TTL of 0 means that the request failed, or that the lease has ended.
	if seconds == 0 {
		return Lease{}, cmp.Or(err, ErrLeaseNotFound)
	}
	return Lease{lease, time.Duration(seconds) * time.Second}, nil
}

// Revoke ends a lease, and deletes its keys.
func (kv KV) Revoke(ctx context.Context, lease LeaseID) error {
	_, err := kv.k.session.Request(ctx, &pb.Request{Body: &pb.Request_LeaseRevoke{LeaseRevoke: &pb.LeaseRevokeRequest{Id: int64(lease)}}})
	return err
}
