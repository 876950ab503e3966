package settings

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"example.com/keeper/internal/fault"
)

// resolve sets the variables NAME=VALUE, each without KEEPER_, and unsets all others.
func resolve(t *testing.T, given Given, variables ...string) (*Settings, error) {
	for _, variable := range os.Environ() {
		if name, _, _ := strings.Cut(variable, "="); strings.HasPrefix(name, "KEEPER_") {
			t.Setenv(name, "")
		}
	}
	for _, variable := range slices.Concat([]string{"CLUSTER=push", "ROLE=room", "INSTANCE=room-1", "STATE_DIR=unused"}, variables) {
		name, value, _ := strings.Cut(variable, "=")
		t.Setenv("KEEPER_"+name, value)
	}
	given.Log = slog.New(slog.DiscardHandler)
	return Resolve(given)
}

func file(t *testing.T, content string, mode os.FileMode) string {
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil || os.Chmod(path, mode) != nil {
		t.Fatal(err)
	}
	return path
}

func TestVariablesAsPeopleTypeThem(t *testing.T) {
	key := bytes.Repeat([]byte{1}, 32)
	s, err := resolve(t, Given{Role: "gate"}, "ENDPOINTS= a:1 , [::1]:2,a:1,\r", "LABELS= zone = bj ,, url=a=b", "TTL_MS=3000 ",
		"JOIN_TIMEOUT_MS=Infinity", "PROFILING=OFF", "LAST_GOOD_KEY_FILE="+file(t, base64.StdEncoding.EncodeToString(key)+"\r\n", 0o600))
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(s.Endpoints, []string{"a:1", "[::1]:2"}) || !maps.Equal(s.Identity.Labels, map[string]string{"zone": "bj", "url": "a=b"}) ||
		s.Identity.Role != "gate" || s.TTL != 3*time.Second || s.JoinTimeout >= 0 || s.Profiles || !bytes.Equal(s.LastGoodKey, key) {
		t.Errorf("%+v", s)
	}
}

func TestLabelsAddToThoseOfAnAgentAndReplaceOthers(t *testing.T) {
	for process, want := range map[string]int{"": 1, "push/room/room-1": 2} {
		s, err := resolve(t, Given{Labels: map[string]string{"a": "1"}}, "LABELS=b=2", "PROCESS="+process)
		if err != nil || len(s.Identity.Labels) != want {
			t.Errorf("%q: %v, %v", process, s, err)
		}
	}
}

func TestTokenFilesAsPeopleSaveThem(t *testing.T) {
	for _, content := range []string{"ab", "ab\r\n", "\uFEFFab\n", "\xff\xfea\x00b\x00\r\x00\n\x00", "\xfe\xff\x00a\x00b"} {
		s, err := resolve(t, Given{}, "TOKEN=other", "TOKEN_FILE="+file(t, content, 0o600))
		if err != nil || s.Credentials.Next().Token != "ab" {
			t.Errorf("%q: %v", content, err)
		}
	}
}

func TestATokenFileIsReadAgainAndMayBeHalfWritten(t *testing.T) {
	path := file(t, "first", 0o600)
	s, _ := resolve(t, Given{TokenFile: path})
	for _, content := range []string{"second", ""} {
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil || s.Credentials.Next().Token != "second" {
			t.Errorf("after %q: %q, %v", content, s.Credentials.Next().Token, err)
		}
	}
}

func TestAfterARefusedRenewalEveryReconnectTriesTheAcceptedTokenToo(t *testing.T) {
	path := file(t, "good", 0o600)
	s, _ := resolve(t, Given{TokenFile: path})
	s.Credentials.Accepted(s.Credentials.Next())
	if err := os.WriteFile(path, []byte("bad"), 0o600); err != nil {
		t.Fatal(err)
	}
	for range 3 {
		first, second := s.Credentials.Next(), s.Credentials.Next()
		if first.Token != "bad" || second.Token != "good" {
			t.Fatalf("dialled with %q and %q", first.Token, second.Token)
		}
		s.Credentials.Accepted(second)
	}
}

func TestWrongSettingsAreNamed(t *testing.T) {
	for variable, want := range map[string]string{
		"CLUSTER=": "KEEPER_CLUSTER", "ROLE=push/room": "without /", "ENDPOINTS=http://a:1": "without a scheme", "ENDPOINTS=a": "host:port",
		"ENDPOINTS=a:1 b:2": "commas", "ENDPOINTS=a:70000": "host:port", "ENDPOINTS=,": "0 endpoints", "LABELS=zone": "KEEPER_LABELS",
		"TTL_MS=15s": "milliseconds", "TTL_MS=NaN": "milliseconds", "TLS=maybe": "on or off", "CERT=a.pem": "KEEPER_KEY",
		"TOKEN=hunter2 hunter2": "without spaces", "LAST_GOOD_KEY=hunter2": "32 bytes",
		"TOKEN_FILE=" + filepath.Join(t.TempDir(), "none"): "no such file",
		"CACERT=" + file(t, "hunter2", 0o600):              "no certificate",
		"LAST_GOOD_KEY_FILE=" + file(t, "hunter2", 0o644):  "chmod 600",
	} {
		_, err := resolve(t, Given{}, variable)
		if fault.Code(err) != fault.InvalidArgument || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%s: %v", variable, err)
		}
	}
}

func TestRandomVariablesAreRefusedOrFitAFrame(t *testing.T) {
	random, pieces := rand.New(rand.NewPCG(9, 10)), []string{"a", "1", "=", ",", ":", " ", "[", "]", "\xff", "é", "\n", "/"}
	for range 1000 {
		name, text := []string{"LABELS", "ADDRESSES", "ENDPOINTS", "ROLE", "VERSION", "TTL_MS", "TOKEN"}[random.IntN(7)], ""
		for range random.IntN(7) {
			text += pieces[random.IntN(len(pieces))]
		}
		s, err := resolve(t, Given{}, name+"="+text)
		if err == nil {
			_, err = proto.Marshal(s.Identity)
		}
		if err != nil && fault.Code(err) != fault.InvalidArgument {
			t.Fatalf("%s=%q: %v", name, text, err)
		}
	}
}

func TestTwoProcessesGetTwoDefaultNames(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the lock is an abstract socket")
	}
	take := func() *Settings {
		s, err := resolve(t, Given{}, "INSTANCE=", "ROLE="+fmt.Sprint("names-", os.Getpid()))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(s.Release)
		return s
	}
	first, second := take(), take()
	first.Release()
	if host := first.Identity.Host; first.Identity.Instance != host || second.Identity.Instance != host+"-2" || take().Identity.Instance != host {
		t.Errorf("%s, %s", first.Identity.Instance, second.Identity.Instance)
	}
}
