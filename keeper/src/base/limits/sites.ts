/** The part of `limits` for commands that span several keeper clusters. */
export const siteLimits = {
  // Sites
  sitesMax: 200, // sites in `keeper-sites.yaml`
  sitesFileBytesMax: 256 * 1024, // `keeper-sites.yaml`
  siteAnswerMs: 3_000, // time without a first answer after which a site is unknown
  siteVouchMs: 1_500, // time in which an endpoint that has had a token must name a new endpoint as a member
  siteRetryMs: 1_000, // time between two questions of an agent or `keeper exec` to a site that has never answered
  siteBatchMs: 1_000, // time for which the output of several sites waits for one that has not answered
  siteChangeSetsMax: 100, // newest change sets of each site that `keeper sites` and `keeper console` compare
  siteProblemsMax: 3, // problems of each site that they name; they count all
  waveWatchMs: 60_000, // time for which a wave must stay good if the file has no `watch`
  waveWatchMsMax: 7 * 86_400_000, // longest `watch`
  wavePollMs: 1_000, // time between two looks at a site that has the change
  waveFirstPollMs: 50,
  waveSilentMs: 30_000, // silence of a site that stops the waves
  /** Attempts of a publish or a wait at a site whose keepers fail, but which answers in between. */
  waveAttemptsMax: 5,
  waveResumeMs: 86_400_000, // time beyond `watch` in which a second run still takes an unfinished change back
  /** `keeper console` asks this often which keeper of a site should get its requests. */
  siteUpstreamMs: 10_000,
  /** The console's first view waits this long for newer data, and then shows what it has. */
  siteRefreshMs: 500,
} as const
