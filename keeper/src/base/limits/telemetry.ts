export const telemetryLimits = {
  // Samples and profiles
  sampleBytesMax: 64 * 1024,
  metricsMax: 20,
  /** The readings of one sample: a process's own metrics, and those that `expect` selects. */
  readingsMax: 40,
  metricNameChars: 256, // characters of a metric's name, or of a selector
  /** The usual time between two samples of a process. */
  sampleIntervalMs: 10_000,
  metricMissingMs: 35_000, // time without a value after which a metric of `expect` counts as missing
  metricValuesKept: 3, // latest values of a metric by which `expect` is judged
  bucketsMax: 200,
  /** The usual time between two reports of a process's requests. */
  errorPeriodMs: 5_000,
  errorWindowMs: 120_000, // time of a process's requests by which its errors are judged, with a change and without it
  /** The end of that window. It says how the process is now. */
  errorLatestMs: 20_000,
  errorFailuresMin: 5, // failed requests below which a process or a change is never blamed
  errorRequestsMin: 100, // requests below which the output calls them too few
  /** Samples are ignored for this time after a process starts. */
  warmUpMs: 10_000,
  /** A process whose event loop lags more than this is slow. */
  slowLagMs: 200,
  slowStallMs: 1_000, // stall of the event loop above which a process is slow
  /** Stalls up to this far apart keep a problem open, even if a sample between them is normal. */
  stallGapMs: 13_000,
  slowBatchMs: 1_000,
  slowRepeatMs: 600_000,
  fencedShownMs: 86_400_000, // time for which `ps --all` and `ledger` list a fenced process
  silentTargetMs: 3_600_000, // time for which `/sd` lists a process that fell silent
  /** Revisions of a config for which a member keeps totals. */
  revisionSumsMax: 50,
  /** Processes that are listed per revision. */
  revisionProcessesMax: 1_000,
  revisionNamesMax: 20_000, // configs and roles whose figures by revision a member keeps
  seriesMs: 3_600_000, // time for which the samples and configs of a name are kept
  seriesPointsMax: 720, // points of one name at one member, and its starts
  endedSeriesBytesMax: 256 * 1024 * 1024, // a member's memory for the last hour of names that have no session there
  seriesLossesMax: 100,
  /** Samples without the charted metric after which another metric takes its place. */
  seriesMetricMissesMax: 6,
  /** A member saves its samples this often. */
  samplesSaveMs: 15_000,
  /** The average write rate that saving samples must not exceed. */
  samplesSaveBytesPerSecond: 256 * 1024,
  agentSampleMs: 10_000,
  /** Agents that a member asks for samples at a time. */
  sampledAgentsMax: 50,
  revisionMetricsMax: 256, // metrics of all processes that run one revision
  profileBytesMax: 2 * 1024 * 1024, // a profile, gzipped
  profileUnpackedBytesMax: 16 * 1024 * 1024,
  labelledProfileBytesMax: 64 * 1024 * 1024, // a profile from a `pprof` address, unpacked, with its labels
  listedProfilesMax: 100,
  profileSecondsMax: 60,
  profileGraceMs: 15_000,
  profileIntervalMs: 300_000,
  backgroundProfileSeconds: 10,
  backgroundProfilesMax: 50, // processes that a member profiles at a time for `--before`
  profilePauseMsMax: 100, // pause of a process by a profile that nobody asked for
  unaskedGoroutinesMax: 1_000_000, // goroutines of a process up to which keepers profile them unasked
  stoppedGoroutinesMax: 20_000, // the same with a `pprof` address of Go before 1.20, which may stop the world for it
  /** Timeout for the page of a `pprof` address that counts the goroutines. */
  goroutineCountMs: 1_000,
  riseProfilesMax: 3, // processes of a role that a member profiles in a minute for one kind of rise
  riseWindowMs: 60_000,
  canaryWatchMsMin: 5_000, // `watch` from which a rollout profiles a canary
  /** How often a member checks for roles without a profile from the last day. */
  firstProfileCheckMs: 5_000,
  firstProfileAgeMs: 86_400_000,
  /** Timeout for a process to cancel a preempted background capture. */
  profileCancelMs: 1_000,
  keptProfilesAgeMs: 7 * 86_400_000,
  keptProfilesBytesMax: 256 * 1024 * 1024, // profiles that a member keeps
  /** A kept profile counts for at least this, which bounds the index. */
  keptProfileBytesMin: 8 * 1024,
  profileProcessesMax: 3,
  pastProfilesMax: 12,
  nearestProfileMs: 600_000, // distance up to which the page shows the nearest profile for a time that has none
  mergedProfilesMax: 500, // profiles in one merge; of more, it takes an even sample
  mergedBytesMax: 24 * 1024 * 1024, // their files together
  mergeReadStacksMax: 100_000, // stacks that the list of a merge is made from; of more, it takes a sample. Its pprof file has all.
  mergedStacksMax: 8_000, // stacks that stand for those in the answer
  mergesWaitingMax: 64, // merges that wait at a member, which runs one at a time
  mergeMs: 30_000, // time of one merge
  mergeHeapMegabytes: 512,
  /** How many bytes of profiles a member sends to another in its first answer, unless a single file has more. */
  profileBatchBytesMin: 512 * 1024,
  /** Answers grow to this size on a fast link. In base64 it still fits `peerAnswerBytesMax`. */
  profileBatchBytesMax: 2 * 1024 * 1024,
} as const
