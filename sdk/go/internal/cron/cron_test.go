package cron

import (
	"math/rand/v2"
	"strings"
	"testing"
)

func TestExpressions(t *testing.T) {
	for _, good := range []string{"30 4 * * *", "*/5 0-23/2 1,15 JAN-mar mon-fri", "0 0 29 2 *", "0 0 31 2 7"} {
		if got, err := Normal("  " + strings.ReplaceAll(good, " ", " \t") + "\r\n"); got != good {
			t.Errorf("%s: %q, %v", good, got, err)
		}
	}
	for bad, want := range map[string]string{
		"* * * *": "5 fields", "60 * * * *": "no minute", "* 5-2 * * *": "no hour", "* * 0 * *": "no day of the month",
		"* * * foo *": "no month", "5/2 * * * *": "no minute", "*/0 * * * *": "no minute", "1,,2 * * * *": "no minute",
		"* * * * 1-x": "no day of the week", "0 0 30 2 *": "never comes",
	} {
		if _, err := Normal(bad); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", bad, err)
		}
	}
}

func TestRandomTextIsRefusedOrNormal(t *testing.T) {
	random, pieces := rand.New(rand.NewPCG(5, 6)), strings.Fields("* * * * 1 1 2 5 31 99 - / , jan é")
	accepted := 0
	for range 5000 {
		text := ""
		for range 5 {
			for range 1 + random.IntN(4)/3*2 {
				text += pieces[random.IntN(len(pieces))]
			}
			text += " "
		}
		if normal, err := Normal(text); err == nil {
			if accepted++; normal != strings.TrimSpace(text) || strings.ContainsAny(normal, "é9") {
				t.Fatalf("%q gives %q", text, normal)
			}
		}
	}
	if accepted == 0 {
		t.Error("nothing was accepted")
	}
}

func TestZones(t *testing.T) {
	if CheckZone("UTC") != nil || CheckZone("Local") == nil {
		t.Error("UTC must pass, and Local must not")
	}
}
