/** What bounds the SDK inside the process that embeds it. Bytes, counts and milliseconds, as the names end. */
export const limits = {
  /** Of a message that comes. */
  frameBytesMax: 8 * 1024 * 1024,
  requestBytesMax: 4 * 1024 * 1024 - 1024,
  /** Frames of several requests or acks end at about so much. */
  sentFrameBytes: 1024 * 1024,
  /** Requests without an answer take so much on their way; the next ones wait. */
  bytesInFlightMax: 8 * 1024 * 1024,
  /** A push put together from chunks. */
  pushBytesMax: 64 * 1024 * 1024,
  subscriptionsMax: 1_024,
  /** Functions that check one config; past it the oldest is forgotten. */
  validatorsMax: 10_000,
  /** Of a config, as keepers take them. */
  nameBytesMax: 512,
  requestsInFlightMax: 1_024,
  reasonBytesMax: 4_096,
  lastGoodFileBytesMax: 256 * 1024 * 1024,
  /** `received` is reported only if applying takes longer than this. */
  receivedAfterMs: 100,
  saveAfterMs: 100,
  /** Processes of one role on a machine that are given no instance, and so are numbered. */
  ownNamesMax: 10_000,
  /** By default. Time in a keeper's queue does not count. */
  joinTimeoutMs: 5_000,
  configTimeoutMs: 10_000,
  /** A config that is not there after so long is named in the log, with where to look. */
  configHintAfterMs: 1_000,
  requestTimeoutMs: 10_000,
  commandTimeoutMs: 30_000,
  /** A connected keeper has at least so long to accept a command, whatever its `timeoutMs`. */
  receiptMsMin: 1_000,
  connectTimeoutMs: 5_000,
  /** Patience doubles with each round of attempts without an answer, because keepers may be overloaded. */
  connectTimeoutMsMax: 20_000,
  /** The first look at an endpoint where there are others: a member that hangs takes the connection and says nothing. */
  connectFirstTimeoutMs: 2_000,
  /** A connection that no keeper has accepted counts as a place in a queue, from and up to this age. */
  backlogAfterMs: 1_000,
  backlogMsMax: 30_000,
  /** A connection waits so long for its handshake. A keeper on a slow host needs a minute for those of 10,000 processes. */
  handshakeMsMax: 120_000,
  /** So long after a wait in a queue, a waiting call does not shorten the time for which a keeper may be silent. */
  busyAfterQueueMs: 10_000,
  /** While a call waits, the next endpoint is dialled after so long without a connection. */
  dialNextAfterMs: 300,
  /** A silent keeper that was replaced within so long was the only one in trouble: its silence doubles nothing. */
  quickMoveMs: 500,
  /** A stream that lasted this long forgives the silences before it; each of them doubles the patience with the next. */
  calmAfterMs: 60_000,
  silenceDoublingsMax: 4,
  /** Shares of the TTL for which a keeper may be silent while nobody waits for it: with others to go to, and without. */
  idleSilenceShare: 1 / 5,
  lonelySilenceShare: 2 / 3,
  /** While a slot or a lock is about to be lost. */
  holderSilenceShareMin: 1 / 10,
  /** A keeper gets so many times what its slowest answer took lately. */
  slownessFactor: 4,
  /** Heartbeats of a process that holds a slot or a lock, and of one whose last confirmation is long ago. */
  holderBeatsPerTtl: 6,
  lateBeatsPerTtl: 15,
  /** A request without an answer for so long asks whether the keeper still lives. */
  slowAfterMs: 250,
  /**
   * A keeper that cannot serve for so long is left for another: while requests wait, and when none do. An election takes
   * less, and a process that leaves just before it ends loses time.
   */
  moveAfterMs: 1_250,
  moveIdleAfterMs: 5_000,
  /** Heartbeats do the watching; pings only keep middle boxes from forgetting an idle connection. */
  keepaliveMs: 60_000,
  keepaliveTimeoutMs: 20_000,
  /** For the other side to take the end of a connection. */
  closeTimeoutMs: 1_000,
  /** Between two looks at whether TLS is why an endpoint cannot be connected to. */
  tlsLookEveryMs: 2_000,
  leaveTimeoutMs: 2_000,
  ttlMsMax: 3_600_000,
  /** A process gives up what it holds by a lease so much earlier than the keepers: clocks may be 5 % wrong each. */
  clockDriftShare: 0.1,
  /** Shares of the TTL that `stop` of a cut-off holder gets before a successor may start. */
  cutOffStopShareMin: 0.05,
  cutOffStopShareMax: 0.25,
  /** Time without progress that callbacks of `run` get where no role file says otherwise. */
  startTimeoutMs: 60_000,
  drainTimeoutMs: 30_000,
  stopTimeoutMs: 15_000,
  /** Between heartbeats of a process that waits to be confirmed. */
  confirmEveryMs: 100,
  /** A process that resumes a session numbers its attempts so far above the last one that it knows of. */
  resumedAttempts: 1_000_000,
  /** Between two samples of what the process uses. */
  sampleEveryMs: 10_000,
  /** Delays of the event loop that wait for the next sample: those of five minutes. */
  loopTicksKept: 6_000,
  sampleBytesMax: 64 * 1024,
  metricsMax: 16,
  /** A metric whose reading holds the process for longer is not read again. */
  metricReadMsMax: 10,
  metricStrikesMax: 3,
  metricRestMs: 300_000,
  metricSeriesMax: 20_000,
  metricWaitMs: 1_000,
  profileSecondsMax: 60,
  profilePartBytes: 48 * 1024,
  /** For a named strategy, through the keepers. */
  strategyTimeoutMs: 5_000,
  /** Roles whose lists are kept for the time when no keeper answers. */
  listsRememberedMax: 256,
  /** Between two saves of lists that change. */
  listsSaveEveryMs: 10_000,
  /** Between two looks at the load that a process tells of itself. */
  loadEveryMs: 1_000,
  /** How long `drain` waits for the keepers to say that nobody picks the process any more. */
  hiddenTimeoutMs: 1_000,
  /** Changes of a watch that wait for their reader. */
  watchQueueMax: 10_000,
  /** Arguments, and the result of a command. */
  commandBytesMax: 64 * 1024,
  /** Commands whose ids and answers a process remembers: none of them runs twice. */
  commandsKnownMax: 10_000,
  /** How long `leave` waits for running commands and event handlers. It is short, because one may itself wait for `leave`. */
  handlersEndMs: 3_000,
  /** Between two attempts to register handlers that the keepers refused. */
  handlersRetryMs: 2_000,
  /** Waits before `start` is called again after it failed. They double. */
  startRetryFirstMs: 1_000,
  startRetryMsMax: 30_000,
  /** Node's timers hold no more. */
  timerMsMax: 2 ** 31 - 1,
  /** Means of the jittered waits before a refused request is put again. */
  repeatFirstMs: 25,
  repeatMaxMs: 400,
  /** Means of the jittered waits; a wait is at most twice its mean. */
  backoffFirstMs: 100,
  backoffMaxMs: 2_000,
  backoffTtlShare: 1 / 8,
  /** While a call waits: a refused connection costs little, and the call has a deadline. */
  backoffAskingMaxMs: 400,
  backoffServerMaxMs: 60_000,
  /** A stream that lasted this long forgives the failures before it. */
  stableAfterMs: 5_000,
  endpointsMax: 64,
  stacks: {
    beatMs: 500,
    /** After so many missed beats in a row the main thread counts as blocked. */
    missedBeats: 2,
    /** A main thread that does not pause within this time is in a native call. */
    captureMs: 3_000,
    connectMs: 2_000,
    /** A keeper answers an offer after 10 s. */
    offerMs: 12_000,
    /** The pause after every keeper has failed. */
    retryMs: 2_000,
    /** Steps of one capture that look for a frame of the program. */
    triesMax: 100,
    framesMax: 256,
    nameChars: 1_000,
  },
} as const
