/**
 * ZooKeeper's tree as the store has it. Names and numbers are ZooKeeper's own. The bridge mirrors Keeper's own data
 * into the tree for ZooKeeper clients. A subtree is closed to clients while it is migrated.
 */

/** Error codes of `KeeperException.Code`. */
export const Code = {
  ok: 0,
  runtimeInconsistency: -2,
  marshalling: -5,
  unimplemented: -6,
  badArguments: -8,
  noNode: -101,
  noAuth: -102,
  badVersion: -103,
  noChildrenForEphemerals: -108,
  nodeExists: -110,
  notEmpty: -111,
  invalidAcl: -114,
  authFailed: -115,
  noWatcher: -121,
} as const

export const Permission = { read: 1, write: 2, create: 4, delete: 8, admin: 16, all: 31 } as const

export const EventType = { created: 1, deleted: 2, dataChanged: 3, childrenChanged: 4 } as const

/** The upper half of a zxid is its epoch. */
export const ZXIDS_PER_EPOCH = 2 ** 32

/** An authenticated identity, such as `digest` with `user:hash`. The scheme `super` passes every ACL. */
export interface AuthIdentity {
  readonly scheme: string
  readonly id: string
}

export interface AclEntry extends AuthIdentity {
  readonly permissions: number
}

export type Acl = readonly AclEntry[]

/** The array positions are stored on disk: append only. */
export const lifetimes = ['persistent', 'ephemeral', 'container', 'ttl'] as const
export type Lifetime = (typeof lifetimes)[number]

/**
 * Who wrote a node. `edited`: a client has changed an imported node, or deleted a non-ephemeral child of it.
 * `ancestor`: the bridge created it above a node of its own. The array positions are stored on disk: append only.
 */
export const origins = ['client', 'import', 'edited', 'bridge', 'ancestor'] as const
export type WriteOrigin = (typeof origins)[number]

/** The owner that clients see on an ephemeral node of the bridge. */
export const BRIDGE_OWNER = 1n

/** A node without its data. Each read gives a copy. */
export interface Znode {
  czxid: number
  mzxid: number
  pzxid: number
  ctime: number
  mtime: number
  version: number
  /** The version of the ACL, as ZooKeeper's `Stat` names it. */
  aversion: number
  /** Children that were ever created: the next sequence number. */
  creates: number
  children: number
  /** −1 if the data is null. Clients distinguish null from empty data. */
  dataLength: number
  lifetime: Lifetime
  origin: WriteOrigin
  /** The session of an ephemeral node, or `BRIDGE_OWNER`, otherwise 0n. */
  owner: bigint
  /** 0 unless it is a TTL node. */
  ttlMs: number
  acl: Acl
}

export interface CreateOperation {
  readonly kind: 'create'
  readonly path: string
  readonly data: Uint8Array | null
  readonly acl: Acl
  readonly lifetime: Lifetime
  readonly ttlMs: number
  readonly sequential: boolean
  /** True if the proposer found the path invalid. Apply reports it, since a missing parent takes precedence. */
  readonly badPath: boolean
}

/** A `version` of −1 matches any. */
export type TreeOperation =
  | CreateOperation
  | { readonly kind: 'delete' | 'check'; readonly path: string; readonly version: number }
  | { readonly kind: 'setData'; readonly path: string; readonly version: number; readonly data: Uint8Array | null }
  | { readonly kind: 'setAcl'; readonly path: string; readonly version: number; readonly acl: Acl }
  /** An operation that the proposer refused. It keeps its place, as an earlier one of the multi may fail first. */
  | { readonly kind: 'refused'; readonly code: number }

/** One connection of a session. Each new connection has a higher `attachment`, which fences the older ones. */
export interface Attached {
  readonly session: bigint
  readonly attachment: number
}

export interface ImportedZnode {
  readonly path: string
  readonly node: Znode
  readonly data: Uint8Array | null
}

export type TreeAction =
  /** Creates the first nodes. After a restore from a snapshot, it ends all sessions and raises the zxid. */
  | { readonly kind: 'begin'; readonly storeEpoch: number }
  | {
      readonly kind: 'open'
      readonly timeoutMs: number
      readonly ttlSeconds: number
      readonly passwordHash: Uint8Array
    }
  | { readonly kind: 'attach'; readonly session: bigint }
  | ({ readonly kind: 'close' } & Attached)
  /** Pipelined requests of one connection. The operations of each succeed or fail together. */
  | ({
      readonly kind: 'write'
      readonly identities: readonly AuthIdentity[]
      readonly requests: readonly (readonly TreeOperation[])[]
    } & Attached)
  /** `reap` deletes the nodes that have expired. `clear` deletes the subtrees, up to `zkStepNodes` nodes at a time. */
  | { readonly kind: 'reap' | 'clear'; readonly paths: readonly string[] }
  /** Writes nodes of the subtree `root` and its missing ancestors, parents first, and raises the zxid to `zxid`. */
  | { readonly kind: 'import'; readonly root: string; readonly zxid: number; readonly nodes: readonly ImportedZnode[] }

/** The node `root` and all below it, except the subtrees `excluded` and `/zookeeper`. */
export interface Subtree {
  readonly root: string
  readonly excluded: readonly string[]
}

/** Creates a node of the bridge with its missing ancestors, or updates it. */
export interface BridgePut {
  readonly kind: 'bridgePut'
  readonly path: string
  readonly data: Uint8Array
  readonly acl: Acl
  /** If true, clients see the node as ephemeral. Its lifetime is still `persistent`, because no session ends it. */
  readonly ephemeral: boolean
  /** If true, the parent's counter is appended to the path. */
  readonly sequential: boolean
}

/** Keeper's own edits of the tree. A bridge edit is skipped in a closed subtree, and at a node of another origin. */
export type TreeEdit =
  | BridgePut
  /** `delete` spares a node with children, an ephemeral node and a node of the bridge. */
  | { readonly kind: 'bridgeDelete' | 'delete'; readonly path: string }
  /** An import and an export close a root independently. */
  | ({ readonly kind: 'close'; readonly byExport?: boolean } & Subtree)
  | { readonly kind: 'open'; readonly byExport?: boolean; readonly root: string }
  | Extract<TreeAction, { kind: 'import' }>

/** A node as an operation left it. */
export interface WrittenNode {
  readonly path: string
  readonly node: Znode
}

export interface RequestOutcome {
  readonly zxid: number
  readonly code: number
  /** One item per operation. After a failure it lists the operations before the failed one, which were rolled back. */
  readonly written: readonly WrittenNode[]
}

export interface TreeCommandResult {
  /** Set by `open` and `attach`. */
  readonly attached?: Attached
  /** Set by `write`, one for each request. */
  readonly outcomes?: readonly RequestOutcome[]
}

export interface NodeEvent {
  readonly type: (typeof EventType)[keyof typeof EventType]
  readonly path: string
  readonly acl: Acl
}

/** `detached`: the session ended, or has a new connection. */
export type TreeEvent = NodeEvent | { readonly type: 'detached'; readonly session: bigint }

/** A ZooKeeper session. Its id is the id of its lease in the system keyspace. */
export interface TreeSession {
  readonly attachment: number
  readonly timeoutMs: number
  readonly passwordHash: Uint8Array
}

export interface TreeReader {
  /** The zxid of the last change; 0 until the tree has begun. */
  readonly zxid: number
  /** The store epoch at the last `begin`. */
  readonly storeEpoch: number
  node(path: string): Znode | undefined
  data(path: string, node: Znode): Uint8Array | null
  /** Calls `visit` with each name as UTF-8, in order. The bytes are valid during the call only. */
  eachChild(path: string, visit: (name: Buffer) => void): void
  /** How many nodes lie below a node, at any depth. */
  descendants(path: string): number
  /** Paths below `root` that follow the path `after`, parents first. Begin with `after` equal to `root`. */
  below(root: string, after: string, limit: number): string[]
  bridged(): string[]
  /** True if the path lies in a subtree that is closed for a migration. */
  isClosed(path: string): boolean
  isFullyClosed(): boolean
  /**
   * Throws E_TREE_CLOSED if the path is closed. With `allowAncestors`, the existing ancestors of an excluded subtree
   * count as open, because ZooKeeper recipes access them.
   */
  expectOpen(path: string, allowAncestors?: boolean): void
  /** Paths of the ephemeral nodes of a session, or of all sessions. */
  ephemerals(session?: bigint): string[]
  ephemeralCount(session?: bigint): number
  /** Paths of containers and TTL nodes greater than `after`, in order. */
  expirable(after: string, limit: number): string[]
  session(id: bigint): TreeSession | undefined
  sessionIds(): bigint[]
  size(): { readonly sessions: number; readonly nodes: number; readonly bytes: number }
}
