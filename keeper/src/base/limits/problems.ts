export const problemLimits = {
  // Problems
  problemsMax: 1_000, // open problems; past it, the list has the worst and says that it is incomplete
  omissionsMax: 200, // instances of one role that one program's lists make `unlisted`
  problemProcessesMax: 20, // processes that a problem names; it counts all
  problemFlickerMs: 5_000, // time for which most conditions must last before a problem opens
  problemUnknownMs: 8_000, // the same for an unknown process, a vacant slot, a high error rate and a silent keeper
  problemBehindMs: 15_000, // time after which a process that has not applied a revision is a problem
  problemStuckMs: 15_000, // time after which a rollout that waits for a repair is a problem
  problemErrorsPercent: 5, // error rate of a process above which it is a problem
  problemLostMs: 900_000, // time for which a process that fell silent and did not return is a problem
  problemRelapseMs: 60_000, // time after a problem closed in which a recurrence counts as the same problem
  problemResampledMs: 35_000, // time for which a slow process must be calm on a new connection before the problem ends
  problemRestartedMs: 20_000, // time for which the successor of a hung process must run before the problem ends
  suspectsMax: 5, // suspects of one problem
  suspectAgeMs: 3_600_000, // longest time from a change to a problem of which it is a suspect
  suspectAddedAgeMs: 180_000, // the same for a change that only added configs
  suspectFailureAgeMs: 60_000, // the same for the failure of a role that the processes discover
  suspectSpreadAgeMs: 60_000, // the same from a change to the growth of an older problem
  suspectChangeSetsMax: 200, // newest change sets that are searched for suspects
  problemProfilesMax: 3, // profiles that the cluster takes for problems at a time
  problemProfileRestMs: 30_000, // time between two such profiles of one role
  problemProfilePauseMsMax: 1_000, // pause by its last background profile above which a process gets none for a problem
  backupMaxAgeMs: 93_600_000, // age of the last backup that is a problem for closed keepers without --backup-max-age
  backupMaxAgeMsMin: 1_000, // least --backup-max-age
  backupRecordMs: 2_000, // time that a save waits for the cluster to record it
  /**
   * For a client that sends no confirmation, a backup counts as complete if the client does not cancel within this time after the last
   * piece.
   */
  backupSettleMs: 500,
  /** The time from the first of three failed health probes to the last. */
  probeFailuresMs: 10_000,
  /** The leader's interval between checks for problems while all is well. */
  problemIdleCheckMs: 2_000,
  /** The same interval while something is wrong. */
  problemCheckMs: 1_000,
  /** A problem closes when its condition has been gone for this time. */
  problemResolvedMs: 2_000,
  /** A new leader closes no problem for this time, because reports may still be in flight. */
  problemNewLeaderMs: 15_000,
  /** The record of an open problem is rewritten at most this often. */
  problemRewriteMs: 5_000,
  /** Processes that the leader reads before it lets other work run. */
  problemReadsMax: 500,
  /** Symptoms in the answer of one member. */
  symptomsMax: 1_000,
} as const
