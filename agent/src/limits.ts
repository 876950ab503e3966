const MiB = 1024 * 1024

/** The sizes and times of an agent. docs/agent.md lists those that users meet. */
export const limits = {
  backoffFirstMs: 500,
  backoffMsMax: 60_000,
  /** A process that lived so long is up if nothing else says so, and its backoff begins anew. */
  steadyMs: 10_000,
  /** A process that has joined is given this time to call `run`, before it counts as one that never does. */
  joinedMs: 2_000,
  /** The end of a process without a living parent is seen by looking. */
  lookMs: 250,
  /** After so many looks the agent checks that the pid has not gone to another process, and that the relay of its log lives. */
  quickLooks: 20,
  usageMs: 5_000,
  memoryMs: 1_000,
  /** A list of the host's processes serves so long for measuring. */
  censusMs: 200,
  /** The pages that the processes of a tree share are counted so often, unless the tree changes or nears its limit. */
  sharedMs: 60_000,
  treePauseMsMax: 100,
  /** After the end of a program its parent has this time for the exit code, and its relay for the last output. */
  scriptEndMs: 5_000,
  /** After so long without output, the agent adds its lines to a log at once. */
  quietLogMs: 200,
  notesHeldMax: 100,
  logReadAttempts: 20,
  /** A disk with less room counts as full. */
  fullBytes: 16 * 1024,
  /** A slot that an agent before 0.6.0 held must be confirmed within this time. */
  claimMs: 15_000,
  systemdMs: 5_000,
  /** The timeout of a probe lies within its rhythm, so a program that hangs is unhealthy after at most 17 s. */
  probeMs: 2_000,
  probeEveryMs: 5_000,
  /** So many failures in a row make a program unhealthy. */
  probeFailures: 3,
  checkMs: 20_000,
  /** A check that prints more has failed. */
  checkCharsMax: 16 * MiB,
  /** A reason has so much of the beginning of a check's output, and of its end. */
  checkKeptChars: 600,
  /** So many characters in a row that a config with secrets has too are hidden in a reason. A shorter secret counts only as a word. */
  secretPieceChars: 6,
  /** So many bytes of the start of a secret are hidden in front of a cut. A shorter line of a secret is not looked for. */
  secretStartBytes: 8,
  /** The places in a text at which a cut secret is looked for. */
  secretCutsMax: 8,
  /** So many bytes of colours may stand inside a secret that lies across two pages of a log. */
  secretColourBytes: 1_024,
  /** The agent masks so many values that the configs of a name no longer have. */
  formerSecretsMax: 64,
  /** So much of the log of a name is searched for secrets at each look. */
  scrubBytes: 2 * MiB,
  /** The logs of all names together get so much of each look. */
  scrubMs: 25,
  /** A program has this time to die of a reload signal, before it is probed. */
  reloadMs: 1_000,
  /** A session stays so long after its program died of a change. */
  failureShownMs: 500,
  /** A program that gets no slot within this time stands by. */
  standbyMs: 1_000,
  /** A larger file of an adopted program is not read, and counts as changed. */
  renderedBytesMax: 64 * MiB,
  /** A version that has no last good values waits so long for a keeper. */
  firstJoinMs: 7 * 86_400_000,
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
  /** A trial is repeated at least so often, unless it downloads. */
  trialMsMax: 5_000,
  takenPortsMax: 2_000,
  /** The agent looks so often for data folders that an operator has copied or removed. */
  dataFoldersMs: 5_000,
  dataFoldersMax: 2_000,
  tidyMs: 60_000,
  reportsPerCall: 100,
  /** The orders that an agent names when it connects. */
  followedBytesMax: 900 * 1024,
  /** In a report. */
  exitsKept: 5,
  /** On disk for each name, with log lines and stacks. */
  keptExitsMax: 100,
  keptExitsBytes: MiB,
  exitsKeptMs: 86_400_000,
  recentExitsMs: 3_600_000,
  /** The longest time between two exits of one series. */
  exitSeriesMs: 300_000,
  exitNamesMax: 2_000,
  exitLines: 100,
  exitLineChars: 1_000,
  exitLogChars: 8 * 1024,
  /** So much of the end of a log is searched for the lines of an exit. */
  exitSearchBytes: 32 * MiB,
  /** A restart waits so long for the stack of an unhealthy process. */
  stackMs: 8_000,
  reasonChars: 500,
  logBytes: 64 * MiB,
  logsKept: 5,
  logsKeptMax: 100,
  /** A file that is copied and truncated is at most so much larger than its size. The rest is dropped. */
  logExcessBytes: 32 * MiB,
  logPageBytes: 256 * 1024,
  artefactBytesMax: 8 * 1024 * MiB,
  artefactFilesMax: 500_000,
  /** An artefact leaves so much of the disk free. */
  freeBytesMin: 64 * MiB,
  freeFilesMin: 1_000,
  /** After so many bytes an installer asks the disk again for its free space. */
  diskLookBytes: 4 * MiB,
  /** A path in an artefact, and the target of a link. */
  linkCharsMax: 4_095,
  /** For one try to copy, download and unpack. */
  fetchMs: 30 * 60_000,
  /** A download without data for so long is given up. */
  stallMs: 30_000,
  fetchTries: 5,
  /** The wait before the second try. It doubles. */
  fetchRetryMs: 1_000,
  redirectsMax: 20,
  /** A download reports its progress so often. */
  progressMs: 5_000,
  /** Installers that run at a time: for each server, and for local artefacts. */
  installersMax: 4,
  /** Artefacts that no process uses, kept for going back. */
  spareArtefacts: 5,
  /** The logs of a name that left the host stay for so long. */
  leftoverMs: 7 * 86_400_000,
} as const
