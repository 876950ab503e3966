export const clientLimits = {
  // sessions
  messageBytesMax: 4 * 1024 * 1024, // a message on the gRPC port
  /** Each chunk of a large push counts as a heartbeat. This size lets chunks arrive in time on a slow link. */
  pushChunkBytes: 64 * 1024,
  /** Chunks sent to one session per event loop iteration. Sessions in the same iteration share them. */
  pushChunksPerIteration: 16,
  deltaValueBytesMin: 16 * 1024,
  deltaBasesMax: 8,
  /** How long the computation of a delta runs before it yields to the event loop. */
  deltaSliceMs: 8,
  /** If a delta is not ready after this time, the process gets the whole value. */
  deltaTimeoutMs: 2_000,
  sessionsMax: 50_000, // processes connected to one keeper
  subscriptionsPerSessionMax: 1_024, // configs that a process subscribes to
  requestsInFlightPerSession: 1_024, // open requests of a process
  sessionQueueBytesMax: 1024 * 1024,
  /** Approximate size of a frame of replies. The next one is sent when the process has read it. */
  replyFrameBytes: 512 * 1024,
  /** Size of a single reply. The SDK accepts frames of 8 MiB. */
  replyBytesMax: 8 * 1024 * 1024 - 64 * 1024,
  /** Bytes of values that are read at a time for the requests of one frame. */
  replyReadBytes: 4 * 1024 * 1024,
  helloTimeoutMs: 5_000,
  sessionTtlMs: 15_000, // default silence after which a process counts as gone
  sessionTtlMsMin: 1_000, // shortest session TTL that a process may request
  sessionTtlMsMax: 600_000, // longest session TTL that a process may request
  /**
   * Mean of the first wait after a lost stream. The wait grows with the number of streams at the member, because they
   * all reconnect together.
   */
  reconnectDelayMs: 50,
  /** Processes that lose their keeper together spread their return at this rate. */
  reconnectsPerSecond: 1_500,
  /** Interval at which queued hellos are admitted as a batch. */
  admissionTickMs: 25,
  admissionDelayMs: 50, // delay of a keeper's event loop above which it admits fewer processes at a time
  admissionBatchMin: 64,
  /** The batch size while connections wait for their handshake. It is just large enough to confirm that admission still works. */
  admissionBacklogBatch: 8,
  admissionBatchMax: 256, // processes that one keeper admits at a time; the others wait in a queue
  /** Longest time for which hellos wait while connections are accepted from the kernel's backlog. */
  backlogYieldMs: 20_000,
  /** After this wait a process gets a `queued` frame. A client that takes none gets a retry time instead. */
  helloQueueMs: 500,
  /** A reconnect storm comes in waves. It is over when no hello has had to wait for this time. */
  reconnectStormOverMs: 2_000,
  comeBackPerSecond: 500,
  /** Interval between `queued` frames to one process, and the process's timeout for the next one. */
  queuedEveryMs: 2_000,
  queuedWithinMs: 5_000,
  /** No session expires while at least this number of sessions reconnect within this window. */
  reconnectStormMin: 50,
  reconnectStormMs: 3_000,
  /** The window grows with the duration of the reconnect storm, up to this limit. */
  reconnectStormMsMax: 15_000,
  expiryPostponedMsMax: 120_000, // time beyond its TTL for which a session is kept while many sessions reconnect
  /** Renewals are batched for this time. Routine renewals of sessions may wait up to `renewBatchMsMax`. */
  renewBatchMs: 100,
  renewBatchMsMax: 1_000,
  ledgerCoalesceMs: 20,
  /** How long the member that had an ended session may take to write its final state. */
  finalStateGraceMs: 3_000,
  /** Timeout of a ledger request to another member. */
  ledgerAskMs: 1_000,
  /** Size of one response to such a request. */
  ledgerPageBytes: 1024 * 1024,
  /** Duration of a long poll for another member's ledger. */
  ledgerPollMs: 5_000,
  ledgerPollRetryMs: 100,
  pushCacheBytesMax: 32 * 1024 * 1024,
  heartbeatIntervalMs: 5_000,
  /** After this time without an answer to its heartbeat, a process with open calls changes to another member. */
  heartbeatSilenceMs: 600,
  drainRequestsMs: 1_000,
  watchersMax: 10_000, // open watches at one keeper
  /** Changes to the lifecycle states of processes are collected for this time and written together. */
  lifeBatchMs: 5,
  arrivalBatchMsMax: 250, // longest time for which a process that becomes active in a crowd waits to be listed as such
  /** Each further process that waits adds this time. The state `joined` waits for `joinedPauses` batches. */
  arrivalBatchMsEach: 4,
  joinedPauses: 8,
  metadataBytesMax: 4 * 1024, // all names and values of a process's metadata; each is limited as a label is
  weightMax: 10_000, // weight of a process
  advertEveryMs: 1_000, // between two changes of a process's metadata or weight; those in between merge
  /** States of processes, slots or locks in one transaction. */
  holdersPerTxnMax: 200,
  /** Highest number of slots in a role file. */
  slotsMax: 10_000,
  /** Unanswered calls from one process to the keepers. */
  callsInFlightMax: 1_000,
  /** Timeout for another member to confirm that it knows of a draining process. */
  hiddenAskMs: 500,
  /** Pause before a member that has not confirmed it is asked again. */
  hiddenAskPauseMs: 100,
  hiddenWaitMsMax: 20_000, // longest wait of a drain for keepers that have neither confirmed it nor lost their callers
  callersSentAwayMs: 4_000, // time for which drains wait for a silent keeper without sessions, which may have callers over HTTP
  callersLeaveMs: 30_000, // the same if it holds long polls of discovery, or the bridge lists the role
  /** A keeper tells the others at most this often that it holds long polls of the same length. */
  pollNoticeMs: 10_000,
  callerMoveMs: 3_000, // time for which drains wait for a caller that has lost its stream
  /** Time for watchers to see that a process drains, and for their last requests to arrive. */
  hiddenGraceMs: 300,
  /** Commands: arguments and each result. */
  commandBytesMax: 64 * 1024,
  /** Target processes of one command, and the most that run it concurrently. */
  commandTargetsMax: 10_000,
  commandsAtOnceMax: 1_000,
  /** Timeout for one process that reports no progress. */
  commandTimeoutMs: 30_000,
  /** Extra time for a result to travel through the keepers. */
  commandGraceMs: 1_000,
  /** Interval between checks of the processes that run a command. */
  commandTickMs: 250,
  /** Rate limit per process, with a burst of the same size. */
  commandsPerSecond: 10,
  /** Window in which the results of a command are batched. */
  answerBatchMs: 5,
  /** Interval between progress reports. */
  progressEveryMs: 500,
  /** Timeout for validating a command's arguments against their schema. */
  argumentCheckMs: 5_000,
  argumentCheckHeapMegabytes: 64,
  /** Timeout for a process to answer a request to a named strategy. */
  strategyMs: 2_000,
  /** A process that missed that timeout is tried last for this time. */
  strategyLateMs: 10_000,
  /** The most processes that one strategy request tries. It tries the next when one is busy. */
  strategyAttemptsMax: 3,
  strategyAsksMax: 10_000, // pending requests to named strategies at one keeper
  /** Strategies, events and schedules that one process serves. */
  handlersPerProcessMax: 1_000,
  /** Events that one role handles concurrently. */
  eventsAtOnceMax: 100,
  eventsWaitingMax: 10_000, // events that wait for the handlers of one role
  /** Approximate batch size for reading revisions and writing events. */
  eventsPerWriteMax: 500,
  /** A role's handler registrations are deleted after this time without any of its processes. */
  handlingKeptMs: 7 * 24 * 3_600_000,
  handlersSettleMs: 600_000, // time for which events wait if their role has handlers, but none for their kind
  /** Timeout of a handler. */
  handlerMs: 600_000,
  /** Exponential backoff before a failed handler is retried. */
  handlerRetryFirstMs: 1_000,
  handlerRetryMsMax: 300_000,
  /**
   * Events per minute that a role gets for one slot, instance or config. More must wait, because the handler may be
   * causing them.
   */
  eventsPerMinuteMax: 10,
  /** Shortest interval between checks of schedules and handlers. */
  handlerTickMs: 500,
  cronCharsMax: 128,
  /** Restart backoff of the user's module that runs beside a keeper. It doubles up to `runPauseMsMax`. */
  runPauseFirstMs: 1_000,
  runPauseMsMax: 60_000,
  /** The backoff resets when the module has run for this time. */
  runCalmMs: 60_000,
  runStopMs: 5_000,
  runHeapMegabytes: 512,
  /** Interval between liveness checks of that module. */
  runCheckMs: 2_000,
  /** The module is stopped after this number of missed checks. */
  runMissedChecksMax: 5,
  locksMax: 100_000, // locks in the cluster that are held or were just released
  /** Roles that one process follows. */
  rolesFollowedMax: 256,
  /** Instances in one frame of a discovery list. */
  presencePerFrame: 500,
  presenceBurstMax: 8, // batches of a role’s changes that discovery sends without a pause
  presenceBatchMs: 100, // shortest pause between further batches of a role’s changes
  presenceFramesPerSecond: 5_000, // frames a second that one keeper spends on the batches of one role; more followers lengthen the pause
  silentMinorityMs: 30_000, // time in which the sessions of most of a role must expire for callers to keep them as unknown
  unknownKeptMs: 3_600_000, // longest time for which callers keep an unknown instance, counted anew by each leader
  unknownMax: 100_000, // instances of all roles that are kept after their sessions expired
  /** Interval between checks of those instances. */
  silentCheckMs: 1_000,
  /** Must exceed the life of the snapshot's sessions by two checks of the unknown instances, and stay below `hiddenWaitMsMax`. */
  restoredListsMs: 17_000, // time after a restore for which the keepers withhold the lists of discovery
  /** Twice the SDKs' longest reconnect delay. Must stay below the 10 s for which `discover` waits. */
  restoredFirstListMs: 8_000, // the same for a process that asks for a list for the first time
  /** Time after the welcome in which a process renews its subscriptions to roles. */
  followsRenewedMs: 2_000,
  /** Interval between polls of the loads that other members know. */
  loadsEveryMs: 1_000,
  reasonBytesMax: 4_096, // reason in an ack
  // publishing
  deltaPathsMax: 100,
  deltaValueChars: 1_024,
  undoChangeSetsMax: 1_000, // newest change sets that `undo` searches
  undoRaceMs: 900_000, // time after another author's undo in which a further one needs a confirmation
  undoEventsMax: 500, // newest records of the timeline that `undo` searches for its author's rerun
  explainValuesMax: 1_000, // values that one `explain` returns
  /** Distinct pairs of old and new value that a plan lists for one config. */
  planOutcomesMax: 64,
  planInstancesMax: 1_000, // processes that a plan names
  planTypeChangesMax: 20,
  startOnlyRulesMax: 1_000, // marks of `onChange` in one schema; beyond that, a part with marks is start-only as a whole
  typeFieldsMax: 50_000, // fields of the types that one process reports; beyond that, it counts as taking every key
  reportedKeysMax: 20, // keys that the ledger and the warnings of a change name for one config
  reportedKeyBytesMax: 256,
  /** Distinct types whose comparisons with values a keeper keeps. */
  typesCachedMax: 1_000,
  /** Changed values of one config that are compared with the types of its processes. */
  comparedValuesMax: 50,
  touchedNamesMax: 20, // processes that a plan or a publish names for each way in which it touches them
  publishAttemptsMax: 8,
  publishBackoffMs: 20,
  sourceRetryMaxMs: 5_000,
  historyTrimsPerPublish: 16,
  changeSetsMax: 10_000, // change sets kept
  /** Earlier versions of a source's directory that are remembered to recognise a stale folder. */
  sourceTreesMax: 64,
  /** Revisions of a config that are compared to recognise a stale folder. */
  staleRevisionsMax: 32,
  /** Commits that a client lists, so that the keeper finds earlier publishes among them without asking. */
  checkoutCommitsMax: 1_000,
  /** Commits that are stored with a publish. For older commits, the commit time decides whether they are ancestors. */
  originCommitsMax: 10,
  /** Files of an earlier publish, and pieces of each, that a client looks for in its git history. */
  lostEditsMax: 8,
  lostPiecesMax: 32,
  editRoundsMax: 20, // refused texts in one `keeper edit`, so that a script as the editor ends
  comparedFileBytesMax: 32 * 1024 * 1024, // earlier files that one apply compares by lines; further files count as one line each
  adoptedNamesMax: 1_000, // ended holds of one apply that are protected from an older checkout
  linesToCommitMax: 40, // lines of one held file that a plan or an apply prints
  uncorrectedNamesMax: 20, // held configs in which a plan or an apply names the lines that were undone
  searchedVersionsMax: 100, // versions of a file in git in which `apply` looks for a change that was rebased or squashed
  deepenedCommits: 500, // commits that `apply` fetches into a shallow clone that cannot show an earlier publish
  lackingPathsMax: 1_000, // files, folders and submodules of a config directory that a checkout may lack
  commitAuthorBytesMax: 256, // name and address of a commit's author; a longer one is cut
  gitOutputBytesMax: 64 * 1024 * 1024, // output of a git command that `apply` or `plan` runs
  gitTimeoutMs: 60_000, // a git command that `apply` or `plan` runs
  /** About this time after the publisher of a source died, another member takes over. */
  publisherLeaseTtlSeconds: 3,
  publisherLeaseCheckMs: 500,
  /** How long a member with a stale folder leaves the publisher lease to the other members. */
  publisherLeasePassMs: 10_000,
  pendingMax: 100, // parked change sets
  pendingAgeMs: 7 * 24 * 3600 * 1000, // age at which a parked change set expires
  pendingSweepMs: 60 * 1000,
  watchAffectedShare: 0.25, // share of the live processes that a watched directory may change without approval
  watchAffectedMin: 10, // a change for fewer processes needs no approval
  requestsMax: 10_000, // responses kept to deduplicate retried changes from the command line and other gRPC clients
  requestAgeMs: 3600 * 1000, // age at which such a response is deleted
  // timeline
  eventsMax: 10_000, // records of the timeline
  eventAgeMs: 30 * 24 * 3600 * 1000, // age at which a record of the timeline is deleted
  eventRecentMs: 3600 * 1000, // age up to which a full timeline deletes the repeats of crash loops before other records
  eventLoopSearchMax: 2_000, // oldest records that a full timeline searches for those repeats
  eventNamesMax: 20,
  eventTextChars: 500,
  eventTrimsPerWrite: 64,
  eventBatchMs: 200,
  eventCursorMs: 60 * 1000,
  eventsPerPage: 500,
  /** The newest records that `keeper events` reads, before it decides to read all. */
  eventsFirstRead: 200,
  rejectionsPerSecond: 5,
  blobCollectIntervalMs: 10 * 60 * 1000,
  // client port
  connectionsMax: 60_000, // connections to the gRPC port
  descriptorsKept: 256, // file descriptors (`ulimit -n`) that a keeper reserves for itself
  /** Connections that wait to be accepted. The kernel drops further ones, and TCP repeats them after 1 s or 3 s. */
  acceptBacklog: 4_096,
  /** While connections keep arriving, a keeper only accepts them for this time before it serves the next one. */
  acceptOnlyMs: 5,
  /** Waiting connections that are served in one iteration of the event loop. Many more would delay Raft. */
  handshakesAtOnce: 32,
  tlsHandshakesAtOnce: 4,
  /** Bytes read from a connection that waits to be served. The rest stays in the kernel. */
  unservedBytesMax: 16 * 1024,
  /** Higher than `watchersMax`, because a client silently queues the calls beyond this limit and sees no refusal. */
  streamsPerConnectionMax: 12_288, // open calls on one connection
  /**
   * A call that the keeper has stopped reading holds at most this much, besides the messages that it has read. Only the
   * uploads of `apply`, `plan` and `edit`, and reflection, are ever paused. A session's stream is always read.
   */
  receiveWindowBytesMax: 4 * 1024 * 1024, // data that a client may send ahead on a call; with access control, 64 KiB until it has proved its identity
  answerWindowBytesMax: 8 * 1024 * 1024, // data that a keeper may send ahead to the command line
  /** A smaller piece of a session's stream, such as a heartbeat or an ack, does not count towards a larger window. */
  windowCountedBytesMin: 4 * 1024,
  tlsHandshakeTimeoutMs: 10_000,
  keepalivePingIntervalMs: 30_000,
  slowestLinkBytesPerSecond: 10_000, // rate of the slowest link on which a large answer still arrives
  commandPingMs: 5_000,
  commandSilenceMs: 25_000, // time without a byte from a keeper after which the command line gives its connection up
  drainMs: 5_000,
  drainReconnectMs: 1_000,
  lingerMs: 5_000,
  halfClosedLingerMs: 200,
  appliesInFlightMax: 4, // `apply` and `plan` at one time
  applyWaitDefaultMs: 30_000, // `apply --wait` without `--timeout`
  applyWaitMaxMs: 3_600_000, // longest `--timeout`
  spreadMsMax: 3_600_000, // longest `--spread`
  waitSteadyMs: 2_000, // time for which a process under an agent must stay up, after its start or a change, before `--wait` counts it
  waitRecoveryMs: 20_000, // time that `--wait` gives a running, unhealthy process to recover with a change
  /** `--wait` reads health after a record has changed, and this often otherwise. Many processes make the interval longer. */
  waitHealthMs: 250,
  waitRestPerProcessMs: 0.1,
  /** The time that a wait gives the pushes of a change, before it asks which of them are still open. */
  waitPushPerProcessMs: 0.5,
  /** For a wait for a part of the processes, a member answers once no more than this many of its pushes are open. */
  waitOpenPushes: 50,
  followMissingMax: 1_000, // missing processes that `--wait` names
  // HTTP
  httpConnectionsMax: 20_000, // connections to the HTTP port
  /** Connections above the limit that still get an answer with the reason. */
  httpRefusalsMax: 1_000,
  httpStallMs: 30_000, // time without reading the answer after which a connection is closed
  httpHeadersTimeoutMs: 10_000,
  httpWaitersMax: 10_000, // long polls that wait at one keeper
  httpWaitMaxMs: 300_000, // longest `wait` of a long poll
  /** How long a read waits for a quorum to confirm it. */
  httpReadTimeoutMs: 5_000,
  httpBodyBytesMax: 256 * 1024, // body of a request
  httpReadersMax: 20_000, // programs in the ledger that read by HTTP
  httpReaderSilentMs: 60_000, // silence after which such a program counts as away
  httpReaderForgottenMs: 600_000, // silence after which the ledger forgets it
} as const
