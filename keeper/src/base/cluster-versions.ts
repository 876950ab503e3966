/**
 * The cluster version is the highest one that all members of the keeper cluster understand. It starts at 0. A command,
 * a record or a request that an older member would misread waits for its version.
 */

/** The newest cluster version that this program understands. */
export const CLUSTER_VERSION = 14

/** The cluster version from which all members know each thing. A released version gets no further row. */
export const sinceVersion = {
  always: 0,

  // Release 0.1.0
  /**
   * The dedup table stores the results of consecutive single puts in one record, and the history omits optional index
   * records. All members must change the format at the same log entry, so the `clusterVersion` command makes the switch.
   */
  smallState: 4,
  /** A large value can be composed of pieces. */
  blobPieces: 4,

  // Release 0.2.0
  /** An older member would ignore the access file, and admit every client. */
  access: 5,
  /** An older leader would schedule nothing. */
  agents: 5,
  /** Slots, commands and strategies. */
  control: 5,
  /** The ledger has the readers by HTTP. */
  httpReaders: 5,
  /** Leaders report renewals, and a new leader asks for the ages of leases. */
  leaseAges: 5,
  /** An older member would send a change to all processes at once. */
  rollouts: 5,
  /** In this version alone a large delete goes in steps; see `stepped-deletes.ts`. */
  steppedDeletes: 5,
  /** Samples and CPU profiles. */
  telemetry: 5,
  /** ZooKeeper's tree. */
  tree: 5,

  // Release 0.12.0
  /** The history stores a large revision in parts, so a transaction may delete any amount whose response fits. */
  historyParts: 6,
  /** Members report their failing controllers. */
  failingControllers: 7,
  /** Members respect the epoch floor, and a change of `slots` restarts every holder. */
  holders: 7,
  /** An older leader stores no problems, and an older member reports none. */
  problems: 8,
  /** An older leader would never delete the records of runs, nor describe their problems. */
  jobRuns: 9,
  /** For a change of operating keys, an older member would end the rollout and restart every process. */
  operatingKeys: 9,
  /** An older leader would move an instance away from its data. */
  placing: 9,
  /** The principals of agents and their bindings are stored. */
  hostRights: 10,
  /** An older member would treat a qualified name as a file of every source. */
  qualifiedNames: 10,
  /** The former value of a secret is stored. */
  retiredSecrets: 10,
  /** An older member would ignore the access file's lines for clients of the ZooKeeper port. */
  portPrincipals: 11,
  /** A transaction can edit ZooKeeper's tree. Moves and the bridge need that. */
  treeEdits: 11,
  /** Profiles of problems, and of other kinds than CPU. An older member reads every stored profile as one of CPU. */
  evidence: 12,
  /** Keepers know `deploy.stacks`, and ask agents for exits. */
  stacks: 12,

  // Release 0.13.0
  /** The record of the last backup, and the problem `backup`. */
  backups: 13,
  /** Members compare their clocks. */
  clocks: 13,
  /** Members pass the delays of renewals on. */
  delays: 13,
  /** A drain waits for the callers at all members. */
  drains: 13,
  /** An older member would round an integer beyond 2^53 when it fills in secrets, and send it to SDKs that round it. */
  exactIntegers: 13,
  /** Every leader keeps the spans in which a schedule has fired. */
  firedSpans: 13,
  /** Members report the types that their processes expect. */
  processTypes: 13,
  /** An older member would send a secret's new value to all processes at once. */
  secretRollouts: 13,
  /** The records `silent`. */
  silent: 13,
  /** The request `space.check`. */
  spaceChecks: 13,
  /** An older member would report the change of a start-only key as applied. */
  startOnly: 13,
  /** Keepers keep typed causes, serve process rows, send notices of problems, and know `expect`. */
  status: 13,
  /** Members report their own health. */
  vitals: 13,
  /** Every member takes the client's id of a change. */
  waves: 13,
  /** The problem of a history that went back. */
  wentBack: 13,
  /** An older member confirms a heartbeat even if the leader has not renewed its session. */
  withheldHeartbeats: 13,

  // Release 0.14.0
  /** `Hello.is_companion`, and the records `files`. */
  companions: 14,
  /** The records and the problem `unlisted`. */
  unlisted: 14,
  /** The records `wave`, `only_revert` of an apply, the store epoch of a rollout, and `stopsRole` of a role file. */
  wayBack: 14,
  /** `StatusResponse.labels`. */
  statusLabels: 14,
  /** The records `demoted`. */
  demoted: 14,
  /** A restore writes the record `restored`. */
  restored: 14,
  /** The problem `crowded`. */
  crowded: 14,
  /** The records `refused`. */
  refused: 14,
  /** `Wave.leaves_out`, the records `approval`, and an approval that stops roles. */
  acrossSites: 14,
  /** `Checkout.lacking`. */
  lacking: 14,
  /** An older member would ignore the permission `backup`, and refuse the backups. */
  backupPermission: 14,
  /** Members merge each other's profiles, and take those of a canary. */
  mergedProfiles: 14,
  /** Members tell each other the limits of their ZooKeeper ports. */
  portLimits: 14,
} as const
