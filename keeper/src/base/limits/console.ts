export const consoleLimits = {
  // Console
  consoleRequestsMax: 500, // requests of the console that one keeper has open
  consoleRowsPerPage: 50, // processes, roles or hosts on one page
  consoleListedMax: 10, // refusals on the page of a config, and configs in the preview of an action
  consoleEventsPerPage: 100, // lines of the timeline on one page
  consoleNamesMax: 200, // configs in the list, and roles in the map of processes
  consoleZonesMax: 6, // zones in the map of processes; with more, it has one column
  consoleSquaresMax: 600, // processes that the map draws one by one; with more, it draws bars
  consoleProblemsMax: 50, // problems that the page "Now" lists; it counts all
  /** Agents of one version that the page names. It counts more, and the view of hosts finds them by that version. */
  consoleVersionAgentsMax: 5,
  consoleValueChars: 1_000, // one value of a config on the page
  consoleEditBytesMax: 1024 * 1024, // a file in the editor of the page; `keeper edit` takes larger ones
  consoleLogLines: 500, // lines of a log that the page keeps
  consoleLogLineChars: 2_000, // one line of a log on the page; the rest is counted
  /** A diff of two texts gives up after this number of changed lines. */
  consoleDiffLinesMax: 1_000,
  /** How long one request waits for a change to arrive. */
  consoleArrivalMs: 1_000,
  consoleRowsPerSecond: 1_000, // processes, configs and rows of the ledger that a keeper reads for all its pages
  /** The burst of that rate limit: after a quiet period, this much time's worth of rows may be read at once. */
  consoleBurstMs: 20_000,
  /**
   * Age at which cached cluster data is refreshed: the shortest right after a change, the longest in a quiet cluster.
   */
  consoleAgeMsMin: 200,
  consoleAgeMsMax: 3_000,
  /** How often a waiting request checks for refreshed data. */
  consolePollMs: 100,
  /** Cached data that no request has used for this time is dropped. */
  consoleUnusedMs: 5_000,
  consoleReadingsMax: 64, // different pairs of namespace and read permission among open pages
  consoleReadMs: 6_000,
  /** Timeline records and change sets in the cached data. */
  consoleRecentEvents: 10,
  consoleRecentChanges: 50,
} as const
