package keeper_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"example.com/keeper"
	"example.com/keeper/keepertest"
)

type limitFile struct{ Limit int }

// parseLimit reads "limit N", and fails in the ways that its input names.
func parseLimit(data []byte) (*limitFile, error) {
	switch text := string(data); text {
	case "panic":
		panic("no such section")
	case "nil":
		return nil, nil
	default:
		clear(data) // A library may use its input as scratch space.
		limit, err := strconv.Atoi(strings.TrimSpace(strings.TrimPrefix(text, "limit")))
		return &limitFile{limit}, err
	}
}

func asText(text string) map[string]string {
	return map[string]string{"_keeper/settings.yaml": "formats: { 'push/*.conf': text }", "push/room.conf": text}
}

// logged returns an option for a logger, and a function that reads what it has written.
func logged(t *testing.T) (keeper.Option, func() string) {
	file := must(os.Create(filepath.Join(t.TempDir(), "log")))
	t.Cleanup(func() { file.Close() })
	return keeper.WithLogger(slog.New(slog.NewTextHandler(file, nil))), func() string { return string(must(os.ReadFile(file.Name()))) }
}

func TestAnOwnDecoderRefusesByErrorPanicNilAndHanging(t *testing.T) {
	t.Parallel()
	keepers := keepertest.Start(t, "")
	must(0, keepers.Apply(asText("limit 5\n")))
	room := must(keeper.Config[limitFile]("push/room").WithDecoder(func(data []byte) (*limitFile, error) {
		if string(data) == "hang" {
			<-t.Context().Done()
		}
		return parseLimit(data)
	}).Watch(t.Context(), keepers.Join("push/room", quiet)))
	for text, reason := range map[string]string{
		"limit x": "invalid syntax", "panic": "panic: no such section", "nil": "neither a value nor an error", "hang": "no answer within 10s",
	} {
		if err := keepers.Apply(asText(text)); err == nil || !strings.Contains(err.Error(), reason) || room.Load().Limit != 5 {
			t.Errorf("after %q the limit is %d: %v", text, room.Load().Limit, err)
		}
	}
	if err := keepers.Apply(asText("limit 6")); err != nil || room.Load().Limit != 6 {
		t.Errorf("beside a call that hangs the limit is %d: %v", room.Load().Limit, err)
	}
}

func TestAnOwnDecoderGetsJSONOrTheTextAndKeepsItsSecretsOutOfTheLog(t *testing.T) {
	t.Parallel()
	const text = "\ufeff[a]\r\nname = \"é\\n\" ; $x\r\n\tkey = ${secret:db}\r\n"
	keepers := keepertest.Start(t, "", keepertest.Secret("db", "correct-horse"))
	files := asText(text)
	files["push/common.yaml"] = "key: ${secret:db}\nids: [1, 2.5]"
	must(0, keepers.Apply(files))
	logger, log := logged(t)
	k := keepers.Join("push/room", logger)
	for name, want := range map[string]string{
		"push/room": strings.Replace(text, "${secret:db}", "correct-horse", 1), "push/common": `{"ids":[1,2.5],"key":"correct-horse"}`,
	} {
		value := must(keeper.Config[[]byte](name).WithDecoder(func(data []byte) (*[]byte, error) {
			if bytes.HasPrefix(data, []byte("bad")) {
				return nil, errors.New("cannot read " + string(data))
			}
			return &data, nil
		}).Watch(t.Context(), k))
		if got := string(*value.Load()); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
	err := keepers.Apply(asText("bad ${secret:db}"))
	if err == nil || !strings.Contains(log(), "cannot read") || strings.Contains(err.Error()+log(), "horse") {
		t.Errorf("expected a rejection without the secret: %v\n%s", err, log())
	}
}

func TestAnOwnDecoderHasStartOnlyKeysAndLastGoodValues(t *testing.T) {
	t.Parallel()
	keepers, state := keepertest.Start(t, ""), keeper.WithStateDir(t.TempDir())
	must(0, keepers.Apply(map[string]string{"push/room.yaml": "limit: 1", "push/room.schema.json": `{"properties":{"buckets":{"onChange":"restart"}}}`}))
	// The struct has no field for the start-only key, yet its decoder may read it.
	handle := keeper.Config[limitFile]("push/room").WithDecoder(func(data []byte) (*limitFile, error) {
		value := new(limitFile)
		return value, json.Unmarshal(data, value)
	})
	k := keepers.Join("push/room", quiet, state)
	must(handle.Watch(t.Context(), k))
	must(0, keepers.Apply(map[string]string{"push/room.yaml": "limit: 2"}))
	err := keepers.Apply(map[string]string{"push/room.yaml": "limit: 2\nbuckets: 8"})
	if err == nil || !strings.Contains(err.Error(), "/buckets is read only at the start") || strings.Contains(err.Error(), "no running process takes") {
		t.Errorf("expected only the need of a restart: %v", err)
	}
	k.Close()
	keepers.Kill()
	room := must(handle.Watch(t.Context(), keepers.Join("push/room", quiet, state, keeper.WithInstance(k.Self().Name))))
	if room.Load().Limit != 2 || !room.Status().LastGood {
		t.Errorf("without keepers it has %v, %+v", room.Load(), room.Status())
	}
}

func TestMisuseOfAnOwnDecoderIsNamed(t *testing.T) {
	t.Parallel()
	keepers := keepertest.Start(t, "")
	must(0, keepers.Apply(asText("limit 5")))
	logger, log := logged(t)
	k, plain := keepers.Join("push/room", logger), keeper.Config[limitFile]("push/room")
	for handle, reason := range map[keeper.ConfigHandle[limitFile]]string{
		plain.WithDecoder(nil):                                                       "is nil",
		plain.WithDecoder(parseLimit).WithUnit(time.Second):                          "are for the built-in decoder",
		plain.WithDefaults(func() *limitFile { return nil }).WithDecoder(parseLimit): "are for the built-in decoder",
	} {
		if _, err := handle.Watch(t.Context(), k); err == nil || !strings.Contains(err.Error(), reason) {
			t.Errorf("expected %q, got %v", reason, err)
		}
	}
	var global limitFile
	must(plain.WithDecoder(func([]byte) (*limitFile, error) { return &global, nil }).Watch(t.Context(), k))
	must(0, keepers.Apply(asText("limit 6")))
	if !strings.Contains(log(), "one pointer twice") {
		t.Errorf("expected a warning about the shared struct:\n%s", log())
	}
}

func TestAValueThatNeedsAnotherDecoderIsRejectedAndTheOldOneStays(t *testing.T) {
	t.Parallel()
	type viperRoom struct {
		Quota map[string]int `mapstructure:"quota"`
		Port  int            `mapstructure:"port" default:"80"`
	}
	keepers := keepertest.Start(t, "")
	must(0, keepers.Apply(map[string]string{"push/room.yaml": "{ quota: { web: 1 }, port: 81 }"}))
	room := must(keeper.Config[viperRoom]("push/room").Watch(t.Context(), keepers.Join("push/room")))
	for _, value := range []string{"{ quota: { iOS: 5 }, port: 82 }", "quota: { web: 2 }"} {
		err := keepers.Apply(map[string]string{"push/room.yaml": value})
		if err == nil || !strings.Contains(err.Error(), "WithDecoder") || room.Load().Port != 81 {
			t.Errorf("after %s the value is %v: %v", value, room.Load(), err)
		}
	}
}
