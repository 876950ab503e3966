const MiB = 1024 * 1024

/** The sizes and times of an agent. docs/agent.md lists those that users meet. */
export const limits = {
  backoffFirstMs: 500,
  backoffMsMax: 60_000,
  /** A process that lived so long is up if nothing else says so, and its backoff begins anew. */
  steadyMs: 10_000,
  /** A process that has joined is given this time to call `run`, before it counts as one that never does. */
  joinedMs: 2_000,
  /** Adopted processes are no children: their end is seen by looking. */
  lookMs: 250,
  /** After so many looks the agent checks that the pid has not gone to another process. */
  quickLooks: 20,
  usageMs: 5_000,
  memoryMs: 1_000,
  /** The timeout of a probe lies within its rhythm, so a program that hangs is unhealthy after at most 17 s. */
  probeMs: 2_000,
  probeEveryMs: 5_000,
  /** So many failures in a row make a program unhealthy. */
  probeFailures: 3,
  /** Linux keeps a port for up to 61 s after its process ended. */
  portWaitMs: 65_000,
  /** A starting agent waits so long for orders before it follows those that it saved. */
  firstOrdersMs: 5_000,
  /** A drain goes on while the agent changes keepers, but waits no longer for keepers that are down. */
  awayMs: 3_000,
  /** A program without the SDK has this time for requests of clients that have just picked it. */
  lastRequestsMs: 1_000,
  /** A start waits so long for the keepers to store its credential. */
  credentialMs: 10_000,
  retryMs: 500,
  tidyMs: 60_000,
  reportsPerCall: 100,
  /** The orders that an agent names when it connects. */
  followedBytesMax: 900 * 1024,
  exitsKept: 5,
  reasonChars: 500,
  logBytes: 64 * MiB,
  logsKept: 5,
  logsKeptMax: 100,
  /** A rotated file is at most so much larger than its size. The rest is dropped. */
  logExcessBytes: 32 * MiB,
  logPageBytes: 256 * 1024,
  artefactBytesMax: 8 * 1024 * MiB,
  artefactFilesMax: 500_000,
  /** An artefact leaves so much of the disk free. */
  freeBytesMin: 64 * MiB,
  fetchMs: 30 * 60_000,
  /** Artefacts that no process uses, kept for going back. */
  spareArtefacts: 5,
  /** The logs of a name that left the host stay for so long. */
  leftoverMs: 7 * 86_400_000,
} as const
