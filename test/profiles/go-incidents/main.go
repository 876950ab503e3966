// A service with a hot function, a large table and many connections that are all fine. Once its config says `bad`, it
// has the incident that its role is named after. With an address as its argument it has no SDK, and is bad by a file.
package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/http"
	_ "net/http/pprof"
	"os"
	"runtime/pprof"
	"strconv"
	"sync"
	"time"

	"example.com/keeper"
)

// A new version changes this line.
const topicRounds = 1

var (
	sink     uint64
	table    []byte
	sessions [][]byte
	rooms    sync.Mutex
	isBad    func() bool
)

type topic struct {
	Name, Owner, Region, Kind string
	Subscribers, Messages     map[string][]int
}

//go:noinline
func signFrame() {
	x := sink
	for range 16_000_000 {
		x = x*31 + x>>9
	}
	sink = x
}

//go:noinline
func checkTopic[T any](T) {
	x := sink
	for range topicRounds {
		x = x*31 + x>>9
	}
	sink = x
}

//go:noinline
func loadTable() { table = make([]byte, 100<<20) }

//go:noinline
func readConnection() { select {} }

//go:noinline
func rememberSession() { sessions = append(sessions, make([]byte, 64<<10)) }

//go:noinline
func callBilling(answer chan struct{}) { <-answer }

//go:noinline
func saveRoom() {
	rooms.Lock()
	time.Sleep(5 * time.Millisecond)
	rooms.Unlock()
}

// during starts count goroutines that work for 30 s.
func during(count int, work func(over chan struct{})) {
	over := make(chan struct{})
	for range count {
		go work(over)
	}
	time.Sleep(30 * time.Second)
	close(over)
	fmt.Println("over")
}

func serve() {
	loadTable()
	connections, _ := strconv.Atoi(os.Getenv("CONNECTIONS"))
	for range connections {
		if os.Getenv("LABELS") == "" {
			go readConnection()
			continue
		}
		labels := pprof.Labels("request", rand.Text(), "user", rand.Text())
		pprof.Do(context.Background(), labels, func(context.Context) { go readConnection() })
	}
	for role := os.Getenv("KEEPER_ROLE"); ; time.Sleep(97 * time.Millisecond) {
		switch {
		case role == "gocpu":
			signFrame()
			checkTopic(topic{})
		case !isBad():
		case role == "goleak":
			rememberSession()
		case role == "mutex":
			during(20, func(over chan struct{}) {
				for {
					select {
					case <-over:
						return
					default:
						saveRoom()
					}
				}
			})
			select {}
		default:
			during(19_000, callBilling)
			select {}
		}
	}
}

func main() {
	if len(os.Args) > 1 {
		isBad = func() bool { _, err := os.Stat(os.Args[2]); return err == nil }
		go serve()
		panic(http.ListenAndServe(os.Args[1], nil))
	}
	keeper.Main(func(ctx context.Context, k *keeper.Client) error {
		config, err := keeper.Config[struct {
			Bad bool `json:"bad"`
		}]("shop/"+os.Getenv("KEEPER_ROLE")).Watch(ctx, k)
		if err != nil {
			return err
		}
		isBad = func() bool { return config.Load().Bad }
		go serve()
		return k.Run(ctx, func(ctx context.Context, run *keeper.Run) error {
			<-run.Ready()
			return nil
		})
	})
}
