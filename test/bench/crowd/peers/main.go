// Peers is the load generator of `npm run bench -- crowd` with the usual Go clients of etcd and ZooKeeper. Each session
// has a client of its own with the default options. It registers itself, reads the config and watches it.
package main

import (
	"crypto/tls"
	"crypto/x509"
	"os"
	"time"

	"example.com/keeper/internal/bench/generator"
)

// These are the same as those of the lean clients.
const (
	ttl        = 15 * time.Second
	record     = `{"cluster":"push","role":"room","address":"10.0.0.1:9000"}`
	configKey  = "push/room"
	configPath = "/push-room"
)

// The bench watches the keys below it.
const confirmedPrefix = "confirmed/"

func main() {
	counts := new(generator.Tally)
	joins := map[string]func(generator.Spec, int, *tls.Config, *generator.Tally) error{
		"etcd":      joinEtcd,
		"zookeeper": joinZooKeeper,
	}
	generator.Run(counts, func(given generator.Spec, index int) error {
		secure, err := trusting(given.CA)
		if err != nil {
			return err
		}
		counts.Change(func(r *generator.Report) { r.Hellos++ })
		return joins[given.Kind](given, index, secure, counts)
	})
}

// trusting gives nil without a file.
func trusting(caFile string) (*tls.Config, error) {
	if caFile == "" {
		return nil, nil
	}
	pem, err := os.ReadFile(caFile)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(pem)
	return &tls.Config{RootCAs: roots}, err
}
