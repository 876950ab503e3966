// Package keepertest runs a real keeper for a test.
//
//	keepers := keepertest.Start(t, "config")
//	k := keepers.Join("push/room")
//	err := keepers.Apply(map[string]string{"push/room.yaml": "maxConnections: 10"})
//
// It runs the command that KEEPER_BIN names. Without that variable it runs the keeper of the repository that contains
// this package, if that is built. Otherwise it runs keeper from the PATH.
package keepertest

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"example.com/keeper"
)

const (
	anyPort      = "127.0.0.1:0"
	startTimeout = time.Minute
)

// Keeper is one keeper on loopback. It ends with its test, and leaves no file behind.
type Keeper struct {
	t       testing.TB
	command []string
	folder  string
	ports   struct{ Client, Peer, HTTP string }
	server  *exec.Cmd
	joined  atomic.Int64
	secrets map[string]string
}

// Option changes what [Start] sets up.
type Option func(*Keeper)

// Secret stores a secret that the configs name by ${secret:NAME}.
func Secret(name, value string) Option {
	return func(k *Keeper) { k.secrets[name] = value }
}

// Start runs a keeper and publishes a copy of the config directory dir. An empty dir publishes nothing. It fails the test if
// the keeper does not start or the directory has an error.
func Start(t testing.TB, dir string, options ...Option) *Keeper {
	t.Helper()
	command, err := findCommand()
	if err != nil {
		t.Fatal(err)
	}
	k := &Keeper{t: t, command: command, folder: t.TempDir(), secrets: map[string]string{}}
	k.ports.Client, k.ports.Peer, k.ports.HTTP = anyPort, anyPort, anyPort
	for _, option := range options {
		option(k)
	}
	_, err = k.Run("secret", "keygen", k.path("secret.key"))
	k.must(err)
	t.Cleanup(k.Kill)
	k.Restart()
	for name, value := range k.secrets {
		_, err := k.run(value, "secret", "put", name, "--from-file", "-", "--keep-newline")
		k.must(err)
	}
	if dir != "" {
		k.must(copyFolder(k.path("config"), dir))
		k.must(k.Apply(nil))
	}
	return k
}

// Endpoint is where the keeper takes clients, as host:port.
func (k *Keeper) Endpoint() string { return k.ports.Client }

// Join joins as a process of role, which is CLUSTER/ROLE. The processes are named ROLE-1, ROLE-2 and so on. The client
// ignores the KEEPER_* variables, keeps no last good values, and closes with the test. Options override all of that.
func (k *Keeper) Join(role string, options ...keeper.Option) *keeper.Client {
	k.t.Helper()
	cluster, name, ok := strings.Cut(role, "/")
	if !ok {
		k.t.Fatalf("keepertest: role %q: expected CLUSTER/ROLE", role)
	}
	defaults := []keeper.Option{
		keeper.WithoutEnvironment(),
		keeper.WithoutState(),
		keeper.WithEndpoints(k.Endpoint()),
		keeper.WithCluster(cluster),
		keeper.WithRole(name),
		keeper.WithInstance(fmt.Sprintf("%s-%d", name, k.joined.Add(1))),
	}
	client, err := keeper.Join(k.t.Context(), append(defaults, options...)...)
	k.must(err)
	k.t.Cleanup(func() { client.Close() })
	return client
}

// Apply writes files into the copy of the config directory, publishes it, and waits until every process has answered. A key
// is a path such as push/room.yaml, and an empty text removes the file. The error has the output of keeper apply, with the
// reason of a process that refused the change.
func (k *Keeper) Apply(files map[string]string) error {
	for name, text := range files {
		if !filepath.IsLocal(name) {
			return fmt.Errorf("keepertest: %s lies outside the config directory", name)
		}
		if err := writeOrRemove(k.path("config", name), text); err != nil {
			return err
		}
	}
	_, err := k.Run("apply", k.path("config"), "--wait", "100%", "--accept-types")
	return err
}

// Run runs a command of the command line against this keeper, such as "stop", "room-1". It returns the standard output.
func (k *Keeper) Run(args ...string) (string, error) { return k.run("", args...) }

// Kill ends the keeper at once, as a crash would.
func (k *Keeper) Kill() {
	if k.server == nil {
		return
	}
	// Both fail only for a keeper that has ended already.
	_ = k.server.Process.Kill()
	_ = k.server.Wait()
	k.server = nil
}

// Restart kills the keeper if it runs, and starts it with the same data and ports.
func (k *Keeper) Restart() {
	k.t.Helper()
	k.Kill()
	log, err := os.Create(k.path("keeper.log"))
	k.must(err)
	defer log.Close()
	server := k.cmd("serve", "--data-dir", k.path("data"), "--secret-key-file", k.path("secret.key"), "--output", "json",
		"--listen-client", k.ports.Client, "--listen-peer", k.ports.Peer, "--listen-http", k.ports.HTTP)
	server.Stderr = log
	endWithParent(server)
	output, err := server.StdoutPipe()
	k.must(err)
	k.must(server.Start())
	k.server = server
	timeout := time.AfterFunc(startTimeout, func() { _ = server.Process.Kill() })
	defer timeout.Stop()
	// The keeper prints its addresses as one line of JSON when it is ready.
	ready, _ := bufio.NewReader(output).ReadBytes('\n')
	if json.Unmarshal(ready, &k.ports) != nil {
		k.Kill()
		text, _ := os.ReadFile(log.Name())
		k.t.Fatalf("keepertest: the keeper did not start: %s%s", ready, text)
	}
}

func (k *Keeper) run(input string, args ...string) (string, error) {
	command := k.cmd(args...)
	command.Env = append(command.Env, "KEEPER_ENDPOINTS="+k.Endpoint())
	var stderr strings.Builder
	command.Stdin, command.Stderr = strings.NewReader(input), &stderr
	output, err := command.Output()
	if err != nil {
		err = fmt.Errorf("keeper %s: %w\n%s%s", strings.Join(args, " "), err, output, &stderr)
	}
	return string(output), err
}

// cmd leaves out the KEEPER_* variables, which may name a real cluster and its token.
func (k *Keeper) cmd(args ...string) *exec.Cmd {
	command := exec.Command(k.command[0], slices.Concat(k.command[1:], args)...)
	command.Env = slices.DeleteFunc(os.Environ(), func(variable string) bool { return strings.HasPrefix(variable, "KEEPER_") })
	return command
}

func (k *Keeper) path(names ...string) string {
	return filepath.Join(k.folder, filepath.Join(names...))
}

func (k *Keeper) must(err error) {
	k.t.Helper()
	if err != nil {
		k.t.Fatal("keepertest: ", err)
	}
}
