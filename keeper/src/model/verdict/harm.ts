/** Separates the problems that were open before a change from its harm to processes that do not get it. */

import { limits } from '../../base/limits.js'
import type { StoreReader } from '../../store/types.js'
import { linesOf } from '../grants.js'
import { concernedSince } from '../problems/spread.js'
import { instanceOf, pathOf, roleOf } from '../process.js'
import { readRecord, readRecords } from '../read.js'
import { ACCESS_CONFIG } from '../records/access.js'
import type { ProblemKind, ProblemRecord } from '../records/problem.js'
import type { VerdictRecord } from '../records/verdict.js'
import { DEFAULT_NAMESPACE } from '../records.js'
import { readShutOut } from '../shut-out.js'
import type { Evidence } from './verdict.js'

/** A process that a config shuts out, or leaves out of a list. */
export interface Bystander {
  readonly path: string
  readonly config: string
  readonly kind: ProblemKind
  readonly reason: string
  /** False while it may still return with another credential, or fit the list. */
  readonly isCertain: boolean
}

export type Harm = Pick<Evidence, 'fault' | 'obstacle'>

export function harmOf(all: readonly Bystander[]): Harm {
  const certain = all.find(({ isCertain }) => isCertain)
  if (certain) {
    const { path, kind, reason } = certain
    return { fault: { cause: 'harm', role: roleOf(path), reason: `${instanceOf(path)} is ${kind}: ${reason}` } }
  }
  if (!all[0]) return {}
  // The reason names no process, because every reader of the change sees it.
  const what = all[0].kind === 'refused' ? 'the access file shuts out' : 'a rendered list leaves out'
  return { obstacle: { cause: 'harm', reason: `${what} a connected process`, isDoubt: true } }
}

const readOpen = (store: StoreReader, ...kind: ProblemKind[]): ProblemRecord[] =>
  readRecords(store, DEFAULT_NAMESPACE, 'problem', ...kind).flatMap(({ record }) => (record.endedMs ? [] : record))

const INTENT_ADVICE = 'to shut it out on purpose, name it in a line with `may: []`'

/** Omits the clients that a line with `may: []` names in full, because the change is meant to shut those out. */
function readRefused(store: StoreReader): Bystander[] {
  const hash = readRecord(store, DEFAULT_NAMESPACE, 'config', ACCESS_CONFIG)?.record.variants[0]?.hash
  const lines = linesOf(store.blob(hash ?? ''))
  const banned = new Set(lines.flatMap(({ who, may }) => (may.length === 0 ? who : [])))
  const sessions = new Map((hash ? readShutOut(store, lines) : []).map((one) => [pathOf(one.identity), one]))
  const refused = readOpen(store, 'refused').flatMap(({ processes, reason, isOfCredential }) =>
    isOfCredential ? [] : processes.map((path) => ({ path, reason: `${reason} · ${INTENT_ADVICE}`, isCertain: true })),
  )
  const awaited = Array.from(sessions.keys(), (path) => ({ path, reason: '', isCertain: false }))
  return [...refused, ...awaited].flatMap((one) => {
    const client = sessions.get(one.path) ?? readRecord(store, DEFAULT_NAMESPACE, 'lastword', one.path)?.record.refusal
    const isBanned = client && (client.principals ?? [client.principal]).some((who) => banned.has(who))
    return isBanned ? [] : { ...one, config: ACCESS_CONFIG, kind: 'refused' }
  })
}

export class OldProblems {
  /** When the change was published. */
  readonly changeMs: number
  readonly #store: StoreReader
  #takenBack: readonly VerdictRecord[] | undefined
  readonly #problems: readonly ProblemRecord[]

  constructor(store: StoreReader, changeMs: number) {
    this.changeMs = changeMs
    this.#store = store
    this.#problems = readOpen(store).filter(({ sinceMs }) => sinceMs < changeMs)
  }

  /** True if a crash at this time belongs to an earlier change that was taken back. Its last crashes are seen late. */
  isOfTakenBack(crashMs: number): boolean {
    this.#takenBack ??= readRecords(this.#store, DEFAULT_NAMESPACE, 'verdict').flatMap(({ record }) =>
      record.end?.as === 'went-back' && record.end.wallMs < this.changeMs ? record : [],
    )
    return this.#takenBack.some(
      ({ wallMs, end }) => wallMs <= crashMs && crashMs <= (end?.wallMs ?? 0) + limits.sessionTtlMs,
    )
  }

  kindsOf(path: string): ProblemKind[] {
    return this.#problems
      .filter((problem) => (concernedSince(problem, path) ?? this.changeMs) < this.changeMs)
      .map(({ kind }) => kind)
  }

  /** The clients that the access file among `names` shuts out, and the instances that a list among them leaves out. */
  bystandersOf(store: StoreReader, names: readonly string[], nowMs: number): Bystander[] {
    const unlisted = readRecords(store, DEFAULT_NAMESPACE, 'unlisted').flatMap(({ path, record }) =>
      record.omissions
        .filter(({ config, sinceWallMs }) => names.includes(config) && sinceWallMs >= this.changeMs)
        .map(({ instance, config, reason, sinceWallMs }): Bystander => {
          const isCertain = nowMs - sinceWallMs >= limits.rolloutAlikeMs
          return { path: `${roleOf(path)}/${instance}`, config, kind: 'unlisted', reason, isCertain }
        }),
    )
    const refused = names.includes(ACCESS_CONFIG) ? readRefused(store) : []
    return [...refused, ...unlisted].filter(({ path, kind }) => !this.kindsOf(path).includes(kind))
  }
}
