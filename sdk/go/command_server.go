package keeper

import (
	"cmp"
	"container/list"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"example.com/keeper/internal/clock"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
	"example.com/keeper/internal/work"
)

// commands runs the commands that arrive, each at most once.
type commands struct {
	k       *Client
	running work.Group

	mu       sync.Mutex
	stream   *session.Stream
	handlers map[string]*commandHandler
	admits   bool                  // commands run when they arrive
	leaving  bool                  // admit(false) was called, which is final
	waiting  []*pb.Command         // queued until the process takes part in its role
	known    map[string]*execution // running and answered commands, by execution.key
	active   map[*execution]bool   // the running commands
	answered list.List             // of *execution, the oldest first
	bytes    int                   // the total size of the answers in answered
}

type commandHandler struct {
	description, schema string
	run                 func(ctx context.Context, payload []byte) (encode func() ([]byte, error), err error)
}

type execution struct {
	key            string            // the id without its attempt
	content        [sha256.Size]byte // the hash of the command's kind and payload
	id             string            // the id of the newest attempt
	attempt        uint64
	timeout        time.Duration
	timer          *time.Timer
	late           bool // the newest attempt has timed out
	cancel         context.CancelCauseFunc
	share          float64   // the reported progress, from 0 to 1
	progressSentAt time.Time // when progress was last sent

	answer    *pb.CommandAck // without an id
	succeeded bool
}

func (c *commands) handle(name string, handler *commandHandler) (remove func(), err error) {
	if err := checkWord("command", name); err != nil {
		return nil, err
	}
	if strings.HasPrefix(name, "keeper:") {
		return nil, fault.Invalid("command %s: names that begin with keeper: are the SDK's own", name)
	}
	if schema := handler.schema; schema != "" && !(utf8.ValidString(schema) && json.Valid([]byte(schema))) {
		return nil, fault.Invalid("the schema of command %s is not valid JSON", name)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.handlers[name] != nil {
		return nil, fault.Invalid("command %s has a handler already", name)
	}
	size := len(name) + len(handler.description) + len(handler.schema)
	for name, other := range c.handlers {
		size += len(name) + len(other.description) + len(other.schema)
	}
	if size > limits.CommandListBytes {
		return nil, fault.New(fault.TooLarge, "with %s, the descriptions and schemas of all commands exceed %d bytes", name, limits.CommandListBytes)
	}
	c.handlers[name] = handler
	c.announce()
	return func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		delete(c.handlers, name)
		c.announce()
	}, nil
}

func (c *commands) announce() {
	var all []*pb.CommandInfo
	for _, name := range slices.Sorted(maps.Keys(c.handlers)) {
		all = append(all, &pb.CommandInfo{Name: name, Description: c.handlers[name].description, SchemaJson: c.handlers[name].schema})
	}
	c.k.life.setCommands(all)
}

// attach sets the stream, or nil. It clears the queue, because the next keeper sends all unanswered commands again.
func (c *commands) attach(stream *session.Stream) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.stream, c.waiting = stream, nil
}

// admit(true) starts running commands. After admit(false) no command runs any more.
func (c *commands) admit(admits bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.leaving = c.leaving || !admits
	c.admits = !c.leaving
	if c.admits {
		for _, command := range c.waiting {
			c.take(command)
		}
		c.waiting = nil
	}
}

func (c *commands) cancelAll(why error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for run := range c.active {
		run.timer.Stop()
		run.cancel(why)
	}
}

func (c *commands) arrive(command *pb.Command) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case command.Cancel:
		c.waiting = slices.DeleteFunc(c.waiting, func(one *pb.Command) bool { return one.Id == command.Id })
		c.cancel(command.Id)
	case c.admits:
		c.take(command)
	case len(c.waiting) < limits.CommandsRunning:
		c.waiting = append(c.waiting, command)
	default:
		c.ack(command.Id, refusal("%d commands wait already", limits.CommandsRunning))
	}
}

// splitID splits an id of the form key/attempt. An id without a slash has attempt 0.
func splitID(id string) (key string, attempt uint64) {
	key, number, _ := strings.CutLast(id, "/")
	attempt, _ = strconv.ParseUint(number, 10, 64)
	return key, attempt
}

func refusal(format string, args ...any) *pb.CommandAck {
	return &pb.CommandAck{State: ackRejected, Reason: fault.Reason(fmt.Sprintf(format, args...))}
}

var errCancelled = fmt.Errorf("the keepers cancelled the command: %w", context.Canceled)

// cancel stops one attempt. For a command that has already ended, it sends the answer again.
func (c *commands) cancel(id string) {
	key, attempt := splitID(id)
	switch run := c.known[key]; {
	// The attempt is unknown, or it retries a failed command and has not started.
	case run == nil || run.answer != nil && attempt > run.attempt && !run.succeeded:
		c.ack(id, refusal("it was cancelled before it ran"))
	case attempt < run.attempt: // A newer attempt has replaced this one.
	case run.answer != nil:
		c.ack(id, run.answer)
	case attempt == run.attempt:
		run.cancel(errCancelled)
	}
}

// take starts a command that is new, has other arguments, or retries a failure.
// Any other repeat shares the existing execution and its answer.
func (c *commands) take(command *pb.Command) {
	key, attempt := splitID(command.Id)
	content := sha256.Sum256(append([]byte(command.Kind+"\x00"), command.Payload...))
	run := c.known[key]
	retriesFailure := run != nil && run.answer != nil && !run.succeeded && attempt > run.attempt
	if run == nil || run.content != content || retriesFailure {
		c.start(&execution{key: key, content: content, id: command.Id, attempt: attempt}, command)
		return
	}
	if attempt > run.attempt {
		run.id, run.attempt, run.late = command.Id, attempt, false
		if run.answer == nil {
			run.timeout = clock.Millis(command.TimeoutMs)
			run.restartTimer()
		}
	}
	if run.answer != nil {
		c.ack(run.id, run.answer)
	}
}

func (run *execution) restartTimer() {
	// A timeout of 0 means no limit.
	if run.timer.Stop(); run.timeout > 0 {
		run.timer.Reset(run.timeout)
	}
}

func (c *commands) start(run *execution, command *pb.Command) {
	c.known[run.key] = run
	handler := c.handlers[command.Kind]
	if handler == nil {
		served := cmp.Or(strings.Join(slices.Sorted(maps.Keys(c.handlers)), ", "), "none")
		c.finish(run, refusal("no handler for %s; this process serves %s", command.Kind, served))
		return
	}
	if len(c.active) >= limits.CommandsRunning {
		c.finish(run, refusal("%d commands are running already", limits.CommandsRunning))
		return
	}
	ctx, cancel := context.WithCancelCause(context.WithValue(context.Background(), progressKey{}, func(share float64, text string) {
		c.progress(run, share, text)
	}))
	run.cancel, run.timeout, c.active[run] = cancel, clock.Millis(command.TimeoutMs), true
	// The timer is created unarmed. restartTimer arms it if the command has a timeout.
	run.timer = time.AfterFunc(math.MaxInt64, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		if run.answer == nil {
			run.late = true
			cancel(noProgress(run.timeout))
		}
	})
	run.restartTimer()

	var result []byte
	succeeded := false
	c.running.Guard(func() error {
		encode, err := handler.run(ctx, command.Payload)
		if succeeded = err == nil; succeeded {
			result, err = encode()
		}
		return err
	}, func(err error) {
		answer := &pb.CommandAck{State: ackApplied, Result: result}
		switch _, panicked := err.(*work.Panic); {
		case err == nil:
		case succeeded: // The handler succeeded, but encoding its result failed.
			answer = &pb.CommandAck{State: ackFailed, Reason: fault.Reason("done, but its result cannot be sent: " + fault.ReasonOf(err))}
		case errors.Is(err, ErrRejected):
			answer = refusal("%s", fault.ReasonOf(err))
		default:
			if answer = (&pb.CommandAck{State: ackFailed, Reason: fault.ReasonOf(err)}); panicked {
				logFailure(c.k.log, "a command failed", err, "command", command.Kind)
			}
		}
		cancel(nil)
		c.mu.Lock()
		defer c.mu.Unlock()
		run.timer.Stop()
		run.succeeded, run.timer, run.cancel = succeeded, nil, nil
		delete(c.active, run)
		c.finish(run, answer)
	})
}

func (c *commands) progress(run *execution, share float64, text string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	share = min(share, 1)
	hasAdvanced := share > run.share // false for NaN
	if !hasAdvanced || run.answer != nil || run.late {
		return
	}
	thousandths := func(share float64) uint32 { return uint32(math.Round(share * 1000)) }
	// Progress must reach the keeper to restart its timeout too. Shares that round to the same value are sent at most
	// once a second, so that a tight loop sends few frames.
	shouldSend := thousandths(share) > thousandths(run.share) || time.Since(run.progressSentAt) > min(time.Second, run.timeout/4)
	run.share = share
	if run.restartTimer(); shouldSend {
		run.progressSentAt = time.Now()
		c.ack(run.id, &pb.CommandAck{State: ackReceived, Progress: thousandths(share), Reason: fault.Reason(text)})
	}
}

// finish remembers the answer, and sends it unless the attempt has timed out or another execution has replaced this
// one. It forgets the oldest answers when their number or total size exceeds the limit.
func (c *commands) finish(run *execution, answer *pb.CommandAck) {
	run.answer = answer
	if !run.late && c.known[run.key] == run {
		c.ack(run.id, answer)
	}
	size := func(answer *pb.CommandAck) int { return len(answer.Result) + len(answer.Reason) }
	c.answered.PushBack(run)
	c.bytes += size(answer)
	for c.answered.Len() > limits.CommandsRemembered || c.bytes > limits.AnswerBytes {
		oldest := c.answered.Remove(c.answered.Front()).(*execution)
		c.bytes -= size(oldest.answer)
		if c.known[oldest.key] == oldest {
			delete(c.known, oldest.key)
		}
	}
}

func (c *commands) ack(id string, answer *pb.CommandAck) {
	ack := &pb.CommandAck{Id: id, State: answer.State, Reason: answer.Reason, Result: answer.Result, Progress: answer.Progress}
	c.stream.Send(&pb.ClientFrame{Kind: &pb.ClientFrame_CommandAcks{CommandAcks: &pb.CommandAckBatch{Acks: []*pb.CommandAck{ack}}}})
}
