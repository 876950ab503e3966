/** The part of `limits` for samples and profiles of processes. */
export const telemetryLimits = {
  // Samples and profiles
  sampleBytesMax: 64 * 1024,
  metricsMax: 20,
  bucketsMax: 200,
  /** Samples of a process that has just begun do not count; one whose event loop is later than that is slow. */
  warmUpMs: 10_000,
  slowLagMs: 200,
  slowStallMs: 1_000, // stall of the event loop above which a process is slow
  /** Stalls that are so far apart keep a problem open, though a sample between them is calm. */
  stallGapMs: 13_000,
  slowBatchMs: 1_000,
  slowRepeatMs: 600_000,
  fencedShownMs: 86_400_000, // time for which `instances` and `ledger` list a fenced process
  silentTargetMs: 3_600_000, // time for which `/sd` lists a process that fell silent
  /** Revisions of a config whose sums a member keeps, and processes that one of them names. */
  revisionSumsMax: 50,
  revisionProcessesMax: 1_000,
  revisionNamesMax: 20_000, // configs and roles whose figures by revision a member keeps
  seriesMs: 3_600_000, // time for which the samples and configs of a name are kept
  seriesPointsMax: 720, // points of one name at one member, and its starts
  endedSeriesBytesMax: 256 * 1024 * 1024, // a member's memory for the last hour of names that have no session there
  seriesLossesMax: 100,
  /** Samples without the charted metric after which another metric takes its place. */
  seriesMetricMissesMax: 6,
  /** A member saves its samples this often, but writes no more than that on average. */
  samplesSaveMs: 15_000,
  samplesSaveBytesPerSecond: 256 * 1024,
  agentSampleMs: 10_000,
  /** Agents that a member asks for samples at a time. */
  sampledAgentsMax: 50,
  revisionMetricsMax: 256, // metrics of all processes that run one revision
  profileBytesMax: 2 * 1024 * 1024, // a profile, gzipped
  profileUnpackedBytesMax: 16 * 1024 * 1024,
  listedProfilesMax: 100,
  profileSecondsMax: 60,
  profileGraceMs: 15_000,
  profileTurnMs: 300_000,
  backgroundProfileSeconds: 10,
  backgroundProfilesMax: 50, // processes that a member profiles at a time for `--before`
  profilePauseMsMax: 100,
  /** A member looks this often for roles of which it has no profile of the last day. */
  firstProfileLookMs: 5_000,
  firstProfileAgeMs: 86_400_000,
  /** The wait for a process to end a background capture that gives way. */
  profileCancelMs: 1_000,
  keptProfilesAgeMs: 7 * 86_400_000,
  keptProfilesBytesMax: 256 * 1024 * 1024, // profiles that a member keeps
  profileProcessesMax: 3,
  pastProfilesMax: 12,
} as const
