package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"os"
	"slices"
	"strings"
	"time"

	"example.com/keeper"
)

type config struct {
	N      *int   `json:"n,omitempty"`
	Text   string `json:"text,omitempty"`
	Refuse string `json:"refuse,omitempty"`
}

func milliseconds(n int) time.Duration { return time.Duration(n) * time.Millisecond }

func (d *driver) do(ctx context.Context, r request) (result any, err error) {
	if r.TimeoutMs > 0 && r.Op != "send" {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, milliseconds(r.TimeoutMs))
		defer cancel()
	}
	switch r.Op {
	case "abort":
		d.mu.Lock()
		defer d.mu.Unlock()
		d.aborts[r.Request]()
	case "status":
		result = strings.Replace(d.k.Status().State.String(), "closed", "left", 1)
	case "leave":
		err = d.k.Close()
	case "return":
		d.callback(r.N).end <- r
	case "progress":
		d.callback(r.N).progress(r.Share, r.Text)
	case "check":
		err = d.callback(r.N).check(r.Epoch)
	case "watch":
		if result, err = d.watch(ctx, r.Name); err == nil && r.OnValue {
			d.onValue(r.Name)
		}
	case "onValue":
		d.onValue(r.Name)
	case "tolerate":
		d.tolerated.Store(r.Text)
	case "settled":
		err = d.k.Settled(ctx)
	case "read":
		result = d.config(r.Name)
	case "run":
		go d.run(ctx, r.NeedsSlot)
	case "health":
		d.k.ReportHealth(d.checkHealth)
	case "lock":
		err = d.k.WithLock(ctx, r.Name, d.holdLock)
	case "serve":
		err = d.serve(r)
	case "send":
		return d.send(ctx, r)
	case "onEvent":
		_, err = d.k.OnEvent(keeper.EventFilter{Kind: r.Kind, Role: r.Role}, d.onEvent)
	case "onSchedule":
		_, err = d.k.OnSchedule(r.Cron, r.TimeZone, d.onFiring)
	case "strategy":
		_, err = d.k.Strategy(r.Name, byCarrier)
	case "list", "pick", "pickMany", "slotOf":
		return d.discover(ctx, r)
	case "setMetadata":
		err = d.k.SetMetadata(r.Metadata)
	case "setWeight":
		err = d.k.SetWeight(r.Weight)
	case "shares":
		d.k.ReportLoad(func() float64 { return r.Load })
		d.k.ReportErrors(func() float64 { return r.Errors })
	case "gauge":
		_, err = d.k.Gauge(r.Name, func() float64 { return r.Value.(float64) })
	case "burn":
		burn(milliseconds(r.Ms))
	default:
		return useKeys(ctx, d.k.KV(), r)
	}
	return result, err
}

func burn(duration time.Duration) {
	for end := time.Now().Add(duration); time.Now().Before(end); {
	}
}

func (d *driver) watch(ctx context.Context, name string) (any, error) {
	value, err := keeper.Config[config](name).Watch(ctx, d.k, func(c *config) error {
		if c.Refuse != "" && c.Refuse != d.tolerated.Load() {
			return errors.New(c.Refuse)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	d.mu.Lock()
	d.configs[name] = value
	d.mu.Unlock()
	value.OnUpdate(func(ctx context.Context, next, previous *config) error {
		all, snapshot := object{}, d.k.Snapshot()
		d.mu.Lock()
		for name, watched := range d.configs {
			all[name] = watched.In(snapshot)
		}
		d.mu.Unlock()
		_, err := d.callBack("update", object{"name": name, "value": next, "previous": previous, "all": all}, callback{ctx: ctx})
		return err
	})
	return d.config(name), nil
}

func (d *driver) onValue(name string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.configs[name].OnValue(func(ctx context.Context, next, _ *config) error {
		if next.Text == "deadly" {
			os.Exit(1)
		}
		_, err := d.callBack("value", object{"name": name, "value": next}, callback{ctx: ctx})
		return err
	})
}

func (d *driver) config(name string) object {
	d.mu.Lock()
	defer d.mu.Unlock()
	status, from := d.configs[name].Status(), "live"
	if status.LastGood {
		from = "last-good"
	}
	return object{"value": d.configs[name].Load(), "revision": status.Revision, "from": from, "removed": status.Removed, "secret": status.Secret}
}

func (d *driver) run(ctx context.Context, needsSlot bool) {
	// The end of a life shows in its callbacks and its status, so the errors add nothing.
	if needsSlot {
		_ = d.k.RunSlot(ctx, d.live)
		return
	}
	_ = d.k.Run(ctx, func(ctx context.Context, run *keeper.Run) error {
		slot, _ := d.k.Slot()
		return d.live(ctx, run, slot)
	})
}

// live turns one run into the three callbacks.
func (d *driver) live(ctx context.Context, run *keeper.Run, slot keeper.Slot) error {
	step := callback{
		ctx:      ctx,
		progress: func(share float64, _ string) { run.Progress(share) },
		check: func(epoch uint64) error {
			return slot.Check(keeper.Token{Number: slot.Number, Epoch: cmp.Or(epoch, slot.Epoch)})
		},
	}
	start := object{}
	if slot.Epoch > 0 {
		start["slot"] = object{"number": slot.Number, "of": slot.Of, "epoch": slot.Epoch}
	}
	if _, err := d.callBack("start", start, step); err != nil {
		return err
	}
	<-run.Ready()
	var drainErr error
	if ctx.Err() == nil {
		_, drainErr = d.callBack("drain", object{}, step)
	}
	step.ctx = run.StopContext()
	_, err := d.callBack("stop", object{}, step)
	return errors.Join(drainErr, err)
}

func (d *driver) checkHealth(ctx context.Context) error {
	_, err := d.callBack("health", object{}, callback{ctx: ctx})
	return err
}

func (d *driver) holdLock(ctx context.Context, hold keeper.Hold) error {
	check := func(epoch uint64) error { return hold.Check(keeper.Token{Epoch: cmp.Or(epoch, hold.Epoch)}) }
	_, err := d.callBack("lock", object{"epoch": hold.Epoch}, callback{ctx: ctx, check: check})
	return err
}

func command(name string) keeper.CommandHandle[json.RawMessage, json.RawMessage] {
	return keeper.Command[json.RawMessage, json.RawMessage](name)
}

func (d *driver) serve(r request) error {
	_, err := command(r.Name).Handle(d.k, func(ctx context.Context, args json.RawMessage) (json.RawMessage, error) {
		progress := func(share float64, text string) { keeper.Progress(ctx, share, text) }
		return d.callBack("command", object{"name": r.Name, "args": args}, callback{ctx: ctx, progress: progress})
	}, keeper.Description(r.Description), keeper.Schema(string(r.Schema)))
	return err
}

func targetOf(to any) keeper.Target {
	if name, ok := to.(string); ok {
		if strings.Count(name, "/") == 1 {
			return keeper.Role(name)
		}
		return keeper.Named(name)
	}
	labels := map[string]string{}
	for name, value := range to.(object) {
		labels[name] = value.(string)
	}
	return keeper.Labels(labels)
}

func (d *driver) send(ctx context.Context, r request) (any, error) {
	var options []keeper.SendOption
	if r.Command != "" {
		options = append(options, keeper.CommandID(r.Command))
	}
	if r.AtOnce > 0 {
		options = append(options, keeper.AtOnce(r.AtOnce))
	}
	if r.TimeoutMs > 0 {
		options = append(options, keeper.CommandTimeout(milliseconds(r.TimeoutMs)))
	}
	answers, err := command(r.Name).Send(ctx, d.k, targetOf(r.To), r.Args, options...)
	return each(answers, func(a keeper.Answer[json.RawMessage]) any {
		return object{"instance": a.Instance, "state": a.State, "result": a.Result, "reason": a.Reason}
	}), err
}

func (d *driver) onEvent(ctx context.Context, e keeper.Event) error {
	event := object{"id": e.ID, "kind": e.Kind, "role": e.Role, "instance": e.Instance}
	_, err := d.callBack("event", object{"event": event}, callback{ctx: ctx})
	return err
}

func (d *driver) onFiring(ctx context.Context, e keeper.Event) error {
	_, err := d.callBack("firing", object{"firing": object{"id": e.ID, "atMs": e.At.UnixMilli()}}, callback{ctx: ctx})
	return err
}

func byCarrier(instances []keeper.Instance, question keeper.Question) ([]keeper.Instance, error) {
	switch question.Key {
	case "panic":
		panic("panic")
	case "stranger":
		return []keeper.Instance{{Name: "stranger"}}, nil
	}
	return slices.DeleteFunc(instances, func(i keeper.Instance) bool { return i.Labels["carrier"] != question.Key }), nil
}

func (d *driver) follow(ctx context.Context, role string) (*keeper.Peers, error) {
	d.mu.Lock()
	peers := d.peers[role]
	d.mu.Unlock()
	if peers != nil {
		return peers, nil
	}
	peers, err := d.k.Discover(ctx, role)
	d.mu.Lock()
	defer d.mu.Unlock()
	d.peers[role] = peers
	return peers, err
}

func (d *driver) discover(ctx context.Context, r request) (any, error) {
	peers, err := d.follow(ctx, r.Role)
	if err != nil {
		return nil, err
	}
	switch r.Op {
	case "list":
		return each(peers.All(), instanceOf), nil
	case "pick":
		return each(r.Keys, func(key *string) any { return pick(peers, key) }), nil
	case "slotOf":
		return each(r.Keys, func(key *string) any { slot, _ := peers.SlotOf(*key); return slot }), nil
	}
	options := []keeper.PickOption{keeper.Near(r.Near), keeper.Except(r.Except)}
	if r.Key != nil {
		options = append(options, keeper.ByKey(*r.Key))
	}
	chosen := peers.PickN(r.Count, options...)
	if r.Strategy != "" {
		chosen, err = d.k.Ask(ctx, r.Role, r.Strategy, r.Count, options...)
	}
	return each(chosen, func(i keeper.Instance) any { return i.Name }), err
}

func pick(peers *keeper.Peers, key *string) any {
	instance, err := peers.PickAny()
	if key != nil {
		instance, err = peers.Pick(*key)
	}
	if errors.Is(err, keeper.ErrNoInstance) {
		return nil
	}
	return instance.Name
}

func instanceOf(i keeper.Instance) any {
	line := object{"name": i.Name, "role": i.Role, "state": i.State, "labels": i.Labels, "addresses": i.Addresses, "load": i.Load}
	line["metadata"], line["weight"] = i.Metadata, i.Weight
	if i.Unknown {
		line["unknown"] = true
	}
	if i.Slot.Epoch > 0 {
		line["slot"] = object{"number": i.Slot.Number, "epoch": i.Slot.Epoch}
	}
	return line
}

// each maps a list. The result is never nil, so an empty one is [] in JSON.
func each[T any](items []T, convert func(T) any) []any {
	all := []any{}
	for _, item := range items {
		all = append(all, convert(item))
	}
	return all
}
