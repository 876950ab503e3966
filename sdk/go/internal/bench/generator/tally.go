package generator

import (
	"encoding/json"
	"sync"
	"time"
)

// Report tells what happened since the last mark.
type Report struct {
	JoinedAt      []int64        `json:"joinedAt"`
	Failures      map[string]int `json:"failures"`
	Hellos        int            `json:"hellos"`
	Connections   int            `json:"connections"`
	BackAt        []int64        `json:"backAt"`
	LastWelcomeAt int64          `json:"lastWelcomeAt"`
	LastValueAt   int64          `json:"lastValueAt"`
	Lost          int            `json:"lost"`
	Updated       int            `json:"updated"`
	At            map[string]int `json:"at"`
	// Back has the clients that have reconnected.
	Back map[any]bool `json:"-"`
}

// Tally counts for all clients.
type Tally struct {
	mu        sync.Mutex
	counts    Report
	endpoints []func() string
}

func Now() int64 { return time.Now().UnixMilli() }

// Change edits the counts under their lock.
func (t *Tally) Change(apply func(*Report)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	apply(&t.counts)
}

// Joined counts a client. Its endpoint function names its server, or is empty while it has none.
func (t *Tally) Joined(endpoint func() string) {
	t.Change(func(r *Report) { r.JoinedAt, t.endpoints = append(r.JoinedAt, Now()), append(t.endpoints, endpoint) })
}

// mark resets the counts, to begin a new phase of the benchmark.
func (t *Tally) mark() {
	t.Change(func(r *Report) {
		*r = Report{JoinedAt: []int64{}, BackAt: []int64{}, Failures: map[string]int{}, Back: map[any]bool{}}
	})
}

func (t *Tally) report() (encoded json.RawMessage) {
	// A client may log while it holds its own mutex. So it is asked without the tally's mutex, to avoid a deadlock.
	var endpoints []func() string
	t.Change(func(*Report) { endpoints = t.endpoints })
	at := map[string]int{}
	for _, endpoint := range endpoints {
		if name := endpoint(); name != "" {
			at[name]++
		}
	}
	t.Change(func(r *Report) {
		r.At = at
		encoded, _ = json.Marshal(r)
	})
	return encoded
}
