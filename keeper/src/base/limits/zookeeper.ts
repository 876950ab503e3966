export const zookeeperLimits = {
  // ZooKeeper’s clients
  zkFrameBytesMax: 1024 * 1024, // a request must be smaller, without `--zookeeper-max-request`
  zkRequestBytesMax: 16 * 1024 * 1024, // highest value of `--zookeeper-max-request`
  zkMultiOperationsMax: 65_536, // operations of a multi or multiRead
  zkMultiReadBytesMax: 32 * 1024 * 1024, // answer to a multiRead
  zkPathChars: 16_384, // path of a node
  zkAclChars: 65_536, // all entries of an ACL
  zkIdentitiesChars: 2_048, // all identities that a connection adds
  zkConnectionsMax: 50_000, // connections to one keeper
  zkSessionsMax: 200_000, // sessions of the cluster
  zkEphemeralsMax: 100_000, // ephemeral nodes of a session
  zkTimeoutMsMin: 4_000, // shortest session timeout
  zkTimeoutMsMax: 40_000, // longest session timeout, without `--zookeeper-max-timeout`
  zkTimeoutOptionMsMax: 24 * 3600 * 1000, // highest value of `--zookeeper-max-timeout`
  zkConnectMs: 10_000, // time from a connection to its session
  zkWatchBytesMax: 512 * 1024 * 1024, // watches at one keeper; each counts as 300 bytes and its path
  zkConnectionWatchBytesMax: 128 * 1024 * 1024, // watches of one connection
  zkUnreadBytesMax: 64 * 1024 * 1024, // events that a client has not read; then its connection is closed
  zkReapMs: 10_000, // time between searches for empty containers and expired TTL nodes
  zkImportNodesMax: 2_000_000, // nodes of one `keeper import zookeeper --tree`
  zkImportBytesMax: 1024 * 1024 * 1024, // their paths and data
  zkSaslBytesMax: 4_096, // a response of SASL DIGEST-MD5
  zkLoginMs: 2_000, // time in which a client that resumes a session with ephemeral nodes must send its credentials
  zkListedLinesMax: 100_000, // sessions and paths that `dump`, `wchc` or `wchp` looks at
  zkShutOutNamedMax: 50, // ZooKeeper clients that a plan names for each member; it counts the others
  /** Top-level nodes for which a connection remembers its last read and its last write. */
  zkUsedPathsMax: 8,
  /** Distinct paths that a connection remembers of its last reads, and of its last writes. */
  zkRecentPathsMax: 64,
  zkMovesMax: 2_000, // subtrees that have moved one by one, or are closed
  zkExcludedChars: 256 * 1024, // paths that one import leaves out, together
  zkSourceChars: 4_096, // servers of the source of an import
  zkQuietMs: 2_000, // least time for which the source of a move must not change
  /** Nodes for which an import has requests in flight at the source. */
  zkImportNodesAtOnce: 250,
  /** The data of a larger node is imported in several requests. */
  zkImportPieceBytes: 2 * 1024 * 1024,
  bridgeLinesMax: 2_000, // lines of `_keeper/zookeeper.yaml`
  bridgeReadersMax: 32, // `readers` of such a line
  bridgePayloadBytesMax: 4 * 1024, // its `payload`
  bridgeChildBytesMax: 64 * 1024, // data of a child that the bridge reads
  bridgeConfigBytesMax: 4 * 1024 * 1024, // a config that the bridge reads, unless the largest request is larger
  bridgeYamlBytesMax: 64 * 1024, // a bridged value in YAML's block style; a larger one has JSON's syntax
  /** Bytes set aside for a response's header and the node's stat, which count towards a client's size limit. */
  bridgeReplyHeadBytes: 128,
  bridgeEditsPerTxn: 200,
  /** Configs that the bridge writes per round. Between rounds the keeper does other work, and updates roles first. */
  bridgeConfigsPerRound: 8,
  bridgeCheckMs: 1_000,
  /** Poll interval of a request that waits for a node. */
  bridgeWaitMs: 100,
  zkConnectBytesMax: 1_024,
  /** How long a closed connection is still read, so that the client gets the last answer and no reset. */
  zkLingerMs: 2_000,
  /** Work done for one connection before the others are served. */
  zkSliceRequests: 500,
  zkSliceBytes: 256 * 1024,
  /** Nodes that one command imports, clears or reaps. */
  zkStepNodes: 1_000,
} as const
