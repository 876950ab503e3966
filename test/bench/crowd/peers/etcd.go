package main

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"log"
	"strconv"

	clientv3 "go.etcd.io/etcd/client/v3"

	"example.com/keeper/internal/bench/generator"
)

// joinEtcd returns when the lease is lost, or with an error if the session did not join.
func joinEtcd(given generator.Spec, index int, secure *tls.Config, counts *generator.Tally) error {
	// clientv3 connects to every endpoint that it is given. With one, a session has one connection as the others do.
	endpoint := given.Endpoints[index%len(given.Endpoints)]
	counts.Change(func(r *generator.Report) { r.Connections++ })
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{endpoint}, TLS: secure})
	if err != nil {
		return err
	}
	defer client.Close()
	ctx := context.Background()
	lease, err := client.Grant(ctx, int64(ttl.Seconds()))
	if err != nil {
		return err
	}
	renewals, err := client.KeepAlive(ctx, lease.ID)
	if err != nil {
		return err
	}
	if _, err := client.Put(ctx, fmt.Sprintf("room-%d", index), record, clientv3.WithLease(lease.ID)); err != nil {
		return err
	}
	config, err := client.Get(ctx, configKey)
	if err != nil {
		return err
	}
	if config.Count == 0 {
		return fmt.Errorf("etcd has no key %s", configKey)
	}
	updates := client.Watch(ctx, configKey, clientv3.WithRev(config.Header.Revision+1), clientv3.WithCreatedNotify())
	if created := <-updates; !created.Created {
		return fmt.Errorf("etcd made no watch: %w", created.Err())
	}
	go follow(client, updates, fmt.Sprintf("%sroom-%d", confirmedPrefix, index), counts)
	counts.Joined(func() string { return endpoint })
	// clientv3 stops renewing if the first answer takes 5 s, as it can in a crowd. The lease itself outlives that.
	if _, isRenewed := <-renewals; !isRenewed {
		if renewals, err = client.KeepAlive(ctx, lease.ID); err != nil {
			return err
		}
	}
	for range renewals {
	}
	counts.Change(func(r *generator.Report) { r.Lost++ })
	return nil
}

// follow decodes each new value, as Keeper's SDK does. If the value asks for it, it confirms by a put of its own key.
func follow(client *clientv3.Client, updates clientv3.WatchChan, key string, counts *generator.Tally) {
	for update := range updates {
		for _, event := range update.Events {
			var room struct {
				Payload string
				Seq     int
				Confirm bool
			}
			if err := json.Unmarshal(event.Kv.Value, &room); err != nil {
				log.Fatal(err)
			}
			counts.Change(func(r *generator.Report) { r.Updated, r.LastValueAt = r.Updated+1, generator.Now() })
			if !room.Confirm {
				continue
			}
			if _, err := client.Put(context.Background(), key, strconv.Itoa(room.Seq)); err != nil {
				log.Print(err)
			}
		}
	}
}
