package keeper

import (
	"encoding/json"
	"os"
	"testing"
)

func TestVersionIsThatOfTheRelease(t *testing.T) {
	var release struct{ Version string }
	text, err := os.ReadFile("../../package.json")
	if err == nil {
		err = json.Unmarshal(text, &release)
	}
	if err != nil || release.Version != version {
		t.Errorf("the SDK says %s, package.json %s: %v", version, release.Version, err)
	}
}
