/** The part of `limits` for controllers, transactions and record retention. */
export const runtimeLimits = {
  // Unused records
  finalStatesKeptMax: 1_000, // final states of ended processes that no view lists
  finalStateKeptMs: 86_400_000, // time after which such a final state is deleted
  finalStatesMax: 10_000, // final states in all, with the silent and fenced processes that views list
  emptyHostsKeptMax: 200, // silent hosts without processes; as many again may be drained
  emptyHostKeptMs: 7 * 86_400_000, // time after which such a host is forgotten, unless it is drained
  unusedStopsKeptMax: 1_000, // stops of names and roles that have no process
  unservedRolesKeptMax: 100, // roles whose events wait while none of their processes is there
  commandsKeptMax: 1_000, // ended commands, with their answers
  /** Delay of the sweep that follows a write. A record is deleted in its second sweep at the earliest. */
  sweepSoonMs: 2_000,
  /** Interval between sweeps of all kinds of records. */
  sweepAllMs: 60_000,
  sweptPerTxnMax: 500,
  rolesDecodedMax: 4_096,
  /** Attempts of one transaction while other writers change the records that it read. */
  transactionAttemptsMax: 20,
  /** Exponential backoff before a failed controller runs again. */
  controllerRetryFirstMs: 100,
  controllerRetryMsMax: 2_000,
  /**
   * Sampling intervals of the event loop, while in use and at rest. The loop is in use for `loopInUseMs` after it was busy for
   * `loopInUseShare` of the time.
   */
  loopSampleMs: 50,
  loopRestSampleMs: 500,
  loopInUseMs: 5_000,
  loopInUseShare: 0.1,
  /** How long a new leader opens controllers before it yields to other work. */
  controllerOpeningMs: 1,
  /** Failures in a row after which the log and `keeper status` name a controller. */
  controllerFailuresShown: 3,
  /** Timeout for the leader to report its failing controllers. */
  statusAskMs: 300,
  /** Timeline entries queued at one member. Further ones are only counted. */
  notesWaitingMax: 10_000,

  // Clocks
  clockToleranceMs: 2_000, // difference from the cluster time above which the clock of a keeper or a host is a problem
  clockSlewPercent: 5, // how much faster or slower the cluster time runs to follow a smaller difference
  clockStepAfterMs: 300_000, // time for which most keepers' clocks must differ before the cluster time steps to them
  clockStepAfterMsMax: 3_600_000, // the same while a rollout, a start or a job is in progress
  clockHostsMs: 8_000, // interval at which the leader reads the clocks of hosts
  clockHostsMax: 100, // hosts whose clocks it reads each time
  firedSpansMax: 8, // unbroken series of firings that a job or a schedule remembers, so as to repeat none
  /** Interval at which a member looks for a step of its own machine's clock. */
  clockCheckMs: 1_000,
  /** Interval at which members compare their clocks while nothing happens. */
  clockCompareMs: 10_000,
  /** Timeout for another member's time. */
  clockAskMs: 1_000,
  /** Time for which a starting keeper waits for the cluster time, and the interval at which it asks. */
  clockFirstMs: 1_000,
  clockRetryMs: 50,
  /** The error that comes from clocks that count in whole milliseconds. */
  clockRoundingMs: 2,
} as const
