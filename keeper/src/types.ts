/** How a keeper is started, and what a running one offers. */

import type { HostPort } from './base/address.js'
import type { CertificateFiles } from './base/certificate-files.js'
import type { KeeperError } from './base/errors.js'
import type { Logger } from './base/logger.js'
import type { SealingKeys } from './base/sealing.js'
import type { Published, SourceOutcome } from './features/config/types.js'
import type { ZooKeeperOptions } from './features/zookeeper/types.js'
import type { Member } from './node/types.js'
import type { LedgerEntry } from './session/types.js'
import type { Masking } from './session/wire/free-text.js'

export interface KeeperOptions {
  /** This member's name; its data folder remembers it. */
  readonly name: string
  readonly dataDir: string
  /** A directory to watch and publish. */
  readonly configDir?: string
  /** Scans that directory with this pause between two scans, for mounts that send no events. */
  readonly configPollMs?: number | undefined
  /**
   * Labels that every process here has, e.g. `env`; the same on all members. cluster, role and instance are each
   * process' own.
   */
  readonly labels?: Readonly<Record<string, string>>
  /** The directory's source name, equal on all members that watch copies of it. Default: its path. */
  readonly configSource?: string
  /** Publish although another source owns the prefixes, or the directory is older than what was published last. */
  readonly configTakeover?: boolean
  /**
   * Share (0..1) of the live processes above which a change of the directory waits for approval. Default: 25 %, from 10
   * processes on.
   */
  readonly maxAffected?: number
  /** Members of a new cluster and where they listen for each other, this one among them. Default: this one alone. */
  readonly initialCluster?: readonly { readonly name: string; readonly peer: string }[]
  /** Peer address of any member of a cluster to which this one was added. */
  readonly join?: string
  /** The interval of the leader's heartbeats. Default: 50. */
  readonly heartbeatIntervalMs?: number
  /** The minimum election timeout; the actual one is up to twice as long. Default: 600. */
  readonly electionTimeoutMs?: number
  /** Port 0 takes a free one. */
  readonly listenPeer: HostPort
  readonly listenClient: HostPort
  readonly listenHttp: HostPort
  /** Serves ZooKeeper's clients, too. */
  readonly zookeeper?: ZooKeeperOptions | undefined
  /** Where processes and the other members reach this one, if that is not where it listens. */
  readonly advertiseClient?: string
  readonly advertisePeer?: string
  /** TLS for processes, the command line and HTTP. */
  readonly tls?: CertificateFiles
  /** TLS between keepers: both sides show a certificate that `ca` signed. */
  readonly peerTls?: Omit<CertificateFiles, 'mutual'> & { readonly ca: string }
  /** Further names by which browsers reach the HTTP port. */
  readonly httpHosts?: readonly string[] | undefined
  /** Refuses all clients until there is an access file. */
  readonly closed?: boolean | undefined
  /** File with the revocation lists of the clients' certificates. */
  readonly clientCrlFile?: string | undefined
  /** Allow addresses that are not loopback without TLS. */
  readonly insecure?: boolean
  /** Seal the secrets that configs name, and open them for the processes that may have them. */
  readonly sealingKeys?: SealingKeys
  readonly logger?: Logger
  /** Called with the names of the members that this one waits for, and with none once it can serve. */
  readonly onWaiting?: (names: readonly string[]) => void
  /** Ends the start while it waits for other members; `startKeeper` rejects E_STOPPED then. */
  readonly signal?: AbortSignal
}

/** A running keeper. */
export interface RunningKeeper {
  readonly name: string
  readonly configDir?: string
  /** Where it listens, `host:port`. */
  readonly addresses: {
    readonly client: string
    readonly peer: string
    readonly http: string
    readonly zookeeper?: string
  }
  readonly member: Member
  ledger(name?: string): readonly LedgerEntry[]
  onLedgerChange(listener: () => void): () => void
  /** Reports the outcome of each tree of the watched directory. */
  onOutcome(listener: (outcome: SourceOutcome) => void): () => void
  /** Each change set published through this member: by the directory, the command line, a rollback. */
  onPublished(listener: (published: Published) => void): () => void
  /** A token with which one process, `cluster/role/instance`, may join. It replaces the one before. */
  credentialFor(process: string): string
  /** The mask that redacts the secrets of such a process. */
  maskOf(process: string): Masking
  /** Resolves once there is a leader and requests are served. */
  ready(): Promise<void>
  /** Resolves once the watched directory was first published or refused; at once without one. */
  published(): Promise<void>
  /** Resolves on a fatal error, such as a disk failure; see `failure`. */
  readonly failed: Promise<void>
  failure(): KeeperError | undefined
  /** Tells the processes to reconnect later, finishes requests in flight, flushes and closes. Idempotent. */
  close(): Promise<void>
}
