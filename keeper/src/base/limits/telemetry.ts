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
  revisionSumsSaveMs: 60_000,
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
  keptProfilesAgeMs: 7 * 86_400_000,
  keptProfilesBytesMax: 256 * 1024 * 1024, // profiles that a member keeps
  profileProcessesMax: 3,
  pastProfilesMax: 12,
} as const
