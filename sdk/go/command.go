package keeper

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"example.com/keeper/internal/decode"
	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
	"example.com/keeper/internal/session"
)

// CommandHandle ties the name of a command to the types of its arguments and its result. Both travel as JSON of up to 64 KiB.
type CommandHandle[Args, Result any] struct{ name string }

// Command returns the handle of a command. Its name has 1 to 128 letters, digits and characters of "_.:-".
func Command[Args, Result any](name string) CommandHandle[Args, Result] {
	return CommandHandle[Args, Result]{name}
}

// Name returns the command's name.
func (h CommandHandle[Args, Result]) Name() string { return h.name }

// isWord reports whether text may name a command or a strategy, or be the id of a command.
func isWord(text string) bool {
	return text != "" && len(text) <= limits.NameBytes && !strings.ContainsFunc(text, func(r rune) bool {
		return !(r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || strings.ContainsRune("_.:-", r))
	})
}

func checkWord(what, text string) error {
	if !isWord(text) {
		return fault.Invalid("%s %.200q: expected 1 to %d letters, digits and characters of _.:-", what, text, limits.NameBytes)
	}
	return nil
}

// HandleOption describes a command to operators.
type HandleOption func(*commandHandler)

// Description says what the command does. The command line and the console show it.
func Description(text string) HandleOption {
	return func(h *commandHandler) { h.description = fault.Reason(text) }
}

// Schema gives the JSON Schema of the arguments. The keepers check them against it before they send the command.
func Schema(schemaJSON string) HandleOption { return func(h *commandHandler) { h.schema = schemaJSON } }

// Handle serves the command. Commands arrive once the process takes part in its role by [Client.Run], and run side by side.
//
// A command that has succeeded never runs again in this process: a repeat of its id gets the same answer. An error or a panic
// of fn is a failed answer. An error that wraps [ErrRejected] is a refusal, and so are arguments that do not fit Args.
// The context of fn ends when the keepers cancel the command, after the sender's timeout without [Progress], and when the client closes.
//
// The error, for a wrong name or a second handler of it, is also logged.
func (h CommandHandle[Args, Result]) Handle(
	k *Client, fn func(ctx context.Context, args Args) (Result, error), options ...HandleOption,
) (remove func(), err error) {
	run := func(ctx context.Context, payload []byte) (encode func() ([]byte, error), err error) {
		args := new(Args)
		if len(payload) > 0 {
			if args, err = decode.JSON[Args](payload); err != nil {
				return nil, fault.New(fault.Rejected, "the arguments do not fit: %v", err)
			}
		}
		result, err := fn(ctx, *args)
		return func() ([]byte, error) { return encodeJSON(result) }, err
	}
	return k.registered(k.commands.handle(h.name, new(applied(commandHandler{run: run}, options))))
}

// registered logs a failed registration, because programs tend to drop that error. The function that it returns is
// never nil.
func (k *Client) registered(remove func(), err error) (func(), error) {
	if err != nil {
		k.log.Error("a registration failed", "error", err)
		return func() {}, err
	}
	return sync.OnceFunc(remove), nil
}

// encodeJSON returns no bytes for null.
func encodeJSON(value any) ([]byte, error) {
	var text strings.Builder
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		return nil, fault.Wrap(err, fault.InvalidArgument, "it is no JSON: %v", err)
	}
	data := strings.ToValidUTF8(strings.TrimSpace(text.String()), "\uFFFD")
	if len(data) > limits.CommandBytes {
		return nil, fault.New(fault.TooLarge, "it has %d bytes as JSON; the limit is %d", len(data), limits.CommandBytes)
	}
	if data == "null" {
		return nil, nil
	}
	return []byte(data), nil
}

// Progress reports a command's progress to its sender, as a share from 0 to 1 and an optional text.
// Each increase restarts the command's timeout. ctx must be the handler's; with any other, Progress does nothing.
func Progress(ctx context.Context, share float64, text string) {
	if report, ok := ctx.Value(progressKey{}).(func(float64, string)); ok {
		report(share, text)
	}
}

type progressKey struct{}

// Target selects the processes that get a command.
type Target struct {
	name   string
	labels map[string]string
	err    error
}

// Role selects all processes of a role, given as cluster/role.
func Role(role string) Target { return Target{name: role, err: checkRole(role)} }

// Named selects one process by its name, or by cluster/role/name.
func Named(instance string) Target { return Target{name: instance} }

// Labels selects the processes that have all these labels. It needs one or more.
func Labels(labels map[string]string) Target { return Target{labels: maps.Clone(labels)} }

// SendOption configures [CommandHandle.Send].
type SendOption func(*sending)

type sending struct {
	id      string
	atOnce  int
	timeout time.Duration
}

// CommandID makes a repeated Send the same command: only the processes that have not answered [Done] are asked again.
// An id has the form of a command's name. An event handler passes [Event.ID].
func CommandID(id string) SendOption { return func(s *sending) { s.id = id } }

// AtOnce lets only n processes run the command at a time. The default is all.
func AtOnce(n int) SendOption { return func(s *sending) { s.atOnce = n } }

// CommandTimeout limits each process's time without progress. It also limits each wait of Send for a keeper.
// The default is 30 s. The deadline of the context shortens it.
func CommandTimeout(timeout time.Duration) SendOption {
	return func(s *sending) { s.timeout = timeout }
}

// AnswerState says how a command ended in one process.
type AnswerState string

const (
	// Done means that the handler succeeded.
	Done AnswerState = "done"
	// Failed means that the handler failed or panicked.
	Failed AnswerState = "failed"
	// Refused means that the command did not run.
	Refused AnswerState = "refused"
	// Unknown means that the process was lost or timed out. The command may have run.
	Unknown AnswerState = "unknown"
)

// String returns the state's name.
func (s AnswerState) String() string { return string(s) }

// Answer is the answer of one process to a command.
type Answer[Result any] struct {
	Instance string
	State    AnswerState
	Result   Result
	// Reason says why the state is not Done.
	Reason string
	// Err is nil if the state is Done and the result fits its type. It is [ErrRejected] for Refused, and [ErrUncertain] for Unknown.
	Err error
}

// Send runs the command on the target's processes, and returns when all have answered.
// If no process matches, it returns no answers.
//
// When ctx ends, a command that was not sent never runs, and one that a keeper has accepted continues. With the
// context of an event handler, Send fails with [ErrFenced] if the event has gone to another process.
func (h CommandHandle[Args, Result]) Send(
	ctx context.Context, k *Client, target Target, args Args, options ...SendOption,
) ([]Answer[Result], error) {
	argsJSON, err := encodeJSON(args)
	if err != nil {
		return nil, fault.Wrap(err, fault.Code(err), "the arguments of %s: %s", h.name, err.(*Error).Message)
	}
	sent, err := k.send(ctx, h.name, target, string(argsJSON), applied(sending{}, options))
	if err != nil {
		return nil, err
	}
	return mapped(sent, answerOf[Result]), nil
}

func answerOf[Result any](sent *pb.InstanceAnswer) Answer[Result] {
	answer, code := Answer[Result]{Instance: sent.Instance, State: Unknown, Reason: sent.GetReason()}, fault.Uncertain
	switch sent.State {
	case pb.AnswerState_ANSWER_STATE_DONE:
		answer.State = Done
		if sent.ResultJson == "" {
			return answer
		}
		if result, err := decode.JSON[Result]([]byte(sent.ResultJson)); err != nil {
			answer.Err = fault.Wrap(err, fault.InvalidArgument, "the result of %s does not fit: %v", sent.Instance, err)
		} else {
			answer.Result = *result
		}
		return answer
	case pb.AnswerState_ANSWER_STATE_FAILED:
		answer.State = Failed
		answer.Err = fmt.Errorf("%s: failed: %s", sent.Instance, answer.Reason)
		return answer
	case pb.AnswerState_ANSWER_STATE_REFUSED:
		answer.State, code = Refused, fault.Rejected
	}
	answer.Err = fault.New(code, "%s: %s: %s", sent.Instance, answer.State, answer.Reason)
	return answer
}

func (k *Client) send(ctx context.Context, name string, target Target, args string, how sending) ([]*pb.InstanceAnswer, error) {
	// A repeated Send may reuse id. call is new for each Send.
	id, call, timeout := cmp.Or(how.id, rand.Text()), rand.Text(), cmp.Or(how.timeout, limits.CommandTimeout)
	if err := cmp.Or(target.err, checkWord("command", name), checkWord("command id", id)); err != nil {
		return nil, err
	}
	if target.name == "" && len(target.labels) == 0 || how.atOnce < 0 || timeout < 0 {
		return nil, fault.Invalid("command %s needs a target, and neither AtOnce nor CommandTimeout may be negative", name)
	}
	// each is the timeout for each target process.
	each := timeout
	if deadline, has := ctx.Deadline(); has {
		each = min(each, time.Until(deadline))
	}
	var mu sync.Mutex
	var parts [][]*pb.InstanceAnswer
	_, err := k.session.Call(ctx, session.Call{
		Receipt: timeout,
		Request: func() *pb.Call {
			run := &pb.CommandRun{
				Id: id, Call: call, Labels: target.labels, Name: name, ArgsJson: args, Handler: fenceOf(ctx),
				AtOnce: uint64(how.atOnce), TimeoutMs: uint64(min(max(each.Milliseconds(), 1), math.MaxInt32)),
			}
			if target.name != "" {
				run.Target = &target.name
			}
			return &pb.Call{Request: &pb.Call_CommandRun{CommandRun: run}}
		},
		Part: func(result *pb.Result) {
			mu.Lock()
			defer mu.Unlock()
			part := result.GetCommandRun()
			// After a reconnect the keeper sends the parts again. A repeated part replaces the old one and all later ones.
			parts = append(parts[:min(uint32(len(parts)), part.GetPart())], part.GetAnswers())
		},
	})
	if err != nil {
		return nil, err
	}
	mu.Lock()
	defer mu.Unlock()
	return slices.Concat(parts...), nil
}
