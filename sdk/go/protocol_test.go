package keeper_test

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"io"
	"log/slog"
	"math"
	"math/big"
	"os"
	"path/filepath"
	"runtime"
	"runtime/pprof"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/metadata"

	"example.com/keeper"
	"example.com/keeper/internal/delta"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
)

func TestAnOldKeeperIsNamedAndLeft(t *testing.T) {
	t.Parallel()
	old := script(t, &pb.Welcome{Serves: 31})
	_, err := keeper.Join(t.Context(), old.options()...)
	if !errors.Is(err, keeper.ErrUnsupported) || !strings.Contains(err.Error(), old.endpoint) || !strings.Contains(err.Error(), "upgrade the keepers first") {
		t.Fatal(err)
	}
	old.await(func(f *pb.ClientFrame) bool { return f.GetLeave() != nil })
}

func TestAnOldKeeperLeadsToANewOne(t *testing.T) {
	t.Parallel()
	upgraded := script(t, &pb.Welcome{})
	old := script(t, &pb.Welcome{Serves: 31, Endpoints: []string{upgraded.endpoint}})
	if status := old.join().Status(); status.Endpoint != upgraded.endpoint {
		t.Fatalf("%+v", status)
	}
}

func TestARunningProcessLeavesAnOldKeeperOnlyOnceItsLeaseHasRunOut(t *testing.T) {
	t.Parallel()
	const ttl = 500 * time.Millisecond
	old := script(t, &pb.Welcome{Serves: 31, Resumed: true})
	first := script(t, &pb.Welcome{TtlMs: uint32(ttl.Milliseconds()), Endpoints: []string{old.endpoint}})
	began := time.Now()
	k := first.join()
	first.stop()
	old.await(func(f *pb.ClientFrame) bool { return f.GetLeave() != nil })
	if waited := time.Since(began); waited < ttl || k.Status().State != keeper.Away {
		t.Fatalf("left after %v: %+v", waited, k.Status())
	}
}

// showTokens makes a server report the authorization of each stream.
func showTokens(shown chan<- []string) grpc.ServerOption {
	return grpc.StreamInterceptor(func(_ any, stream grpc.ServerStream, _ *grpc.StreamServerInfo, next grpc.StreamHandler) error {
		shown <- metadata.ValueFromIncomingContext(stream.Context(), "authorization")
		return next(nil, stream)
	})
}

func TestATokenGoesInTheClearOnlyToLoopback(t *testing.T) {
	t.Parallel()
	shown := make(chan []string, 10)
	s := script(t, &pb.Welcome{}, showTokens(shown))
	// 0.0.0.0 is no loopback address, but a connection to it stays on this machine.
	for host, want := range map[string]string{"127.0.0.1": "Bearer hunter2", "0.0.0.0": ""} {
		k := s.join(keeper.WithToken("hunter2"), keeper.WithEndpoints(strings.Replace(s.endpoint, "127.0.0.1", host, 1)))
		if got := strings.Join(receive(t, shown), ""); got != want {
			t.Errorf("%s got %q", host, got)
		}
		must(0, k.Close())
	}
}

func TestARenewedTokenSkipsTheReconnectDelay(t *testing.T) {
	t.Parallel()
	shown := make(chan []string, 10)
	s := script(t, &pb.Welcome{ReconnectDelayMs: 60_000}, showTokens(shown))
	file := filepath.Join(t.TempDir(), "token")
	// The delay is random, so one quick reconnect proves little.
	for at, token := range []string{"first", "second", "third"} {
		must(0, os.WriteFile(file+".new", []byte(token), 0o600))
		must(0, os.Rename(file+".new", file))
		if at == 0 {
			s.join(keeper.WithTokenFile(file))
		}
		if got := strings.Join(receive(t, shown), ""); got != "Bearer "+token {
			t.Fatalf("got %q for the %s token", got, token)
		}
	}
}

// certify writes a self-signed certificate for the name "keeper" with its key, and returns it for a server.
func certify(t *testing.T, path string) tls.Certificate {
	public, private, _ := ed25519.GenerateKey(nil)
	template := &x509.Certificate{SerialNumber: big.NewInt(1), DNSNames: []string{"keeper"}, NotAfter: time.Now().Add(time.Hour)}
	text := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: must(x509.CreateCertificate(rand.Reader, template, template, public, private))})
	text = append(text, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: must(x509.MarshalPKCS8PrivateKey(private))})...)
	if err := os.WriteFile(path, text, 0o600); err != nil {
		t.Fatal(err)
	}
	return must(tls.X509KeyPair(text, text))
}

func TestTLSChecksTheKeeperAndReadsRenewedFiles(t *testing.T) {
	t.Parallel()
	server, client := filepath.Join(t.TempDir(), "server.pem"), filepath.Join(t.TempDir(), "client.pem")
	first, shown := certify(t, client), make(chan []byte, 100)
	s := script(t, &pb.Welcome{}, grpc.Creds(credentials.NewTLS(&tls.Config{
		Certificates: []tls.Certificate{certify(t, server)}, ClientAuth: tls.RequireAnyClientCert,
		VerifyConnection: func(state tls.ConnectionState) error { shown <- state.PeerCertificates[0].Raw; return nil },
	})))
	for name, files := range map[string]keeper.TLS{
		"another CA":     {CAFile: client, CertFile: client, KeyFile: client, ServerName: "keeper"},
		"another name":   {CAFile: server, CertFile: client, KeyFile: client},
		"no certificate": {CAFile: server, ServerName: "keeper"},
	} {
		if _, err := keeper.Join(t.Context(), s.options(keeper.WithTLS(files), keeper.WithJoinTimeout(time.Second))...); !errors.Is(err, keeper.ErrTLS) {
			t.Errorf("%s: %v", name, err)
		}
	}
	s.join(keeper.WithTLS(keeper.TLS{CAFile: server, CertFile: client, KeyFile: client, ServerName: "keeper"}))
	renewed := certify(t, client)
	s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Goodbye{Goodbye: &pb.Goodbye{}}}
	if !bytes.Equal(receive(t, shown), first.Certificate[0]) || !bytes.Equal(receive(t, shown), renewed.Certificate[0]) {
		t.Error("the second connection must show the renewed certificate")
	}
}

func (s *scripted) push(revision uint64, value string, secret bool) *pb.Ack {
	change := &pb.ConfigChange{Name: "push/room", Revision: revision, Value: []byte(value), Hash: delta.Hash([]byte(value)), Secret: secret}
	s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Push{Push: &pb.Push{StoreEpoch: 1, Revision: revision, Changes: []*pb.ConfigChange{change}}}}
	return s.await(func(f *pb.ClientFrame) bool {
		return f.GetAcks() != nil && f.GetAcks().Acks[0].State != pb.AckState_ACK_STATE_RECEIVED
	}).GetAcks().Acks[0]
}

func watchText(s *scripted, k *keeper.Client, validate func(*string) error) *keeper.Value[string] {
	watched := make(chan *keeper.Value[string], 1)
	go func() { watched <- must(keeper.Config[string]("push/room").Watch(s.t.Context(), k, validate)) }()
	s.await(func(f *pb.ClientFrame) bool { return f.GetSubscribe() != nil })
	s.push(1, `"good"`, false)
	return receive(s.t, watched)
}

type nilError struct{ text string }

func (e *nilError) Error() string { return e.text }

// misbehave fails in the way that how names.
func misbehave(how string) error {
	switch how {
	case "panic":
		panic("boom")
	case "goexit":
		runtime.Goexit()
	case "nil pointer":
		return (*nilError)(nil)
	case "long":
		return errors.New(strings.Repeat("\xff房", 5000))
	}
	return nil
}

var misbehaviours = []string{"panic", "goexit", "nil pointer", "long"}

func TestConfigCallbacksThatMisbehave(t *testing.T) {
	t.Parallel()
	s := script(t, &pb.Welcome{})
	value := watchText(s, s.join(), func(text *string) error { return misbehave(*text) })
	value.OnUpdate(func(_ context.Context, next, _ *string) error { return misbehave(strings.TrimPrefix(*next, "later ")) })
	for at, how := range misbehaviours {
		before, revision := *value.Load(), uint64(2+2*at)
		ack := s.push(revision, `"`+how+`"`, false)
		if ack.State != pb.AckState_ACK_STATE_REJECTED || ack.Configs[0].Revision != revision-1 || len(ack.Reason) > 4096 || *value.Load() != before {
			t.Errorf("a validator with %s: %v", how, ack)
		}
		if ack := s.push(revision+1, `"later `+how+`"`, false); ack.State != pb.AckState_ACK_STATE_FAILED || *value.Load() != "later "+how {
			t.Errorf("OnUpdate with %s: %v", how, ack)
		}
	}
}

func TestTheLogHasNoSecret(t *testing.T) {
	t.Parallel()
	s, log := script(t, &pb.Welcome{}), new(logBuffer)
	quote := func(prefix, text string) error {
		if strings.HasPrefix(text, prefix) {
			panic(text)
		}
		return nil
	}
	k := s.join(keeper.WithLogger(slog.New(slog.NewTextHandler(log, nil))))
	value := watchText(s, k, func(text *string) error { return quote("now", *text) })
	value.OnUpdate(func(_ context.Context, next, _ *string) error { return quote("later", *next) })
	s.push(2, `"now hunter2"`, true)
	s.push(3, `"later hunter2"`, true)
	must(keeper.Command[string, bool]("do").Handle(k, func(context.Context, string) (bool, error) { panic("dial hunter2") }))
	go k.Run(t.Context(), func(context.Context, *keeper.Run) error { return nil })
	s.command(&pb.Command{Id: "1", Kind: "do", Payload: []byte(`""`)})
	eventually(t, "the command is logged", func() bool { return strings.Contains(log.String(), "a command failed") })
	if text := log.String(); strings.Contains(text, "hunter2") || strings.Count(text, "***") != 3 {
		t.Error(text)
	}
}

func TestCommandsThatMisbehave(t *testing.T) {
	t.Parallel()
	s := script(t, &pb.Welcome{})
	k := s.join()
	must(keeper.Command[string, float64]("do").Handle(k, func(_ context.Context, how string) (float64, error) { return math.NaN(), misbehave(how) }))
	go k.Run(t.Context(), func(context.Context, *keeper.Run) error { return nil })
	for _, how := range append(misbehaviours, "no JSON") {
		s.command(&pb.Command{Id: how + "/1", Kind: "do", Payload: []byte(`"` + how + `"`)})
		ack := s.await(func(f *pb.ClientFrame) bool { return f.GetCommandAcks() != nil }).GetCommandAcks().Acks[0]
		if ack.State != pb.AckState_ACK_STATE_FAILED || ack.Reason == "" || strings.HasPrefix(ack.Reason, "done, but") != (how == "no JSON") {
			t.Errorf("%s: %v", how, ack)
		}
	}
}

func TestRunsAndEventHandlersThatMisbehave(t *testing.T) {
	t.Parallel()
	for _, how := range misbehaviours {
		s := script(t, &pb.Welcome{})
		k := s.join()
		go k.Run(t.Context(), func(context.Context, *keeper.Run) error { return misbehave(how) })
		s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Assignment{Assignment: &pb.Assignment{}}}
		if life := s.await(func(f *pb.ClientFrame) bool { return f.GetLife().GetReason() != "" }).GetLife(); life.State != pb.LifeState_LIFE_STATE_STANDBY {
			t.Errorf("%s: %v", how, life)
		}
		must(k.OnEvent(keeper.EventFilter{Kind: "slot.free"}, func(context.Context, keeper.Event) error { return misbehave(how) }))
		serve := s.call(func(call *pb.Call) bool { return call.GetHandlersServe() != nil })
		task := &pb.HandlersWork_Task{Task: &pb.HandlerTask{Task: "t", Attempt: 1, Event: &pb.HandlerEvent{Id: "e", Kind: "slot.free"}}}
		s.result(&pb.Result{Id: serve.Id, More: true, Response: &pb.Result_HandlersServe{HandlersServe: &pb.HandlersWork{Kind: task}}})
		done := s.call(func(call *pb.Call) bool { return call.GetHandlersDone() != nil })
		if s.result(&pb.Result{Id: done.Id}); done.GetHandlersDone().GetReason() == "" {
			t.Errorf("%s: %v", how, done)
		}
	}
}

func TestBlockedCallbacksStopNeitherHeartbeatsNorSamples(t *testing.T) {
	t.Parallel()
	s := script(t, &pb.Welcome{})
	k, entered, release := s.join(), make(chan bool, 100), make(chan struct{})
	defer close(release)
	block := func() float64 { entered <- true; <-release; return 0 }
	watchText(s, k, nil).OnValue(func(context.Context, *string, *string) error { block(); return nil })
	must(keeper.Command[any, any]("do").Handle(k, func(context.Context, any) (any, error) { return block(), nil }))
	go k.Run(t.Context(), func(context.Context, *keeper.Run) error { block(); return nil })
	s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Assignment{Assignment: &pb.Assignment{}}}
	s.command(&pb.Command{Id: "a/1", Kind: "do"})
	k.ReportLoad(block)
	for range 4 {
		receive(t, entered)
	}
	must(k.Gauge("stuck", block))
	must(k.Gauge("panics", func() float64 { panic("boom") }))
	must(k.Gauge("open", func() float64 { return 7 }))
	sample := s.await(func(f *pb.ClientFrame) bool {
		return len(f.GetTelemetry().GetList()) > 0 && len(f.GetTelemetry().List[0].Readings) > 0
	}).GetTelemetry().List[0]
	if len(sample.Readings) != 1 || sample.Readings[0].GetValue() != 7 || sample.RssBytes == 0 {
		t.Errorf("%v", sample)
	}
	for range 3 {
		receive(t, s.beats)
	}
}

func TestALateFunctionKeepsItsSlotAndIsNotCalledTwice(t *testing.T) {
	t.Parallel()
	s := script(t, &pb.Welcome{})
	k, causes, release := s.join(), make(chan error, 10), make(chan struct{})
	var returned atomic.Bool
	go k.RunSlot(t.Context(), func(ctx context.Context, run *keeper.Run, _ keeper.Slot) error {
		<-run.StopContext().Done()
		causes <- context.Cause(ctx)
		<-release
		returned.Store(true)
		return nil
	})
	s.await(func(f *pb.ClientFrame) bool { return f.GetLife().GetNeedsSlot() })
	s.out <- &pb.ServerFrame{Kind: &pb.ServerFrame_Assignment{Assignment: &pb.Assignment{HasSlots: true, Slots: 1, Epoch: 5, StartMs: 20, StopMs: 20}}}
	if cause := receive(t, causes); !errors.Is(cause, keeper.ErrTimeout) {
		t.Error(cause)
	}
	receive(t, s.beats)
	receive(t, s.beats)
	for len(s.frames) > 0 {
		if life := (<-s.frames).GetLife(); life.GetState() == pb.LifeState_LIFE_STATE_STANDBY && life.Epoch == 5 {
			t.Error("the slot was given back while its function ran")
		}
	}
	close(release)
	life := s.await(func(f *pb.ClientFrame) bool { return f.GetLife().GetState() == pb.LifeState_LIFE_STATE_STANDBY }).GetLife()
	if life.Epoch != 5 || !returned.Load() || !strings.Contains(life.Reason, "no progress for 20 ms") || len(causes) > 0 {
		t.Errorf("%v", life)
	}
}

func (s *scripted) profile(kind pb.ProfileKind) (data []byte, refusal string) {
	s.command(&pb.Command{Id: rand.Text(), Kind: "keeper:profile", Profile: &pb.ProfileOrder{Kind: kind, Seconds: 1}})
	for {
		call := s.call(func(call *pb.Call) bool { return call.GetProfilePart() != nil })
		s.result(&pb.Result{Id: call.Id})
		part := call.GetProfilePart()
		if data = append(data, part.Data...); part.Last || part.Error != nil {
			return data, part.GetError()
		}
	}
}

func TestProfiles(t *testing.T) {
	t.Parallel()
	s := script(t, &pb.Welcome{})
	s.join()
	for kind, unit := range map[pb.ProfileKind]string{1: "cpu", 2: "inuse_space", 3: "goroutine", 4: "contentions"} {
		data, refusal := s.profile(kind)
		if refusal != "" || !bytes.Contains(must(io.ReadAll(must(gzip.NewReader(bytes.NewReader(data))))), []byte(unit)) {
			t.Errorf("%v: %s", kind, refusal)
		}
	}
	if fraction := runtime.SetMutexProfileFraction(-1); fraction != limits.MutexFractionAtRest {
		t.Errorf("the mutex fraction stays %d", fraction)
	}
	if err := pprof.StartCPUProfile(io.Discard); err != nil {
		t.Fatal(err)
	}
	defer pprof.StopCPUProfile()
	if _, refusal := s.profile(pb.ProfileKind_PROFILE_KIND_CPU); !strings.Contains(refusal, "of its own") {
		t.Error(refusal)
	}
	s = script(t, &pb.Welcome{})
	s.join(keeper.WithoutProfiles())
	if _, refusal := s.profile(pb.ProfileKind_PROFILE_KIND_HEAP); !strings.Contains(refusal, "forbids") {
		t.Error(refusal)
	}
}
