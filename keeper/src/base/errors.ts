/**
 * The one registry of coded errors. Everything that can go wrong for a user has a code here, what it
 * means, and what to do; the tables to gRPC status and to exit codes stand beside it so that they cannot
 * drift. Nothing in the project matches on a message.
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

/** Exit codes of the command line. */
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
  /** May the very same request succeed later without a change by its sender? */
  readonly retry: boolean
  /** What to do about it, in one sentence, for the person who sees it. */
  readonly fix: string
}

const kind = (
  grpc: keyof typeof GrpcStatus,
  fix: string,
  { exit = 'failed', retry = false }: { exit?: keyof typeof ExitCode; retry?: boolean } = {},
): ErrorKind => ({ grpc: GrpcStatus[grpc], exit: ExitCode[exit], retry, fix })

export const errorKinds = {
  // requests
  E_INVALID_ARGUMENT: kind('invalidArgument', 'Correct the argument named in the message.', { exit: 'usage' }),
  E_NOT_FOUND: kind(
    'notFound',
    'Check the name: `keeper status` lists configs, `keeper instances` processes, `keeper history --changesets` and `keeper pending` change sets.',
  ),
  E_CONFLICT: kind(
    'aborted',
    'Do what the message says. If someone else changed it meanwhile, read it again and repeat.',
    {
      exit: 'conflict',
      retry: true,
    },
  ),
  E_HELD: kind(
    'failedPrecondition',
    'A rollback, undo or edit holds the name: `keeper release NAME`, or `keeper apply --release NAME`, lets its source change it again.',
    { exit: 'conflict' },
  ),
  E_ROLLING_OUT: kind(
    'failedPrecondition',
    'A rollout is under way: `keeper rollout` shows it. Wait for its end, or take it back with `keeper undo`.',
    { exit: 'conflict' },
  ),
  E_MOVED: kind(
    'failedPrecondition',
    'Live has moved since you looked at it: plan, edit or undo again, on what is live now.',
    { exit: 'conflict' },
  ),
  E_EDITOR: kind(
    'failedPrecondition',
    'Set $VISUAL or $EDITOR to an editor that ends when the text is closed, e.g. EDITOR="code --wait".',
  ),
  E_TYPE_CHANGED: kind(
    'failedPrecondition',
    'A value would get another type and no schema says which is right: say --accept-types, or write a schema (`keeper schema init`).',
    { exit: 'conflict' },
  ),
  E_NOT_OWNER: kind(
    'failedPrecondition',
    'Another source has the prefix: give its name as `--source`, or take the prefix over with `--takeover`.',
    { exit: 'conflict' },
  ),
  E_TAKEN_OVER: kind(
    'aborted',
    'Another source took it over at the same time: `keeper status` names it. Agree before you take it over again.',
    { exit: 'conflict' },
  ),
  E_STALE_SOURCE: kind(
    'failedPrecondition',
    'The folder is older than what its source last published: bring it up to date, or insist with `keeper apply --takeover`.',
    { exit: 'conflict' },
  ),
  E_PARKED: kind(
    'failedPrecondition',
    'A guard parked the change set: `keeper pending ID` shows it, `keeper approve ID` lets it through, `keeper reject ID` drops it.',
    { exit: 'conflict' },
  ),
  E_PENDING_STALE: kind(
    'failedPrecondition',
    'What was parked does not fit what is live any more: apply the folder again and look at it anew.',
    { exit: 'conflict' },
  ),
  E_DECLINED: kind(
    'failedPrecondition',
    'Somebody rejected this very change set: change the files, or apply them by hand.',
    { exit: 'conflict' },
  ),
  E_SWITCHED_OFF: kind('failedPrecondition', 'The message says who switched it off, and how to switch it on.', {
    exit: 'conflict',
  }),
  E_PERMISSION: kind(
    'permissionDenied',
    'Check the name in the message. If it is right, ask an administrator for that permission in the access file.',
  ),
  E_UNAUTHENTICATED: kind(
    'unauthenticated',
    'Show a valid token (KEEPER_TOKEN, --token-file) or certificate. A session needs the secret that it was given.',
  ),
  E_ACCESS_FILE: kind('failedPrecondition', 'Do as the message says; nothing was changed. See docs/access.md.', {
    exit: 'invalidConfig',
  }),
  E_NOT_IN_AUDIENCE: kind(
    'permissionDenied',
    'The config is not meant for this process: check its cluster, role and labels.',
  ),
  E_INVALID_CONFIG: kind('invalidArgument', 'Correct the files as the diagnostics say; nothing was changed.', {
    exit: 'invalidConfig',
  }),
  E_STALE: kind('failedPrecondition', 'Run the command again without --check, and commit the file that it writes.'),
  E_COMPILE_TIMEOUT: kind(
    'deadlineExceeded',
    'A schema or file takes too long to compile: look for a catastrophic pattern.',
    { exit: 'invalidConfig' },
  ),
  E_REJECTED: kind('failedPrecondition', 'A process refused the value: `keeper ledger NAME` says why.', {
    exit: 'rejected',
  }),
  E_STRATEGY: kind(
    'failedPrecondition',
    'Correct the strategy: it returns some of the instances that it is given, at once.',
  ),
  E_TIMEOUT: kind('deadlineExceeded', 'It took longer than allowed; it may still happen. Look before you repeat.', {
    exit: 'timedOut',
    retry: true,
  }),
  E_TOO_LARGE: kind('resourceExhausted', 'Make it smaller than the limit named in the message.', { exit: 'usage' }),
  E_TOO_MANY: kind('resourceExhausted', 'Too many at once: wait and repeat.', { retry: true }),
  E_STORE_EPOCH: kind(
    'failedPrecondition',
    'The cluster was restored from a snapshot since: read everything again, then watch from there.',
  ),
  E_COMPACTED: kind('outOfRange', 'The revision was compacted: start from the newest.'),
  E_FUTURE_REVISION: kind('outOfRange', 'The revision does not exist yet: check the number.'),
  E_LEASE_NOT_FOUND: kind('notFound', 'The lease expired or never was: grant a new one.'),
  E_LEASE_EXISTS: kind('alreadyExists', 'Choose another lease id, or let the keeper choose.'),
  E_SLOT_LOST: kind(
    'failedPrecondition',
    'Another process holds the slot, or may: stop the work, and let `start` begin it anew.',
    { exit: 'conflict' },
  ),
  E_LOCK_LOST: kind(
    'failedPrecondition',
    'Another process holds the lock, or may: stop the work, and take the lock again.',
    { exit: 'conflict' },
  ),
  E_DUPLICATE_KEY: kind('invalidArgument', 'A transaction may write a key once.', { exit: 'usage' }),
  E_NO_SPACE: kind(
    'resourceExhausted',
    'The store or the disk is full: delete keys and compact, or make room on the disk.',
    { retry: true },
  ),
  E_REQUEST_FORGOTTEN: kind(
    'failedPrecondition',
    'The request is older than its session remembers and was not executed again: read what is there, then send a new one.',
  ),
  E_UNSUPPORTED: kind('unimplemented', 'Upgrade the keeper, unless the message names another step.'),
  // secrets
  E_SECRET_KEY: kind(
    'failedPrecondition',
    'Start every keeper with the same --secret-key-file FILE (mode 600), or KEEPER_SECRET_KEY; `keeper secret keygen FILE` makes one.',
  ),
  E_SETTINGS_DIFFER: kind(
    'failedPrecondition',
    'Start every keeper with the same options: `keeper status` lists them. Until then publish through a keeper with the options of most.',
    { exit: 'conflict' },
  ),
  E_SECRET_UNKNOWN: kind(
    'failedPrecondition',
    'Check its name, or put it first: `keeper secret put NAME`; `keeper secret list` shows those there are.',
    { retry: true },
  ),
  E_SECRET_IN_USE: kind(
    'failedPrecondition',
    'Take ${secret:NAME} out of the configs named in the message first, then remove the secret.',
    { exit: 'conflict' },
  ),
  // wire
  E_FRAME_GARBAGE: kind('invalidArgument', 'The bytes are no frame of this protocol: check client and version.'),
  E_FRAME_ORDER: kind('failedPrecondition', 'Send hello first, and once.'),
  E_SESSION_UNKNOWN: kind('notFound', 'The session ended: say hello without it and get a new one.'),
  E_FENCED: kind('aborted', 'A newer stream of the same session took over: close this one.'),
  E_BAD_NAME: kind(
    'invalidArgument',
    'Names are path segments of printable characters without control characters; clusters and roles have no slash.',
    { exit: 'usage' },
  ),
  // cluster
  E_UNAVAILABLE: kind(
    'unavailable',
    'The keeper is starting, stopping or has no leader: repeat in a moment. Should it stay so, start the keepers that do not run: most of them must.',
    { retry: true },
  ),
  E_NOT_LEADER: kind('unavailable', 'Another member leads: it is named in the message.', { retry: true }),
  E_PROPOSAL_DROPPED: kind('unavailable', 'Leadership changed before the entry was accepted: repeat.', { retry: true }),
  E_UNCERTAIN: kind(
    'unavailable',
    'The outcome is not known: look before you repeat it, or repeat it with the same request id.',
    { retry: true },
  ),
  E_INTERRUPTED: kind('cancelled', 'A signal stopped the command: run it again to finish its work.'),
  E_STOPPED: kind('unavailable', 'This keeper stops: use another endpoint.', { retry: true }),
  E_MEMBER_UNKNOWN: kind(
    'failedPrecondition',
    'The member is none of this cluster: add it first with `keeper member add NAME=HOST:PORT`, or check --join and --initial-cluster.',
  ),
  E_MEMBER_DUPLICATE: kind(
    'failedPrecondition',
    'Two processes speak as the same member: give one of them another --name, or stop it.',
  ),
  E_CLUSTER_FOREIGN: kind(
    'failedPrecondition',
    'The other keeper belongs to another cluster: check the peer addresses and --data-dir.',
  ),
  E_MEMBER_REMOVED: kind(
    'failedPrecondition',
    'This keeper was removed: its data folder is of no use any more. To come back, add it again and start it with an empty folder and --join.',
  ),
  E_MEMBER_EXISTS: kind(
    'alreadyExists',
    'Choose another name or address, or remove the member that has it: `keeper member list` shows them.',
    { exit: 'conflict' },
  ),
  E_MEMBER_LAGS: kind(
    'failedPrecondition',
    'The learner has not caught up: wait, `keeper member list` says how far it is.',
    { retry: true },
  ),
  E_QUORUM_AT_RISK: kind(
    'failedPrecondition',
    'The change could leave the cluster without a quorum: bring the members back that are away, or remove them first.',
    { retry: true },
  ),
  // disk
  E_DISK: kind(
    'internal',
    'The disk failed; the member stopped before it acknowledged more. Check the disk, then start it again.',
  ),
  E_CORRUPT: kind(
    'dataLoss',
    'The data folder is damaged: recover this member from the others, or restore a snapshot.',
  ),
  E_LOST_TAIL: kind(
    'dataLoss',
    'The end of the log is missing: this member must recover from a quorum; with one voter put back what is missing, or restore a copy of the folder.',
  ),
  E_DATA_VERSION: kind('failedPrecondition', 'The data folder was written by a newer keeper: run that version.'),
  E_DATA_FOREIGN: kind(
    'failedPrecondition',
    'The data folder belongs to another member or cluster: check --name and --data-dir.',
  ),
  E_DATA_EXISTS: kind(
    'failedPrecondition',
    'Something is there already and is not overwritten: choose a new name, or move it away.',
  ),
  E_TREE_EXISTS: kind(
    'failedPrecondition',
    'An import overwrites no ZooKeeper nodes: stop the clients that use them in Keeper. Give `--replace` to move, or `--force` to rehearse again.',
    { exit: 'conflict' },
  ),
  E_TREE_WRITTEN: kind(
    'failedPrecondition',
    'Clients wrote these nodes on Keeper: keep them with `--exclude PATH`, or discard them with `--force`. `--dry-run` lists all.',
    { exit: 'conflict' },
  ),
  E_TREE_MOVED: kind(
    'failedPrecondition',
    'These ZooKeeper nodes have moved, so Keeper has the live data: check the path. `--replace --force` discards all writes since the move.',
    { exit: 'conflict' },
  ),
  E_TREE_IN_USE: kind(
    'failedPrecondition',
    'Clients still use the ZooKeeper nodes that are to move: stop them or cut them off, and run the command again.',
    { exit: 'conflict' },
  ),
  E_TREE_CLOSED: kind(
    'failedPrecondition',
    'These ZooKeeper nodes are closed for a move: `keeper status` says how to finish or abort it.',
    { exit: 'conflict' },
  ),
  E_BAD_SNAPSHOT: kind('dataLoss', 'The snapshot file is damaged or none: fetch it again, or take an older one.'),
  E_DATA_LOCKED: kind('failedPrecondition', 'Another process uses the data folder: stop it first.'),
  E_HALTED: kind('internal', 'The member met a command it cannot apply and stopped: upgrade it.'),
  // listen
  E_INSECURE_LISTEN: kind('failedPrecondition', 'A listen address that is not loopback needs TLS, or --insecure.', {
    exit: 'usage',
  }),
  E_ADDRESS_IN_USE: kind('failedPrecondition', 'The port is taken: stop the other process or choose another port.'),
  E_TLS: kind(
    'unauthenticated',
    'Both sides speak TLS or neither, each with a certificate that the other one’s CA file knows: check --cacert, --cert, --key here and the certificate and CA files over there.',
  ),
  // programs without the SDK
  E_RENDER_TARGET: kind(
    'failedPrecondition',
    'Make the folder of the --render file, let this user write to it, or render elsewhere.',
  ),
  E_HOST_SILENT: kind('failedPrecondition', 'See `keeper host list`, and start the agent of that host.'),
  E_CHILD: kind('failedPrecondition', 'Check the command after `--`: its path and its permissions.'),
  E_CONNECTION: kind(
    'unavailable',
    'Nobody answers there: check the address (of keepers: --endpoints) and that it runs.',
    { retry: true },
  ),
  E_INTERNAL: kind('internal', 'A defect in the keeper: please report it with the log.'),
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

/** Any thrown thing as a KeeperError: itself, or wrapped as E_INTERNAL with the cause kept. */
export function asKeeperError(thrown: unknown): KeeperError {
  if (thrown instanceof KeeperError) return thrown
  const message = thrown instanceof Error ? thrown.message : String(thrown)
  return new KeeperError('E_INTERNAL', message, {}, { cause: thrown })
}

/** Is `code` one of the registry? For codes that come over the wire. */
export function isErrorCode(code: string): code is ErrorCode {
  return Object.hasOwn(errorKinds, code)
}
