/**
 * The registry of error codes. Each code has a gRPC status, an exit code and a remedy. Code that handles an error
 * matches on its code, never on its message.
 */

/** gRPC status numbers, as in google.rpc.Code. */
export const GrpcStatus = {
  cancelled: 1,
  unknown: 2,
  invalidArgument: 3,
  deadlineExceeded: 4,
  notFound: 5,
  alreadyExists: 6,
  permissionDenied: 7,
  resourceExhausted: 8,
  failedPrecondition: 9,
  aborted: 10,
  outOfRange: 11,
  unimplemented: 12,
  internal: 13,
  unavailable: 14,
  dataLoss: 15,
  unauthenticated: 16,
} as const

export const ExitCode = {
  done: 0,
  failed: 1,
  usage: 2,
  invalidConfig: 3,
  conflict: 4,
  rejected: 5,
  timedOut: 6,
} as const

interface ErrorKind {
  readonly grpc: number
  readonly exit: number
  /** True if the same request may succeed later. */
  readonly retry: boolean
  /** The remedy, shown to the user below the message. */
  readonly fix: string
}

const kind = (
  grpc: keyof typeof GrpcStatus,
  fix: string,
  { exit = 'failed', retry = false }: { exit?: keyof typeof ExitCode; retry?: boolean } = {},
): ErrorKind => ({ grpc: GrpcStatus[grpc], exit: ExitCode[exit], retry, fix })

const precondition = (fix: string): ErrorKind => kind('failedPrecondition', fix)
const conflict = (fix: string): ErrorKind => kind('failedPrecondition', fix, { exit: 'conflict' })
const unavailable = (fix: string): ErrorKind => kind('unavailable', fix, { retry: true })

export const errorKinds = {
  // requests
  E_INVALID_ARGUMENT: kind('invalidArgument', 'Correct the argument named in the message.', { exit: 'usage' }),
  E_NOT_FOUND: kind(
    'notFound',
    'Check the name: `keeper status` lists configs, `keeper ps` processes, `keeper history --changesets` change sets, and the subcommand `list` members, hosts, data folders, secrets and tokens.',
  ),
  E_CONFLICT: kind(
    'aborted',
    'Follow the message. If someone else made a change meanwhile, read the current state and retry.',
    {
      exit: 'conflict',
      retry: true,
    },
  ),
  E_HELD: conflict(
    'A rollback, undo or edit holds the config until its files are corrected, or say what is live. Commit the lines that `keeper plan` prints for it. To publish the files as they are, run `keeper release NAME` first.',
  ),
  E_ROLLING_OUT: conflict(
    'A rollout is in progress: `keeper rollout` shows it. Wait until it ends, or revert it with `keeper undo`.',
  ),
  E_MOVED: conflict('The live configs have changed since you read them: run the plan, edit or undo again.'),
  E_EDITOR: precondition(
    'Set $VISUAL or $EDITOR to an editor that exits when the file is closed, such as EDITOR="code --wait".',
  ),
  E_TYPE_CHANGED: conflict(
    'A value without a schema would change its type: pass --accept-types, or write a schema (`keeper schema init`).',
  ),
  E_NOT_OWNER: conflict(
    'Another source owns the prefix: give its name as `--source`, or take the prefix over with `--takeover`.',
  ),
  E_TAKEN_OVER: kind(
    'aborted',
    'Another source took the prefix over at the same time: `keeper status` names it. Agree with its owner before you take it over again.',
    { exit: 'conflict' },
  ),
  E_HISTORY_UNKNOWN: conflict(
    'Keeper needs the git history to keep an old branch from taking changes back. `keeper apply --takeover` publishes the files without that check.',
  ),
  E_STALE_SOURCE: conflict(
    'The folder lacks a change that its source has published: run `git pull`, or copy the newer files. `keeper apply --takeover` takes that change back.',
  ),
  E_PARKED: conflict(
    'A guard parked the change set for approval: `keeper pending ID` shows it, `keeper approve ID` publishes it, `keeper reject ID` discards it.',
  ),
  E_PENDING_STALE: conflict(
    'The live configs have changed since the change set was parked: apply the folder again and review the new change set.',
  ),
  E_DECLINED: conflict('This exact change set was rejected: change the files, or publish them with `keeper apply`.'),
  E_SWITCHED_OFF: conflict('The message says who disabled the feature, and how to enable it.'),
  E_PERMISSION: kind(
    'permissionDenied',
    'Check the name in the message. If it is right, ask an administrator for that permission in the access file. If there is no access file yet, run `keeper access init` on a keeper’s host.',
  ),
  E_UNAUTHENTICATED: kind(
    'unauthenticated',
    'Provide a valid token (KEEPER_TOKEN, --token-file, or the site’s own with --site) or certificate.',
  ),
  E_ACCESS_FILE: kind('failedPrecondition', 'Follow the message; nothing was changed. See docs/operating/access.md.', {
    exit: 'invalidConfig',
  }),
  E_NOT_IN_AUDIENCE: kind(
    'permissionDenied',
    'The process is outside the audience of the config: check its cluster, role and labels. By default `shop/api` is for `cluster=shop,role=api`; `keeper status` shows each audience.',
  ),
  E_INVALID_CONFIG: kind('invalidArgument', 'Correct the errors reported for the files; nothing was changed.', {
    exit: 'invalidConfig',
  }),
  E_STALE: precondition('Run the command again without --check, and commit the file that it writes.'),
  E_COMPILE_TIMEOUT: kind(
    'deadlineExceeded',
    'A schema or file takes too long to compile: look for a regular expression with catastrophic backtracking.',
    { exit: 'invalidConfig' },
  ),
  E_REJECTED: kind('failedPrecondition', 'A process rejected the value: `keeper ledger NAME` shows the reason.', {
    exit: 'rejected',
  }),
  E_STRATEGY: precondition(
    'Correct the strategy: it must synchronously return a subset of the instances that it is given.',
  ),
  E_TIMEOUT: kind(
    'deadlineExceeded',
    'The operation timed out, but may still complete. Check its result before you retry.',
    {
      exit: 'timedOut',
      retry: true,
    },
  ),
  E_TOO_LARGE: kind('resourceExhausted', 'Reduce the size below the limit named in the message.', { exit: 'usage' }),
  E_TOO_MANY: kind('resourceExhausted', 'A limit on count or concurrency was reached: wait and retry.', {
    retry: true,
  }),
  E_STORE_EPOCH: precondition(
    'The cluster was restored from a snapshot: read everything again, then watch from the new revision.',
  ),
  E_COMPACTED: kind('outOfRange', 'The revision was compacted: start from the newest revision.'),
  E_FUTURE_REVISION: kind('outOfRange', 'The revision does not exist yet: check the number.'),
  E_LEASE_NOT_FOUND: kind('notFound', 'The lease expired or never existed: grant a new one.'),
  E_LEASE_EXISTS: kind('alreadyExists', 'Choose another lease id, or let the keeper choose.'),
  E_SLOT_LOST: conflict('Another process may hold the slot: stop the work, and let `start` begin it again.'),
  E_LOCK_LOST: conflict('Another process may hold the lock: stop the work, and acquire the lock again.'),
  E_DUPLICATE_KEY: kind('invalidArgument', 'Write each key at most once in a transaction.', { exit: 'usage' }),
  E_NO_SPACE: kind(
    'resourceExhausted',
    'The disk or the store is full. Free disk space, or remove keys with `keeper kv remove`: the hourly compaction then frees their space.',
    { retry: true },
  ),
  E_REQUEST_FORGOTTEN: precondition(
    'The request is too old to deduplicate and was not executed again: read the current state, then send a new request.',
  ),
  E_UNSUPPORTED: kind('unimplemented', 'Upgrade the keeper, unless the message names another step.'),
  // secrets
  E_SECRET_KEY: precondition(
    'Start every keeper with the same --secret-key-file FILE (mode 600) or KEEPER_SECRET_KEY; `keeper secret keygen FILE` creates a key.',
  ),
  E_SETTINGS_DIFFER: conflict(
    'Start every keeper with the same options: `keeper status` lists them. Until then, publish through a keeper that has the options of the majority.',
  ),
  E_SECRET_UNKNOWN: kind(
    'failedPrecondition',
    'Check the name with `keeper secret list`, or create the secret with `keeper secret put NAME`. `keeper undo NAME` brings a removed one back.',
    { retry: true },
  ),
  E_SECRET_IN_USE: conflict('Remove ${secret:NAME} from the configs named in the message, then remove the secret.'),
  // wire
  E_FRAME_GARBAGE: kind(
    'invalidArgument',
    'The bytes are not a valid frame of this protocol: check the client and its version.',
  ),
  E_FRAME_ORDER: precondition('Send hello as the first frame, and only once.'),
  E_SESSION_UNKNOWN: kind('notFound', 'The session has ended: send hello without a session id to get a new session.'),
  E_FENCED: kind('aborted', 'A newer stream of the same session took over: close this stream.'),
  E_BAD_NAME: kind(
    'invalidArgument',
    'Use path segments of printable characters. The name of a cluster or role must not contain a slash.',
    { exit: 'usage' },
  ),
  // cluster
  E_UNAVAILABLE: unavailable(
    'The keeper is starting, stopping, sick or without a leader: retry in a moment, or at another keeper. If this persists, see `keeper status`: a majority of the keepers must run.',
  ),
  E_NOT_LEADER: unavailable('Another member is the leader: the message names it.'),
  E_PROPOSAL_DROPPED: unavailable('Leadership changed before the entry was accepted: retry.'),
  E_UNCERTAIN: unavailable(
    'The outcome is unknown: check the result before you retry, or retry with the same request id.',
  ),
  E_INTERRUPTED: kind('cancelled', 'A signal stopped the command: run it again to finish its work.'),
  E_STOPPED: unavailable('This keeper is shutting down: use another endpoint.'),
  E_MEMBER_UNKNOWN: precondition(
    'The keeper is not a member of this cluster: add it with `keeper member add NAME=HOST:PORT`, or check --join and --initial-cluster.',
  ),
  E_MEMBER_DUPLICATE: precondition(
    'Two processes claim to be the same member: give one of them another --name, or stop it.',
  ),
  E_CLUSTER_FOREIGN: precondition(
    'The other keeper belongs to another cluster: check the peer addresses and --data-dir.',
  ),
  E_WRONG_SITE: kind(
    'failedPrecondition',
    'Correct the site’s endpoints, clusterId or token in keeper-sites.yaml. Each keeper cluster has one name. A restore gives it a new clusterId, and the snapshot’s tokens.',
    { exit: 'usage' },
  ),
  E_MEMBER_REMOVED: precondition(
    'This keeper was removed, and its data folder cannot be reused. To rejoin, add it again and start it with an empty folder and --join.',
  ),
  E_MEMBER_EXISTS: kind(
    'alreadyExists',
    'Choose another name or address, or remove the member that has it: `keeper member list` shows them.',
    { exit: 'conflict' },
  ),
  E_MEMBER_LAGS: kind(
    'failedPrecondition',
    'The learner has not caught up: wait. `keeper member list` shows its lag.',
    { retry: true },
  ),
  E_QUORUM_AT_RISK: kind(
    'failedPrecondition',
    'The change could leave the cluster without a quorum: first restart or remove the members that are down.',
    { retry: true },
  ),
  // disk
  E_DISK: kind(
    'internal',
    'The disk failed, and the member stopped before it acknowledged more writes. Check the disk, then restart the member.',
  ),
  E_CORRUPT: kind(
    'dataLoss',
    'The data folder is damaged: recover this member from the others, or restore a snapshot.',
  ),
  E_LOST_TAIL: kind(
    'dataLoss',
    'The end of the log is missing: this member must recover from a quorum. If it is the only voter, put the missing files back, or restore a copy of the folder.',
  ),
  E_DATA_VERSION: precondition('The data folder was written by a newer keeper: run that version.'),
  E_DATA_FOREIGN: precondition('The data folder belongs to another member or cluster: check --name and --data-dir.'),
  E_DATA_EXISTS: precondition(
    'The file or folder exists and is not overwritten: choose another name, or move it away.',
  ),
  E_TREE_EXISTS: conflict(
    'An import does not overwrite ZooKeeper nodes: stop the clients that use them in Keeper. Give `--replace` to migrate, or `--force` to rehearse again.',
  ),
  E_TREE_WRITTEN: conflict(
    'Clients wrote these nodes on Keeper: keep them with `--exclude PATH` or a free `--prefix`, or discard them with `--force`. `--dry-run` lists all.',
  ),
  E_TREE_MOVED: conflict(
    'These ZooKeeper nodes were migrated, so Keeper has the live data: check the path. A further ensemble needs `--prefix /NAME`. `--replace --force` discards the live data.',
  ),
  E_TREE_IN_USE: conflict(
    'Clients still use the ZooKeeper nodes to migrate: stop or disconnect them, and run the command again.',
  ),
  E_TREE_CLOSED: conflict(
    'These ZooKeeper nodes are closed for a migration: `keeper status` shows how to finish or abort it.',
  ),
  E_BAD_SNAPSHOT: kind('dataLoss', 'The file is damaged or is not a snapshot: fetch it again, or use an older one.'),
  E_DATA_LOCKED: precondition('Another process uses the data folder: stop it first.'),
  E_INSTALL: precondition(
    'Remove the cause that the message names, and run install.sh again. See docs/reference/hosts.md.',
  ),
  E_HALTED: kind('internal', 'The member stopped at a log entry that it cannot apply: upgrade it.'),
  // listen
  E_INSECURE_LISTEN: kind(
    'failedPrecondition',
    'A listen address that is not loopback needs TLS and access control, or --insecure.',
    {
      exit: 'usage',
    },
  ),
  E_ADDRESS_IN_USE: precondition('The port is taken: stop the other process or choose another port.'),
  E_TLS: kind(
    'unauthenticated',
    'Both sides must use TLS, or neither, and each must trust the other’s CA: check --cacert, --cert and --key here, and the certificate and CA files on the other side.',
  ),
  // programs without the SDK
  E_RENDER_TARGET: precondition(
    'Create the folder of the --render file and make it writable for this user, or render to another path.',
  ),
  E_HOST_SILENT: precondition('See `keeper host list`, and start the agent of that host.'),
  E_CHILD: precondition('Check the command after `--`: its path and its permissions.'),
  E_CONNECTION: unavailable(
    'Nothing answers at that address: check the address (--endpoints for keepers), and that the server is running.',
  ),
  E_INTERNAL: kind('internal', 'This is a bug in Keeper: please report it with the log.'),
} as const satisfies Record<string, ErrorKind>

export type ErrorCode = keyof typeof errorKinds

/** An error with a code of the registry; `details` are for machines, the message for people. */
export class KeeperError extends Error {
  override readonly name = 'KeeperError'
  readonly code: ErrorCode
  readonly details: Readonly<Record<string, unknown>>

  constructor(code: ErrorCode, message: string, details: Record<string, unknown> = {}, options?: ErrorOptions) {
    super(message, options)
    this.code = code
    this.details = details
  }

  get kind(): ErrorKind {
    return errorKinds[this.code]
  }
}

export const invalidArgument = (message: string): KeeperError => new KeeperError('E_INVALID_ARGUMENT', message)

/** The error for a file that the user has named. `what` is such as `write FILE`. */
export const cannot = (what: string, cause: unknown, details: Record<string, unknown> = {}): KeeperError =>
  new KeeperError('E_INVALID_ARGUMENT', `cannot ${what}: ${(cause as Error).message}`, details, { cause })

/** Returns a KeeperError unchanged, and wraps anything else as E_INTERNAL with its cause. */
export function asKeeperError(thrown: unknown): KeeperError {
  if (thrown instanceof KeeperError) return thrown
  const message = thrown instanceof Error ? thrown.message : String(thrown)
  return new KeeperError('E_INTERNAL', message, {}, { cause: thrown })
}

/** Checks a code that came over the wire against the registry. */
export function isErrorCode(code: string): code is ErrorCode {
  return Object.hasOwn(errorKinds, code)
}
