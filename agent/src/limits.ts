const MiB = 1024 * 1024

/** The agent's limits and timeouts. docs/deploying/agents.md lists those that matter to users. */
export const limits = {
  backoffFirstMs: 500,
  backoffMsMax: 60_000,
  /** A process that has run this long counts as up if it has no other check, and its backoff is reset. */
  steadyMs: 10_000,
  /** A process that has joined gets this long to call `run`. After that it counts as one that never does. */
  joinedMs: 2_000,
  /** It gets this share of its role's `start` time instead, if the previous process has called `run`. */
  runAwaitedShare: 0.75,
  /** The polling interval. Polling detects the exit of a process whose parent shell is gone. */
  pollMs: 250,
  /** Once in this many polls the agent checks that the pid was not reused, and that the log relay is alive. */
  pollsPerFullCheck: 20,
  usageMs: 5_000,
  memoryMs: 1_000,
  /** Memory is reported as high from this share of `limits.memory` on, and until it falls below the second share. */
  highMemoryShare: 0.85,
  highMemoryEndShare: 0.75,
  /** High memory is reported again after it has changed by this share of the limit. */
  highMemoryStepShare: 0.05,
  /** How long a listing of the host's processes is reused for measurements. */
  processListMs: 200,
  /** How often the shared memory pages of a process tree are counted, unless it changes or nears its limit. */
  sharedMs: 60_000,
  /** The longest pause between two checks of whether a process tree has ended. */
  treePauseMsMax: 100,
  /** Descendants that outlive exit code 0 by this time are background work. A helper such as `tee` ends sooner. */
  helpersEndMs: 2_000,
  /** After a program's exit, how long its parent shell gets to write the exit code, and its relay the last output. */
  scriptEndMs: 5_000,
  /** If a log has been quiet for this long, the agent appends its own lines at once. */
  quietLogMs: 200,
  /** How many of the agent's own lines are buffered while a program writes to its log. Further lines are dropped. */
  notesHeldMax: 100,
  logReadAttempts: 20,
  /** A disk with less room counts as full. */
  fullBytes: 16 * 1024,
  /** A slot without its file `slot` must be confirmed within this time. */
  claimMs: 15_000,
  /** After another session has taken the name of a slot's holder, how long the agent waits to learn whose it is. */
  heirMs: 3_000,
  systemdMs: 5_000,
  /** The probe timeout is shorter than the interval, so a hung program is unhealthy after at most 17 s. */
  probeMs: 2_000,
  probeEveryMs: 5_000,
  /** The timeout and the size of a program's `/metrics`. */
  scrapeMs: 3_000,
  scrapeBytesMax: 16 * 1024 * 1024,
  /** This many consecutive failures make a program unhealthy. */
  probeFailures: 3,
  /** The timeout of a `deploy.check` command, and the time for the evidence of a reload. */
  checkMs: 20_000,
  /** A check that prints more has failed. */
  checkCharsMax: 16 * MiB,
  /** How much of the beginning, and of the end, of a check's output a reason quotes. */
  checkKeptChars: 600,
  /** How much of each is read and masked before that. */
  checkReadChars: 16_384,
  /** A reason drops this much text next to unread output, because a piece of a secret there may be too short to be found. */
  checkMarginChars: 8,
  /** How much of one instance's log is searched for secrets in each poll. */
  scrubBytes: 2 * MiB,
  /** The time in each poll for searching all logs. */
  scrubMs: 25,
  /** The wait after a reload signal before the program is probed, in case it dies of the signal. */
  reloadMs: 1_000,
  /** How long a program gets for a new worker after a reload signal, unless it is known to start one. */
  newWorkerMs: 2_000,
  /** How long the new workers of another program than nginx or HAProxy must live, after they have replaced the old. */
  steadyWorkerMs: 2_500,
  workersPollMs: 100,
  /** How long a reload signal waits at most for the outcome of the previous one. */
  reloadOverlapMs: 5_000,
  /** Changes of the listed instances within this time share a reload, as do all that come during one. */
  listBatchMs: 100,
  /** The pause before a failed update of a list is repeated. */
  listRetryMs: 5_000,
  /** The pause before refused files are offered again. It doubles with each refusal. */
  offerFirstMs: 10_000,
  offerMsMax: 300_000,
  /** The most names that are remembered for one selector of a list. */
  listedNamesMax: 10_000,
  /** The most left-out instances of one role that a program reports. */
  omissionsMax: 200,
  /** How long a session stays open after its program died of a change, so that the failure is reported. */
  failureShownMs: 500,
  /** A program that gets no slot within this time counts as a standby. */
  standbyMs: 1_000,
  /** How many files with secrets are remembered for one instance, with those of an earlier `deploy.render`. */
  secretFilesMax: 1_000,
  /** Of a folder with more entries, a check of several files sees only those that the files or its command name. */
  stageEntriesMax: 2_000,
  /** How many descriptors of a worker are searched for its listening sockets. */
  listenerDescriptorsMax: 256,
  /** How many new ports of HAProxy the agent tries before a reload, and the time for resolving their host names. */
  bindPortsMax: 1_000,
  bindLookupMs: 1_000,
  /** A larger file of an adopted program is not read, and counts as changed. */
  renderedBytesMax: 64 * MiB,
  /** How long a program that cannot start on last good values waits for a keeper. */
  firstJoinMs: 7 * 86_400_000,
  /** Linux keeps a port for up to 61 s after its process ended. */
  portWaitMs: 65_000,
  /** How long a starting agent waits for orders (what to run, by the keepers) before it follows its saved ones. */
  firstOrdersMs: 5_000,
  /** How long the agent waits for unreachable keepers. A drain thus survives a reconnect, but not an outage. */
  outageMs: 3_000,
  /** How long a stop waits for a new agent to replace its predecessor's session for the program. */
  rejoinMs: 5_000,
  /** How long a draining program without the SDK stays up for clients that have just picked it. */
  lastRequestsMs: 1_000,
  /** How long a start waits for the keepers to store the process's credential. */
  credentialMs: 10_000,
  retryMs: 500,
  /** The wait after keepers that are too old. Each attempt to join costs them two writes. */
  tooOldRetryMs: 5_000,
  /** The longest interval between repeats of a preflight check of a program, unless it downloads. */
  preflightMsMax: 5_000,
  /** How many ports in use a preflight reports. */
  takenPortsMax: 2_000,
  /** The interval of checks for data folders that an operator has copied or removed. */
  dataFoldersMs: 5_000,
  dataFoldersMax: 2_000,
  cleanUpMs: 60_000,
  reportsPerCall: 100,
  /** How many sessions of an instance the agent recognises as its own, if the keepers' history goes back. */
  sessionsKeptMax: 100,
  /** The size of the orders that an agent lists when it connects. */
  listedOrdersBytesMax: 900 * 1024,
  /** The number of recent exits in a report to the keepers. */
  reportedExitsMax: 5,
  /** The number, size and age of the exits on disk for each instance, with their log lines and stacks. */
  storedExitsMax: 100,
  storedExitsBytes: MiB,
  storedExitsMs: 86_400_000,
  /** Trimming keeps the first exit of a crash loop, if it is at most this much older than the newest. */
  recentExitsMs: 3_600_000,
  /** The longest time between two exits of one series. */
  exitSeriesMs: 300_000,
  /** How many instances with stored exits an agent lists. */
  exitNamesMax: 2_000,
  exitLines: 100,
  exitLineChars: 1_000,
  exitLogChars: 8 * 1024,
  /** How much of the end of a log is searched for the lines of an exit. */
  exitSearchBytes: 32 * MiB,
  /** How long a restart waits for the stack of an unhealthy process. */
  stackMs: 8_000,
  reasonChars: 500,
  logBytes: 64 * MiB,
  logsKept: 5,
  logsKeptMax: 100,
  logPageBytes: 256 * 1024,
  artefactBytesMax: 8 * 1024 * MiB,
  artefactFilesMax: 500_000,
  /** The disk space and inodes that an installer leaves free. */
  freeBytesMin: 64 * MiB,
  freeFilesMin: 1_000,
  /** An installer checks the free space again after writing this many bytes. */
  diskCheckBytes: 4 * MiB,
  /** How much of an archive is unpacked in one piece. */
  unpackBytes: 256 * 1024,
  /** The longest path in an artefact, and the longest target of a link. */
  linkCharsMax: 4_095,
  /** The timeout of one attempt to copy, download and unpack. */
  fetchMs: 30 * 60_000,
  /** A download without data for this long is aborted. */
  stallMs: 30_000,
  fetchTries: 5,
  /** The wait before the second try. It doubles. */
  fetchRetryMs: 1_000,
  redirectsMax: 20,
  /** The interval of a download's progress reports. */
  progressMs: 5_000,
  /** Installers that run at a time: for each server, and for local artefacts. */
  installersMax: 4,
  /** Unused artefacts that are kept for rollbacks. */
  spareArtefacts: 5,
  /** How long the logs of an instance stay after it has left the host. */
  leftoverMs: 7 * 86_400_000,
  /** How many entries of an artefact's top folder one `cp` gets as arguments. */
  filesPerCopyMax: 500,
  /** How many different leftovers of failed `init` commands an instance keeps. With so many, `init` waits. */
  initLeftoversMax: 20,
  /** How much of the end of its output the reason of a failed `init` quotes. */
  initQuotedChars: 300,
  /** How far the times of a file may be from the clock, on a file system with coarse times. */
  fileTimeSlackMs: 1_000,
} as const
