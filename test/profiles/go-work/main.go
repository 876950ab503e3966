// Does random work with Go's standard library, and writes its profiles: go-work FOLDER ROUNDS MILLISECONDS.
package main

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"go/format"
	"math/rand"
	"os"
	"regexp"
	"runtime"
	"runtime/pprof"
	"slices"
	"strconv"
	"strings"
	"sync"
	"text/template"
	"time"
)

var (
	lock sync.Mutex
	kept [1024][]byte
)

type room struct {
	Name    string
	Members []room
}

func roomOf(depth int) room {
	one := room{Name: strconv.Itoa(rand.Int())}
	for range depth {
		one.Members = append(one.Members, roomOf(rand.Intn(depth)))
	}
	return one
}

func encodeRoom() []byte {
	data, _ := json.Marshal(roomOf(6))
	_ = json.Unmarshal(data, new(any))
	return data
}

func packRoom() []byte {
	var out bytes.Buffer
	packer := gzip.NewWriter(&out)
	_, _ = packer.Write(encodeRoom())
	_ = packer.Close()
	return out.Bytes()
}

func matchTopic() []byte {
	return regexp.MustCompile(`(\d+[1-4]){2,9}"`).ReplaceAll(encodeRoom(), []byte("$1"))
}

func renderPage() []byte {
	var out bytes.Buffer
	page := `{{define "r"}}{{printf "%q" .Name}}{{range .Members}}{{template "r" .}}{{end}}{{end}}{{template "r" .}}`
	_ = template.Must(template.New("").Parse(page)).Execute(&out, roomOf(5))
	return out.Bytes()
}

func formatRule() []byte {
	depth := 1 + rand.Intn(6)
	out, _ := format.Source([]byte(strings.Repeat("if a+f(b[1]) > 0 {\n", depth) + strings.Repeat("}\n", depth)))
	return out
}

func sortMembers() []byte {
	data := encodeRoom()
	lock.Lock()
	defer lock.Unlock()
	slices.Sort(data)
	return data
}

func main() {
	rounds, _ := strconv.Atoi(os.Args[2])
	ms, _ := strconv.Atoi(os.Args[3])
	runtime.SetMutexProfileFraction(1)
	runtime.MemProfileRate = 16 << 10
	all := []func() []byte{encodeRoom, packRoom, matchTopic, renderPage, formatRule, sortMembers}
	for round := range rounds {
		create := func(kind string) *os.File {
			file, err := os.Create(fmt.Sprintf("%s/%s-%d.pb.gz", os.Args[1], kind, round))
			if err != nil {
				panic(err)
			}
			return file
		}
		_ = pprof.StartCPUProfile(create("cpu"))
		end := time.Now().Add(time.Duration(ms) * time.Millisecond)
		var workers sync.WaitGroup
		for range 20 + rand.Intn(20) {
			work := all[rand.Intn(len(all))]
			workers.Go(func() {
				for time.Now().Before(end) {
					data := work()
					lock.Lock()
					kept[rand.Intn(len(kept))] = data
					lock.Unlock()
				}
			})
		}
		time.Sleep(time.Until(end) / 2)
		_ = pprof.Lookup("goroutine").WriteTo(create("goroutine"), 0)
		workers.Wait()
		pprof.StopCPUProfile()
		runtime.GC()
		_ = pprof.Lookup("heap").WriteTo(create("heap"), 0)
		_ = pprof.Lookup("mutex").WriteTo(create("mutex"), 0)
	}
}
