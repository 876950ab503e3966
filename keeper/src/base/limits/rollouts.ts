/** The part of `limits` for rollouts. */
export const rolloutLimits = {
  // Rollouts
  rolloutStepsMax: 100, // entries of `steps` in a role file
  rolloutWatchMaxMs: 7 * 86_400_000, // `watch` in a role file
  endedRolloutsMax: 20, // ended rollouts that `keeper rollout --all` shows
  /** The leader looks at a small rollout this often, and at a large one less often, down to once a second. */
  rolloutLookMs: 200,
  rolloutLookMaxMs: 1_000,
  rolloutLookPerProcessMs: 0.3,
  /** Processes read their error rate once a second, each at its own time. A shorter difference means nothing. */
  rolloutErrorsMs: 3_000,
  /** Each process is probed at its own time. Unchanged ones that fail alike are seen at most so much later. */
  rolloutAlikeMs: 7_000,
  /** After an outage of the keepers, or of unchanged processes, those with the change have this time to recover. It covers a backoff. */
  rolloutRecoveryMs: 75_000,
} as const
