export const installLimits = {
  // installing a host
  installFreeBytesMin: 512 * 1024 * 1024, // free space that `install.sh` needs below /opt/keeper for a new version
  installRegistryMs: 20_000, // time for the registry's first answer, when `install.sh` gets an npm package
  installNpmMs: 600_000, // time for `npm install` there
  installTurnMs: 300_000, // time that `install.sh` waits while another host restarts its keeper
  installTurnTtlSeconds: 30, // time after which the turn of a killed `install.sh` ends
  installCheckMs: 15_000, // time for each check before a restart, such as that of the quorum
  installReadyMs: 120_000, // time for a keeper or an agent to get ready
  installSteadyMs: 2_000, // time for which it must then stay ready
  installEndsMax: 2, // exits of a keeper or an agent at which that wait fails
  /** The unit of an agent gives it ten minutes to stop. */
  installSystemctlMs: 660_000,
  /** The time for one request to a keeper, an agent or a port. */
  installAskMs: 3_000,
  /** An agent that the keepers refuse lives for a fraction of a second, and must be seen in that time. */
  installPollMs: 100,
  /** How often the installer asks the keepers whether they admit the agent. */
  installAdmissionMs: 2_000,
  /** The longest time without a line of progress. */
  installProgressMs: 5_000,
  /** Enough for an error with its stack trace. */
  installJournalLines: 25,
  backupsKept: 168, // hourly snapshots that a keeper's host keeps
  backupDiskShare: 0.25, // the part of their file system that these snapshots may fill
} as const
