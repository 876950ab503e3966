export const deployLimits = {
  // Agents and deployments
  hostsMax: 2_000, // hosts with an agent
  deployCountMax: 5_000, // processes of a role with `deploy`
  programCharsMax: 32 * 1024, // characters of the `deploy` of a role file, as JSON
  /** Bytes of programs in one transaction. It applies separately to placements and to preflight checks. */
  programsPerTxnBytes: 384 * 1024,
  envSecretsBytesMax: 512 * 1024, // the secrets in `deploy.env` of a role together
  reportBytesMax: 16 * 1024,
  reportsPerCallMax: 1_000,
  agentQuestionsMax: 10_000,
  agentAnswerMs: 5_000,
  placementsPageBytes: 1024 * 1024,
  placementsPerTxn: 100,
  scheduleEveryMs: 1_000,
  schedulePauseMs: 20,
  /** Placement waits this long after a host came up, so that agents that start together share the processes. */
  hostSettleMs: 2_000,
  /** Shortest launch timeout. A process that neither joins nor has a `deploy.up` probe counts as up only after 10 s. */
  launchMsMin: 15_000,
  crashLoopMs: 300_000, // time between two exits of a process up to which they are a crash loop
  /** A process in a crash loop is healthy once it has been up for this time and longer than its last run. */
  crashLoopRecoveredMs: 10_000,
  /** A running process whose session expired is unhealthy once its agent has outlasted the session by this time. */
  hungAfterMs: 6_000,
  /** A standby whose `start` failed is healthy again after this time without another failure. */
  failedStartMs: 45_000,
  demotedMs: 60_000, // time in a slot after which a process that lost one by ill health counts as well again
  demotedKeptMs: 3_600_000, // time for which that loss is remembered of an instance without a session
  /** How many of the newest change sets are searched for one that ends the backoff of a crashing process. */
  curingChangesMax: 20,
  /** How many of the newest change sets are searched for one that takes a change of a role back. */
  wayBackChangesMax: 200,
  /**
   * After a restore, a host may claim an instance that it runs although the snapshot places it elsewhere. The
   * snapshot's host waits this long for such a claim before it starts the instance.
   */
  claimMs: 15_000,
  /** A restart that a program requests within this time after such a claim is attributed to the snapshot's configs. */
  restoredFilesMs: 60_000,
  claimsPerTxn: 20,
  preflightsPerTxn: 20,
  abilityBytesMax: 768 * 1024,
  dataFoldersPerPage: 2_000,
  hostFaultsShownMax: 3,
  /** How many reasons a waiting drain or restart shows, and how many processes for each. */
  waitsShownMax: 10,
  /**
   * An instance without a process is placed on a host that has been fetching its artefact for this time, although the
   * host's preflight check has not finished. The instance shows as `fetching`.
   */
  preflightTimeoutMs: 10_000,
  refusedMoveMs: 5_000, // time for which a process cannot start, before it leaves a host that fails its trial
  failingMoveMs: 20_000, // time for which a process fails without a known cause, before it is tried on another host
  exitsBeforeMove: 5,
  failingMovesMax: 2, // hosts that a process leaves for one failure without a known cause
  jobRunsKept: 50, // runs that `keeper runs` keeps for each name of a job
  jobRunsMax: 20_000, // runs kept for all jobs together
  jobRunsListedMax: 1_000, // rows of one `keeper runs`
  removedJobKeptMs: 7 * 86_400_000, // time for which the runs of a removed job are kept
  jobRetriesMax: 1_000, // `deploy.retries`
  jobReasonChars: 500,
  /** How long a due run of a job waits for the in-flight retry of a failed run. Then it is skipped. */
  jobGraceMs: 30_000,
  /** Missed scheduled runs of one instance that the scheduler counts per round. */
  firingsPerStep: 100,
  firingsKeptMax: 20_000,
  brakeWindowMs: 60_000,
  stackFramesMax: 64, // innermost frames of a stack that are shown
  stackNameChars: 300,
  stackChars: 32 * 1024, // characters of the stacks of one Go process, after which further goroutines are only counted
  stackOffersMax: 10_000, // blocked processes that offer their stack to one keeper
  /** How long a keeper keeps open the long poll by which a blocked process offers its stack. */
  stackOfferMs: 10_000,
  /** Timeout for a process to answer over its session, or to make an offer. */
  stackWaitMs: 3_000,
  /** Timeout from accepting an offer until the stack arrives. */
  stackCaptureMs: 4_000,
  exitsAnswerBytes: 3 * 1024 * 1024,
} as const
