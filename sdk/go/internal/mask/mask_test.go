package mask

import (
	"encoding/base64"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"strings"
	"testing"

	"example.com/keeper/internal/limits"
)

func TestWordsWithAPieceOfASecretAreMasked(t *testing.T) {
	var secrets Secrets
	secrets.Learn("db", []byte(`{"urls":["redis://:p@ss/w0rd+long@db"],"phrase":"correct horse \"battery\""}`))
	secrets.Learn("db", []byte(`{"urls":["redis://:p@ss/w0rd+long@db"],"pin":"4711"}`))
	for text, want := range map[string]string{
		"bad password p@ss/w0rd+long!":                                         "bad password ***",
		"bad p@ss/\x1b[1mw0rd":                                                 "bad ***",
		"at " + url.QueryEscape("p@ss/w0rd+long"):                              "at ***",
		"pin 4711, not 47110":                                                  "pin ***, not 47110",
		fmt.Sprintf("had %q", `correct horse "battery"`):                       `had "***"`,
		"got " + base64.StdEncoding.EncodeToString([]byte("u:p@ss/w0rd+long")): "got ***",
	} {
		if got := secrets.Text(text); got != want {
			t.Errorf("%q: expected %q, got %q", text, want, got)
		}
	}
}

func TestAShortSecretInsideALongerStringIsMasked(t *testing.T) {
	var secrets Secrets
	secrets.Learn("db", []byte(`"redis://u:a!7@db"`), "a!7")
	secrets.Learn("db", []byte(`"redis://u:pin4711@db"`), "4711")
	if got := secrets.Text("neither a!7 nor 4711 is 47110"); got != "neither *** nor *** is 47110" {
		t.Error(got)
	}
}

func TestALongErrorIsMaskedBeforeItIsCut(t *testing.T) {
	var secrets Secrets
	var log strings.Builder
	secrets.Learn("db", []byte(`"Zq81mXw4Tr7Lp0Vb"`))
	err := errors.New(strings.Repeat(" ", limits.ReasonBytes-8) + "Zq81mXw4Tr7Lp0Vb" + strings.Repeat(" and more", 9))
	secrets.Logger(slog.New(slog.NewTextHandler(&log, nil))).Error("failed", "error", err)
	if text := log.String(); strings.Contains(text, "Zq") || !strings.Contains(text, "*** a…") {
		t.Error(strings.Join(strings.Fields(text), " "))
	}
}

func TestALoneSignIsMaskedOnlyIfItIsASecret(t *testing.T) {
	var secrets Secrets
	secrets.Learn("dav", []byte(`{"prefix":"/","pin":"!"}`), "!")
	if got := secrets.Text("files/dav: /cors is !"); got != "files/dav: /cors is ***" {
		t.Error(got)
	}
}
