export const rolloutLimits = {
  // Rollouts
  rolloutStepsMax: 100, // entries of `steps` in a role file
  rolloutWatchMaxMs: 7 * 86_400_000, // `watch` in a role file
  endedRolloutsMax: 20, // ended rollouts that `keeper rollout --all` shows
  /** The leader checks a small rollout this often, and a large one less often, down to once a second. */
  rolloutCheckMs: 200,
  rolloutCheckMaxMs: 1_000,
  rolloutCheckPerProcessMs: 0.3,
  /** Probes are not synchronized. The same failure in unchanged processes shows up at most this much later. */
  rolloutAlikeMs: 7_000,
  /**
   * After an outage of the keepers or of unchanged processes, changed processes get this time to recover. It covers a
   * backoff.
   */
  rolloutRecoveryMs: 75_000,
  verdictSlowMs: 35_000, // time for which a process must stay slow before that counts against a change
  verdictCrashedMs: 30_000, // time after a crash in which a process without an agent counts as sick
  /** A failure waits this long at most for the probes and heartbeats of the processes without the change. */
  verdictControlsMs: 30_000,
  changeWatchMs: 60_000, // watch of a change that has no steps
  takeBackRestoredMs: 600_000, // age of a change without steps beyond which restored keepers do not take it back
  takeBackRelapseMs: 120_000, // after two take-backs of a config within this time, its files must drop each line that went back
  watchesListedMax: 100, // open verdicts that `keeper rollout` lists
  actionWatchMaxMs: 86_400_000, // time beyond its watch after which an unfinished restart or drain is `inconclusive`
  verdictsKeptMax: 2_000, // verdicts kept
  /**
   * The longest interval between the leader's checks of a watch. It applies to watches of many processes, and to a verdict that is not
   * good.
   */
  watchCheckMaxMs: 3_000,
  watchCheckPerExceptionMs: 2,
  /** The work limit of one such check. Each watch costs `watchWork`, plus 1 for each row of processes that it must judge. */
  watchWorkMax: 5_000,
  watchWork: 50,
  verdictRerunMs: 900_000, // time after a change in which the same files or secret count as its rerun
} as const
