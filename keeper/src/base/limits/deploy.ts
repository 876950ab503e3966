/** The part of `limits` for agents and the processes that they run. */
export const deployLimits = {
  // Agents and deployments
  hostsMax: 2_000, // hosts with an agent
  deployCountMax: 5_000, // processes of a role with `deploy`
  programCharsMax: 32 * 1024, // characters of the `deploy` of a role file, as JSON
  /** Of placements, and again of trials. */
  programsPerTxnBytes: 384 * 1024,
  reportBytesMax: 16 * 1024,
  reportsPerCallMax: 1_000,
  agentQuestionsMax: 10_000,
  agentAnswerMs: 5_000,
  placementsPageBytes: 1024 * 1024,
  placementsPerTxn: 100,
  scheduleEveryMs: 1_000,
  schedulePauseMs: 20,
  /** Placing waits for so long after a host came up, so that agents that start together share the processes. */
  hostSettleMs: 2_000,
  /** No process is late sooner: one that neither joins nor has `up` is up only after 10 s. */
  launchMsMin: 15_000,
  crashLoopMs: 300_000, // time between two exits of a process up to which they are a crash loop
  /** A process that crashed again and again is healthy when it has been up so long, and has outlived its last run. */
  curedMs: 10_000,
  /** A living process whose session ran out is unhealthy when its agent has stayed so much longer. */
  hungAfterMs: 6_000,
  /** A standby whose `start` failed is healthy again after so long without another failure. */
  failedStartMs: 45_000,
  /** From so many exits on, an agent's backoff is long. A change of the role's configs then ends it. */
  longBackoffExits: 4,
  /** The newest change sets among which such a change is looked for. */
  curingChangesMax: 20,
  /** After a restore, a name that its host does not run starts there only when other hosts have had this time to claim it. */
  claimMs: 15_000,
  /** A restart that a program asks for so soon after its claim is for the snapshot's configs. */
  restoredFilesMs: 60_000,
  claimsPerTxn: 20,
  trialsPerTxn: 20,
  abilityBytesMax: 768 * 1024,
  dataFoldersPerPage: 2_000,
  hostFaultsShownMax: 3,
  /** A name without a process is placed on a host that has fetched its artefact for so long, and shows as `fetching`. */
  trialPatienceMs: 10_000,
  refusedMoveMs: 5_000, // time for which a process cannot start, before it leaves a host that fails its trial
  failingMoveMs: 20_000, // time for which a process fails without a known cause, before it is tried on another host
  exitsBeforeMove: 5,
  failingMovesMax: 2, // hosts that a process leaves for one failure without a known cause
  jobRunsKept: 50, // runs that `keeper runs` has of each name of a job
  jobRunsMax: 20_000, // runs that it has of all jobs together
  jobRunsListedMax: 1_000, // rows of one `keeper runs`
  removedJobKeptMs: 7 * 86_400_000, // time for which it has the runs of a job that was removed
  jobRetriesMax: 1_000, // `deploy.retries`
  jobReasonChars: 500,
  /** A firing waits so long for the attempt in flight of a run that has failed before. Then it is skipped. */
  jobGraceMs: 30_000,
  /** The scheduler counts so many missed firings of a name in one round. */
  firingsPerStep: 100,
  firingsKeptMax: 20_000,
  brakeWindowMs: 60_000,
  stackFramesMax: 64, // innermost frames of a stack that are shown
  stackNameChars: 300,
  stackChars: 32 * 1024, // characters of the stacks of one Go process, after which further goroutines are only counted
  stackOffersMax: 10_000, // blocked processes that offer their stack to one keeper
  /** A keeper holds an offer so long. */
  stackOfferMs: 10_000,
  /** A process has so long to answer over its session, or to make an offer. */
  stackWaitMs: 3_000,
  /** From the answer to an offer until the stack is there. */
  stackCaptureMs: 4_000,
  exitsAnswerBytes: 3 * 1024 * 1024,
} as const
