package keeper

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/lastgood"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
	"example.com/keeper/internal/settings"
)

// DiscoverOption configures [Client.Discover].
type DiscoverOption func(*Peers)

// WithoutLoad turns off updates of load, for a list that only picks by key. [Instance.Load] is then stale.
func WithoutLoad() DiscoverOption { return func(p *Peers) { p.withLoad = false } }

// Discover follows the instances of a role, given as cluster/role. It returns when it has their list.
// ctx bounds only that wait; without a deadline it lasts 10 s.
//
// If no keeper answers, the list is that of an earlier run, or empty. It is updated once a keeper answers.
func (k *Client) Discover(ctx context.Context, role string, options ...DiscoverOption) (*Peers, error) {
	if err := checkRole(role); err != nil {
		return nil, err
	}
	p := &Peers{discovery: &k.discovery, withLoad: true}
	for _, option := range options {
		option(p)
	}
	if err := k.discovery.follow(role, p); err != nil {
		return nil, err
	}
	ctx, cancel := session.Bounded(ctx, limits.Timeout)
	defer cancel()
	defer k.session.Waiting()()
	select {
	case <-p.role.known:
		return p, nil
	case <-k.ctx.Done():
		p.Close()
		return nil, context.Cause(k.ctx)
	case <-ctx.Done():
		p.Close()
		return nil, fault.Ended(ctx, "the instances of %s did not arrive in time", role)
	}
}

func checkRole(role string) error {
	if cluster, name, _ := strings.Cut(role, "/"); !settings.IsName(cluster) || !settings.IsName(name) {
		return fault.New(fault.BadName, "role %.300q: expected cluster/role, such as push/room", role)
	}
	return nil
}

// Peers is the live list of a role. Its methods read an immutable snapshot without a lock.
// The first call after a change makes that snapshot.
// The list stays as it is while the keepers are unreachable.
//
// Only active instances are picked. Disconnected ones ([Instance.Away]) are skipped, unless more than half of the
// active instances are disconnected. The list then also keeps those whose sessions have expired ([Instance.Unknown]).
// Picks follow [Instance.Weight].
type Peers struct {
	discovery *discovery
	role      *followed
	withLoad  bool
	closed    sync.Once
}

func (p *Peers) view() *view { return p.role.shown.Load().view() }

func found(instance *Instance) (Instance, error) {
	if instance == nil {
		return Instance{}, ErrNoInstance
	}
	return *instance, nil
}

// Pick returns the instance of a key, or [ErrNoInstance]. The same key gives the same instance in every SDK.
// In a role with slots that is the holder of the key's slot. Pick does not allocate while the list is unchanged.
func (p *Peers) Pick(key string) (Instance, error) { return found(p.view().pick(key)) }

// PickAny returns the less loaded of two random instances, or [ErrNoInstance].
func (p *Peers) PickAny() (Instance, error) { return found(p.view().pickAny()) }

// PickN returns up to n instances, spread over zones, hosts and ports. Without a key it prefers the less loaded.
// With a key in a role with slots, it begins with the holder of the key's slot.
func (p *Peers) PickN(n int, options ...PickOption) []Instance {
	return p.view().pickMany(applied(Question{Count: n}, options))
}

// Slots returns how many slots the role has, or 0.
func (p *Peers) Slots() int { return p.view().slots }

// SlotOf returns the slot of a key, held or not. It returns false in a role without slots.
func (p *Peers) SlotOf(key string) (slot int, ok bool) {
	slots := p.Slots()
	return SlotOf(key, slots), slots > 0
}

// Holder returns the active holder of a slot.
func (p *Peers) Holder(slot int) (Instance, bool) {
	holder, err := found(p.view().holders[slot])
	return holder, err == nil
}

// All returns the instances in every state, by name. A caller that must reach draining instances needs it, because no
// other method gives them.
func (p *Peers) All() []Instance {
	return mapped(p.view().all, func(one *listed) Instance { return one.Instance })
}

// Choosable returns the instances that may be picked, sorted by name. Use it to write your own selection.
func (p *Peers) Choosable() []Instance {
	return mapped(p.view().choosable, func(one candidate) Instance { return *one.Instance })
}

// Changed returns a channel that closes at the next change. Take it before you read the list, and no change is missed.
func (p *Peers) Changed() <-chan struct{} { return p.role.shown.Load().replaced }

// Close stops following the role.
func (p *Peers) Close() { p.closed.Do(func() { p.discovery.unfollow(p) }) }

type discovery struct {
	k *Client

	mu      sync.Mutex
	stream  *session.Stream
	offline bool
	roles   map[string]*followed
}

// followed is one role, shared by all its Peers.
type followed struct {
	name  string
	shown atomic.Pointer[edition]
	known chan struct{} // closed with the first edition

	users, loadUsers int       // the number of open Peers, and of those that want updates of load
	peers            *peerList // the list from this stream; nil before its first complete list
	slots            uint32
	isSaved          bool // a non-empty list has been passed to the last-good store

	before       *peerList          // the list that was shown last, or else that of an earlier run
	isIncomplete bool               // as Presence.Incomplete of the last list
	kept         map[string]*listed // as peerList.kept; it outlasts a stream
}

// edition is one version of a role's list. Its view is built at the first read.
type edition struct {
	view     func() *view
	replaced chan struct{}
}

func (f *followed) show(list *peerList) {
	f.before = list
	if old := f.shown.Swap(&edition{sync.OnceValue(list.view), make(chan struct{})}); old != nil {
		close(old.replaced)
	} else {
		close(f.known)
	}
}

// apply takes a frame. Once the list is complete, it publishes the list and returns its length.
func (f *followed) apply(presence *pb.Presence) (count int, isShown bool) {
	// The wire carries the number of slots plus 1. The value 0 leaves the number as it is.
	if presence.Slots > 0 {
		f.slots = presence.Slots - 1
	}
	// Whole begins a new list. Other frames change the current list, and More says that further frames follow.
	if presence.Whole {
		f.peers = newPeerList(f.name, lastgood.List{})
	} else if f.peers == nil {
		return 0, false
	}
	count = f.peers.apply(f.slots, presence.Peers)
	if presence.More {
		return 0, false
	}
	f.keepThroughRestore(presence.Incomplete)
	f.show(f.peers)
	return count, true
}

// keepThroughRestore keeps the list from before a restore, because it is newer than the keepers' snapshot.
func (f *followed) keepThroughRestore(isIncomplete bool) {
	if !isIncomplete {
		f.kept = nil
	} else if !f.isIncomplete && f.before != nil {
		f.kept = f.before.named()
	}
	f.isIncomplete = isIncomplete
	f.kept = f.peers.keep(f.kept)
}

func (d *discovery) presence(presence *pb.Presence) {
	d.mu.Lock()
	defer d.mu.Unlock()
	f := d.roles[presence.Role]
	if f == nil {
		return
	}
	if presence.Incomplete && f.before == nil {
		f.before = d.stored(f)
	}
	if count, isShown := f.apply(presence); isShown {
		// The first non-empty list is saved soon. Later changes are saved less often.
		delay := limits.SavePeers
		if !f.isSaved {
			f.isSaved, delay = count > 0, limits.SaveDelay
		}
		d.k.store.ChangeRole(delay, f.name, f.peers.stored)
	}
}

func (d *discovery) follow(role string, p *Peers) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.k.ctx.Err() != nil {
		return context.Cause(d.k.ctx)
	}
	f := d.roles[role]
	if f == nil {
		if len(d.roles) >= limits.Roles {
			return fault.New(fault.TooMany, "a process follows at most %d roles: close the lists that it no longer needs", limits.Roles)
		}
		f = &followed{name: role, known: make(chan struct{})}
		d.roles[role] = f
	}
	p.role = f
	d.count(p, +1)
	if d.offline {
		d.showStored(f)
	}
	return nil
}

func (d *discovery) unfollow(p *Peers) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.count(p, -1)
	if p.role.users == 0 {
		delete(d.roles, p.role.name)
		d.k.store.Change(limits.SavePeers, func(state *lastgood.State) {
			// The saved list is kept for the program's next run, unless too many lists are saved, or none is.
			if len(state.Roles) > limits.Roles || !d.k.store.HasFile() {
				delete(state.Roles, p.role.name)
			}
		})
	}
}

// count adds or removes a user of a role, and updates the subscription if that changes what the keeper must send.
func (d *discovery) count(p *Peers, delta int) {
	f := p.role
	wasFollowed, hadLoad := f.users > 0, f.loadUsers > 0
	f.users += delta
	if p.withLoad {
		f.loadUsers += delta
	}
	if wasFollowed != (f.users > 0) || hadLoad != (f.loadUsers > 0) {
		d.ask(f)
	}
}

func (d *discovery) ask(f *followed) {
	discover := &pb.Discover{Role: f.name, WithLoad: f.loadUsers > 0, Cancel: f.users == 0}
	d.stream.Send(&pb.ClientFrame{Kind: &pb.ClientFrame_Discover{Discover: discover}})
}

// attach follows all roles on a new stream. A stream of nil says that the old one is lost.
func (d *discovery) attach(stream *session.Stream) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.stream, d.offline = stream, false
	for _, f := range d.roles {
		f.peers = nil
		d.ask(f)
	}
}

func (d *discovery) unreachable() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.offline = d.stream == nil
	if d.offline {
		for _, f := range d.roles {
			d.showStored(f)
		}
	}
}

func (d *discovery) showStored(f *followed) {
	if f.shown.Load() == nil {
		f.show(d.stored(f))
	}
}

// stored returns the list of an earlier run, or an empty one.
func (d *discovery) stored(f *followed) *peerList {
	list := new(lastgood.List)
	d.k.store.Read(func(state *lastgood.State) {
		if stored := state.Roles[f.name]; stored != nil {
			list = stored
		}
	})
	return newPeerList(f.name, *list)
}

// empty clears the lists of a fenced process, which gets no further updates.
func (d *discovery) empty() {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, f := range d.roles {
		if f.shown.Load() != nil {
			f.show(newPeerList(f.name, lastgood.List{Slots: f.slots}))
		}
	}
}
