// Package fault has the SDK's error type.
package fault

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"example.com/keeper/internal/limits"
	"example.com/keeper/internal/pb"
)

// The codes that the SDK gives or acts on. docs/reference/errors.md lists all.
const (
	BadName         = "E_BAD_NAME"
	Compacted       = "E_COMPACTED"
	Conflict        = "E_CONFLICT"
	Connection      = "E_CONNECTION"
	Fenced          = "E_FENCED"
	FrameGarbage    = "E_FRAME_GARBAGE"
	Internal        = "E_INTERNAL"
	InvalidArgument = "E_INVALID_ARGUMENT"
	LeaseNotFound   = "E_LEASE_NOT_FOUND"
	LockLost        = "E_LOCK_LOST"
	NoSpace         = "E_NO_SPACE"
	NotFound        = "E_NOT_FOUND"
	Permission      = "E_PERMISSION"
	ProposalDropped = "E_PROPOSAL_DROPPED"
	Rejected        = "E_REJECTED"
	SecretKey       = "E_SECRET_KEY"
	SecretUnknown   = "E_SECRET_UNKNOWN"
	SessionUnknown  = "E_SESSION_UNKNOWN"
	SlotLost        = "E_SLOT_LOST"
	Stopped         = "E_STOPPED"
	StoreEpoch      = "E_STORE_EPOCH"
	Strategy        = "E_STRATEGY"
	Timeout         = "E_TIMEOUT"
	TLS             = "E_TLS"
	TooLarge        = "E_TOO_LARGE"
	TooMany         = "E_TOO_MANY"
	Unauthenticated = "E_UNAUTHENTICATED"
	Uncertain       = "E_UNCERTAIN"
	Unsupported     = "E_UNSUPPORTED"
)

// Error is an error of a keeper or of the SDK.
type Error struct {
	// Code is one of docs/reference/errors.md, such as "E_TIMEOUT".
	Code string
	// Message is for people. It may change between releases.
	Message string
	// Retryable says that the same call may succeed later.
	Retryable bool

	cause error
}

func (e *Error) Error() string { return e.Message + " (" + e.Code + ")" }

// Is reports whether target is an Error with the same code.
func (e *Error) Is(target error) bool {
	other, ok := target.(*Error)
	return ok && other.Code == e.Code
}

// Unwrap returns the error behind e, or nil.
func (e *Error) Unwrap() error { return e.cause }

func New(code, format string, args ...any) error { return Wrap(nil, code, format, args...) }

// Wrap is New with a cause. The message does not repeat the cause.
func Wrap(cause error, code, format string, args ...any) error {
	return &Error{Code: code, Message: fmt.Sprintf(format, args...), Retryable: isTransient(code), cause: cause}
}

func Invalid(format string, args ...any) error { return New(InvalidArgument, format, args...) }

// Of converts a keeper's status.
func Of(status *pb.Status) error {
	code := status.GetCode()
	return &Error{Code: code, Message: status.GetMessage(), Retryable: status.GetRetryable() || isTransient(code)}
}

// isTransient reports whether an error with this code may go away with time.
func isTransient(code string) bool {
	return slices.Contains([]string{Conflict, Connection, NoSpace, SecretUnknown, Timeout, TooMany, Uncertain}, code)
}

// Code returns the code of err, or "".
func Code(err error) string {
	if coded, ok := errors.AsType[*Error](err); ok {
		return coded.Code
	}
	return ""
}

// Ended returns the error for a wait that ctx ended. A deadline becomes E_TIMEOUT with the message.
// The result always matches both ctx.Err() and the cause of ctx.
func Ended(ctx context.Context, format string, args ...any) error {
	err := ctx.Err()
	if cause := context.Cause(ctx); cause != err {
		err = fmt.Errorf("%w: %w", err, cause)
	}
	if ctx.Err() == context.DeadlineExceeded {
		return Wrap(err, Timeout, format, args...)
	}
	return err
}

// Reason makes text fit for a frame: valid UTF-8, and cut between two characters.
func Reason(text string) string {
	text = strings.ToValidUTF8(text, "\uFFFD")
	if len(text) <= limits.ReasonBytes {
		return text
	}
	end := limits.ReasonBytes - len("…")
	for !utf8.RuneStart(text[end]) {
		end--
	}
	return text[:end] + "…"
}

// ReasonOf is the Reason of an error from user code.
func ReasonOf(err error) string { return Reason(TextOf(err)) }

// TextOf is the whole text of an error from user code. It is never empty, even if the Error method panics.
func TextOf(err error) string {
	if text := fmt.Sprint(err); text != "" {
		return text
	}
	return "an error without a message"
}
