// Package lastgood keeps on disk what a process needs to start without keepers.
//
// The file is one line, plainHeader or sealedHeader, and a body. A plain body is the SHA-256 of the JSON of State, and that JSON.
// A sealed (encrypted) body is the nonce and the AES-256-GCM of the JSON. Every later release must read this format.
package lastgood

import (
	"bytes"
	"cmp"
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/settings"
)

const (
	plainHeader  = "keeper-go last-good 1 plain\n"
	sealedHeader = "keeper-go last-good 1 sealed\n"
)

// State is the content of the file. The values of its maps are replaced, never changed.
type State struct {
	ClusterID string            `json:"clusterId"`
	Endpoint  string            `json:"endpoint"`
	Policy    Policy            `json:"policy"`
	Configs   map[string]*Value `json:"configs"`
	Roles     map[string]*List  `json:"roles"`
	Origin    *Origin           `json:"origin,omitempty"`
	// Selectors has the labels on which each config depends, as in pb.ConfigSelectors.
	Selectors map[string][]string `json:"selectors,omitempty"`
}

func emptyState() State {
	return State{Configs: map[string]*Value{}, Roles: map[string]*List{}, Selectors: map[string][]string{}}
}

// TrimConfigs drops the oldest values that are not in use, until at most limit values are left.
func (s *State) TrimConfigs(limit int, isUsed func(name string) bool) {
	if len(s.Configs) <= limit {
		return
	}
	unused := slices.DeleteFunc(slices.Collect(maps.Keys(s.Configs)), isUsed)
	slices.SortFunc(unused, func(a, b string) int { return cmp.Compare(s.Configs[a].Revision, s.Configs[b].Revision) })
	for _, name := range unused[:min(len(unused), len(s.Configs)-limit)] {
		delete(s.Configs, name)
	}
}

// Policy is the role's last policy from the keepers. A time of 0 is unknown.
type Policy struct {
	HasSlots       bool   `json:"hasSlots"`
	KeepWhenCutOff bool   `json:"keepWhenCutOff"`
	StartMs        uint32 `json:"startMs"`
	DrainMs        uint32 `json:"drainMs"`
	StopMs         uint32 `json:"stopMs"`
}

// Value is one value of a config, with its position in the cluster's history.
type Value struct {
	Bytes      []byte `json:"bytes"`
	Hash       string `json:"hash"`
	ClusterID  string `json:"clusterId"`
	StoreEpoch uint64 `json:"storeEpoch"`
	Revision   uint64 `json:"revision"`
	Secret     bool   `json:"secret"`
	// ShortSecrets is as in pb.ConfigChange.
	ShortSecrets []string `json:"shortSecrets,omitempty"`
	// Units is as in pb.ConfigChange.
	Units string `json:"units,omitempty"`
	// IsUntried says that no process has been up with all its keys.
	IsUntried   bool         `json:"isUntried,omitempty"`
	RefusedWith *RefusedWith `json:"refusedWith,omitempty"`
}

// RefusedWith records that the program refused the change of this revision only because of another config in its set.
type RefusedWith struct {
	Revision uint64 `json:"revision"`
	Culprit  string `json:"culprit"`
}

// Equals reports whether both values have the same content in the same units, or both are nil.
func (v *Value) Equals(other *Value) bool {
	return v == other || v != nil && other != nil && v.Hash == other.Hash && v.Units == other.Units
}

// IsLater reports whether v comes after held, which may be nil.
func (v *Value) IsLater(held *Value) bool {
	switch {
	case held == nil:
		return true
	case v.StoreEpoch != held.StoreEpoch:
		return v.StoreEpoch > held.StoreEpoch
	// Revisions of different keeper clusters cannot be compared, so the new value wins.
	case held.ClusterID != "" && v.ClusterID != held.ClusterID:
		return true
	}
	return v.Revision > held.Revision
}

// List is the instances of a followed role.
type List struct {
	Slots uint32 `json:"slots"`
	Peers []Peer `json:"peers"`
}

// Peer is one instance. Its numeric fields are encoded as on the wire.
type Peer struct {
	Name         string            `json:"name"`
	Labels       map[string]string `json:"labels"`
	Addresses    map[string]string `json:"addresses"`
	FirstAddress string            `json:"firstAddress,omitempty"`
	State        int32             `json:"state"`
	Away         bool              `json:"away"`
	Unknown      bool              `json:"unknown,omitempty"`
	Load         uint32            `json:"load"`
	Slot         uint32            `json:"slot"`
	Epoch        uint64            `json:"epoch"`
	Metadata     map[string]string `json:"metadata,omitempty"`
	Weight       *uint32           `json:"weight,omitempty"`
}

// Store holds the State and writes it soon after each change. Without a folder it holds it in memory only.
type Store struct {
	// Found says that an earlier run with these keepers left a readable file.
	Found bool

	settings *settings.Settings
	path     string
	seal     cipher.AEAD // nil without a key
	log      *slog.Logger

	writing        sync.Mutex
	warned, failed bool              // an unsaved secret has been logged; the last write failed
	written        map[string]*Value // the configs that the file has, under writing

	mu     sync.Mutex
	state  State
	lists  map[string]func() *List // the lists that are newer than those in state
	timer  *time.Timer
	due    time.Time // zero while the file is current
	frozen bool
}

// Open reads the file of a process. It logs and ignores a file that it cannot read.
func Open(s *settings.Settings) *Store {
	store := &Store{settings: s, log: s.Log, state: emptyState(), lists: map[string]func() *List{}}
	if s.StateDir != "" {
		store.path = filepath.Join(s.StateDir, fileName(s))
		// NewCipher fails if no key is set, and seal then stays nil.
		if block, err := aes.NewCipher(s.LastGoodKey); err == nil {
			store.seal, _ = cipher.NewGCMWithRandomNonce(block)
		}
		err := store.read()
		store.Found = err == nil
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			store.state = emptyState()
			s.Log.Warn("ignoring the last good values", "file", store.path, "error", err)
		}
	}
	store.written = maps.Clone(store.state.Configs)
	store.fitRun()
	return store
}

// fileName returns a readable name. The hash distinguishes identities whose readable parts are equal.
func fileName(s *settings.Settings) string {
	namespace, id := cmp.Or(s.Namespace, "default"), s.Identity
	readable := strings.Map(func(r rune) rune {
		if r == '-' || r >= '0' && r <= '9' || r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' {
			return r
		}
		return '_'
	}, id.Cluster+"-"+id.Role+"-"+id.Instance)
	sum := sha256.Sum256([]byte(strings.Join([]string{namespace, id.Cluster, id.Role, id.Instance}, "/")))
	return fmt.Sprintf("%.100s-%x.go-state", readable, sum[:8])
}

func readBounded(path string) ([]byte, error) {
	if info, err := os.Stat(path); err == nil && info.Size() > limits.StateFile {
		return nil, fmt.Errorf("it has more than %d bytes", limits.StateFile)
	}
	return os.ReadFile(path)
}

func (s *Store) read() error {
	data, err := readBounded(s.path)
	if err != nil {
		return err
	}
	if body, sealed := bytes.CutPrefix(data, []byte(sealedHeader)); sealed {
		if s.seal == nil {
			return errors.New("it is sealed: set KEEPER_LAST_GOOD_KEY")
		}
		// The file's name is authenticated too, so the file of another process does not decrypt.
		if data, err = s.seal.Open(nil, nil, body, []byte(filepath.Base(s.path))); err != nil {
			return errors.New("it is damaged, or sealed with another key")
		}
		return json.Unmarshal(data, &s.state)
	}
	body, plain := bytes.CutPrefix(data, []byte(plainHeader))
	if !plain || len(body) < sha256.Size || sha256.Sum256(body[sha256.Size:]) != [sha256.Size]byte(body) {
		return errors.New("it is damaged, or of a newer SDK")
	}
	return json.Unmarshal(body[sha256.Size:], &s.state)
}

// HasFile reports whether the state is written to a file, and so serves a later run.
func (s *Store) HasFile() bool { return s.path != "" }

// Read calls visit with the state. visit must not keep the state's maps.
func (s *Store) Read(visit func(*State)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.takeLists()
	visit(&s.state)
}

// Change edits the state, and has it written after delay at the latest.
func (s *Store) Change(delay time.Duration, edit func(*State)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.takeLists()
	edit(&s.state)
	s.writeWithin(delay)
}

// ChangeRole is Change for the list of a role. It calls list only when the state is next read, edited or written.
func (s *Store) ChangeRole(delay time.Duration, role string, list func() *List) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.lists[role] = list
	s.writeWithin(delay)
}

func (s *Store) takeLists() {
	for role, list := range s.lists {
		s.state.Roles[role] = list()
	}
	clear(s.lists)
}

func (s *Store) writeWithin(delay time.Duration) {
	due := time.Now().Add(delay)
	isDueSooner := !s.due.IsZero() && s.due.Before(due)
	if s.path == "" || s.frozen || isDueSooner {
		return
	}
	if s.due = due; s.timer == nil {
		s.timer = time.AfterFunc(delay, s.flush)
	} else {
		s.timer.Reset(delay)
	}
}

// Freeze ends all writing, because the file belongs to a newer process.
func (s *Store) Freeze() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.frozen = true; s.timer != nil {
		s.timer.Stop()
	}
}

// Close writes what has changed, and ends all writing.
func (s *Store) Close() {
	s.flush()
	s.Freeze()
}

// CatchUp writes the file now if it has an outdated value of one of these configs.
func (s *Store) CatchUp(names []string) {
	s.writing.Lock()
	s.mu.Lock()
	isOutdated := slices.ContainsFunc(names, func(name string) bool {
		return s.written[name] != nil && !s.written[name].Equals(s.state.Configs[name])
	})
	s.mu.Unlock()
	s.writing.Unlock()
	if isOutdated {
		s.flush()
	}
}

func (s *Store) flush() {
	s.writing.Lock()
	defer s.writing.Unlock()
	s.mu.Lock()
	s.takeLists()
	state, isDue := s.state, !s.due.IsZero() && !s.frozen
	state.Configs, state.Roles, s.due = maps.Clone(state.Configs), maps.Clone(state.Roles), time.Time{}
	state.Selectors = maps.Clone(state.Selectors)
	maps.DeleteFunc(state.Selectors, func(name string, _ []string) bool { return state.Configs[name] == nil })
	s.mu.Unlock()
	if !isDue {
		return
	}
	err := s.write(s.encode(state))
	if err != nil && !s.failed {
		s.log.Warn("cannot save the last good values", "file", s.path, "error", err)
	}
	if s.failed = err != nil; !s.failed {
		s.written = state.Configs
	}
}

// encode returns the file's content. Without a key it leaves out the configs that hold secrets.
func (s *Store) encode(state State) []byte {
	for name, value := range state.Configs {
		if value == nil || !value.Secret || s.seal != nil {
			continue
		}
		delete(state.Configs, name)
		if !s.warned {
			s.warned = true
			s.log.Warn("a config with secrets is not saved, so this process needs a keeper to start; set KEEPER_LAST_GOOD_KEY",
				"config", name)
		}
	}
	data, _ := json.Marshal(state) // State has nothing that JSON refuses.
	if s.seal != nil {
		return s.seal.Seal([]byte(sealedHeader), nil, data, []byte(filepath.Base(s.path)))
	}
	sum := sha256.Sum256(data)
	return append(append([]byte(plainHeader), sum[:]...), data...)
}

func (s *Store) write(data []byte) error {
	folder := filepath.Dir(s.path)
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return err
	}
	if err := replace(s.path, data); err != nil {
		return err
	}
	// Not every system can sync a folder. Without it, a crash at worst brings the previous file back.
	if parent, err := os.Open(folder); err == nil {
		_ = parent.Sync()
		_ = parent.Close()
	}
	return nil
}

// replace writes a file atomically.
func replace(path string, data []byte) error {
	// The temporary file has a fixed name, so that crashes leave at most one. O_EXCL does not follow a symbolic link.
	draft := path + ".draft"
	_ = os.Remove(draft)
	file, err := os.OpenFile(draft, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = file.Write(data)
	if err = errors.Join(err, file.Sync(), file.Close()); err != nil {
		_ = os.Remove(draft)
		return err
	}
	return os.Rename(draft, path)
}
