package keeper

import (
	"log/slog"
	"maps"
	"slices"
	"time"

	"example.com/keeper/internal/settings"
)

// Option configures [Join] and [Main]. An option wins over its KEEPER_* variable. A zero argument leaves the choice to the variable.
type Option func(*options)

type options struct{ settings.Given }

// applied returns value with the options applied to it, in order.
func applied[T any, Option ~func(*T)](value T, options []Option) T {
	for _, option := range options {
		option(&value)
	}
	return value
}

// WithCluster names the cluster of the process, in place of KEEPER_CLUSTER. One of the two is required.
func WithCluster(cluster string) Option { return func(o *options) { o.Cluster = cluster } }

// WithRole names the role of the process, without its cluster, in place of KEEPER_ROLE. One of the two is required.
func WithRole(role string) Option { return func(o *options) { o.Role = role } }

// WithInstance names the process, in place of KEEPER_INSTANCE. The name is unique in the role, and the same after a restart.
// The default is the machine's name, with -2, -3 … for more processes of the role there.
func WithInstance(instance string) Option { return func(o *options) { o.Instance = instance } }

// WithVersion gives the version of the program, in place of KEEPER_VERSION.
func WithVersion(version string) Option { return func(o *options) { o.Version = version } }

// WithNamespace replaces KEEPER_NAMESPACE. Keepers accept processes in "default" only.
func WithNamespace(namespace string) Option { return func(o *options) { o.Namespace = namespace } }

// WithLabels replaces KEEPER_LABELS. Under an agent it adds to them.
func WithLabels(labels map[string]string) Option {
	return func(o *options) { o.Labels = maps.Clone(labels) }
}

// WithAddresses replaces KEEPER_ADDRESSES. Under an agent it adds to them.
func WithAddresses(addresses map[string]string) Option {
	return func(o *options) { o.Addresses = maps.Clone(addresses) }
}

// WithEndpoints lists keepers as host:port, in place of KEEPER_ENDPOINTS. The client learns the others from any of them.
// The default is 127.0.0.1:7400.
func WithEndpoints(endpoints ...string) Option {
	return func(o *options) { o.Endpoints = slices.Clone(endpoints) }
}

// WithTTL sets the session's TTL, after which a silent process counts as gone, in place of KEEPER_TTL_MS.
// Keepers grant whole seconds from 1 s to 10 min. The default is 15 s.
func WithTTL(ttl time.Duration) Option { return func(o *options) { o.TTL = ttl } }

// WithJoinTimeout bounds the wait of [Join] for a keeper, in place of KEEPER_JOIN_TIMEOUT_MS.
// The default is 5 s, and with it Join does not fail while the process waits in a keeper's queue.
// With a negative time only the context ends the wait.
func WithJoinTimeout(timeout time.Duration) Option {
	return func(o *options) { o.JoinTimeout = timeout }
}

// TLS names PEM files. The client reads them again for each connection, so a renewal needs no restart.
type TLS struct {
	// CAFile has the CAs of the keepers, in place of KEEPER_CACERT. The default is the system's CAs.
	CAFile string
	// CertFile and KeyFile are the client's own, in place of KEEPER_CERT and KEEPER_KEY.
	CertFile, KeyFile string
	// ServerName is the name in the keepers' certificates, in place of KEEPER_TLS_SERVER_NAME. The default is the endpoint's host.
	ServerName string
}

// WithTLS turns TLS on.
func WithTLS(files TLS) Option {
	return func(o *options) {
		o.TLS, o.CAFile, o.CertFile, o.KeyFile, o.ServerName = true, files.CAFile, files.CertFile, files.KeyFile, files.ServerName
	}
}

// WithToken sets the access token, in place of KEEPER_TOKEN. Without TLS a token goes only to a loopback address.
func WithToken(token string) Option { return func(o *options) { o.Token = token } }

// WithTokenFile replaces KEEPER_TOKEN_FILE. The client reads the file again for each connection.
func WithTokenFile(path string) Option { return func(o *options) { o.TokenFile = path } }

// WithStateDir names the folder of the last good values, in place of KEEPER_STATE_DIR.
// The default is "keeper" below the first of $STATE_DIRECTORY, $XDG_STATE_HOME and ~/.local/state.
func WithStateDir(folder string) Option {
	return func(o *options) { o.StateDir, o.NoState = folder, false }
}

// WithoutState keeps nothing on disk. The process then needs a keeper to start.
func WithoutState() Option { return func(o *options) { o.NoState = true } }

// WithLastGoodKey encrypts the last good values with a key of 32 bytes, in place of KEEPER_LAST_GOOD_KEY.
// Without a key, configs with secrets are not saved.
func WithLastGoodKey(key []byte) Option {
	return func(o *options) { o.LastGoodKey = slices.Clone(key) }
}

// WithoutProfiles refuses the keepers' orders for profiles, as KEEPER_PROFILING=off does.
func WithoutProfiles() Option { return func(o *options) { o.NoProfiles = true } }

// WithoutEnvironment ignores the KEEPER_* variables, as a test should. Only ${ref:process#/…} still reads its own.
func WithoutEnvironment() Option { return func(o *options) { o.NoEnvironment = true } }

// WithLogger sets the logger. The default is [slog.Default]. Its handler must neither block nor call the client.
func WithLogger(logger *slog.Logger) Option { return func(o *options) { o.Log = logger } }

// WithProcessValues has no effect.
//
// Deprecated: The SDK always fills in ${ref:process#/…}.
func WithProcessValues() Option { return func(*options) {} }
