package keepergrpc

import (
	"context"
	"fmt"
	"math/rand/v2"

	"example.com/keeper"
	"google.golang.org/grpc/balancer"
	"google.golang.org/grpc/balancer/base"
	"google.golang.org/grpc/connectivity"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/resolver"
)

// failuresMax is the number of failed connection attempts after which calls fail. After one failure calls still wait,
// because the keepers usually report a dead instance before the second attempt fails.
const failuresMax = 2

func init() { balancer.Register(balancerBuilder{}) }

type callKey struct{}

// Key returns a context whose calls go to the instance for key.
func Key(ctx context.Context, key string) context.Context {
	return context.WithValue(ctx, callKey{}, key)
}

type balancerBuilder struct{}

func (balancerBuilder) Name() string { return name }

func (balancerBuilder) Build(conn balancer.ClientConn, _ balancer.BuildOptions) balancer.Balancer {
	return &roleBalancer{conn: conn, links: map[string]*link{}}
}

// link is the connection to one address.
type link struct {
	subConn  balancer.SubConn
	isReady  bool
	failures int
	err      error
}

// roleBalancer keeps a connection to each instance that may be picked. gRPC calls its methods one at a time.
type roleBalancer struct {
	conn  balancer.ClientConn
	role  *role
	links map[string]*link
}

func (b *roleBalancer) UpdateClientConnState(state balancer.ClientConnState) error {
	r, ok := state.ResolverState.Attributes.Value(roleKey{}).(*role)
	if !ok {
		return balancer.ErrBadResolverState
	}
	b.role = r
	wanted := map[string]bool{}
	for _, instance := range r.peers.Choosable() {
		address := instance.Addresses[r.address]
		wanted[address] = true
		if address != "" && b.links[address] == nil {
			b.connect(address)
		}
	}
	for address, l := range b.links {
		if !wanted[address] {
			// Calls in flight go on.
			l.subConn.Shutdown()
			delete(b.links, address)
		}
	}
	b.publish()
	return nil
}

func (b *roleBalancer) connect(address string) {
	target := resolver.Address{Addr: address}
	if !b.role.hasAuthority {
		target.ServerName = address
	}
	l := &link{}
	changed := func(state balancer.SubConnState) {
		if b.links[address] != l {
			return
		}
		l.isReady = state.ConnectivityState == connectivity.Ready
		switch state.ConnectivityState {
		case connectivity.Ready:
			l.failures = 0
		case connectivity.TransientFailure:
			l.failures++
			l.err = state.ConnectionError
		case connectivity.Idle:
			l.subConn.Connect()
		}
		b.publish()
	}
	//lint:ignore SA1019 only the form with several addresses is deprecated
	subConn, err := b.conn.NewSubConn([]resolver.Address{target}, balancer.NewSubConnOptions{StateListener: changed})
	if err != nil {
		// The whole connection is closing.
		return
	}
	l.subConn = subConn
	b.links[address] = l
	subConn.Connect()
}

// publish gives gRPC a new picker, which also wakes the calls that wait.
func (b *roleBalancer) publish() {
	p := &picker{role: b.role, links: make(map[string]link, len(b.links))}
	state := connectivity.TransientFailure
	for address, l := range b.links {
		p.links[address] = *l
		if l.isReady {
			state = connectivity.Ready
		} else if l.failures == 0 && state != connectivity.Ready {
			state = connectivity.Connecting
		}
	}
	b.conn.UpdateState(balancer.State{ConnectivityState: state, Picker: p})
}

func (b *roleBalancer) ResolverError(err error) {
	if b.role == nil {
		b.conn.UpdateState(balancer.State{ConnectivityState: connectivity.TransientFailure, Picker: base.NewErrPicker(err)})
	}
}

// UpdateSubConnState is never called, because each connection has its own listener.
func (*roleBalancer) UpdateSubConnState(balancer.SubConn, balancer.SubConnState) {}

// ExitIdle does nothing, because no connection stays idle.
func (*roleBalancer) ExitIdle() {}

func (b *roleBalancer) Close() {
	for _, l := range b.links {
		l.subConn.Shutdown()
	}
	clear(b.links)
}

// picker reads the live list of the role, so a draining instance gets no call even before the next picker is there.
type picker struct {
	role  *role
	links map[string]link
}

func (p *picker) Pick(info balancer.PickInfo) (balancer.PickResult, error) {
	instance, err := p.instanceFor(info.Ctx)
	if err != nil {
		// A vacant slot may soon get a holder, so the call waits.
		if p.role.peers.Slots() > 0 {
			return balancer.PickResult{}, balancer.ErrNoSubConnAvailable
		}
		return balancer.PickResult{}, fmt.Errorf("%v: `keeper ps %s` lists its processes", err, p.role.name)
	}
	address := instance.Addresses[p.role.address]
	switch l := p.links[address]; {
	case address == "":
		return balancer.PickResult{}, fmt.Errorf("keeper: %s of %s has no address named %s", instance.Name, p.role.name, p.role.address)
	// Epoch 0 means that the instance holds no slot, so the call carries no token.
	case l.isReady && instance.Slot.Epoch == 0:
		return balancer.PickResult{SubConn: l.subConn}, nil
	case l.isReady:
		return balancer.PickResult{SubConn: l.subConn, Metadata: metadata.Pairs(TokenHeader, instance.Slot.String())}, nil
	case l.failures >= failuresMax:
		return balancer.PickResult{}, fmt.Errorf("keeper: %s of %s: %v", instance.Name, p.role.name, l.err)
	default:
		return balancer.PickResult{}, balancer.ErrNoSubConnAvailable
	}
}

func (p *picker) instanceFor(ctx context.Context) (keeper.Instance, error) {
	peers := p.role.peers
	if key, ok := ctx.Value(callKey{}).(string); ok {
		return peers.Pick(key)
	}
	isReady := func(instance keeper.Instance) bool { return p.links[instance.Addresses[p.role.address]].isReady }
	first, err := peers.PickAny()
	if err != nil || isReady(first) {
		return first, err
	}
	// The picked instance is not connected. Use any connected one, searching from a random position.
	all := peers.Choosable()
	for at, from := 0, rand.Int(); at < len(all); at++ {
		if other := all[(from%len(all)+at)%len(all)]; isReady(other) {
			return other, nil
		}
	}
	return first, nil
}
