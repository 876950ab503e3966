package keeper

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"example.com/keeper/internal/clock"
	"example.com/keeper/internal/delta"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/hash"
	"example.com/keeper/internal/lastgood"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
)

const vectorFolder = "../../proto/vectors"

func vectors[T any](t *testing.T, name string) (content T) {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(vectorFolder, name))
	if err == nil {
		err = json.Unmarshal(data, &content)
	}
	if err != nil {
		t.Fatal(err)
	}
	return content
}

// some fails for an empty list of cases, which would pass any test.
func some[T any](t *testing.T, cases []T) []T {
	t.Helper()
	if len(cases) == 0 {
		t.Fatal("no cases")
	}
	return cases
}

func message[M proto.Message](t *testing.T, data json.RawMessage, into M) M {
	t.Helper()
	if err := protojson.Unmarshal(data, into); err != nil {
		t.Fatal(err)
	}
	return into
}

func peersOf(t *testing.T, slots uint32, peers []json.RawMessage) *Peers {
	presence := &pb.Presence{Whole: true, Slots: slots + 1}
	for _, peer := range peers {
		presence.Peers = append(presence.Peers, message(t, peer, new(pb.Peer)))
	}
	f := &followed{name: "push/room", known: make(chan struct{})}
	f.apply(presence)
	return &Peers{role: f}
}

func namesOf(instances []Instance) (names []string) {
	for _, one := range instances {
		names = append(names, one.Name)
	}
	return names
}

func TestEveryVectorFileHasATest(t *testing.T) {
	var source []byte
	tests, _ := filepath.Glob("*vectors_test.go")
	for _, file := range tests {
		text, _ := os.ReadFile(file)
		source = append(source, text...)
	}
	files, _ := filepath.Glob(filepath.Join(vectorFolder, "*.json"))
	for _, file := range some(t, files) {
		if !strings.Contains(string(source), `"`+filepath.Base(file)+`"`) {
			t.Errorf("no test reads %s", file)
		}
	}
}

func TestVectorsOfKeys(t *testing.T) {
	type key struct {
		Key, Hex    string
		Hash, Mixed uint32
		Slots       []int
	}
	file := vectors[struct {
		SlotCounts        []int
		Keys, InvalidUtf8 []key
		NamesInOrder      []string
	}](t, "keys.json")
	for _, one := range slices.Concat(some(t, file.Keys), some(t, file.InvalidUtf8)) {
		if one.Hex != "" {
			raw, _ := hex.DecodeString(one.Hex)
			one.Key = string(raw)
		}
		if got := hash.Text(one.Key); got != one.Hash || hash.Mix(got) != one.Mixed {
			t.Errorf("%q: hash %d, mixed %d", one.Key, got, hash.Mix(got))
		}
		for at, count := range some(t, file.SlotCounts) {
			if got := SlotOf(one.Key, count); got != one.Slots[at] {
				t.Errorf("%q: slot %d of %d, want %d", one.Key, got, count, one.Slots[at])
			}
		}
	}
	for i, a := range some(t, file.NamesInOrder) {
		for j, b := range file.NamesInOrder {
			if got := hash.Compare(a, b); got < 0 != (i < j) || got == 0 != (i == j) {
				t.Errorf("Compare(%q, %q) = %d", a, b, got)
			}
		}
	}
}

func TestVectorsOfChoosable(t *testing.T) {
	for _, one := range some(t, vectors[struct {
		Cases []struct {
			Name      string
			Peers     []json.RawMessage
			Choosable []string
		}
	}](t, "choosable.json").Cases) {
		if got := namesOf(peersOf(t, 0, one.Peers).Choosable()); !slices.Equal(got, one.Choosable) {
			t.Errorf("%s: %v, want %v", one.Name, got, one.Choosable)
		}
	}
}

func TestVectorsOfPick(t *testing.T) {
	for _, list := range some(t, vectors[struct {
		Lists []struct {
			Name     string
			Slots    uint32
			Peers    []json.RawMessage
			Pick     []struct{ Key, Chosen *string }
			PickMany []struct {
				Count        int
				Key          *string
				Near, Except map[string]string
				Chosen       []string
			}
		}
	}](t, "pick.json").Lists) {
		peers := peersOf(t, list.Slots, list.Peers)
		for _, one := range list.Pick {
			got, err := peers.PickAny()
			if one.Key != nil {
				got, err = peers.Pick(*one.Key)
			}
			if one.Chosen == nil && err != ErrNoInstance || one.Chosen != nil && got.Name != *one.Chosen {
				t.Errorf("%s: key %v gives %q, %v", list.Name, one.Key, got.Name, err)
			}
		}
		for at, one := range list.PickMany {
			options := []PickOption{Near(one.Near), Except(one.Except)}
			if one.Key != nil {
				options = append(options, ByKey(*one.Key))
			}
			if got := namesOf(peers.PickN(one.Count, options...)); !slices.Equal(got, one.Chosen) {
				t.Errorf("%s, question %d: %q, want %q", list.Name, at, got, one.Chosen)
			}
		}
	}
}

func TestVectorsOfManyKeys(t *testing.T) {
	t.Parallel()
	file := vectors[struct {
		Count, Slots, PickManyCount, PickManyEvery int
		Prefixes                                   []string
		Peers                                      []json.RawMessage
		Sha256                                     map[string]string
	}](t, "many-keys.json")
	peers, slots, picks, many := peersOf(t, 0, file.Peers), sha256.New(), sha256.New(), sha256.New()
	for i := range file.Count {
		key := fmt.Sprint(file.Prefixes[i%len(file.Prefixes)], i)
		picked, _ := peers.Pick(key)
		fmt.Fprintln(slots, SlotOf(key, file.Slots))
		fmt.Fprintln(picks, picked.Name)
		if i%file.PickManyEvery == 0 {
			fmt.Fprintln(many, strings.Join(namesOf(peers.PickN(file.PickManyCount, ByKey(key))), ","))
		}
	}
	got := map[string]string{
		"slotOf": hex.EncodeToString(slots.Sum(nil)), "pick": hex.EncodeToString(picks.Sum(nil)), "pickMany": hex.EncodeToString(many.Sum(nil)),
	}
	if !maps.Equal(got, file.Sha256) {
		t.Errorf("%v, want %v", got, file.Sha256)
	}
}

func TestPickDoesNotAllocate(t *testing.T) {
	list := vectors[struct{ Peers []json.RawMessage }](t, "many-keys.json").Peers
	for _, slots := range []uint32{0, 31} {
		peers := peersOf(t, slots, list)
		if count := testing.AllocsPerRun(100, func() {
			_, _ = peers.Pick("用户😀\xe2\x82")
			_, _ = peers.PickAny()
		}); count != 0 {
			t.Errorf("%v allocations with %d slots", count, slots)
		}
	}
}

func TestVectorsOfPresence(t *testing.T) {
	type instance struct {
		Name, State       string
		Labels, Addresses map[string]string
		Slot              struct{ Number, Epoch uint64 }
		Away              bool
		Load              float64
	}
	for _, one := range some(t, vectors[struct {
		Cases []struct {
			Name  string
			Steps []struct {
				Presence  json.RawMessage
				Slots     int
				Instances []instance
			}
		}
	}](t, "presence.json").Cases) {
		peers := peersOf(t, 0, nil)
		for at, step := range one.Steps {
			peers.role.apply(message(t, step.Presence, new(pb.Presence)))
			same := func(got Instance, want instance) bool {
				return got.Name == want.Name && "LIFE_STATE_"+strings.ToUpper(string(got.State)) == want.State &&
					maps.Equal(got.Labels, want.Labels) && maps.Equal(got.Addresses, want.Addresses) &&
					got.Slot == Token{int(want.Slot.Number), want.Slot.Epoch} && got.Away == want.Away && got.Load == want.Load
			}
			if peers.Slots() != step.Slots || !slices.EqualFunc(peers.All(), step.Instances, same) {
				t.Errorf("%s, step %d: %d slots, %+v", one.Name, at, peers.Slots(), peers.All())
			}
		}
	}
}

func TestVectorsOfLeases(t *testing.T) {
	file := vectors[struct {
		Times []struct {
			ConfirmedMs, TTLMs, StopMs, AliveMs, StopEndsMs, SlotEndsMs float64
			KeepWhenCutOff                                              bool
		}
		Holds []struct {
			Name           string
			Epoch          uint64
			KeepWhenCutOff bool
			Checks         []struct {
				NowMs, UntilMs float64
				Epoch          uint64
				Passes, Ended  bool
			}
		}
	}](t, "lease.json")
	ms := func(ms float64) time.Duration { return time.Duration(ms * 1e6) }
	for _, one := range some(t, file.Times) {
		lease := session.Lease{Confirmed: ms(one.ConfirmedMs), TTL: ms(one.TTLMs)}
		off := max((lease.Alive() - ms(one.AliveMs)).Abs(), (lease.StopEnds() - ms(one.StopEndsMs)).Abs(),
			(lease.SlotEnds(ms(one.StopMs), one.KeepWhenCutOff) - ms(one.SlotEndsMs)).Abs())
		if off > time.Microsecond {
			t.Errorf("%+v: off by %v", one, off)
		}
	}
	for _, one := range some(t, file.Holds) {
		cancelled, now := false, clock.Time(0)
		h := newHold("slot 0", fault.SlotLost, Token{Epoch: one.Epoch}, func(error) { cancelled = true })
		h.now = func() clock.Time { return now }
		for at, check := range one.Checks {
			// The time moves after the confirmation, so each confirmation comes in time.
			h.extend(ms(check.UntilMs), one.KeepWhenCutOff)
			h.mu.Lock()
			h.timer.Stop()
			now = ms(check.NowMs)
			h.mu.Unlock()
			err := h.check(Token{Epoch: check.Epoch})
			if (err == nil) != check.Passes || cancelled != check.Ended || err != nil && !errors.Is(err, ErrSlotLost) {
				t.Errorf("%s, check %d: %v, ended %v", one.Name, at, err, cancelled)
			}
		}
	}
}

func TestVectorsOfConfigOrder(t *testing.T) {
	for _, one := range some(t, vectors[struct {
		Cases []struct {
			Name         string
			Held, Change *lastgood.Value
			IsLater      bool
		}
	}](t, "config-order.json").Cases) {
		if one.Change.IsLater(one.Held) != one.IsLater {
			t.Errorf("%s: want %v", one.Name, one.IsLater)
		}
	}
}

func TestVectorsOfDeltas(t *testing.T) {
	for _, one := range some(t, vectors[struct {
		Cases []struct {
			Name         string
			Base         *string
			PushRevision uint64
			Change       json.RawMessage
			Result       *struct {
				Value, Hash string
				Revision    uint64
			}
		}
	}](t, "deltas.json").Cases) {
		var base []byte
		if one.Base != nil {
			base = []byte(*one.Base)
		}
		got, err := delta.Resolve(message(t, one.Change, new(pb.ConfigChange)), one.PushRevision, base)
		if want := one.Result; (want == nil) != (err != nil) ||
			want != nil && (string(got.Value) != want.Value || got.Hash != want.Hash || got.Revision != want.Revision) {
			t.Errorf("%s: %v, %v", one.Name, got, err)
		}
	}
}
