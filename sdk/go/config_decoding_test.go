package keeper_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"example.com/keeper"
	"example.com/keeper/keepertest"
)

type tomlRoom struct {
	MaxConns int             `toml:"max_conns" yaml:"limit"`
	Idle     time.Duration   `toml:"idle"`
	Timeout  time.Duration   `toml:"timeout"`
	Retry    time.Duration   `toml:"retry"`
	Admins   []int64         `toml:"admins"`
	Zones    map[string]bool `toml:"zones"`
}

// Handles stay comparable.
var _ = map[keeper.ConfigHandle[tomlRoom]]bool{}

func TestAServiceKeepsItsStructAndItsDefaults(t *testing.T) {
	dir := t.TempDir()
	if err := errors.Join(os.Mkdir(filepath.Join(dir, "push"), 0o700), os.WriteFile(filepath.Join(dir, "push/room.toml"),
		[]byte("max_conns = 5\nidle = '1m30s'\ntimeout = 250\nretry = 7\nadmins = ['9007199254740993']\nzones.bj = true"), 0o600)); err != nil {
		t.Fatal(err)
	}
	keepers := keepertest.Start(t, dir)
	k := keepers.Join("push/room")
	handle := keeper.Config[tomlRoom]("push/room").WithDefaults(func() *tomlRoom {
		return &tomlRoom{MaxConns: 1000, Zones: map[string]bool{"sh": true}}
	})
	if _, err := handle.WithUnit(time.Second, "/timeuot").Watch(t.Context(), k); err == nil || !strings.Contains(err.Error(), "/timeuot") {
		t.Errorf("a misspelled path: %v", err)
	}
	room, err := handle.WithUnit(time.Nanosecond).WithUnit(time.Millisecond, "/timeout").Watch(t.Context(), k)
	if err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprint(*room.Load()); got != "{5 1m30s 250ms 7ns [9007199254740993] map[bj:true sh:true]}" {
		t.Errorf("the first value is %s", got)
	}

	const reduced = "{1000 0s 0s 8ns [] map[sh:true]}"
	if err := keepers.Apply(map[string]string{"push/room.toml": "retry = 8"}); err != nil || fmt.Sprint(*room.Load()) != reduced {
		t.Errorf("without its keys the value is %v: %v", *room.Load(), err)
	}
	err = keepers.Apply(map[string]string{"push/room.toml": "max_conns = 1\nlimit = 2"})
	if err == nil || !strings.Contains(err.Error(), "both fit the field MaxConns") || fmt.Sprint(*room.Load()) != reduced {
		t.Errorf("after an ambiguous value it is %v: %v", *room.Load(), err)
	}
}
