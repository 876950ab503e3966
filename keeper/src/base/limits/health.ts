export const healthLimits = {
  // Health of keepers
  diskProbeMs: 5_000, // time without a synced write after which a keeper tests its disk
  diskSlowMs: 40, // time for a synced write from which a disk is slow, if the other keepers are much faster
  diskSickMs: 250, // the same time from which a disk is slow in any case, and processes move to faster keepers
  diskStallMs: 1_000, // time for a single write from which a keeper leaves all requests to faster ones
  diskHungMs: 3_000, // time for which one write must wait before the disk counts as hung
  slownessFactor: 4, // how many times faster the other keepers must write to count as much faster
  applyStallMs: 5_000, // time without progress after which a keeper counts as behind
  cutOffMs: 2_000, // time without the leader after which a keeper counts as cut off; at least three election timeouts
  troubleLastsMs: 5_000, // time for which a keeper's trouble must last to be a problem
  handOverRestMs: 60_000, // time after a hand-over in which a leader that is only a little slow stays
  slowKeeperStayMs: 30_000, // time for which a process may stay at a slow keeper that it has joined all the same
  slotTakeUpMs: 5_000, // time after which the leader stops renewing the session of a standby that has not taken up its slot
  /** While a keeper suspects a fault, it exchanges health measurements (vitals) with the others and tests its disk at this interval. */
  vitalsMs: 500,
  /** After this many disk tests, a keeper deletes the log segments that the tests have filled. */
  probesPerTruncation: 1_000,
  vitalsTimeoutMs: 1_000,
  /** Vitals and disk measurements older than this are ignored. */
  vitalsFreshMs: 1_500,
  /** A member whose leader takes this long to answer counts as leaderless. */
  leaderSilenceMs: 400,
  /** A keeper is starved if it has waited for a CPU for this share of the time, in `starvedWindowsMin` consecutive windows. */
  starvedShare: 0.5,
  starvedWindowsMin: 3,
  loadWindowMs: 1_000,
  /** A keeper that computes for this share of the time is busy, and notices the end of a write late. */
  busyShare: 0.5,
  /** A renewal that has taken this long is confirmed at once, not with the next heartbeat. */
  slowRenewalMs: 500,
  /** A `leaderless_ms` from which every released SDK leaves a keeper. */
  leaveKeeperMs: 10_000,
} as const
