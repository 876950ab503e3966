package keeper

import (
	"cmp"
	"iter"
	"maps"
	"slices"
	"sync"

	"example.com/keeper/internal/hash"
	"example.com/keeper/internal/lastgood"
	"example.com/keeper/internal/pb"
)

// listed is one instance of a peerList. It never changes, so views share it.
type listed struct {
	Instance
	number uint32
	hash   uint32 // of the name
	wire   lastgood.Peer
}

func newListed(role string, number uint32, peer lastgood.Peer) *listed {
	// On the wire, a load is 1 plus its number of steps. 0 means that none was reported, which counts as idle.
	one := Instance{
		Name: peer.Name, Role: role, State: stateOf(pb.LifeState(peer.State)), Away: peer.Away, Unknown: peer.Unknown,
		Labels: peer.Labels, Addresses: peer.Addresses, Load: float64(max(peer.Load, 1)-1) / loadSteps,
		Metadata: peer.Metadata, Weight: weightOf(peer.Weight), firstAddress: peer.FirstAddress,
	}
	if peer.Epoch != 0 {
		one.Slot = Token{int(peer.Slot), peer.Epoch}
	}
	return &listed{Instance: one, number: number, hash: hash.Text(peer.Name), wire: peer}
}

func compareListed(a, b *listed) int {
	return cmp.Or(hash.Compare(a.Name, b.Name), cmp.Compare(a.number, b.number))
}

// peerList holds the instances of a role. Frames change it in place. Readers get a copy: a view, or a list to store.
type peerList struct {
	role string

	mu       sync.Mutex
	slots    uint32
	byNumber map[uint32]*listed
	byName   []*listed // nil until the first view, so that a whole list is sorted once

	// kept is set while restored keepers send an incomplete list. It has the instances of the list before that have
	// not returned, by name.
	kept map[string]*listed
}

func newPeerList(role string, list lastgood.List) *peerList {
	l := &peerList{role: role, slots: list.Slots, byNumber: map[uint32]*listed{}}
	for at, peer := range list.Peers {
		l.byNumber[uint32(at)] = newListed(role, uint32(at), peer)
	}
	return l
}

// apply takes the peers of a frame, and returns how many instances there are.
func (l *peerList) apply(slots uint32, peers []*pb.Peer) int {
	// The bits of Peer.Fields, which say what an update sets.
	const state, load, all, gone = 1, 2, 4, 8
	l.mu.Lock()
	defer l.mu.Unlock()
	l.slots = slots
	for _, sent := range peers {
		old := l.byNumber[sent.Number]
		// The instance has left, or this is a partial update of an unknown instance.
		if sent.Fields&gone != 0 || sent.Fields&all == 0 && old == nil {
			delete(l.byNumber, sent.Number)
			l.reorder(old, nil)
			continue
		}
		peer := lastgood.Peer{
			Name: sent.Name, Labels: sent.Labels, Addresses: sent.Addresses, FirstAddress: sent.FirstAddress,
			Metadata: sent.Metadata, Weight: sent.Weight,
		}
		if sent.Fields&all == 0 {
			peer = old.wire
		}
		if sent.Fields&(all|state) != 0 {
			peer.State, peer.Away, peer.Slot, peer.Epoch = int32(sent.State), sent.Away, sent.Slot, sent.Epoch
			peer.Unknown = sent.Unknown
		}
		if sent.Fields&(all|load) != 0 {
			peer.Load = sent.Load
		}
		next := newListed(l.role, sent.Number, peer)
		l.byNumber[sent.Number] = next
		l.reorder(old, next)
	}
	return len(l.byNumber)
}

// named returns all instances by name, or nil if there are none.
func (l *peerList) named() map[string]*listed {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.byNumber) == 0 {
		return nil
	}
	all := make(map[string]*listed, len(l.byNumber))
	for _, one := range l.byNumber {
		all[one.Name] = one
	}
	return all
}

// keep shows the instances of kept until each has reported its state, and returns those that have not.
func (l *peerList) keep(kept map[string]*listed) map[string]*listed {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.kept = maps.Clone(kept)
	if kept == nil {
		return nil
	}
	for _, one := range l.byNumber {
		if one.State != Joined {
			delete(l.kept, one.Name)
		}
	}
	return l.kept
}

// shown yields the instances that readers see.
func (l *peerList) shown() iter.Seq[*listed] {
	if l.kept == nil {
		return maps.Values(l.byNumber)
	}
	all := slices.Collect(maps.Values(l.kept))
	for _, one := range l.byNumber {
		if l.kept[one.Name] == nil {
			all = append(all, one)
		}
	}
	return slices.Values(all)
}

// reorder replaces old with next in byName. Either may be nil.
func (l *peerList) reorder(old, next *listed) {
	if l.byName == nil {
		return
	}
	if old != nil {
		at, _ := slices.BinarySearchFunc(l.byName, old, compareListed)
		if next != nil && next.Name == old.Name {
			l.byName[at] = next
			return
		}
		l.byName = slices.Delete(l.byName, at, at+1)
	}
	if next != nil {
		at, _ := slices.BinarySearchFunc(l.byName, next, compareListed)
		l.byName = slices.Insert(l.byName, at, next)
	}
}

func (l *peerList) view() *view {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.kept != nil {
		return newView(slices.SortedFunc(l.shown(), compareListed), int(l.slots))
	}
	if l.byName == nil {
		l.byName = slices.SortedFunc(maps.Values(l.byNumber), compareListed)
	}
	return newView(slices.Clone(l.byName), int(l.slots))
}

func (l *peerList) stored() *lastgood.List {
	l.mu.Lock()
	defer l.mu.Unlock()
	list := &lastgood.List{Slots: l.slots}
	for one := range l.shown() {
		list.Peers = append(list.Peers, one.wire)
	}
	return list
}
