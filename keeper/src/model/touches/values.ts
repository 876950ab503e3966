/** Compares the values of configs, and the files that agents render from them, before and after a change set. */

import type { Program } from '@keeper/agent'
import { ALL_KEYS, exactJson, parseExact, startOnlyChanges } from '@keeper/proto/wire'
import { decodeText } from '../../base/codec.js'
import { atPointer } from '../../base/json-pointer.js'
import { getOrInsert } from '../../base/maps.js'
import { hashFor, type Labels } from '../audience.js'
import { isSupervisor } from '../process.js'
import type { ConfigRecord } from '../records/config.js'
import { rolloutIdOf } from '../rollout/record.js'
import { earlierMarks, startOnlyOf } from '../start-only.js'
import type { Touch } from './kinds.js'
import type { ConfigChange, Respelling, Subject, TouchView } from './subjects.js'

/** Gives the hash of the value that a process has of a config; empty if it has none. */
export type HashOf = (name: string) => string

export const fileTouchOf = ({ onChange, signal }: Program): Touch =>
  onChange === 'restart' ? 'restart' : signal ? 'signal' : 'file'

const parseValue = (bytes: Uint8Array): unknown => parseExact(decodeText(bytes))

/** The values that processes have and get. It caches what it reads, so it serves one change set. */
export class Values {
  readonly #view: TouchView
  readonly #blob: TouchView['blob']
  readonly #changes: ReadonlyMap<string, ConfigChange>
  readonly #current = new Map<string, (labels: Labels) => ConfigRecord | undefined>()
  readonly #respellings = new Map<string, Respelling>()
  readonly #isUnderExec = new Map<string, boolean>()
  /** The JSON text of a part of a value, by hash and pointer. */
  readonly #parts = new Map<string, string>()
  /** The changed start-only keys, by config, hashes and rules. */
  readonly #startOnly = new Map<string, readonly string[]>()

  constructor(view: TouchView, changes: readonly ConfigChange[], blob: TouchView['blob']) {
    this.#view = view
    this.#blob = blob
    this.#changes = new Map(changes.map((change) => [change.record.name, change]))
  }

  /** The hash of the value that a process has. Until a running rollout reaches it, that is the previous value. */
  before(name: string, labels: Labels): string {
    const current = this.#current.get(name) ?? this.#readCurrent(name)
    return hashFor(current(labels), labels)
  }

  after(name: string, labels: Labels): string {
    const change = this.#changes.get(name)
    return change ? hashFor(change.record, labels) : this.before(name, labels)
  }

  /** True if a process whose value stays gets another `file`. Without `file`, that is one of `keeper exec`. */
  isRespelled(name: string, { path, labels }: Subject, file?: string): boolean {
    const { record, before } = this.#changes.get(name) ?? {}
    if (!record || !before || !(record.keepsSource || before.record.keepsSource)) return false
    const isUnderExec = (): boolean => isSupervisor(this.#view.process(path).live?.identity)
    if (file === undefined && !getOrInsert(this.#isUnderExec, path, isUnderExec)) return false
    const respelling = (): Respelling => this.#view.respelling(before.record, record, this.#blob)
    return getOrInsert(this.#respellings, name, respelling)(labels, file)
  }

  /** The hash of the value that was live at a time; empty if the history does not reach back so far. */
  at(wallMs: number, name: string, labels: Labels): string {
    for (const revision of this.#view.historyRevisions(name).toReversed()) {
      const past = this.#view.historyAt(name, revision)
      if (past && past.wallMs <= wallMs) return hashFor(past.config, labels)
    }
    return ''
  }

  /** The revision from before a config's rollout, which some processes may still have. */
  previous(name: string): ConfigRecord | undefined {
    const newest = this.#newest(name)
    return newest?.stagedFrom === undefined ? undefined : this.#view.historyAt(name, newest.stagedFrom)?.config
  }

  /**
   * True if the second program and values render a file that the first lack, or have with another content. A file whose
   * config is gone stays as it is.
   */
  changeFiles([oldProgram, oldHash]: [Program, HashOf], [program, hash]: [Program, HashOf]): boolean {
    const old = new Map(Object.entries(oldProgram.render ?? {}).map(([what, file]) => [file, what]))
    return Object.entries(program.render ?? {}).some(([what, file]) => {
      const content = this.#contentOf(what, hash)
      return content !== '' && content !== this.#contentOf(old.get(file) ?? '', oldHash)
    })
  }

  /** The start-only keys of a config that change for a process. With `isAll`, every key is start-only. */
  startOnlyKeys(name: string, labels: Labels, isAll: boolean): readonly string[] {
    const change = this.#changes.get(name)
    const marks = change && {
      startOnly: change.record.startOnly,
      ...earlierMarks(change.record, change.before?.record),
    }
    const rules = isAll ? ALL_KEYS : marks && startOnlyOf(marks)
    if (!rules) return []
    const hashes = [this.before(name, labels), this.after(name, labels)]
    return getOrInsert(this.#startOnly, [name, isAll, ...hashes].join(), () => {
      const [before, after] = hashes.map((hash) => (hash === '' ? undefined : this.#blob(hash)))
      return before && after ? startOnlyChanges(parseValue(before), parseValue(after), rules) : []
    })
  }

  /** Identifies the content of a rendered file. `what` is `NAME` or `NAME#/pointer`. */
  #contentOf(what: string, hashOf: HashOf): string {
    const [name = '', pointer = ''] = what.split(/#(.*)/s)
    const hash = name === '' ? '' : hashOf(name)
    if (hash === '' || pointer === '') return hash
    return getOrInsert(this.#parts, hash + pointer, () => {
      const bytes = this.#blob(hash)
      return (bytes && exactJson(atPointer(parseExact(decodeText(bytes)), pointer))) ?? hash
    })
  }

  #newest(name: string): ConfigRecord | undefined {
    const change = this.#changes.get(name)
    return (change ? change.before : this.#view.config(name))?.record
  }

  #readCurrent(name: string): (labels: Labels) => ConfigRecord | undefined {
    const newest = this.#newest(name)
    const rollout =
      newest?.stagedFrom === undefined
        ? undefined
        : this.#view.rollouts().find(({ record }) => record.id === rolloutIdOf(newest) && !record.ended)
    const previous = rollout && this.previous(name)
    const current = (labels: Labels): ConfigRecord | undefined =>
      !rollout || rollout.reaches(labels, name) ? newest : previous
    this.#current.set(name, current)
    return current
  }
}
