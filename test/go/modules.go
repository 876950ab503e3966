// Package modules keeps the modules in go.mod that tests need beside the tools.
package modules

import (
	// Histories with a known verdict (MIT).
	_ "github.com/anishathalye/porcupine"
	// Transcripts and tables of etcd's Raft (Apache-2.0).
	_ "go.etcd.io/raft/v3"
	// The code that protoc generates imports it.
	_ "google.golang.org/grpc"
)
