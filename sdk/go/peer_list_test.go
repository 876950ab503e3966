package keeper

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"

	"example.com/keeper/internal/lastgood"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/settings"
)

const rooms = "push/room"

func roomPeer(number, fields uint32) *pb.Peer {
	return &pb.Peer{Number: number, Name: fmt.Sprint("room-", number), State: pb.LifeState_LIFE_STATE_ACTIVE, Fields: fields}
}

// followRooms follows a role of count instances, without a stream.
func followRooms(count uint32) *Peers {
	f := &followed{name: rooms, known: make(chan struct{})}
	d := &discovery{k: &Client{store: lastgood.Open(new(settings.Settings))}, roles: map[string]*followed{rooms: f}}
	whole := &pb.Presence{Role: rooms, Whole: true}
	for number := range count {
		whole.Peers = append(whole.Peers, roomPeer(number, 4))
	}
	d.presence(whole)
	return &Peers{discovery: d, role: f}
}

func tell(p *Peers, peers ...*pb.Peer) { p.discovery.presence(&pb.Presence{Role: rooms, Peers: peers}) }

func TestAFrameAllocatesForItsChangesOnly(t *testing.T) {
	const frames = 300
	peers := followRooms(5000)
	peers.All()
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for number := range uint32(frames) {
		tell(peers, roomPeer(number, 8), roomPeer(1000+number, 1), roomPeer(5000+number, 4))
	}
	runtime.ReadMemStats(&after)
	// One pointer for each instance would be 40,000 bytes.
	if bytes := (after.TotalAlloc - before.TotalAlloc) / frames; bytes > 10_000 {
		t.Errorf("a frame of three changes allocates %d bytes", bytes)
	}
}

func TestAListThatWasHandedOutStays(t *testing.T) {
	peers := followRooms(3)
	all, choosable, snapshot, changed := peers.All(), peers.Choosable(), peers.view(), peers.Changed()
	tell(peers, roomPeer(0, 8), &pb.Peer{Number: 1, State: pb.LifeState_LIFE_STATE_DRAINING, Fields: 1}, roomPeer(3, 4))
	select {
	case <-changed:
	default:
		t.Error("the change is not reported")
	}
	if got := namesOf(peers.Choosable()); !slices.Equal(got, []string{"room-2", "room-3"}) {
		t.Errorf("choosable: %v", got)
	}
	for _, list := range [][]Instance{all, choosable, snapshot.pickMany(Question{Count: 9})} {
		if !slices.Equal(namesOf(list), []string{"room-0", "room-1", "room-2"}) || list[1].State != Active {
			t.Errorf("an earlier list changed: %+v", list)
		}
	}
}

func TestTheListAndItsStoredCopyFollowRandomChanges(t *testing.T) {
	peers, random, names := followRooms(0), rand.New(rand.NewPCG(1, 2)), map[uint32]string{}
	done := make(chan struct{})
	go func() { // for the race detector
		defer close(done)
		for range 2000 {
			_, _ = peers.Pick("key")
		}
	}()
	for step := range 2000 {
		peer := roomPeer(random.Uint32N(30), 1<<random.UintN(4))
		peer.Name = fmt.Sprint("room-", random.IntN(40))
		switch peer.Fields {
		case 4:
			names[peer.Number] = peer.Name
		case 8:
			delete(names, peer.Number)
		}
		tell(peers, peer)
		if step%3 > 0 {
			continue
		}
		var stored []string
		peers.discovery.k.store.Read(func(state *lastgood.State) {
			for _, one := range state.Roles[rooms].Peers {
				stored = append(stored, one.Name)
			}
		})
		slices.Sort(stored)
		if want, got := slices.Sorted(maps.Values(names)), namesOf(peers.All()); !slices.Equal(got, want) || !slices.Equal(stored, want) {
			t.Fatalf("step %d: listed %v, stored %v, want %v", step, got, stored, want)
		}
	}
	<-done
}

func TestAListOutlastsARestoreUntilItsInstancesReturn(t *testing.T) {
	peers := followRooms(3)
	expect := func(presence *pb.Presence, want ...string) {
		t.Helper()
		presence.Role = rooms
		peers.discovery.presence(presence)
		var got []string
		for _, one := range peers.Choosable() {
			got = append(got, one.Name)
		}
		if !slices.Equal(got, want) {
			t.Fatalf("got %v, want %v", got, want)
		}
	}
	in := func(state pb.LifeState, number uint32) *pb.Peer {
		peer := roomPeer(number, 4)
		peer.State = state
		return peer
	}
	const joined, active, draining = pb.LifeState_LIFE_STATE_JOINED, pb.LifeState_LIFE_STATE_ACTIVE, pb.LifeState_LIFE_STATE_DRAINING

	expect(&pb.Presence{Whole: true, Incomplete: true}, "room-0", "room-1", "room-2")
	returning := []*pb.Peer{in(active, 0), in(joined, 1), in(active, 3)}
	expect(&pb.Presence{Incomplete: true, Peers: returning}, "room-0", "room-1", "room-2", "room-3")
	// Another keeper sends the whole list.
	moved := []*pb.Peer{in(active, 0), in(draining, 1)}
	expect(&pb.Presence{Whole: true, Incomplete: true, Peers: moved}, "room-0", "room-2")
	expect(&pb.Presence{}, "room-0")
}

func TestAFewPicksAreTheFirstOfManyPicks(t *testing.T) {
	peers := followRooms(0)
	for number := range uint32(200) {
		peer := roomPeer(number, 4)
		peer.Labels = map[string]string{"zone": fmt.Sprint("z", number%3)}
		peer.Addresses = map[string]string{"tcp": fmt.Sprintf("h%d:%d", number%40, 80+number%2)}
		peer.Load = 1 + number%5
		tell(peers, peer)
	}
	for _, options := range [][]PickOption{nil, {ByKey("a")}, {ByKey("b"), Near(map[string]string{"zone": "z1"})}} {
		few, many := namesOf(peers.PickN(20, options...)), namesOf(peers.PickN(200, options...))
		if !slices.Equal(few, many[:20]) {
			t.Errorf("20 picks are %v, and the first of 200 are %v", few, many[:20])
		}
	}
}
