// Room holds the connections of phones, registers them, and delivers their messages. It does the same as
// ../../src/services/room.ts, and runs beside it in one role.
package main

import (
	"context"
	"fmt"
	"net"
	"syscall"

	"example.com/keeper"
	"example.com/push/configs"
	"example.com/push/wire"
)

const spareFiles = 100

type newHolder struct {
	Slot    int    `json:"slot"`
	Epoch   uint64 `json:"epoch"`
	Address string `json:"address"`
}

var (
	reflush   = keeper.Command[newHolder, int]("reflush")
	rebalance = keeper.Command[any, any]("rebalance")
)

func main() { keeper.Main(run) }

func run(ctx context.Context, k *keeper.Client) error {
	r, err := newRoom(ctx, k)
	if err != nil {
		return err
	}
	if err := serveCommands(k, r); err != nil {
		return err
	}
	k.ReportLoad(r.fullness)
	k.ReportErrors(r.errors)
	if _, err := k.Gauge("phones", func() float64 { return float64(r.count()) }); err != nil {
		return err
	}
	calls := r.calls()
	servers := map[string]func(net.Conn){
		"rpc":     func(conn net.Conn) { wire.Serve(conn, calls) },
		"telecom": r.accept,
		"unicom":  r.accept,
	}
	for port, serve := range servers {
		address, ok := k.Self().Addresses[port]
		if !ok {
			return fmt.Errorf("the role file has no port named %s", port)
		}
		listener, err := net.Listen("tcp", address)
		if err != nil {
			return err
		}
		defer listener.Close()
		go wire.Accept(listener, serve)
	}
	go r.repairForEver()
	return k.Run(ctx, func(ctx context.Context, run *keeper.Run) error {
		r.setOpen(true)
		defer r.dismissAll("stopped")
		<-run.Ready()
		r.setOpen(false)
		return r.drain(ctx, run.Progress)
	})
}

func newRoom(ctx context.Context, k *keeper.Client) (*room, error) {
	config, err := configs.Room.Watch(ctx, k, fitsOpenFiles)
	if err != nil {
		return nil, err
	}
	common, err := configs.Common.Watch(ctx, k)
	if err != nil {
		return nil, err
	}
	r := &room{
		name:   k.Self().Name,
		config: config.Load,
		rpc:    wire.NewRPC(common.Load, map[string]string{"zone": k.Self().Labels["zone"]}),
		phones: map[string]*phone{},
	}
	// The errors of one revision must not count against the next.
	config.OnUpdate(func(context.Context, *configs.PushRoom, *configs.PushRoom) error {
		r.forgetErrors()
		return nil
	})
	roles := map[string]**keeper.Peers{"push/register": &r.registers, "push/saver": &r.savers, "push/coordinator": &r.coordinators}
	for role, peers := range roles {
		if *peers, err = k.Discover(ctx, role); err != nil {
			return nil, err
		}
	}
	return r, nil
}

// fitsOpenFiles checks what no schema can know: the limits of this process.
func fitsOpenFiles(config *configs.PushRoom) error {
	var files syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_NOFILE, &files); err != nil {
		return err
	}
	if uint64(config.MaxConnections+spareFiles) > files.Cur {
		return fmt.Errorf("maxConnections is %d, but this process may open %d files", config.MaxConnections, files.Cur)
	}
	return nil
}

func serveCommands(k *keeper.Client, r *room) error {
	_, err := reflush.Handle(k, r.reflush,
		keeper.Description("sends the sessions of a slot to its new holder"),
		keeper.Schema(`{"type": "object", "required": ["slot", "epoch", "address"]}`))
	if err != nil {
		return err
	}
	_, err = rebalance.Handle(k, func(ctx context.Context, _ any) (any, error) {
		return nil, r.tellAll(ctx, toPhone{Type: "move"}, r.config().MovesPerSecond, func() {})
	}, keeper.Description("lets each phone move to the room that a dispatcher names first"))
	return err
}
