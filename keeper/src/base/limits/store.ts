export const storeLimits = {
  // secrets
  secretBytesMax: 64 * 1024, // a secret
  secretNameChars: 128, // name of a secret
  secretsMax: 10_000, // secrets in a namespace
  retiredValuesMax: 8, // former values of a secret that are masked
  retiredKeptMs: 90 * 86_400_000, // time after the last change of a secret for which they are masked
  retiredBytesMax: 400 * 1024,
  maskedRevisionsMax: 100, // changes of the secrets, audience or overlays of a config after which its former secrets are still masked
  agentFormerValuesMax: 16, // former values of the secrets of an instance that its agent gets, to mask them
  maskedProcessesMax: 20_000,
  masksMax: 1_000,
  maskedDepthMax: 8,
  /** Agents truncate their reasons to this length. */
  agentReasonChars: 500,
  secretKeyFileBytesMax: 64 * 1024,
  // store
  storeBytesMax: 2 * 1024 * 1024 * 1024, // all data, including uncompacted history; above it, writes that need space fail
  entryBytesMax: 1024 * 1024,
  keyBytesMax: 64 * 1024, // a key of `keeper kv`
  valueBytesMax: 1_536 * 1024, // a value of `keeper kv`
  txnOperationsMax: 10_000, // operations in a transaction
  changeSetOperationsMax: 100_000, // record operations of a change set: two for each config, and some more
  rangeLimitDefault: 10_000, // keys that a read returns if it names no limit
  blobChunkBytes: 512 * 1024,
  /** Bytes of blobs that one publish has in flight between far keepers. Between near ones it is `blobChunkBytes`. */
  blobBatchBytesMax: 4 * 1024 * 1024,
  /** Keepers count as near once a batch of blobs or of profiles has taken less than this time. */
  nearKeepersMs: 40,
  /** Blobs are stored on disk. This cache keeps the most recently read, except large ones. */
  blobCacheBytes: 8 * 1024 * 1024,
  blobCachedBytesMax: 512 * 1024,
  /** Bytes of blobs that one step deletes. Deleting reads them again. */
  blobDeleteBytes: 16 * 1024 * 1024,
  historyRevisionsPerConfig: 1_000, // revisions kept of a config
  historyBytesPerConfig: 256 * 1024 * 1024, // values and files kept of one config’s revisions, about
  historyAgeMs: 90 * 24 * 3600 * 1000, // age at which a revision is deleted
  historySweepMs: 3600 * 1000,
  /** Records are deleted for their age only after the leader's clock has agreed with the others for this time. */
  clockAgreesMs: 3600 * 1000,
  dedupResultsPerSession: 4_096, // results kept per session to deduplicate retried requests
  dedupSessionsMax: 100_000,
  dedupResultBytesMax: 1_024,
  dedupBytesMax: 256 * 1024 * 1024,
  txnDepthMax: 32, // transactions inside each other
  blobBytesMax: 256 * 1024 * 1024, // a compiled value, or a change set
  blobChunksMax: 4_096,
  /** Mean, least and greatest size of the pieces of a large blob. Its content decides where it is cut. */
  blobPieceBytes: 32 * 1024,
  blobPieceBytesMin: 12 * 1024,
  blobPieceBytesMax: 128 * 1024,
  blobPiecesMax: 12_288,
  leaseTtlSecondsMin: 1, // shortest lease
  leaseTtlSecondsMax: 9_000_000_000, // longest lease
  // raft and log
  /** At rest a member sleeps for this many ticks, if an election timeout then still has so many heartbeats. */
  restTicksMax: 2,
  heartbeatsPerElectionMin: 5,
  raftMessageBytesMax: 1024 * 1024,
  raftInflightMessages: 256,
  raftInflightBytesMax: 16 * 1024 * 1024,
  raftUncommittedBytesMax: 64 * 1024 * 1024,
  /** Far below 2^53, so that arithmetic on a peer's numbers stays within the safe integers. */
  raftTermMax: 2 ** 48,
  raftIndexMax: 2 ** 50,
  raftLogBytesMax: 64 * 1024 * 1024,
  /**
   * Group commit: with at least `groupCommitCommandsMin` proposals in flight, the leader collects proposals into one
   * entry. It collects for at most `groupCommitMsMax`.
   */
  groupCommitCommandsMin: 128,
  groupCommitMsMax: 40,
  proposalQueueMax: 65_536,
  leaseExpiriesPerTickMax: 100,
  /** From this number of recorded renewals on, the records of ended leases are dropped. */
  leaseNotesSweepMin: 1_000,
  logGroupBytesMax: 8 * 1024 * 1024,
  /**
   * Size of the first log segment. Each further segment is twice as large, up to `logSegmentBytesMax`. On a small disk
   * the limit is `logSegmentShare` of the disk.
   */
  logSegmentBytesMin: 1024 * 1024,
  logSegmentBytesMax: 16 * 1024 * 1024,
  logSegmentShare: 1 / 64,
  /** Old segments that are kept for new entries. Others are removed. */
  logSegmentsReady: 2,
  snapshotBatchBytes: 1024 * 1024,
  /**
   * The memory of a write batch within these sizes is reused, because flushes follow each other under load.
   */
  batchKeptBytesMin: 4 * 1024 * 1024,
  batchKeptBytesMax: 64 * 1024 * 1024,
  batchKeptMs: 10_000,
  /** How long a confirmed read waits until this member has applied its index. */
  readApplyMs: 10_000,
  // keeper to keeper
  peerFrameBytesMax: 8 * 1024 * 1024,
  peerQueueBytesMax: 64 * 1024 * 1024,
  peerWaitingBytesMax: 1024 * 1024,
  peerConnectionsMax: 256,
  peerHandshakeTimeoutMs: 5_000,
  peerHandshakeBytesMax: 64 * 1024,
  peerHandshakesMax: 64,
  /** Shortest wait for a TCP connection. The kernel of a live machine accepts within a round trip. */
  peerConnectTimeoutMs: 500,
  /** Bounds of the timeout for connecting and handshaking, which is two election timeouts. */
  peerDialTimeoutMs: 2_000,
  peerDialTimeoutMaxMs: 10_000,
  peerRedialMinMs: 20,
  peerRedialMaxMs: 250,
  /** The same refusal of a peer is logged once in this time. */
  peerRefusalLogMs: 60_000,
  peerLingerMs: 500,
  peerKeepaliveMs: 500,
  peerKeepaliveBacklogBytes: 64 * 1024,
  peerSilenceMs: 2_500,
  /** While a member's stream had traffic within this time, no other process may connect as that member. */
  peerAliveMs: 1_200,
  /** A keeper exits when its peers have refused it for this time, because another process is the same member. */
  displacedAfterMs: 4_000,
  /** After this time without a leader, a member says which members it waits for. */
  quorumWarnAfterMs: 2_000,
  quorumCheckMs: 500,
  peerAskTimeoutMs: 2_000,
  membersTimeoutMs: 15_000,
  /** Time until `member list` says that there is no leader. */
  membersListTimeoutMs: 4_000,
  memberJoinTimeoutMs: 10_000,
  joinRetryMs: 200,
  /**
   * How long a stopping leader keeps serving while the others have no quorum without it. One of them may be
   * restarting.
   */
  handOverTimeoutMs: 500,
  /** A member counts for that quorum when it lacks at most this number of committed entries. */
  handOverLagEntriesMax: 100,
  /** How long a removed voter keeps running for members that do not know of its removal yet. */
  removalLingerMs: 30_000,
  membersRetryMs: 50,
  membersIntervalMs: 500,
  promoteLagEntriesMax: 1_000,
  snapshotBlockBytesMax: 512 * 1024 * 1024,
  peerAnswerBytesMax: 4 * 1024 * 1024,
  snapshotChunkBytes: 256 * 1024,
  snapshotWindowChunks: 16,
  snapshotResumeMs: 30_000,
  /**
   * A snapshot transfer is aborted after this time without an acknowledgement. The time is long, because at the end the
   * receiver syncs and verifies the whole snapshot.
   */
  snapshotStallMs: 120_000,
  certificateCheckMs: 10_000, // time after which a renewed certificate is used
  certificateWarnMs: 30 * 24 * 3600 * 1000, // time before its certificate expires from which a keeper warns
  /** How long the command line waits for each of several keepers to accept, before it tries all of them again. */
  connectFirstMs: 1_000,
  /** How long the command line examines whether TLS prevents a connection. */
  tlsDiagnosisMs: 2_000,
  // disk
  diskLowBytes: 64 * 1024 * 1024, // free disk below which writes that need room fail
  diskLowShare: 1 / 4, // the same as a share of a small disk
  diskCheckIntervalMs: 1_000,
  ballastBytes: 8 * 1024 * 1024,
  ballastShare: 1 / 16,
  /**
   * The disk space that is set aside for starting on a full disk grows in steps of this size.
   */
  reserveStepBytes: 1024 * 1024,
  /** That space is this multiple of the size of the state's write-ahead logs. */
  reserveOverhead: 9 / 8,
  /** Greatest size of the state's write-ahead logs: one is full and becomes a table, one is being written. */
  stateLogBytesMax: 20 * 1024 * 1024,
} as const
