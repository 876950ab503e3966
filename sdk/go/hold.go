package keeper

import (
	"context"
	"strconv"
	"strings"
	"sync"
	"time"

	"example.com/keeper/internal/clock"
	"example.com/keeper/internal/fault"
)

// Token is the fencing token of a slot or a lock. Send it with each write, and check it where the write takes effect.
// As text it is NUMBER:EPOCH.
//
// A hold, in this file, is the time during which one process has a slot or a lock.
type Token struct {
	// Number is the slot's. It is 0 for a lock.
	Number int
	// Epoch is greater than that of every earlier holder. It is 0 where there is no holder.
	Epoch uint64
}

// String returns the text that [ParseToken] reads.
func (t Token) String() string { return strconv.Itoa(t.Number) + ":" + strconv.FormatUint(t.Epoch, 10) }

// ParseToken reads the text of a token.
func ParseToken(text string) (Token, error) {
	first, second, _ := strings.Cut(text, ":")
	number, numberErr := strconv.ParseUint(first, 10, 31)
	epoch, epochErr := strconv.ParseUint(second, 10, 64)
	if numberErr != nil || epochErr != nil {
		return Token{}, fault.Invalid("%.64q is no token: expected NUMBER:EPOCH", text)
	}
	return Token{int(number), epoch}, nil
}

// MarshalText implements [encoding.TextMarshaler].
func (t Token) MarshalText() ([]byte, error) { return []byte(t.String()), nil }

// UnmarshalText implements [encoding.TextUnmarshaler].
func (t *Token) UnmarshalText(text []byte) (err error) {
	*t, err = ParseToken(string(text))
	return err
}

// Slot is a slot that this process holds, or has held.
type Slot struct {
	// Number runs from 0 to Of-1. The holder has the keys for which [SlotOf](key, Of) is Number.
	Number, Of int
	// Epoch is greater than that of every earlier holder.
	Epoch uint64

	hold *hold
}

// Token returns the fencing token that callers of this holder send.
func (s Slot) Token() Token { return Token{s.Number, s.Epoch} }

// Err reads the clock, and returns [ErrSlotLost] once the hold has ended. It works in a busy loop and after a pause.
func (s Slot) Err() error { return s.Check(s.Token()) }

// Check returns [ErrSlotLost] if the hold has ended, or if token has another number or epoch.
//
// A wrong token does not end the hold, with one exception. In a role with `whenCutOff: keep`, a greater epoch of this slot
// ends a hold that no keeper has confirmed for its TTL.
func (s Slot) Check(token Token) error {
	if s.hold == nil {
		return ErrSlotLost
	}
	return s.hold.check(token)
}

// Hold is a lock that this process holds, or has held.
type Hold struct {
	// Epoch is greater than that of every earlier holder.
	Epoch uint64

	hold *hold
}

// Token returns the token of this holder.
func (h Hold) Token() Token { return Token{Epoch: h.Epoch} }

// Err reads the clock, and returns [ErrLockLost] once the hold has ended. It works in a busy loop and after a pause.
func (h Hold) Err() error { return h.Check(h.Token()) }

// Check returns [ErrLockLost] if the hold has ended, or if token is not that of this holder.
func (h Hold) Check(token Token) error {
	if h.hold == nil {
		return ErrLockLost
	}
	return h.hold.check(token)
}

// hold is a slot or a lock with a deadline. Confirmed heartbeats extend the deadline. Once ended, it stays ended.
type hold struct {
	what   string // such as "slot 2"
	code   string // the error code for a lost hold
	token  Token
	now    func() clock.Time
	cancel context.CancelCauseFunc // ends the work
	ended  chan struct{}

	mu    sync.Mutex
	until clock.Time // the deadline
	keep  bool       // the hold outlasts its deadline (`whenCutOff: keep`)
	timer *time.Timer
	err   error
}

func newHold(what, code string, token Token, cancel context.CancelCauseFunc) *hold {
	return &hold{what: what, code: code, token: token, now: clock.Now, cancel: cancel, ended: make(chan struct{})}
}

// extend moves the end of a hold that has not ended. The first call starts the hold.
func (h *hold) extend(until clock.Time, keep bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.timer != nil && h.expire() != nil {
		return
	}
	h.until, h.keep = until, keep
	if left := until - h.now(); h.timer != nil {
		h.timer.Reset(left)
	} else {
		h.timer = time.AfterFunc(left, h.wake)
	}
}

// wake ends the hold at its deadline. The timer uses another clock than the hold, so it restarts if it fired early.
func (h *hold) wake() {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.expire() == nil && !h.keep {
		h.timer.Reset(h.until - h.now())
	}
}

// expire ends the hold if its time is over, and returns why it has ended. The caller holds the mutex.
func (h *hold) expire() error {
	if h.err == nil && !h.keep && h.now() >= h.until {
		h.finish("no keeper confirmed this process in time", nil)
	}
	return h.err
}

// finish cancels the work under the mutex, so that an ended hold never has an uncancelled context.
func (h *hold) finish(why string, cause error) {
	if h.err == nil {
		h.err = fault.Wrap(cause, h.code, "%s is lost: %s", h.what, why)
		h.timer.Stop()
		h.cancel(h.err)
		close(h.ended)
	}
}

func (h *hold) end(why string, cause error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.finish(why, cause)
}

// lost returns why the hold has ended, or nil while it lasts.
func (h *hold) lost() error { return h.check(h.token) }

func (h *hold) check(token Token) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	// h.err is nil while the hold lasts, so the holder's own token passes.
	if h.expire() != nil || token == h.token {
		return h.err
	}
	// Only a hold with keep gets here after its deadline. A greater epoch proves that another process has the slot.
	if token.Number == h.token.Number && token.Epoch > h.token.Epoch && h.now() >= h.until {
		h.finish("a caller knows a later holder", nil)
		return h.err
	}
	return fault.New(h.code, "token %v is not that of this holder of %s, which has %v", token, h.what, h.token)
}

// heldContext checks the hold's deadline in Done and Err, because timers are late in a process that was paused.
type heldContext struct {
	context.Context
	hold *hold
}

func (c heldContext) Done() <-chan struct{} {
	_ = c.hold.lost()
	return c.Context.Done()
}

func (c heldContext) Err() error {
	_ = c.hold.lost()
	return c.Context.Err()
}
