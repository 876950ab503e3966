import type { HostPort } from './base/address.js'
import type { CertificateFiles } from './base/certificate-files.js'
import type { KeeperError } from './base/errors.js'
import type { Logger } from './base/logger.js'
import type { SealingKeys } from './base/sealing.js'
import type { Published } from './features/config/types.js'
import type { SourceOutcome } from './features/config/watched-directory/types.js'
import type { ZooKeeperOptions } from './features/zookeeper/types.js'
import type { Member } from './node/types.js'
import type { LedgerEntry } from './session/types.js'
import type { Masking } from './session/wire/free-text.js'

export interface KeeperOptions {
  /** This member's name. It is stored in the data folder. */
  readonly name: string
  readonly dataDir: string
  /** A directory to watch and publish. */
  readonly configDir?: string
  /** If set, polls `configDir` with this pause between scans. Use it for mounts that send no file events. */
  readonly configPollMs?: number | undefined
  /** True for `keeper dev`: a change that is published here stays, whatever its verdict. */
  readonly neverTakesBack?: boolean
  /**
   * Labels that every process gets, such as `env`. They must be the same on all members. Each process sets `cluster`,
   * `role` and `instance` itself.
   */
  readonly labels?: Readonly<Record<string, string>>
  /** The directory's source name, equal on all members that watch copies of it. Default: its path. */
  readonly configSource?: string
  /** Publishes even if another source owns the prefixes, or the directory is older than the last published one. */
  readonly configTakeover?: boolean
  /**
   * A change of the directory waits for approval if it affects more than this share (0..1) of the live processes. The
   * default is 25 %, and applies from 10 processes on.
   */
  readonly maxAffected?: number
  /** The members of a new keeper cluster and their peer addresses, including this one. Default: this one alone. */
  readonly initialCluster?: readonly { readonly name: string; readonly peer: string }[]
  /** Peer address of any member of a cluster to which this one was added. */
  readonly join?: string
  /** The interval of the leader's heartbeats. Default: 50. */
  readonly heartbeatIntervalMs?: number
  /** The minimum election timeout; the actual one is up to twice as long. Default: 600. */
  readonly electionTimeoutMs?: number
  /** The address of the port for other members. In all three `listen` addresses, port 0 selects a free port. */
  readonly listenPeer: HostPort
  readonly listenClient: HostPort
  readonly listenHttp: HostPort
  /** If set, the keeper also serves ZooKeeper clients. */
  readonly zookeeper?: ZooKeeperOptions | undefined
  /** The address at which processes reach this member, if it differs from `listenClient`. */
  readonly advertiseClient?: string
  /** The address at which the other members reach this one, if it differs from `listenPeer`. */
  readonly advertisePeer?: string
  /** TLS for processes, the command line and HTTP. */
  readonly tls?: CertificateFiles
  /** TLS between keepers: both sides show a certificate that `ca` signed. */
  readonly peerTls?: Omit<CertificateFiles, 'mutual'> & { readonly ca: string }
  /** Further names by which browsers reach the HTTP port. */
  readonly httpHosts?: readonly string[] | undefined
  /** Refuses all clients until there is an access file. */
  readonly closed?: boolean | undefined
  /** The age at which the last backup is a problem; 0 turns that off. Default: 26 h if `closed`, and otherwise 0. */
  readonly backupMaxAgeMs?: number | undefined
  /** File with the revocation lists of the clients' certificates. */
  readonly clientCrlFile?: string | undefined
  /** Allow addresses that are not loopback without TLS. */
  readonly insecure?: boolean
  readonly sealingKeys?: SealingKeys
  readonly logger?: Logger
  /** Called with the names of the members that this one waits for, and with an empty list once it can serve. */
  readonly onWaiting?: (names: readonly string[]) => void
  /** Aborts the start while it waits for other members. `startKeeper` then rejects with E_STOPPED. */
  readonly signal?: AbortSignal
}

export interface RunningKeeper {
  readonly name: string
  readonly configDir?: string
  /** The addresses at which it listens, each as `host:port`. */
  readonly addresses: {
    readonly client: string
    readonly peer: string
    readonly http: string
    readonly zookeeper?: string
  }
  readonly member: Member
  ledger(name?: string): readonly LedgerEntry[]
  onLedgerChange(listener: () => void): () => void
  /** Calls the listener with the outcome of each attempt to publish the watched directory. */
  onOutcome(listener: (outcome: SourceOutcome) => void): () => void
  /** Calls the listener for each change set that is published through this member. */
  onPublished(listener: (published: Published) => void): () => void
  /** Creates a token with which the process `cluster/role/instance` may join. It replaces that process's last token. */
  credentialFor(process: string): string
  /** Returns the mask that hides the secrets of the process `cluster/role/instance`. */
  maskOf(process: string): Masking
  /** Resolves once there is a leader, a new cluster has its version, and requests are served. */
  ready(): Promise<void>
  /** Resolves once the watched directory was first published or refused; at once without one. */
  published(): Promise<void>
  /** Resolves on a fatal error, such as a disk failure; see `failure`. */
  readonly failed: Promise<void>
  failure(): KeeperError | undefined
  /** Passes the lead on, if this keeper has it. `close` does so too; call this first if other work precedes that. */
  handOver(): Promise<void>
  /** Tells the processes to reconnect later, finishes requests in flight, flushes and closes. Idempotent. */
  close(): Promise<void>
}
