// A program without the SDK that is busy and serves its profiles.
package main

import (
	"fmt"
	"net"
	"net/http"
	_ "net/http/pprof"
	"os"
	"runtime"
	"time"
)

//go:noinline
func encodePresence(until time.Time) (sum int) {
	for time.Now().Before(until) {
		for at := 0; at < 1_000_000; at++ {
			sum += at ^ sum
		}
	}
	return sum
}

var sessions []byte

//go:noinline
func remember() {
	sessions = make([]byte, 12<<20)
	// A heap profile shows the state of the last collection.
	runtime.GC()
}

func main() {
	remember()
	listener, err := net.Listen("tcp", os.Args[1])
	if err != nil {
		panic(err)
	}
	go http.Serve(listener, nil)
	fmt.Println("serving")
	end := time.Now().Add(time.Minute)
	for time.Now().Before(end) {
		if _, err := os.Stat(os.Args[2]); err == nil {
			os.Exit(3)
		}
		encodePresence(time.Now().Add(30 * time.Millisecond))
		time.Sleep(30 * time.Millisecond)
	}
}
