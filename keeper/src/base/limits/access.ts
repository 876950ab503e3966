export const accessLimits = {
  // Access
  accessLinesMax: 10_000, // lines of the access file
  tokensMax: 10_000, // tokens that are valid
  tokenTtlMs: 90 * 86_400_000, // lifetime of a token without `--ttl`
  tokenTtlMsMax: 3_650 * 86_400_000, // longest lifetime of a token
  initTokenTtlMs: 86_400_000, // time for which the token of `keeper access init` is valid
  tokenWarnMs: 14 * 86_400_000, // time before its end from which a token in use is a problem; at most a third of its life
  /** The minimum of that warning time, for a token with a very short life. */
  tokenWarnMsMin: 600_000,
  tokenInUseMs: 300_000, // time for which a client without a session must keep using a token before its end is a problem
  tokenUseGapMs: 90_000, // time without a request after which such a client no longer counts
  /** Requests that a client without a session must make before its token counts as in use. */
  tokenUsesMin: 3,
  endedTokenKeptMs: 30 * 86_400_000, // time for which a token is still listed after it ended
  wrongTokensPerSecond: 20, // wrong tokens a second from one address; valid ones always pass
  reserveShare: 0.2, // reserve above a limit that clients share, for principals with low usage
  reserveMin: 4, // least size of that reserve
  reserveClients: 8, // a principal may use the reserve while it holds less than 1/n of it
  storeReserveClients: 32, // over the store’s quota, a principal may write 1/n of the reserve through each keeper
  /** Above this share of the gRPC port’s connection limit, each new connection closes the longest idle one. */
  connectionsCrowdedShare: 0.9,
  refusalPeriodMs: 60_000, // period in which a keeper logs only the first refusals of a client, and then their number
  refusalsLoggedMax: 10, // refusals of one client that get a log line in a period; the first also gets an event
  refusedClientsMax: 100, // clients whose refusals are logged separately in a period
  revocationListBytesMax: 16 * 1024 * 1024, // the file of `--client-crl-file`
  certificateChainMax: 10, // CAs above a client’s certificate that count for revocation
  initAuthorityMs: 3_653 * 86_400_000, // time for which a CA of `keeper init` is valid
  initNameCharsMax: 64, // characters of a name in a certificate of `keeper init`
  /** How far the certificates of `keeper init` are backdated. */
  initBackdateMs: 86_400_000,
  /** How often a keeper checks token expiry, the revocation lists and the file of `keeper access init`. */
  accessCheckMs: 500,
  /** How long a client waits while its keeper asks for the newest tokens and access file. */
  accessCatchUpMs: 2_000,
  /** How long `keeper access init` waits for the keeper. */
  accessInitWaitMs: 10_000,
  /** Principals whose permissions are cached. */
  principalsCachedMax: 50_000,

  // The origin of values
  selectorsBytesMax: 2_048, // labels and values that select one config; above it, a last good value fits no other value of those labels
  wentBackShownMs: 3_600_000, // time for which `went-back` stays without a publish, if no process keeps a lost value
} as const
