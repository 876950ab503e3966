package keepertest_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"example.com/keeper"
	"example.com/keeper/keepertest"
)

type room struct {
	Max      int    `json:"max"`
	Password string `json:"password"`
}

func TestKeeper(t *testing.T) {
	t.Setenv("KEEPER_NAMESPACE", "production")
	dir, linked := t.TempDir(), t.TempDir()
	const original = "max: 1\npassword: ${secret:db}\n"
	if err := errors.Join(
		os.WriteFile(filepath.Join(linked, "room.yaml"), []byte(original), 0o600),
		os.Symlink(linked, filepath.Join(dir, "push")),
	); err != nil {
		t.Fatal(err)
	}
	keepers := keepertest.Start(t, dir, keepertest.Secret("db", "hunter22"))
	config, err := keeper.Config[room]("push/room").Watch(t.Context(), keepers.Join("push/room"), func(r *room) error {
		if r.Max > 10 {
			return errors.New("not enough memory")
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if got := *config.Load(); got != (room{1, "hunter22"}) {
		t.Errorf("the first value is %v", got)
	}

	if err := keepers.Apply(map[string]string{"push/room.yaml": "max: 2"}); err != nil || config.Load().Max != 2 {
		t.Errorf("after Apply max is %d: %v", config.Load().Max, err)
	}
	err = keepers.Apply(map[string]string{"push/room.yaml": "max: 99"})
	if err == nil || !strings.Contains(err.Error(), "not enough memory") || config.Load().Max != 2 {
		t.Errorf("after a refused change max is %d: %v", config.Load().Max, err)
	}
	err = keepers.Apply(map[string]string{"push/room.yaml": "max: lots"})
	if err == nil || !strings.Contains(err.Error(), "/max: expected int") {
		t.Errorf("a value of another type: %v", err)
	}
	if text, _ := os.ReadFile(filepath.Join(linked, "room.yaml")); string(text) != original {
		t.Errorf("Apply changed the test's own directory: %s", text)
	}

	keepers.Restart()
	if output, err := keepers.Run("history", "push/room"); err != nil || strings.Count(output, "\n") < 3 {
		t.Errorf("the history after a restart: %s %v", output, err)
	}
	keepers.Kill()
	if _, err := keeper.Join(t.Context(), keeper.WithoutEnvironment(), keeper.WithoutState(), keeper.WithCluster("push"),
		keeper.WithRole("room"), keeper.WithEndpoints(keepers.Endpoint()), keeper.WithJoinTimeout(200*time.Millisecond)); !errors.Is(err, keeper.ErrConnection) {
		t.Errorf("joining a killed keeper: %v", err)
	}
}
