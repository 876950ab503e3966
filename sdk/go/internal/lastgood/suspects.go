package lastgood

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
)

// Blame says how sure it is that a value has ended the process.
type Blame string

const (
	// Suspected means that one start has ended with the value, perhaps by a kill from outside. The next start tries it again.
	Suspected Blame = "suspected"
	// Firm means that a further start has ended with it. It is refused until its config changes.
	Firm Blame = "firm"
	// Reopened means that a start has ended with the last good value too, so the next start tries this one.
	Reopened Blame = "open"
	// Tentative means that this start has ended as well. It is refused until the process is up with the last good value.
	Tentative Blame = "tentative"
)

// Suspect names a value with which a start has ended. Later releases read it, so its keys must not change.
type Suspect struct {
	Revision uint64 `json:"revision"`
	Hash     string `json:"hash"`
	Blame    Blame  `json:"blame"`
}

// Is reports whether the suspect is this value.
func (s Suspect) Is(value *Value) bool { return s.Revision == value.Revision && s.Hash == value.Hash }

// IsRefused reports whether the process must not take the value.
func (s Suspect) IsRefused() bool { return s.Blame == Firm || s.Blame == Tentative }

// suspectsFile lies beside the last good values, and holds no value.
type suspectsFile struct {
	// Version is that of the program. Another version may run with these values.
	Version  string             `json:"version"`
	Suspects map[string]Suspect `json:"suspects"`
}

func (s *Store) suspectsPath() string { return s.path + ".suspects" }

// ReadSuspects returns what the last run has left, by config. It logs and ignores a file that it cannot read.
func (s *Store) ReadSuspects() map[string]Suspect {
	var found suspectsFile
	if s.HasFile() {
		data, err := readBounded(s.suspectsPath())
		if err == nil {
			err = json.Unmarshal(data, &found)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			found = suspectsFile{}
			s.log.Warn("ignoring the notes of the last start", "file", s.suspectsPath(), "error", err)
		}
	}
	if found.Suspects == nil || found.Version != s.settings.Identity.GetVersion() {
		return map[string]Suspect{}
	}
	return found.Suspects
}

// WriteSuspects replaces the file. Calls must not overlap. It does not sync: the kernel keeps the write when the
// process ends, and a power cut is no evidence against a value.
func (s *Store) WriteSuspects(suspects map[string]Suspect) {
	s.mu.Lock()
	frozen := s.frozen
	s.mu.Unlock()
	if frozen || !s.HasFile() {
		return
	}
	var err error
	if len(suspects) == 0 {
		err = os.Remove(s.suspectsPath())
	} else {
		data, _ := json.Marshal(suspectsFile{s.settings.Identity.GetVersion(), suspects}) // It has nothing that JSON refuses.
		err = replace(s.suspectsPath(), data, func(*os.File) error { return nil })
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		s.warnOfSuspects.Do(func() { s.log.Warn("cannot note the values that it tries", "file", s.suspectsPath(), "error", err) })
	}
}
