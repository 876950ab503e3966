package keeper

import (
	"testing"

	"example.com/keeper/internal/blame"
	"example.com/keeper/internal/lastgood"
)

func TestMendedSuspectNeedsNoRestartWhenItComesAgain(t *testing.T) {
	found := blame.Blame{Suspects: []blame.Suspect{{Value: blame.Value{Name: "push/room", Revision: 2}}}}
	f, suspect := fallback{ends: found, found: found}, &lastgood.Value{Revision: 2}
	if !f.hasEndedStarts(suspect) {
		t.Error("the suspect is not known")
	}
	f.forgiveIfMended(&entry{name: "push/room"}, &lastgood.Value{Revision: 3})
	if f.hasEndedStarts(suspect) {
		t.Error("the suspect outlasts its mend")
	}
}
