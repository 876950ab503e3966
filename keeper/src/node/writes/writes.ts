import { createHash } from 'node:crypto'
import { asKeeperError, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { isWrittenWhenFull } from '../../model/kinds.js'
import { type EncodedCommands, encodeCommand, encodeForBatch, inBatch } from '../../store/commands/command-codec.js'
import { growsTree } from '../../store/tree/actions.js'
import { isGrowingEdit } from '../../store/tree/edits.js'
import type { Command, CommandBody, CommandResult, Operation } from '../../store/types.js'
import type { EntryPlace } from '../../transport/types.js'
import { commandsBytesMax, type ProposalQueue } from './proposal-queue.js'
import type { Waiter, Waiters } from './waiters.js'

export interface WritesParts {
  readonly queue: ProposalQueue
  readonly waiters: Waiters
  /** The error for writes that grow the store; undefined if they are allowed. */
  readonly quotaRefusal: () => KeeperError | undefined
  /** Returns true if the command may use the extra space that each principal gets above the quota. */
  readonly useReserve: (command: Command) => boolean
  /** Number of commands forwarded to the leader and not yet answered. */
  readonly forwarded: () => number
  /** The error for new requests if the member has stopped or halted. */
  readonly closed: () => KeeperError | undefined
  readonly wake: () => void
}

/** Admits, encodes and queues commands, and returns their results to the callers. */
export class WriteAdmission {
  readonly #parts: WritesParts

  constructor(parts: WritesParts) {
    this.#parts = parts
  }

  /** As `Proposer.propose`. */
  propose(command: Command): Promise<CommandResult> {
    try {
      this.#admit(command)
      const encoded = encodeCommand(command)
      if (encoded.length <= commandsBytesMax) return this.#enqueue(inBatch(encoded), first)
      return proposeSpilled(command, encoded, (part) => this.#enqueue(encodeForBatch([part]), first))
    } catch (thrown) {
      return Promise.reject(thrown)
    }
  }

  /**
   * As `Member.proposeTogether`. If one command is refused or they do not fit one entry, each is proposed separately.
   * Refusals are returned, not thrown.
   */
  proposeTogether(commands: readonly Command[]): Promise<readonly (CommandResult | KeeperError)[]> {
    if (commands.length === 0) return Promise.resolve([])
    const encoded = this.#encodeTogether(commands)
    if (encoded) return this.#enqueue(encoded, (results) => results)
    return Promise.all(commands.map((command) => this.propose(command).catch(asKeeperError)))
  }

  /** Encodes the commands as one batch. Undefined if one is refused or the batch is too large. */
  #encodeTogether(commands: readonly Command[]): EncodedCommands | undefined {
    try {
      for (const command of commands) this.#admit(command)
      const encoded = encodeForBatch(commands)
      return encoded.bytes.length <= commandsBytesMax ? encoded : undefined
    } catch (thrown) {
      // The caller then proposes them one by one, so that only the bad command gets the error.
      if (thrown instanceof KeeperError) return undefined
      throw thrown
    }
  }

  #admit(command: Command): void {
    const closed = this.#parts.closed()
    if (closed) throw closed
    const refusal = this.#parts.quotaRefusal()
    if (refusal && countsForQuota(command.body) && !this.#parts.useReserve(command)) throw refusal
  }

  /** `outcome` maps the commands' results to the value that the caller gets. */
  #enqueue<Outcome>(
    commands: EncodedCommands,
    outcome: (results: readonly CommandResult[]) => Outcome,
  ): Promise<Outcome> {
    const { queue, waiters, forwarded, closed, wake } = this.#parts
    return new Promise((resolve, reject) => {
      const refusal = closed()
      if (refusal) return reject(refusal)
      if (queue.count + waiters.count + forwarded() >= limits.proposalQueueMax)
        return reject(new KeeperError('E_TOO_MANY', `${limits.proposalQueueMax} proposals are in flight already`))
      const waiter: Waiter = { count: commands.count, resolve: (results) => resolve(outcome(results)), reject }
      const placed = (place: EntryPlace) => waiters.place(place, waiter)
      queue.add({ commands, foreign: false, placed, refuse: waiter.reject })
      wake()
    })
  }
}

/** A waiter gets one result per command, so the first exists. */
const first = (results: readonly CommandResult[]): CommandResult => results[0] as CommandResult

/** True if the command is refused when the store is full. `model/kinds.ts` lists the records that are exempt. */
export function countsForQuota(body: CommandBody): boolean {
  if (body.kind === 'tree') return growsTree(body.action)
  if (body.kind === 'treeTxn')
    return body.edits.some(isGrowingEdit) || countsForQuota({ kind: 'txn', keyspace: 'system', txn: body.txn })
  if (body.kind !== 'txn') return growing.includes(body.kind)
  const operations = [...body.txn.success, ...body.txn.failure].flatMap(growingOperations)
  // Any growth of the user keyspace counts. A system transaction counts unless all its growth is exempt.
  return body.keyspace === 'system' ? !operations.every(isAllowedWhenFull) : operations.length > 0
}

const growing: readonly CommandBody['kind'][] = ['leaseGrant', 'blobPut', 'blobCompose']

const isAllowedWhenFull = (operation: Operation): boolean =>
  operation.kind === 'leaseGrant' || (operation.kind === 'put' && isWrittenWhenFull(operation.key))

function growingOperations(operation: Operation): readonly Operation[] {
  if (operation.kind === 'txn') return [...operation.txn.success, ...operation.txn.failure].flatMap(growingOperations)
  return operation.kind === 'put' || operation.kind === 'leaseGrant' ? [operation] : []
}

type Propose = (command: Command) => Promise<CommandResult>

/** Chunks of one command that are in flight at once. */
const chunksInFlightMax = 4
/** Attempts per command. A retry is needed if an identical concurrent command consumes the blob first. */
const attemptsMax = 3

/**
 * Proposes a command that is larger than an entry. It writes the encoded command as a blob, in chunks, and one
 * small command then executes it atomically. The blob includes the request id, so a retry gets the first result.
 * Rejects with E_TOO_LARGE, or like `propose`.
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

/** Writes the bytes as a blob. Returns the result of a refused chunk, or undefined on success. */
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
