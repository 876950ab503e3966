// Package keepergrpc lets grpc-go call the instances of a role.
//
//	conn, err := grpc.NewClient("keeper:///push/register?address=grpc", keepergrpc.With(k), creds)
//	reply, err := pb.NewRegisterClient(conn).Where(keepergrpc.Key(ctx, user), request)
//
// A call with a key goes to the instance that [keeper.Peers.Pick] names. In a role with slots that is the holder of the key's
// slot: the call carries its token, and waits while the slot is vacant. A call without a key goes to the less loaded of two
// instances. Servers with slots check the token with [UnaryServerInterceptor] and [StreamServerInterceptor].
package keepergrpc

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"example.com/keeper"
	"google.golang.org/grpc"
	"google.golang.org/grpc/attributes"
	"google.golang.org/grpc/resolver"
)

const (
	// name is the scheme of targets, and the name of the balancer.
	name = "keeper"
	// ownAuthority is a placeholder for each instance's own address. The program's authority or TLS name overrides it.
	ownAuthority  = "keeper.invalid"
	discoverRetry = time.Second
)

// Option changes what [With] sets up.
type Option func(*builder)

// ServiceConfig sets gRPC's service config, for retries and timeouts. It takes the place of
// grpc.WithDefaultServiceConfig, which gRPC ignores when a resolver chooses the balancer.
func ServiceConfig(json string) Option {
	return func(b *builder) { b.serviceConfig = json }
}

// With makes a connection resolve targets of the form keeper:///CLUSTER/ROLE?address=NAME through k. NAME is the name of the
// instances' address; the default is grpc.
func With(k *keeper.Client, options ...Option) grpc.DialOption {
	b := &builder{client: k, serviceConfig: "{}"}
	for _, option := range options {
		option(b)
	}
	return grpc.WithResolvers(b)
}

type builder struct {
	client        *keeper.Client
	serviceConfig string
}

// role is the state that the resolver passes to the balancer.
type role struct {
	name, address string
	peers         *keeper.Peers
	// hasAuthority is set when all instances are called under one name.
	hasAuthority bool
}

type roleKey struct{}

func (*builder) Scheme() string { return name }

func (*builder) OverrideAuthority(resolver.Target) string { return ownAuthority }

func (b *builder) Build(target resolver.Target, conn resolver.ClientConn, options resolver.BuildOptions) (resolver.Resolver, error) {
	query := target.URL.Query()
	r := role{
		name:         target.Endpoint(),
		address:      cmp.Or(query.Get("address"), "grpc"),
		hasAuthority: options.Authority != ownAuthority,
	}
	query.Del("address")
	if target.URL.Host != "" || strings.Count(r.name, "/") != 1 || len(query) > 0 {
		return nil, fmt.Errorf("keeper: target %q: expected keeper:///CLUSTER/ROLE?address=NAME, with three slashes", &target.URL)
	}
	config, err := withBalancer(b.serviceConfig)
	if err != nil {
		return nil, err
	}
	state := resolver.State{ServiceConfig: conn.ParseServiceConfig(config)}
	if err := state.ServiceConfig.Err; err != nil {
		return nil, fmt.Errorf("keeper: the service config: %w", err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	f := &follower{cancel: cancel, done: make(chan struct{})}
	go func() {
		defer close(f.done)
		if r.peers = discover(ctx, b.client, r.name, conn); r.peers == nil {
			return
		}
		defer r.peers.Close()
		state.Attributes = attributes.New(roleKey{}, &r)
		for ctx.Err() == nil {
			changed := r.peers.Changed()
			// UpdateState fails only for a wrong service config, which was checked above.
			_ = conn.UpdateState(state)
			select {
			case <-changed:
			case <-ctx.Done():
			}
		}
	}()
	return f, nil
}

func withBalancer(serviceConfig string) (string, error) {
	var config map[string]any
	if err := json.Unmarshal([]byte(serviceConfig), &config); err != nil || config == nil {
		return "", fmt.Errorf("keeper: the service config is not a JSON object: %s", serviceConfig)
	}
	config["loadBalancingConfig"] = []any{map[string]any{name: struct{}{}}}
	text, err := json.Marshal(config)
	return string(text), err
}

// discover retries Discover until it succeeds, and reports each failure to gRPC. It returns nil if ctx ends first.
func discover(ctx context.Context, k *keeper.Client, role string, conn resolver.ClientConn) *keeper.Peers {
	for {
		peers, err := k.Discover(ctx, role)
		if err == nil {
			return peers
		}
		if ctx.Err() == nil {
			conn.ReportError(err)
		}
		select {
		case <-time.After(discoverRetry):
		case <-ctx.Done():
			return nil
		}
	}
}

// follower is the resolver that Build returns. Closing it stops the goroutine that passes each change to gRPC.
type follower struct {
	cancel context.CancelFunc
	done   chan struct{}
}

// ResolveNow does nothing, because the keepers push each change.
func (*follower) ResolveNow(resolver.ResolveNowOptions) {}

func (f *follower) Close() {
	f.cancel()
	<-f.done
}
