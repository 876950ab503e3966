/** One executor per kind of command. Each may throw a KeeperError midway, and the caller then rolls back. */

import { sinceVersion } from '../base/cluster-versions.js'
import { invalidArgument, type KeeperError } from '../base/errors.js'
import { deleteStep, SteppedBudget } from './commands/stepped-deletes.js'
import { executeTxn, type TxnOutcome } from './commands/txn.js'
import { TxnBudget } from './commands/txn-budget.js'
import { mutates } from './commands/txn-check.js'
import type { RevisionEvents } from './keys/keyspace.js'
import type { State } from './state.js'
import { editTree, endTreeSession, executeTree } from './tree/actions.js'
import type { TreeCommandResult } from './tree/types.js'
import type { CommandBody, Keyspace } from './types.js'

export interface EntryContext {
  readonly index: number
  readonly term: number
  readonly wallMs: number
  /** Returns the next candidate for an id that the store must choose, such as a lease id. */
  readonly nextId: () => bigint
  /** True if the command continues a large delete; see stepped-deletes.ts. */
  readonly isContinuation?: boolean
}

/** `refused` is set for a command that failed but keeps its changes. */
export type CommandOutcome = TxnOutcome & { readonly refused?: KeeperError; readonly tree?: TreeCommandResult }

type Kind = Exclude<CommandBody['kind'], 'blobExecute'>
type Executors = {
  readonly [K in Kind]: (
    body: Extract<CommandBody, { kind: K }>,
    state: State,
    change: RevisionEvents,
    entry: EntryContext,
  ) => CommandOutcome
}

const done: CommandOutcome = { succeeded: true, results: [] }

/** Returns the limits of a user's transaction at a cluster version. Old and new members must get the same result. */
function budgetFor(version: number): TxnBudget | undefined {
  if (version >= sinceVersion.historyParts) return new TxnBudget()
  return version === sinceVersion.steppedDeletes ? new SteppedBudget() : undefined
}

const executors: Executors = {
  txn: ({ keyspace, txn }, state, change, { term, isContinuation = false }) => {
    const budget = keyspace === 'user' ? budgetFor(state.clusterVersion) : undefined
    const step = budget instanceof SteppedBudget && deleteStep(txn, state.user.keyspace, change, isContinuation)
    if (step) return { succeeded: true, results: [step] }
    const hasBlob = (hash: string) => state.blobs.has(hash)
    return executeTxn(txn, { keyspace: state.side(keyspace).keyspace, change, term, hasBlob, budget })
  },
  leaseGrant: ({ keyspace, id, ttlSeconds }, state, change) => {
    const lease = state.side(keyspace).keyspace.grant(id, ttlSeconds, change)
    return { succeeded: true, results: [{ kind: 'leaseGrant', id: lease.id, ttlSeconds: lease.ttlSeconds }] }
  },
  leaseRevoke: ({ keyspace, id }, state, change) => {
    state.side(keyspace).keyspace.revoke(id, change)
    return { succeeded: true, results: [{ kind: 'leaseRevoke' }] }
  },
  compact: ({ keyspace, revision }, state) => {
    const side = state.side(keyspace)
    side.keyspace.compact(revision)
    side.meter.compact(revision)
    return done
  },
  blobPut: (body, state) => {
    if (state.blobs.put(body)) return done
    // On a hash mismatch `put` has dropped the chunks. Throwing would roll that back, so the error is returned.
    return { ...done, refused: invalidArgument(`the chunks' SHA-256 is not ${body.hash}`) }
  },
  blobCompose: (body, state) => {
    state.blobs.compose(body)
    return done
  },
  blobDelete: ({ hashes }, state) => {
    for (const hash of hashes) state.blobs.delete(hash)
    return done
  },
  tree: ({ action }, state, change) => executeTree(action, state, change),
  treeTxn: ({ txn, edits }, state, change, entry) => {
    const outcome = executors.txn({ kind: 'txn', keyspace: 'system', txn }, state, change, entry)
    if (outcome.succeeded) editTree(edits, state.tree, change)
    return outcome
  },
  clusterVersion: ({ version }, state) => {
    if (version < state.clusterVersion)
      throw invalidArgument(`cluster version ${version} is below ${state.clusterVersion}`)
    state.clusterVersion = version
    return done
  },
}

/** Executes a command's body. If it throws, the caller must roll back. */
export function execute(
  body: Exclude<CommandBody, { kind: 'blobExecute' }>,
  state: State,
  change: RevisionEvents,
  entry: EntryContext,
): CommandOutcome {
  const executor = executors[body.kind] as Executors[Kind] as (
    b: typeof body,
    s: State,
    c: RevisionEvents,
    e: EntryContext,
  ) => CommandOutcome
  const outcome = executor(body, state, change, entry)
  // A revoked system lease may belong to a session in ZooKeeper's tree, which must end with it.
  if (keyspaceOf(body) === 'system') for (const id of change.revoked) endTreeSession(id, state.tree, change)
  return outcome
}

export const keyspaceOf = (body: CommandBody): Keyspace => ('keyspace' in body ? body.keyspace : 'system')

/** True if the command may write. Only such commands are deduplicated. */
export const isMutating = (body: CommandBody): boolean => body.kind !== 'txn' || mutates(body.txn)
