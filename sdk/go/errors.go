package keeper

import (
	"errors"

	"example.com/keeper/internal/fault"
)

// Error is an error of a keeper or of the SDK. [errors.As] finds it as a *Error, with these fields:
//
//	Code      string // one of docs/reference/errors.md, such as "E_TIMEOUT"
//	Message   string // for people; it may change between releases
//	Retryable bool   // the same call may succeed later
//
// [errors.Is] compares the codes, so it matches the variables below, and any &Error{Code: "E_…"}.
type Error = fault.Error

var (
	// ErrBadName says that the name of a config or a role has a wrong form.
	ErrBadName = fault.New(fault.BadName, "bad name")
	// ErrClosed says that the client is closed.
	ErrClosed = fault.New(fault.Stopped, "the client is closed")
	// ErrCompacted says that the keepers no longer have a revision.
	ErrCompacted = fault.New(fault.Compacted, "the revision was compacted")
	// ErrConflict says that a command's id belongs to another command.
	ErrConflict = fault.New(fault.Conflict, "conflict")
	// ErrConnection says that no keeper answered.
	ErrConnection = fault.New(fault.Connection, "no keeper answers")
	// ErrFenced says that a newer process has joined as this instance, or that a handler's event went to another process.
	ErrFenced = fault.New(fault.Fenced, "a newer process took over")
	// ErrInvalidArgument says that an argument, an option or a KEEPER_* variable is wrong.
	ErrInvalidArgument = fault.New(fault.InvalidArgument, "invalid argument")
	// ErrLeaseNotFound says that a lease has expired, or never existed.
	ErrLeaseNotFound = fault.New(fault.LeaseNotFound, "the lease has expired, or never existed")
	// ErrLockLost says that another process holds the lock, or may hold it by now.
	ErrLockLost = fault.New(fault.LockLost, "the lock is lost")
	// ErrNotFound says that a config or a strategy does not exist.
	ErrNotFound = fault.New(fault.NotFound, "not found")
	// ErrPermission says that the access file does not allow it.
	ErrPermission = fault.New(fault.Permission, "not permitted")
	// ErrRejected says that a value did not pass decoding or validation. A command handler wraps it to refuse a command.
	ErrRejected = fault.New(fault.Rejected, "rejected")
	// ErrSlotLost says that another process holds the slot, or may hold it by now.
	ErrSlotLost = fault.New(fault.SlotLost, "the slot is lost")
	// ErrStoreEpoch says that the cluster was restored from a snapshot, so a watch cannot go on.
	ErrStoreEpoch = fault.New(fault.StoreEpoch, "the cluster was restored")
	// ErrStrategy says that a named strategy failed.
	ErrStrategy = fault.New(fault.Strategy, "the strategy failed")
	// ErrTimeout says that a deadline or a time limit has passed. The message says whether the call may still take effect.
	ErrTimeout = fault.New(fault.Timeout, "the time is over")
	// ErrTLS says that a TLS handshake failed.
	ErrTLS = fault.New(fault.TLS, "the TLS handshake failed")
	// ErrTooLarge says that a size is above its limit.
	ErrTooLarge = fault.New(fault.TooLarge, "too large")
	// ErrTooMany says that a count or a rate is above its limit.
	ErrTooMany = fault.New(fault.TooMany, "too many")
	// ErrUnauthenticated says that the keepers accept neither token nor certificate.
	ErrUnauthenticated = fault.New(fault.Unauthenticated, "not authenticated")
	// ErrUncertain says that a write may or may not have happened.
	ErrUncertain = fault.New(fault.Uncertain, "the outcome is not known")
	// ErrUnsupported says that the keepers are too old.
	ErrUnsupported = fault.New(fault.Unsupported, "the keeper is too old")

	// ErrNoInstance says that a role has no active instance, or that the slot of a key is vacant. It has no code.
	ErrNoInstance = errors.New("no active instance")
)
