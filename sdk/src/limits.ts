/** The SDK's limits and timeouts. Each name gives its unit: bytes, milliseconds, or else a count. */
export const limits = {
  /** The largest frame in either direction. */
  frameBytesMax: 8 * 1024 * 1024,
  /** The data that a keeper may send ahead on a fast link. */
  receiveWindowBytesMax: 8 * 1024 * 1024,
  requestBytesMax: 4 * 1024 * 1024 - 1024,
  /** The target size of a frame that batches requests or acks. */
  sentFrameBytes: 1024 * 1024,
  /** The total size of unanswered requests. Further requests wait. */
  bytesInFlightMax: 8 * 1024 * 1024,
  /** The largest push that is reassembled from chunks. */
  pushBytesMax: 64 * 1024 * 1024,
  subscriptionsMax: 1_024,
  /** Validators of one config. Above the limit the oldest is dropped. */
  validatorsMax: 10_000,
  /** The longest config name. It equals the keepers' limit. */
  nameBytesMax: 512,
  requestsInFlightMax: 1_024,
  reasonBytesMax: 4_096,
  lastGoodFileBytesMax: 256 * 1024 * 1024,
  /** A command's output or an error is masked wherever this many characters match a secret. Shorter secrets match as words. */
  secretPieceChars: 6,
  /** The shortest truncated start of a secret that is masked, and the shortest line of a secret that is searched. */
  secretStartBytes: 8,
  /** How many truncation marks in a text are checked for a truncated secret. */
  secretCutsMax: 16,
  /** The bytes of ANSI colour codes that may lie inside a secret that spans two pages of a log. */
  secretColourBytes: 1_024,
  /** How many former secret values of an instance or a config are still masked. */
  formerSecretsMax: 64,
  formerSecretsCharsMax: 1024 * 1024,
  /** How much of an error's text the log shows, if the process has secrets. */
  maskedLogChars: 16_384,
  /** `received` is reported only if applying takes longer than this. */
  receivedAfterMs: 100,
  saveAfterMs: 100,
  /** For this long after a config's first value, an `initial` callback must complete before the value is good. */
  openingMs: 60_000,
  /** A process is up this long after `start` has returned, because a server reports a taken port only afterwards. */
  upAfterStartMs: 1_000,
  /** A process that does not call `run` is up this long after its first callbacks. */
  upWithoutRunMs: 2_000,
  /** The report of a new value waits for the start for at most this share of the role's `start` time. */
  reportWithinStartShare: 0.75,
  /** The longest that an `initial` callback waits for a write of the last-good file. */
  catchUpMsMax: 2_000,
  /** How many processes of one role on a host can get a numbered default name. */
  ownNamesMax: 10_000,
  /** The default timeout of `join`. Time in a keeper's admission queue does not count. */
  joinTimeoutMs: 5_000,
  configTimeoutMs: 10_000,
  /** A config that has no value after this time gets a hint in the log. */
  configHintAfterMs: 1_000,
  requestTimeoutMs: 10_000,
  commandTimeoutMs: 30_000,
  /** The least time that a connected keeper gets to accept a command, whatever its `timeoutMs`. */
  receiptMsMin: 1_000,
  connectTimeoutMs: 5_000,
  /** The connect timeout doubles up to this with each unanswered round, because keepers may be overloaded. */
  connectTimeoutMsMax: 20_000,
  /** The first connect timeout if there are other endpoints, because a hung keeper's host still accepts TCP. */
  connectFirstTimeoutMs: 2_000,
  /** A connection that is unaccepted for this long counts as waiting in a keeper's queue. */
  backlogAfterMs: 1_000,
  /** The longest time for which such a connection counts as waiting. */
  backlogMsMax: 30_000,
  /** The longest wait for a handshake. A keeper on a slow host needs a minute for those of 10,000 processes. */
  handshakeMsMax: 120_000,
  /** For this long after a wait in a queue, a pending call does not shorten the heartbeat timeout. */
  busyAfterQueueMs: 10_000,
  /** While a call is pending, the next endpoint is dialled after this time without a connection. */
  dialNextAfterMs: 300,
  /** A heartbeat timeout does not double the next one if another keeper welcomes the process within this time. */
  quickMoveMs: 500,
  /** A stream that lasts this long resets the doubling of the heartbeat timeout. */
  calmAfterMs: 60_000,
  /** How often the heartbeat timeout may double. */
  silenceDoublingsMax: 4,
  /** The heartbeat timeout without a pending call, as a share of the TTL, if there are other keepers to try. */
  idleSilenceShare: 1 / 5,
  /** The same share if there is no other keeper. */
  singleKeeperSilenceShare: 2 / 3,
  /** The shortest heartbeat timeout, as a share of the TTL, of a process that is about to lose a slot or a lock. */
  holderSilenceShareMin: 1 / 10,
  /** The heartbeat timeout is at least this multiple of the keeper's slowest recent response time. */
  slownessFactor: 4,
  /** Heartbeats per TTL of a process that holds a slot or a lock. */
  holderBeatsPerTtl: 6,
  /** Heartbeats per TTL of such a holder when its last confirmed heartbeat is over half a TTL old. */
  lateBeatsPerTtl: 15,
  /** A request that is unanswered for this long triggers a heartbeat as a probe. */
  slowAfterMs: 250,
  /**
   * With requests pending, the process leaves a keeper that cannot serve for this long. An election takes less time,
   * and leaving just before its end would only add delay.
   */
  moveAfterMs: 1_250,
  /** The same time without pending requests. */
  moveIdleAfterMs: 5_000,
  /** Heartbeats detect failures. Pings only keep middleboxes from dropping an idle connection. */
  keepaliveMs: 60_000,
  keepaliveTimeoutMs: 20_000,
  /** How long the peer gets to close a connection gracefully. */
  closeTimeoutMs: 1_000,
  /** The least interval between TLS probes of a failing endpoint. */
  tlsProbeEveryMs: 2_000,
  /** How often a connected process reads its token and certificate, and how long it waits after new ones were refused. */
  credentialCheckMs: 2_000,
  credentialRetryMs: 60_000,
  leaveTimeoutMs: 2_000,
  /** How long a worker tries to reach the lead of its instance, and its pause between two attempts. */
  leadWaitMs: 30_000,
  leadRetryMs: 20,
  /** How long a worker that succeeds its lead waits for the others before it connects. */
  leadStartMs: 100,
  /** How long a worker that leaves waits for the lead, which may have to be replaced first. */
  workerLeaveMs: 5_000,
  /** How long a lead waits for the samples of its workers. One that misses more in a row is unhealthy. */
  workerAnswerMs: 500,
  workerUnansweredMax: 1,
  /** Crashes of workers within this time add up. Their instance stays unhealthy for `workerRecoveryMs` after the last one. */
  workerCrashesMs: 60_000,
  workerRecoveryMs: 10_000,
  ttlMsMax: 3_600_000,
  /** A process gives up slots and locks this share of the TTL early, because each clock may be 5 % off. */
  clockDriftShare: 0.1,
  /** The share of the TTL that `stop` always gets in a holder that reaches no keeper, before a successor may start. */
  cutOffStopShareMin: 0.05,
  /** Such a holder stops early enough for its whole stop timeout, if that is at most this share of the TTL. */
  cutOffStopShareMax: 0.25,
  /** The default limits on time without progress for the callbacks of `run`. A role file overrides them. */
  startTimeoutMs: 60_000,
  drainTimeoutMs: 30_000,
  stopTimeoutMs: 15_000,
  /** The heartbeat interval of a slot or lock holder whose lease has run out without a confirmation. */
  confirmEveryMs: 100,
  /** A process that resumes another's session adds this to the last known attempt number. */
  resumedAttempts: 1_000_000,
  /** The interval between usage samples. */
  sampleEveryMs: 10_000,
  /** Event-loop delays that are kept for the next sample: five minutes of them. */
  loopTicksKept: 6_000,
  metricsMax: 16,
  /** A metric whose read blocks for longer, `metricSlowReadingsMax` times in a row, is skipped for `metricRestMs`. */
  metricReadMsMax: 10,
  metricSlowReadingsMax: 3,
  metricRestMs: 300_000,
  /** A metric with more series than this is skipped for `metricRestMs`. */
  metricSeriesMax: 20_000,
  /** How long the total of a series is remembered after it has gone. */
  metricSeriesKeptMs: 300_000,
  /** The timeout for an asynchronous read of a metric. */
  metricWaitMs: 1_000,
  /** The interval between the totals of a role's `errors`. */
  countEveryMs: 5_000,
  /** For this many intervals each scrape is repeated `rereads` times, to see whether workers share their counters. */
  rereadRounds: 3,
  rereads: 10,
  /** A report is sent with the first heartbeat after this share of its interval. */
  earlyReportShare: 0.9,
  /** The timeout for the text of the program's Prometheus metrics. */
  metricsTextMs: 4_000,
  /** The series of one metric that a selector names. */
  selectedSeriesMax: 100_000,
  /** The timeout for a regular expression of a selector, over all values of its label. */
  labelRegexMs: 50,
  profileSecondsMax: 60,
  /** How long a profile that nobody asked for may pause the process. */
  profilePauseMsMax: 100,
  /** For such a profile, a process with less resident memory reads at most `unaskedMapBytesMax` of scripts and source maps. */
  largeMapsResidentBytesMin: 180 * 1024 * 1024,
  unaskedMapBytesMax: 2 * 1024 * 1024,
  /** Reading source maps blocks the process for at most this long at a time, and ends after `sourceMapMs`. */
  sourceMapSliceMs: 20,
  sourceMapMs: 10_000,
  profilePartBytesMin: 48 * 1024,
  /** It fits `sentFrameBytes`. */
  profilePartBytesMax: 704 * 1024,
  /** The timeout of a pick by a strategy in another process. */
  strategyTimeoutMs: 5_000,
  /** How many discovery lists the last-good file keeps. */
  listsRememberedMax: 256,
  /** The least interval between saves of changing lists. */
  listsSaveEveryMs: 10_000,
  /** The interval at which `keeper.load` and `keeper.errors` are read. */
  loadEveryMs: 1_000,
  /** The limits of `setMetadata` and `setWeight`. They equal the keepers'. */
  metadataKeysMax: 32,
  metadataTextBytesMax: 256,
  metadataBytesMax: 4 * 1024,
  weightMax: 10_000,
  advertEveryMs: 1_000,
  /** A further SIGTERM or SIGINT within this time is a wrapper's copy of the first one. */
  signalRepeatMs: 500,
  /** How long `drain` waits for the keepers to confirm that no process picks this one any more. */
  hiddenTimeoutMs: 25_000,
  /** That wait ends sooner when the process has had no stream for this long. */
  hiddenOutageMs: 5_000,
  /** The changes that a watch buffers for its reader before it pauses. */
  watchQueueMax: 10_000,
  /** The arguments of a command, and its result. */
  commandBytesMax: 64 * 1024,
  /** Commands whose ids and answers a process remembers, so that it does not run them twice. */
  commandsKnownMax: 10_000,
  /** How long `leave` waits for commands and event handlers. It is short, because one may itself await `leave`. */
  handlersEndMs: 3_000,
  /** The delay between two attempts to register handlers that the keepers refused. */
  handlersRetryMs: 2_000,
  /** The backoff for a failed `start` or first callback, and for a refused value. It doubles from the first value to the second. */
  retryFirstMs: 1_000,
  retryMsMax: 30_000,
  /** One retry comes when this share of the role's `start` time has passed since the first failure. */
  lastStartRetryShare: 0.85,
  /** A hung process gives an assigned slot back after this time, which limits how often it is assigned one. */
  refuseSlotAfterMs: 1_000,
  /** The interval and the timeout of the health function. They are those of an agent's probes. */
  healthEveryMs: 5_000,
  healthTimeoutMs: 2_000,
  /** This many consecutive failures make a process unhealthy. */
  healthFailures: 3,
  /** The longest delay that Node's timers support. */
  timerMsMax: 2 ** 31 - 1,
  /** The first and the largest mean of the jittered delay before a refused request is retried. */
  repeatFirstMs: 25,
  repeatMaxMs: 400,
  /** The first and the largest mean of the jittered reconnect delay. A delay is at most twice its mean. */
  backoffFirstMs: 100,
  backoffMaxMs: 2_000,
  /** The mean reconnect delay is also capped at this share of the TTL. */
  backoffTtlShare: 1 / 8,
  /** The largest mean while a call is pending, because the call has a deadline and a refused dial is cheap. */
  backoffAskingMaxMs: 400,
  /** The longest reconnect delay that a keeper may request. */
  backoffServerMaxMs: 60_000,
  /** A stream that lasts this long resets the backoff. */
  stableAfterMs: 5_000,
  endpointsMax: 64,
  /** The limits of the thread that captures the stack of a blocked process (edge/stack-thread.ts). */
  stacks: {
    /** The interval at which the main thread signals that its event loop runs. */
    beatMs: 500,
    /** The main thread counts as blocked after this many consecutive missed beats. */
    missedBeats: 2,
    /** A main thread that does not pause within this time is in a native call. */
    captureMs: 3_000,
    connectMs: 2_000,
    /** The timeout of the long poll `Stacks.Offer`, which a keeper answers after 10 s. */
    offerMs: 12_000,
    /** The pause after every keeper has failed. */
    retryMs: 2_000,
    /** The debugger steps that one capture may take to find a frame of the program. */
    triesMax: 100,
    framesMax: 256,
    nameChars: 1_000,
  },
} as const
