package lastgood

import (
	"bytes"
	"encoding/base64"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/settings"
)

var key = bytes.Repeat([]byte{7}, 32)

func open(folder string, key []byte) (*Store, *bytes.Buffer) {
	log := new(bytes.Buffer)
	identity := &pb.ProcessIdentity{Cluster: "push", Role: "room", Instance: "房间.1"}
	return Open(&settings.Settings{Identity: identity, StateDir: folder, LastGoodKey: key, Log: slog.New(slog.NewTextHandler(log, nil))}), log
}

func fill(state *State) {
	state.ClusterID, state.Endpoint, state.Policy = "c1", "127.0.0.1:1", Policy{true, true, 1, 2, 3}
	state.Configs["push/room"] = &Value{Bytes: []byte(`{"max":1}`), Hash: "h", ClusterID: "c1", StoreEpoch: 1, Revision: 2}
	state.Configs["push/db"] = &Value{Bytes: []byte(`"hunter2"`), Secret: true}
	state.Roles["push/gate"] = &List{3, []Peer{{"g", map[string]string{"zone": "bj"}, map[string]string{"tcp": "h:1"}, "", 3, true, false, 4, 2, 9, nil, nil}}}
}

func saved(t *testing.T, key []byte) (folder, path string, log *bytes.Buffer) {
	folder = t.TempDir()
	store, log := open(folder, key)
	store.Change(time.Hour, fill)
	store.Close()
	return folder, store.path, log
}

func TestSecretsAreSealedOrLeftOut(t *testing.T) {
	for _, key := range [][]byte{nil, key} {
		folder, path, log := saved(t, key)
		data, _ := os.ReadFile(path)
		if bytes.Contains(data, []byte("hunter2")) || bytes.Contains(data, []byte(base64.StdEncoding.EncodeToString([]byte(`"hunter2"`)))) {
			t.Error("the secret is in the clear")
		}
		if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
			t.Errorf("%v, %v", info, err)
		}
		store, _ := open(folder, key)
		hasSecret, warned := store.state.Configs["push/db"] != nil, strings.Contains(log.String(), "KEEPER_LAST_GOOD_KEY")
		if store.state.Configs["push/room"] == nil || hasSecret != (key != nil) || warned == hasSecret {
			t.Errorf("with key %v: %+v, log %s", key != nil, store.state, log)
		}
	}
}

func TestADamagedFileOrAWrongKeyIsLoggedAndIgnored(t *testing.T) {
	random := rand.New(rand.NewPCG(7, 8))
	ignored := func(folder string, key []byte) {
		t.Helper()
		if store, log := open(folder, key); store.Found || len(store.state.Configs) > 0 || !strings.Contains(log.String(), "ignoring") {
			t.Fatalf("%+v, log %s", store.state, log)
		}
	}
	folder, _, _ := saved(t, key)
	ignored(folder, nil)
	ignored(folder, make([]byte, 32))
	for _, key := range [][]byte{nil, key} {
		folder, path, _ := saved(t, key)
		whole, _ := os.ReadFile(path)
		for round := range 200 {
			data, at := bytes.Clone(whole), random.IntN(len(whole))
			if data[at] ^= 1 << random.IntN(8); round%2 == 0 {
				data = data[:at]
			}
			if err := os.WriteFile(path, data, 0o600); err != nil {
				t.Fatal(err)
			}
			ignored(folder, key)
		}
	}
}

func TestAFrozenStoreWritesNothing(t *testing.T) {
	store, _ := open(t.TempDir(), nil)
	store.Change(time.Hour, fill)
	store.Freeze()
	store.Close()
	if _, err := os.Stat(store.path); err == nil {
		t.Error("the file exists")
	}
}

// The files under testdata stand for what users have on their disks. They are never written again.
func TestFilesOfTheFirstReleaseOpen(t *testing.T) {
	for _, kind := range []string{"plain", "sealed"} {
		store, log := open(filepath.Join("testdata", kind), key)
		want := State{Configs: map[string]*Value{}, Roles: map[string]*List{}, Selectors: map[string][]string{}}
		if fill(&want); kind == "plain" {
			delete(want.Configs, "push/db")
		}
		if !reflect.DeepEqual(store.state, want) {
			t.Errorf("%s: %+v, log %s", kind, store.state, log)
		}
	}
}

func TestTrimConfigsDropsTheOldestThatAreNotInUse(t *testing.T) {
	state := State{Configs: map[string]*Value{"used": {Revision: 1}, "old": {Revision: 2}, "new": {Revision: 3}}}
	state.TrimConfigs(2, func(name string) bool { return name == "used" })
	if len(state.Configs) != 2 || state.Configs["old"] != nil {
		t.Error(state.Configs)
	}
}
