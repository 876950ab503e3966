// Package limits holds every size, count and time that bounds the SDK.
package limits

import "time"

// Identity and endpoints.
const (
	NameBytes      = 128 // of a cluster, a role or an instance
	Endpoints      = 64
	DefaultNames   = 1024 // how many default instance names are tried: HOST, HOST-2, HOST-3 …
	TokenBytes     = 512
	CredentialFile = 4 << 20 // of a token, a key, a certificate or a bundle of CAs
	ReasonBytes    = 4096
	TTLMin         = time.Second
	TTLMax         = 10 * time.Minute
)

// The stream.
const (
	FrameOut          = 4<<20 - 1024 // the keepers' limit, less room for the envelope
	FrameIn           = 9 << 20
	SocketBuffer      = 8 << 10
	JoinTimeout       = 5 * time.Second        // by default; time in a keeper's queue does not count
	LeaveWait         = 2 * time.Second        // for the keeper to end the stream
	DialStagger       = 300 * time.Millisecond // between parallel dials of different endpoints
	WelcomeWait       = 2 * time.Second        // the first timeout for a keeper's welcome
	WelcomeSingle     = 5 * time.Second        // WelcomeWait if there is only one endpoint
	WelcomeMax        = 20 * time.Second       // the timeout for a welcome doubles up to this
	BacklogAfter      = time.Second            // an unanswered attempt counts as waiting in a keeper's queue from this age
	BacklogMax        = 30 * time.Second       // an unanswered attempt stops counting as queued at this age
	HandshakeMax      = 2 * time.Minute        // BacklogMax once TCP is up: a slow keeper needs a minute for 10,000 handshakes
	BusyStretch       = 4                      // the most by which a busy process multiplies a timeout
	ReconnectDelayMax = time.Minute            // the longest reconnect delay that a keeper may request

	// The average delays between two rounds over the endpoints. Jitter varies them.
	ReconnectFirst  = 100 * time.Millisecond
	ReconnectMax    = 2 * time.Second
	ReconnectUrgent = 400 * time.Millisecond
	StreamSteady    = 5 * time.Second // a stream that lasted this long resets the backoff
)

// Heartbeats.
const (
	BeatMin          = 100 * time.Millisecond
	BeatWaiting      = 250 * time.Millisecond // while a caller waits
	BeatSteps        = 20                     // heartbeat times are rounded to 1/20 of the interval
	BeatsRemembered  = 256
	OwnPause         = 50 * time.Millisecond   // a timer that is later than this means that the process was paused
	SilenceDoublings = 4                       // how often the timeout for a heartbeat's reply may double
	QuickMove        = 500 * time.Millisecond  // a timeout does not count if another keeper welcomes the process within this time
	BusyAfterQueue   = 10 * time.Second        // a keeper counts as busy for this long after it queued this process
	SilenceForgotten = time.Minute             // a stream of this age resets that doubling
	Leaderless       = 5 * time.Second         // the process leaves a keeper that has had no leader for this long
	LeaderlessUrgent = 1250 * time.Millisecond // Leaderless while a caller waits, or the process has or wants a slot or lock
	CredentialCheck  = 2 * time.Second         // how often a connected process reads its token and certificate
	CredentialRetry  = time.Minute             // how long it waits after new ones were refused
)

// Requests and calls.
const (
	Timeout       = 10 * time.Second // for a context without a deadline
	Requests      = 1024
	RequestBytes  = 8 << 20 // in flight
	Calls         = 1000
	RetryFirst    = 25 * time.Millisecond
	RetryMax      = 400 * time.Millisecond
	ReceiptMin    = time.Second // for a connected keeper to accept a command
	WatchChanges  = 10_000      // unread changes at which a watch pauses
	WatchBytes    = 32 << 20    // the same in bytes
	LockNameBytes = 512
	LockRetry     = 100 * time.Millisecond
	ReleaseWait   = 2 * time.Second // how long WithLock waits for its release to be confirmed
)

// Configs.
const (
	ConfigNameBytes   = 512
	Subscriptions     = 1024
	PushBytes         = 64 << 20
	PushesQueued      = 1024
	Validation        = 10 * time.Second       // for the validators of one value
	Decoding          = time.Minute            // to decode one value, which runs the unmarshal methods of its type
	DecodingPerMiB    = 5 * time.Second        // what a service's own decoder gets beyond the time of the validators
	RestartKeys       = 100                    // changed start-only keys that are reported for one config
	TypesBytes        = FrameOut / 4           // of the types in one frame
	ReceivedAfter     = 100 * time.Millisecond // callbacks that take longer cause an interim ack
	PathDepth         = 64                     // of the path in a decoding error
	WarningsOfAKind   = 32                     // from decoding one value
	WarningsLogged    = 1024                   // from decoding all values of one watch
	SaveDelay         = 100 * time.Millisecond
	Opening           = time.Minute      // after a config's first value; OnValue must then complete before the value is good
	UpAfterReady      = time.Second      // a process is up this long after Ready, because a server may report a taken port only afterwards
	UpWithoutRun      = 2 * time.Second  // a process that does not call Run is up this long after its first callbacks
	ReportWithinStart = 0.75             // the report of a new value waits for the start during this share of the role's start time
	CatchUp           = 2 * time.Second  // the longest that OnValue waits for a write of the last-good file
	SecretPiece       = 6                // bytes in a row that a log line may not share with a secret
	FormerSecrets     = 64               // replaced strings of a config that are still masked
	FormerSecretBytes = 1 << 20          // of these together
	MaskedBytes       = 16 << 10         // of an error's text that are masked; the rest is dropped
	SavePeers         = 10 * time.Second // the delay before discovered instances are saved
	StateFile         = 512 << 20
)

// Lifecycle.
const (
	Start            = time.Minute // these three are defaults until the keepers send the role's own
	Drain            = 30 * time.Second
	Stop             = 15 * time.Second
	Hidden           = 25 * time.Second // the wait for discovery to stop listing a draining process
	HiddenOutage     = 5 * time.Second  // that wait ends sooner when the process has had no stream for this long
	RestartFirst     = time.Second
	RestartMax       = 30 * time.Second
	LastRestartShare = 0.85                  // one run comes when this share of the role's start time has passed since the first failure
	RefuseSlot       = time.Second           // a hung process gives an assigned slot back after this, which limits how often it is assigned one
	PassingState     = 50 * time.Millisecond // a joining process reports standby and starting only if they last this long
	CloseWait        = 3 * time.Second       // for commands, event handlers and holders of locks
	Roles            = 256                   // that a process follows
)

// Metadata and weight. The values are the keepers'.
const (
	MetadataKeys      = 32
	MetadataTextBytes = 256     // of a key or a value
	MetadataBytes     = 4 << 10 // of all keys and values
	Weight            = 10_000
	AdvertEvery       = time.Second // between two reports of a change
)

// SignalRepeat is the time within which a further SIGTERM or SIGINT is a wrapper's copy of the first one.
const SignalRepeat = 500 * time.Millisecond

// The health function. The values are those of an agent's probes.
const (
	HealthEvery    = 5 * time.Second
	HealthTimeout  = 2 * time.Second
	HealthFailures = 3 // consecutive failures that make a process unhealthy
)

// Commands, strategies and event handlers.
const (
	CommandBytes       = 64 << 10 // of arguments, and of a result
	CommandTimeout     = 30 * time.Second
	CommandListBytes   = 1 << 20 // of all names, descriptions and schemas
	CommandsRunning    = 1000
	CommandsRemembered = 10_000
	AnswerBytes        = 32 << 20        // of all remembered answers
	Ask                = 5 * time.Second // the timeout of a call to another process's strategy
	Strategy           = 2 * time.Second
	StrategiesRunning  = 256
	Handlers           = 1024
	TasksRemembered    = 10_000
	ServeRetry         = 2 * time.Second
)

// Telemetry.
const (
	SampleEvery    = 10 * time.Second
	SampleStep     = 250 * time.Millisecond // the step of heartbeats at the default interval
	ShareEvery     = time.Second            // how often load and errors are reported to the keeper
	Reader         = time.Second            // the timeout for reading a metric
	CountEvery     = 5 * time.Second        // the interval between the totals of a role's errors
	Selection      = 4 * time.Second        // the timeout for the series that the role file selects
	Metrics        = 16
	Buckets        = 256
	ProfileSeconds = 60
	ProfileBytes   = 2 << 20
	ProfilePartMin = 48 << 10
	ProfilePartMax = 704 << 10
	ProfileStep    = 400 * time.Millisecond // the time that a part should take, with its round trip
	MutexFraction  = 10                     // one in this many contentions is recorded when a capture begins
	// A capture adapts the fraction at each MutexStep, so that it records about MutexRecordsPerStep.
	MutexStep           = 100 * time.Millisecond
	MutexRecordsPerStep = 200
	// MutexFractionAtRest is no round number, so that it differs from one that a program chooses.
	MutexFractionAtRest = 997
	// UnaskedGoroutines is the count up to which a process gives profiles of goroutines and heap that no person asked for.
	UnaskedGoroutines = 1_000_000
	// LabelledGoroutines is the count up to which a profile of goroutines has their labels.
	LabelledGoroutines = 5_000
)

// The limits of keeperprom.
const (
	SeriesKept    = 5 * time.Minute // how long the total of a series is remembered after it has gone
	SeriesGone    = 20_000          // how many such series of one metric are remembered
	BucketsStored = 200             // the most buckets that a keeper takes of one sample
)
