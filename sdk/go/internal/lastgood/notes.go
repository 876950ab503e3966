package lastgood

import (
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"example.com/keeper/internal/blame"
)

// Routine is what a service does before it is up.
type Routine struct {
	// Runs says that it calls Run.
	Runs bool `json:"runs"`
	// Calls has the configs for whose first value it has a callback.
	Calls []string `json:"calls"`
	// TookMs is the time from its join to the last of these.
	TookMs int64 `json:"tookMs"`
}

// Notes are what one run tells the next about its start. Both SDKs write this format, and later releases read it.
type Notes struct {
	// Routine is set once the program has been up as a service.
	Routine *Routine `json:"routine,omitempty"`
	blame.Blame
	// IfCrashed is the blame if the process is known to have crashed. It is set while only time says that the process is up.
	IfCrashed *blame.Blame `json:"ifCrashed,omitempty"`
	// CrashedAfterMs is the age at which such a process has crashed. Later ones must outlive it while there are suspects.
	CrashedAfterMs int64 `json:"crashedAfterMs,omitempty"`
}

// AfterCrash returns the notes of a process that has crashed at this age; 0 means that it has not.
func (n Notes) AfterCrash(age time.Duration) Notes {
	if n.IfCrashed == nil || age <= 0 {
		return n
	}
	return Notes{Routine: n.Routine, Blame: *n.IfCrashed, CrashedAfterMs: age.Milliseconds()}
}

// IsEmpty reports whether the notes say nothing, and so need no file.
func (n Notes) IsEmpty() bool { return n.Routine == nil && !n.IsDoubtful && len(n.Suspects) == 0 }

// notesFile lies beside the last good values, and holds no value.
type notesFile struct {
	// Version is that of the program. Another version may start in another way, and with other values.
	Version string `json:"version"`
	Notes
}

func (s *Store) notesPath() string { return s.path + ".start" }

// ReadNotes returns what the last run of this version has left. It logs and ignores a file that it cannot read.
func (s *Store) ReadNotes() Notes {
	if !s.HasFile() {
		return Notes{}
	}
	var found notesFile
	var err error
	if s.notes, err = readBounded(s.notesPath()); err == nil {
		err = json.Unmarshal(s.notes, &found)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		s.log.Warn("ignoring the notes of the last start", "file", s.notesPath(), "error", err)
	}
	if err != nil || found.Version != s.settings.Identity.GetVersion() {
		return Notes{}
	}
	return found.Notes
}

// WriteNotes replaces the file. Calls must not overlap. It does not sync: the kernel keeps the write when the
// process ends, and a power cut is no evidence against a value.
func (s *Store) WriteNotes(notes Notes) {
	s.mu.Lock()
	frozen := s.frozen
	s.mu.Unlock()
	var data []byte
	if !notes.IsEmpty() {
		data, _ = json.Marshal(notesFile{s.settings.Identity.GetVersion(), notes}) // It has nothing that JSON refuses.
	}
	if frozen || !s.HasFile() || bytes.Equal(data, s.notes) {
		return
	}
	var err error
	if data == nil {
		err = os.Remove(s.notesPath())
	} else if err = os.MkdirAll(filepath.Dir(s.path), 0o700); err == nil {
		err = replace(s.notesPath(), data, func(*os.File) error { return nil })
	}
	if err == nil || errors.Is(err, fs.ErrNotExist) {
		s.notes = data
	} else {
		s.warnOfNotes.Do(func() { s.log.Warn("cannot note the values that it tries", "file", s.notesPath(), "error", err) })
	}
}
