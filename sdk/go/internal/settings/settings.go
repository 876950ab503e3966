// Package settings merges a program's options with the KEEPER_* variables, and checks the result.
package settings

import (
	"cmp"
	"crypto/rand"
	"encoding/base64"
	"log/slog"
	"maps"
	"math"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/processvalues"
)

// Given holds the options that a program passed. For a zero value, the matching KEEPER_* variable decides.
// NoState keeps nothing on disk, NoProfiles refuses the keepers' requests for profiles, and NoEnvironment ignores all
// KEEPER_* variables.
type Given struct {
	Cluster, Role, Instance, Version, Namespace string
	Labels, Addresses                           map[string]string
	Endpoints                                   []string
	TTL, JoinTimeout                            time.Duration // 0: the default
	TLS                                         bool
	CAFile, CertFile, KeyFile, ServerName       string
	Token, TokenFile, StateDir                  string
	LastGoodKey                                 []byte
	NoState, NoProfiles, NoEnvironment          bool
	Log                                         *slog.Logger
}

// Settings are what a client runs with. StateDir is the folder for the last good values, and LastGoodKey encrypts them.
// Profiles says whether keepers may profile the process. A TTL or JoinTimeout of 0 selects the default.
type Settings struct {
	Identity    *pb.ProcessIdentity
	Namespace   string
	Endpoints   []string
	TTL         time.Duration
	JoinTimeout time.Duration // negative: no limit
	Credentials *Credentials
	StateDir    string // empty: keep nothing
	LastGoodKey []byte
	Profiles    bool
	// ProcessValues fills in ${ref:process#/…}.
	ProcessValues *processvalues.Values
	Log           *slog.Logger
	// Release frees the instance name for another process, if Resolve picked that name. Otherwise it does nothing.
	Release func()
}

// IsDeployed reports whether an agent has started the process.
func (s *Settings) IsDeployed() bool {
	_, has := s.Identity.GetLabels()["deployed"]
	return has
}

type environment func(name string) string

// Resolve returns the settings, or an E_INVALID_ARGUMENT that names the option or variable to correct.
func Resolve(given Given) (*Settings, error) {
	env := environment(func(name string) string {
		if given.NoEnvironment && strings.HasPrefix(name, "KEEPER_") {
			return ""
		}
		return strings.TrimSpace(os.Getenv(name))
	})
	s := &Settings{
		Namespace: cmp.Or(given.Namespace, env("KEEPER_NAMESPACE")),
		Log:       cmp.Or(given.Log, slog.Default()),
		Release:   func() {},
	}
	for _, step := range []func(Given, environment) error{s.identity, s.endpoints, s.times, s.credentials, s.state} {
		if err := step(given, env); err != nil {
			return nil, err
		}
	}
	profiles, err := env.flag("KEEPER_PROFILING", true)
	if err != nil {
		return nil, err
	}
	s.Profiles = profiles && !given.NoProfiles
	if s.Identity.Instance == "" {
		s.Identity.Instance, s.Release = defaultName(s.Namespace, s.Identity)
	}
	// These variables describe the process and not the client, so they count without the environment, too.
	s.ProcessValues = &processvalues.Values{Instance: s.Identity.Instance, Env: os.Getenv}
	return s, nil
}

// identity sets s.Identity. Its Incarnation is a random id that tells the starts of one instance apart.
func (s *Settings) identity(given Given, env environment) (err error) {
	host, _ := os.Hostname()
	id := &pb.ProcessIdentity{
		Cluster:     cmp.Or(given.Cluster, env("KEEPER_CLUSTER")),
		Role:        cmp.Or(given.Role, env("KEEPER_ROLE")),
		Instance:    cmp.Or(given.Instance, env("KEEPER_INSTANCE")),
		Version:     cmp.Or(given.Version, env("KEEPER_VERSION")),
		Incarnation: rand.Text(),
		Host:        cmp.Or(strings.ToValidUTF8(host, "?"), "localhost"),
		Pid:         uint32(os.Getpid()),
	}
	s.Identity = id
	// An empty instance is allowed, because Resolve picks a name later. "default" only lets it pass this check.
	for _, part := range [][2]string{{"Cluster", id.Cluster}, {"Role", id.Role}, {"Instance", cmp.Or(id.Instance, "default")}} {
		kind, name := strings.ToLower(part[0]), part[1]
		if name == "" {
			return fault.Invalid("the %s is missing: set KEEPER_%s, or pass keeper.With%s", kind, strings.ToUpper(kind), part[0])
		}
		if !IsName(name) {
			return fault.Invalid("%s %q: expected 1 to %d bytes without / and control characters", kind, name, limits.NameBytes)
		}
	}
	if !utf8.ValidString(id.Version) || !utf8.ValidString(s.Namespace) {
		return fault.Invalid("the version or the namespace is not valid UTF-8")
	}
	if id.Labels, err = env.pairs("KEEPER_LABELS", given.Labels); err != nil {
		return err
	}
	id.Addresses, err = env.pairs("KEEPER_ADDRESSES", given.Addresses)
	return err
}

// IsText reports whether text has 1 to limit bytes of UTF-8, without control characters.
func IsText(text string, limit int) bool {
	return text != "" && len(text) <= limit && utf8.ValidString(text) && !strings.ContainsFunc(text, unicode.IsControl)
}

// IsName reports whether name may be a cluster, a role or an instance.
func IsName(name string) bool { return IsText(name, limits.NameBytes) && !strings.Contains(name, "/") }

// pairs reads name=value,name=value from a variable. Under an agent (KEEPER_PROCESS is set), the given pairs are added
// to those of the variable. Otherwise given, if it is not nil, replaces them.
func (env environment) pairs(variable string, given map[string]string) (map[string]string, error) {
	pairs := map[string]string{}
	if given == nil || env("KEEPER_PROCESS") != "" {
		for _, part := range list(env(variable)) {
			name, value, found := strings.Cut(part, "=")
			if name = strings.TrimSpace(name); !found || name == "" {
				return nil, fault.Invalid("%s: expected name=value, got %q", variable, part)
			}
			pairs[name] = strings.TrimSpace(value)
		}
	}
	maps.Copy(pairs, given)
	for name, value := range pairs {
		if !utf8.ValidString(name) || !utf8.ValidString(value) {
			return nil, fault.Invalid("the label or address %q is not valid UTF-8", name)
		}
	}
	return pairs, nil
}

// list splits text at commas, and drops spaces and empty parts.
func list(text string) (parts []string) {
	for part := range strings.SplitSeq(text, ",") {
		if part = strings.TrimSpace(part); part != "" {
			parts = append(parts, part)
		}
	}
	return parts
}

// flag reads an on/off variable. unset is the result if the variable is not set.
func (env environment) flag(variable string, unset bool) (bool, error) {
	switch strings.ToLower(env(variable)) {
	case "":
		return unset, nil
	case "on", "true", "yes", "1":
		return true, nil
	case "off", "false", "no", "0":
		return false, nil
	}
	return false, fault.Invalid("%s is %q: expected on or off", variable, env(variable))
}

func (s *Settings) endpoints(given Given, env environment) error {
	all := list(cmp.Or(strings.Join(given.Endpoints, ","), env("KEEPER_ENDPOINTS"), "127.0.0.1:7400"))
	if len(all) == 0 || len(all) > limits.Endpoints {
		return fault.Invalid("%d endpoints: expected 1 to %d", len(all), limits.Endpoints)
	}
	for _, endpoint := range all {
		if !IsEndpoint(endpoint) {
			return fault.Invalid("endpoint %q: expected host:port or [v6]:port, without a scheme, and commas between them", endpoint)
		}
		if !slices.Contains(s.Endpoints, endpoint) {
			s.Endpoints = append(s.Endpoints, endpoint)
		}
	}
	return nil
}

func IsEndpoint(text string) bool {
	host, port, err := net.SplitHostPort(text)
	number, _ := strconv.ParseUint(port, 10, 32)
	// A DNS name has at most 255 bytes.
	return err == nil && IsText(host, 255) && !strings.ContainsAny(host, "/ ") && number >= 1 && number <= math.MaxUint16
}

func (s *Settings) times(given Given, env environment) error {
	ttl, err := env.millis("KEEPER_TTL_MS", given.TTL)
	if err != nil {
		return err
	}
	// A negative TTL is an error only if the program passed it.
	if ttl < 0 && given.TTL < 0 {
		return fault.Invalid("the TTL is %v: expected %v to %v", ttl, limits.TTLMin, limits.TTLMax)
	}
	// Keepers enforce the minimum. A TTL that is still negative came from a huge KEEPER_TTL_MS, and gets the maximum.
	s.TTL = min(ttl, limits.TTLMax)
	if ttl < 0 {
		s.TTL = limits.TTLMax
	}
	timeout, err := env.millis("KEEPER_JOIN_TIMEOUT_MS", given.JoinTimeout)
	s.JoinTimeout = timeout
	return err
}

// millis returns the given time, or else the variable's, or else 0. A variable above math.MaxInt32 ms (about 25 days)
// gives -1, which stands for no limit.
func (env environment) millis(variable string, given time.Duration) (time.Duration, error) {
	if given != 0 || env(variable) == "" {
		return given, nil
	}
	ms, err := strconv.ParseFloat(env(variable), 64)
	// The negated comparison also refuses NaN.
	if err != nil || !(ms >= 0) {
		return 0, fault.Invalid("%s is %q: expected a number of milliseconds", variable, env(variable))
	}
	if ms > math.MaxInt32 {
		return -1, nil
	}
	return time.Duration(ms * float64(time.Millisecond)), nil
}

// state sets s.StateDir and s.LastGoodKey.
func (s *Settings) state(given Given, env environment) error {
	if given.NoState {
		return nil
	}
	if s.StateDir = cmp.Or(given.StateDir, env("KEEPER_STATE_DIR")); s.StateDir == "" {
		// systemd sets STATE_DIRECTORY to a list of folders with colons between them.
		systemd, _, _ := strings.Cut(env("STATE_DIRECTORY"), ":")
		base := cmp.Or(systemd, env("XDG_STATE_HOME"))
		if home, err := os.UserHomeDir(); base == "" && err == nil {
			base = filepath.Join(home, ".local", "state")
		}
		if base == "" {
			s.Log.Warn("no folder for the last good values, so this process needs a keeper to start; set KEEPER_STATE_DIR")
			return nil
		}
		s.StateDir = filepath.Join(base, "keeper")
	}
	if absolute, err := filepath.Abs(s.StateDir); err == nil {
		s.StateDir = absolute
	}
	return s.key(given.LastGoodKey, env)
}

// key sets s.LastGoodKey from the option, the variable or the key file, in that order. It stays nil without any.
func (s *Settings) key(given []byte, env environment) error {
	const keyBytes = 32
	if s.LastGoodKey = given; given != nil {
		if len(given) != keyBytes {
			return fault.Invalid("the key of the last good values has %d bytes: expected %d", len(given), keyBytes)
		}
		return nil
	}
	source, text := "KEEPER_LAST_GOOD_KEY", env("KEEPER_LAST_GOOD_KEY")
	if path := env("KEEPER_LAST_GOOD_KEY_FILE"); text == "" && path != "" {
		if info, err := os.Stat(path); err == nil && info.Mode().Perm()&0o077 != 0 && runtime.GOOS != "windows" {
			return fault.Invalid("others can read the key file %s: run chmod 600 on it", path)
		}
		content, err := readText(path)
		if err != nil {
			return fault.Invalid("KEEPER_LAST_GOOD_KEY_FILE: %v", err)
		}
		source, text = path, content
	} else if text == "" {
		return nil
	}
	key, err := base64.RawStdEncoding.DecodeString(strings.TrimRight(text, "="))
	if err != nil || len(key) != keyBytes {
		return fault.Invalid("%s: expected %d bytes in base64, as from `openssl rand -base64 32`", source, keyBytes)
	}
	s.LastGoodKey = key
	return nil
}
