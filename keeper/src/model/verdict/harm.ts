/** Tells the problems that were open before a change from the harm that it does to processes which do not get it. */

import type { StoreReader } from '../../store/types.js'
import { linesOf } from '../grants.js'
import { concernedSince } from '../problems/spread.js'
import { instanceOf, roleOf } from '../process.js'
import { readRecord, readRecords } from '../read.js'
import { ACCESS_CONFIG } from '../records/access.js'
import type { ProblemKind, ProblemRecord } from '../records/problem.js'
import type { FinalStateRecord } from '../records/process.js'
import { DEFAULT_NAMESPACE } from '../records.js'
import { readRollouts } from '../rollout/record.js'
import { readShutOut } from '../shut-out.js'
import type { Finding } from './types.js'

const readOpen = (store: StoreReader, ...kind: ProblemKind[]): ProblemRecord[] =>
  readRecords(store, DEFAULT_NAMESPACE, 'problem', ...kind).flatMap(({ record }) => (record.endedMs ? [] : record))

/** A client that the access file shuts out either returns with another credential, or becomes a problem. */
export function awaitedClient(store: StoreReader, names: readonly string[]): Finding | undefined {
  const hash =
    names.includes(ACCESS_CONFIG) &&
    readRecord(store, DEFAULT_NAMESPACE, 'config', ACCESS_CONFIG)?.record.variants[0]?.hash
  if (!hash || readShutOut(store, linesOf(store.blob(hash))).length === 0) return undefined
  return { cause: 'blocked', reason: 'the access file shuts out a connected client', isDoubt: true }
}

export class OldProblems {
  /** When the change was published. */
  readonly changeMs: number
  readonly #problems: readonly ProblemRecord[]
  /** The revisions of the rollouts that have gone back. */
  readonly #takenBack: ReadonlySet<number>

  constructor(store: StoreReader, changeMs: number) {
    this.changeMs = changeMs
    this.#problems = readOpen(store).filter(({ sinceMs }) => sinceMs < changeMs)
    const reverted = readRollouts(store, DEFAULT_NAMESPACE).filter(({ record }) => record.ended?.as === 'reverted')
    this.#takenBack = new Set(reverted.map(({ revision }) => revision))
  }

  /** True if a process has ended with values that are taken back. That is no sickness of its successor. */
  isCured(final: FinalStateRecord | undefined): boolean {
    return Object.values(final?.applied ?? {}).some(({ revision }) => this.#takenBack.has(revision))
  }

  kindsOf(path: string): ProblemKind[] {
    return this.#problems
      .filter((problem) => (concernedSince(problem, path) ?? this.changeMs) < this.changeMs)
      .map(({ kind }) => kind)
  }

  /** A client that the access file among `names` has shut out, or an instance that a list among them leaves out. */
  harmBy(store: StoreReader, names: readonly string[]): Finding | undefined {
    const refused = names.includes(ACCESS_CONFIG)
      ? readOpen(store, 'refused').filter(({ isOfCredential }) => !isOfCredential)
      : []
    const unlisted = readOpen(store, 'unlisted').filter(({ subject }) => names.includes(subject))
    for (const { kind, processes, reason } of [...refused, ...unlisted]) {
      const path = processes.find((one) => !this.kindsOf(one).includes(kind))
      if (path) return { cause: 'harm', role: roleOf(path), reason: `${instanceOf(path)} is ${kind}: ${reason}` }
    }
    return undefined
  }
}
