import { createHash } from 'node:crypto'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { isWrittenWhenFull } from '../../model/kinds.js'
import { versionOf, versionTooLow } from '../../store/commands/cluster-version.js'
import { type EncodedCommands, encodeCommand, encodeForBatch, inBatch } from '../../store/commands/command-codec.js'
import { growsTree } from '../../store/tree/actions.js'
import { isGrowingEdit } from '../../store/tree/edits.js'
import type { Command, CommandBody, CommandResult, Operation, StoreReader } from '../../store/types.js'
import type { EntryPlace } from '../../transport/types.js'
import { commandsBytesMax, type ProposalQueue } from './proposal-queue.js'
import type { Waiter, Waiters } from './waiters.js'

export interface WritesParts {
  readonly queue: ProposalQueue
  readonly waiters: Waiters
  readonly store: StoreReader
  /** Why nothing is taken that makes the store larger; undefined when all is well. */
  readonly quotaRefusal: () => KeeperError | undefined
  /** Is the command taken all the same? */
  readonly useReserve: (command: Command) => boolean
  /** Commands that are with another member. */
  readonly forwarded: () => number
  /** Why nothing is taken; undefined when all is well. */
  readonly closed: () => KeeperError | undefined
  readonly wake: () => void
  /** From which cluster version on a command may be proposed. Default: the table of `store/`. */
  readonly since?: (body: CommandBody) => number
}

/** The way of a command from its proposer into the queue, and of its outcome back. */
export class Writes {
  readonly #parts: WritesParts

  constructor(parts: WritesParts) {
    this.#parts = parts
  }

  /** As `Proposer.propose`. */
  propose(command: Command, signal?: AbortSignal): Promise<CommandResult> {
    try {
      this.#admit(command)
      const encoded = encodeCommand(command)
      if (encoded.length <= commandsBytesMax) return this.#enqueue(inBatch(encoded), signal, first)
      return proposeSpilled(command, encoded, (part) => this.#enqueue(encodeForBatch([part]), signal, first))
    } catch (thrown) {
      return Promise.reject(thrown)
    }
  }

  /**
   * As `Member.proposeTogether`. What is out of the ordinary, as one that is refused or does not fit an entry, makes each go
   * its own way.
   */
  proposeTogether(commands: readonly Command[]): Promise<readonly (CommandResult | KeeperError)[]> {
    if (commands.length === 0) return Promise.resolve([])
    const encoded = this.#together(commands)
    if (encoded) return this.#enqueue(encoded, undefined, (results) => results)
    return Promise.all(commands.map((command) => this.propose(command).catch(asKeeperError)))
  }

  /** All in one, where nothing speaks against any of them. */
  #together(commands: readonly Command[]): EncodedCommands | undefined {
    try {
      for (const command of commands) this.#admit(command)
      const encoded = encodeForBatch(commands)
      return encoded.bytes.length <= commandsBytesMax ? encoded : undefined
    } catch (thrown) {
      // the commands then go one by one, and the wrong one gets its error
      if (thrown instanceof KeeperError) return undefined
      throw thrown
    }
  }

  #admit(command: Command): void {
    const closed = this.#parts.closed()
    if (closed) throw closed
    const { store } = this.#parts
    const needed = (this.#parts.since ?? versionOf)(command.body)
    if (needed > store.clusterVersion()) throw versionTooLow(store.clusterVersion(), needed)
    const refusal = this.#parts.quotaRefusal()
    if (refusal && countsForQuota(command.body) && !this.#parts.useReserve(command)) throw refusal
  }

  /** `outcome` picks out of the commands' results what the proposer is told. */
  #enqueue<Outcome>(
    commands: EncodedCommands,
    signal: AbortSignal | undefined,
    outcome: (results: readonly CommandResult[]) => Outcome,
  ): Promise<Outcome> {
    const { queue, waiters, forwarded, closed, wake } = this.#parts
    return new Promise((resolve, reject) => {
      const refusal = closed()
      if (refusal) return reject(refusal)
      if (signal?.aborted) return reject(signal.reason)
      if (queue.count + waiters.count + forwarded() >= limits.proposalQueueMax)
        return reject(new KeeperError('E_TOO_MANY', `${limits.proposalQueueMax} proposals are under way already`))
      const told = (results: readonly CommandResult[]) => resolve(outcome(results))
      const waiter = {
        count: commands.count,
        ...(signal ? abortable(signal, told, reject) : { resolve: told, reject }),
      }
      const placed = (place: EntryPlace) => waiters.place(place, waiter)
      queue.add({ commands, foreign: false, placed, refuse: waiter.reject })
      wake()
    })
  }
}

/** A waiter is told of as many results as it has commands. */
const first = (results: readonly CommandResult[]): CommandResult => results[0] as CommandResult

/** A waiter that waits no longer once the signal aborts. */
function abortable(
  signal: AbortSignal,
  resolve: Waiter['resolve'],
  reject: (error: unknown) => void,
): Pick<Waiter, 'resolve' | 'reject'> {
  const onAbort = () => reject(signal.reason)
  const over = () => signal.removeEventListener('abort', onAbort)
  signal.addEventListener('abort', onAbort, { once: true })
  return {
    resolve: (results) => {
      over()
      resolve(results)
    },
    reject: (error) => {
      over()
      reject(error)
    },
  }
}

/** Is the command refused when the store is full? `model/kinds.ts` says which records are written all the same. */
export function countsForQuota(body: CommandBody): boolean {
  if (body.kind === 'tree') return growsTree(body.action)
  if (body.kind === 'treeTxn')
    return body.edits.some(isGrowingEdit) || countsForQuota({ kind: 'txn', keyspace: 'system', txn: body.txn })
  if (body.kind !== 'txn') return growing.includes(body.kind)
  const operations = [...body.txn.success, ...body.txn.failure].flatMap(growingOperations)
  return body.keyspace === 'system' ? !operations.every(isVital) : operations.length > 0
}

const growing: readonly CommandBody['kind'][] = ['leaseGrant', 'blobPut', 'blobCompose']

const isVital = (operation: Operation): boolean =>
  operation.kind === 'leaseGrant' || (operation.kind === 'put' && isWrittenWhenFull(operation.key))

function growingOperations(operation: Operation): readonly Operation[] {
  if (operation.kind === 'txn') return [...operation.txn.success, ...operation.txn.failure].flatMap(growingOperations)
  return operation.kind === 'put' || operation.kind === 'leaseGrant' ? [operation] : []
}

type Propose = (command: Command) => Promise<CommandResult>

/** Chunks of one command that are under way at once. */
const chunksInFlightMax = 4
/** How often a command is put together again after the same one of somebody else used up the blob. */
const attemptsMax = 3

/**
 * Proposes a command larger than an entry: its encoding goes into the log as a blob, piece by piece; one
 * small command then executes it, in one atomic step. The blob holds the request id too, so a retry finds the first
 * result. Rejects E_TOO_LARGE, and as `propose`.
 */
async function proposeSpilled(command: Command, encoded: Uint8Array, propose: Propose): Promise<CommandResult> {
  if (encoded.length > limits.blobBytesMax)
    throw new KeeperError('E_TOO_LARGE', `a command of ${encoded.length} bytes; ${limits.blobBytesMax} at most`)
  const { principal } = command
  const hash = createHash('sha256').update(encoded).digest('hex')
  for (let attempt = 1; ; attempt++) {
    const refused = await putChunks(encoded, hash, principal, propose)
    if (refused) return refused
    const result = await propose({ principal, body: { kind: 'blobExecute', hash } })
    if (result.ok || result.code !== 'E_NOT_FOUND' || attempt === attemptsMax) return result
  }
}

async function putChunks(
  bytes: Uint8Array,
  hash: string,
  principal: string,
  propose: Propose,
): Promise<CommandResult | undefined> {
  const chunks = Math.ceil(bytes.length / limits.blobChunkBytes)
  for (let from = 0; from < chunks; from += chunksInFlightMax) {
    const some = Array.from({ length: Math.min(chunksInFlightMax, chunks - from) }, (_, i) => from + i)
    const results = await Promise.all(
      some.map((chunk) => {
        const part = bytes.subarray(chunk * limits.blobChunkBytes, (chunk + 1) * limits.blobChunkBytes)
        return propose({ principal, body: { kind: 'blobPut', hash, chunk, chunks, bytes: part } })
      }),
    )
    const refused = results.find((result) => !result.ok)
    if (refused) return refused
  }
  return undefined
}
