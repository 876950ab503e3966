package main

import (
	"context"
	"fmt"
	"strconv"
	"time"

	"example.com/keeper"
)

func entryOf(e keeper.Entry) any {
	return object{"key": e.Key, "value": string(e.Value), "version": e.Version, "modRevision": e.ModRevision}
}

func useKeys(ctx context.Context, kv keeper.KV, r request) (any, error) {
	value, _ := r.Value.(string)
	number, _ := strconv.ParseInt(r.Lease, 10, 64)
	lease := keeper.LeaseID(number)
	switch r.Op {
	case "get":
		entry, found, err := kv.Get(ctx, *r.Key)
		if !found {
			return nil, err
		}
		return entryOf(entry), err
	case "range":
		found, err := kv.Range(ctx, keeper.Prefix(r.Prefix))
		return each(found.Entries, entryOf), err
	case "put":
		result, err := kv.Put(ctx, *r.Key, []byte(value), keeper.WithLease(lease))
		return result.Revision, err
	case "delete":
		result, err := kv.Delete(ctx, keeper.Prefix(r.Prefix))
		return result.Deleted, err
	case "swap":
		result, err := kv.Txn(ctx, keeper.Txn{
			If:   []keeper.Compare{keeper.CompareVersion(*r.Key, keeper.Equal, r.Version)},
			Then: []keeper.Op{keeper.OpPut(*r.Key, []byte(value))},
		})
		return result.Succeeded, err
	case "grant":
		granted, err := kv.Grant(ctx, time.Duration(r.Seconds)*time.Second)
		return strconv.FormatInt(int64(granted.ID), 10), err
	case "renew":
		_, err := kv.Renew(ctx, lease)
		return nil, err
	case "revoke":
		return nil, kv.Revoke(ctx, lease)
	case "watchKeys":
		return nil, watchKeys(ctx, kv, r)
	}
	return nil, fmt.Errorf("unknown op %q", r.Op)
}

func watchKeys(ctx context.Context, kv keeper.KV, r request) error {
	changes, err := kv.WatchFrom(context.WithoutCancel(ctx), keeper.Prefix(r.Prefix), r.FromRevision)
	if err != nil {
		return err
	}
	go func() {
		for change, err := range changes {
			if err != nil {
				say(object{"event": "watchEnded", "error": errorOf(err)})
				return
			}
			kind := "put"
			if change.Deleted {
				kind = "delete"
			}
			say(object{"event": "change", "type": kind, "key": change.Entry.Key, "value": string(change.Entry.Value), "revision": change.Revision})
		}
	}()
	return nil
}
