package keepergrpc_test

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"example.com/keeper"
	"example.com/keeper/keepergrpc"
	"example.com/keeper/keepertest"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	health "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

var plain = grpc.WithTransportCredentials(insecure.NewCredentials())

// named answers with the name of its process and the token that it got.
type named struct {
	health.UnimplementedHealthServer
	name string
}

func (n named) Check(ctx context.Context, _ *health.HealthCheckRequest) (*health.HealthCheckResponse, error) {
	token := strings.Join(metadata.ValueFromIncomingContext(ctx, keepergrpc.TokenHeader), ",")
	return &health.HealthCheckResponse{}, grpc.SetHeader(ctx, metadata.Pairs("name", n.name, "token", token))
}

func (named) Watch(_ *health.HealthCheckRequest, stream health.Health_WatchServer) error {
	for {
		if err := stream.Send(&health.HealthCheckResponse{}); err != nil {
			return err
		}
		time.Sleep(10 * time.Millisecond)
	}
}

// serve starts a server that listens whatever its state is.
func serve(t *testing.T, keepers *keepertest.Keeper, role string, hasSlots bool, options ...grpc.ServerOption) *keeper.Client {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	k := keepers.Join(role, keeper.WithAddresses(map[string]string{"grpc": listener.Addr().String()}))
	if hasSlots {
		options = append(options, grpc.UnaryInterceptor(keepergrpc.UnaryServerInterceptor(k)), grpc.StreamInterceptor(keepergrpc.StreamServerInterceptor(k)))
	}
	server := grpc.NewServer(options...)
	health.RegisterHealthServer(server, named{name: k.Self().Name})
	go server.Serve(listener)
	t.Cleanup(server.Stop)
	go k.Run(t.Context(), func(_ context.Context, run *keeper.Run) error {
		<-run.Ready()
		return nil
	})
	return k
}

func dial(t *testing.T, target string, options ...grpc.DialOption) health.HealthClient {
	conn, err := grpc.NewClient(target, options...)
	must(t, err)
	t.Cleanup(func() { conn.Close() })
	return health.NewHealthClient(conn)
}

func ask(ctx context.Context, client health.HealthClient, options ...grpc.CallOption) (name, token string, err error) {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	var header metadata.MD
	_, err = client.Check(ctx, &health.HealthCheckRequest{}, append(options, grpc.Header(&header))...)
	return strings.Join(header["name"], ""), strings.Join(header["token"], ""), err
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantError(t *testing.T, err error, code codes.Code, text string) {
	t.Helper()
	if status.Code(err) != code || !strings.Contains(err.Error(), text) {
		t.Errorf("got %v, want %v with %q", err, code, text)
	}
}

// choosable waits until so many instances of a role may be picked.
func choosable(t *testing.T, k *keeper.Client, role string, count int) *keeper.Peers {
	t.Helper()
	peers, err := k.Discover(t.Context(), role)
	must(t, err)
	for timeout := time.After(30 * time.Second); ; {
		changed := peers.Changed()
		if len(peers.Choosable()) == count {
			return peers
		}
		select {
		case <-changed:
		case <-timeout:
			t.Fatalf("%s has %d instances, want %d", role, len(peers.Choosable()), count)
		}
	}
}

func TestCalls(t *testing.T) {
	t.Parallel()
	keepers := keepertest.Start(t, "")
	must(t, keepers.Apply(map[string]string{"_keeper/roles/push/register.yaml": "slots: 2"}))
	k := keepers.Join("push/center")

	t.Run("a key always reaches the picked instance, and calls without one reach all", func(t *testing.T) {
		for range 3 {
			serve(t, keepers, "push/saver", false)
		}
		peers := choosable(t, k, "push/saver", 3)
		client := dial(t, "keeper:///push/saver", keepergrpc.With(k), plain)
		for at := range 50 {
			key := fmt.Sprint("用户-", at)
			name, token, err := ask(keepergrpc.Key(t.Context(), key), client)
			must(t, err)
			if want, _ := peers.Pick(key); name != want.Name || token != "" {
				t.Errorf("%s went to %s with token %q, want %s", key, name, token, want.Name)
			}
		}
		seen := map[string]bool{}
		for range 200 {
			name, _, err := ask(t.Context(), client)
			must(t, err)
			seen[name] = true
		}
		if len(seen) != 3 {
			t.Errorf("calls without a key reached %v", seen)
		}
	})

	t.Run("a call waits for the holder of its slot, and carries its token", func(t *testing.T) {
		client := dial(t, "keeper:///push/register?address=grpc", keepergrpc.With(k), plain)
		short, cancel := context.WithTimeout(keepergrpc.Key(t.Context(), "ann"), 300*time.Millisecond)
		defer cancel()
		_, _, err := ask(short, client)
		wantError(t, err, codes.DeadlineExceeded, "")

		answered := make(chan string, 1)
		go func() {
			name, token, err := ask(keepergrpc.Key(t.Context(), "ann"), client)
			answered <- fmt.Sprint(name, " ", token, " ", err)
		}()
		for range 3 {
			serve(t, keepers, "push/register", true)
		}
		got := <-answered
		holder, err := choosable(t, k, "push/register", 2).Pick("ann")
		must(t, err)
		if want := fmt.Sprint(holder.Name, " ", holder.Slot, " <nil>"); got != want {
			t.Fatalf("got %s, want %s", got, want)
		}

		direct := dial(t, holder.Addresses["grpc"], plain)
		withToken := func(token string) error {
			_, _, err := ask(metadata.AppendToOutgoingContext(t.Context(), keepergrpc.TokenHeader, token), direct)
			return err
		}
		must(t, withToken(holder.Slot.String()))
		wantError(t, withToken(keeper.Token{Number: holder.Slot.Number, Epoch: holder.Slot.Epoch + 1}.String()), codes.Unavailable, "slot")
		wantError(t, withToken("seven"), codes.InvalidArgument, keepergrpc.TokenHeader)

		stream, err := client.Watch(keepergrpc.Key(t.Context(), "ann"), &health.HealthCheckRequest{})
		must(t, err)
		_, err = stream.Recv()
		must(t, err)
		_, err = keepers.Run("stop", holder.Name)
		must(t, err)
		for err == nil {
			_, err = stream.Recv()
		}
		wantError(t, err, codes.Unavailable, "slot")
		name, _, err := ask(keepergrpc.Key(t.Context(), "ann"), client)
		if err != nil || name == holder.Name {
			t.Errorf("after the stop of %s the call went to %q: %v", holder.Name, name, err)
		}
		wantError(t, withToken(holder.Slot.String()), codes.Unavailable, "holds no slot")
	})

	t.Run("a mistake is named", func(t *testing.T) {
		serve(t, keepers, "push/room", false)
		choosable(t, k, "push/room", 1)
		for target, text := range map[string]string{
			"keeper://push/room":              "with three slashes",
			"keeper:///room":                  "CLUSTER/ROLE",
			"keeper:///push/room?adress=grpc": "address=NAME",
			"keeper:///push/room?address=tcp": "has no address named tcp",
			"keeper:///push/rooms":            "keeper ps push/rooms",
		} {
			_, _, err := ask(t.Context(), dial(t, target, keepergrpc.With(k), plain))
			if err == nil || !strings.Contains(err.Error(), text) {
				t.Errorf("%s: got %v, want %q", target, err, text)
			}
		}
	})

	t.Run("the service config applies", func(t *testing.T) {
		config := keepergrpc.ServiceConfig(`{"methodConfig": [{"name": [{}], "waitForReady": true, "timeout": "0.2s"}]}`)
		_, _, err := ask(t.Context(), dial(t, "keeper:///push/nobody", keepergrpc.With(k, config), plain))
		wantError(t, err, codes.DeadlineExceeded, "")
	})

	t.Run("TLS checks the instance's host, or the name that the program sets", func(t *testing.T) {
		certificate := httptest.NewTLSServer(nil)
		certificate.Close()
		roots := x509.NewCertPool()
		roots.AddCert(certificate.Certificate())
		serve(t, keepers, "push/safe", false, grpc.Creds(credentials.NewTLS(&tls.Config{Certificates: certificate.TLS.Certificates})))
		choosable(t, k, "push/safe", 1)
		call := func(serverName string) error {
			creds := grpc.WithTransportCredentials(credentials.NewTLS(&tls.Config{RootCAs: roots, ServerName: serverName}))
			_, _, err := ask(t.Context(), dial(t, "keeper:///push/safe", keepergrpc.With(k), creds))
			return err
		}
		must(t, call(""))
		must(t, call("example.com"))
		wantError(t, call("other.test"), codes.Unavailable, "not other.test")
	})
}
