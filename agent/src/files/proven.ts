/** Remembers the last set of files that a program has run with, and the sets that it has refused since. */

import type { FedConfigs, ProgramMemory } from '@keeper/sdk'
import { reasonOf } from '../errors.js'
import { limits } from '../limits.js'
import { type FileSet, hashesOf, hashOf, hasTexts, revisionOf } from './file-set.js'

/**
 * How a set has failed. `declined`: the program has kept its old files. `harmed`: it has ended by itself, or is not
 * up. `doubtful`: it has ended, but maybe for another cause, such as a SIGKILL or a new host.
 */
export type Failure = 'declined' | 'doubtful' | 'harmed'

/**
 * How sure it is that a refused set was the cause.
 * - `firm`: the program does not get the set again.
 * - `declined`: no start uses the set. A person may have freed a port, so a restart repeats the reload.
 * - `tentative`: no start uses the set. A program that runs gets it once more.
 * - `retried`: that second attempt has begun.
 * - `open`: the proven set has failed too, so the next start tries this one.
 */
export type Blame = 'firm' | 'declined' | 'tentative' | 'retried' | 'open'

/** How a program has got a set. */
export type Proof = 'start' | 'reload'

export interface Refusal {
  /** The `source` of the set, or a hash of its texts if only its lists were new. */
  readonly key: string
  readonly blame: Blame
  readonly reason: string
  /** Set once the program has taken a later change. The refusal then holds only against an undo of that change. */
  readonly isSuperseded?: true
}

type StoredSet = Pick<FileSet, 'files' | 'source' | 'place'>

/** Later releases read this, so its keys must not change. */
interface Stored {
  readonly proven?: StoredSet | undefined
  /** The names of its configs are saved with `SPARE` in front. */
  readonly spare?: StoredSet | undefined
  readonly failedStarts?: number
  readonly refusals: readonly Refusal[]
  readonly isJob?: boolean
}

const SPARE = 'spare:'

const storedOf = (set: FileSet | undefined): StoredSet | undefined =>
  set && { files: set.files, source: set.source, place: set.place }

const setOf = (stored: StoredSet | undefined, configs: [string, FedConfigs[string]][]): FileSet | undefined =>
  stored && { ...stored, hashes: hashesOf(stored.files), configs: Object.fromEntries(configs) }

const textsKeyOf = ({ hashes }: FileSet): string => hashOf(JSON.stringify(hashes))

const isWayBack = ({ configs }: FileSet): boolean =>
  Object.values(configs).some((one) => one.isWayBack && one.revision === revisionOf(configs))

function blameFor(failure: Failure, before: Blame | undefined, isList: boolean): Blame {
  if (failure === 'declined') return 'declined'
  if (before === 'retried') return 'firm'
  return before === 'open' || failure === 'doubtful' || isList ? 'tentative' : 'firm'
}

export interface ProvenOptions {
  /** Where the proven set is kept. Without it, nothing outlasts this object. */
  readonly memory: ProgramMemory | undefined
  /** True if the program's role says that it is a job. */
  readonly isJob?: boolean
  /** Writes a line into the program's log. */
  tell(line: string): void
}

export class ProvenFiles {
  /** Resolves when the memory of earlier runs is read. */
  readonly loaded: Promise<void>
  readonly #memory: ProgramMemory | undefined
  readonly #isJobByRole: boolean
  readonly #tell: (line: string) => void
  #set: FileSet | undefined
  /**
   * The set of the last start, if a reload has proven other configs since. A reload may skip what only a start reads.
   * For its turn it changes places with the proven set.
   */
  #spare: FileSet | undefined
  /** The starts in a row that have failed with either of the two. */
  #failedStarts = 0
  #refusals: readonly Refusal[] = []
  #isJob = false
  #saved: Promise<void> = Promise.resolve()
  /** Why the last save has failed. The same reason is not repeated. */
  #saveFault: string | undefined

  constructor({ memory, isJob = false, tell }: ProvenOptions) {
    this.#memory = isJob ? undefined : memory
    this.#isJobByRole = isJob
    this.#tell = tell
    this.loaded = this.#load()
  }

  get set(): FileSet | undefined {
    return this.#set
  }

  /** True also if the last run has ended by itself with success, and no later one has stayed up. */
  get isJob(): boolean {
    return this.#isJobByRole || this.#isJob
  }

  /** Resolves when all changes are on disk, or have failed to get there. */
  get saved(): Promise<void> {
    return this.#saved
  }

  refusalOf(set: FileSet): Refusal | undefined {
    if (hasTexts(this.#set?.hashes, set)) return undefined
    const keys = [set.source, textsKeyOf(set)]
    return this.#refusals.find(({ key, isSuperseded }) => keys.includes(key) && (!isSuperseded || isWayBack(set)))
  }

  mayStart(set: FileSet): boolean {
    const blame = this.refusalOf(set)?.blame
    return blame === undefined || blame === 'retried' || blame === 'open'
  }

  /** The program has run with `set`. */
  prove(set: FileSet, by: Proof): void {
    this.forgive(set)
    const started = this.#isTurnOfSpare ? this.#set : (this.#spare ?? this.#set)
    const spare = by === 'reload' && started?.source !== set.source ? started : undefined
    const isKnown = hasTexts(this.#set?.hashes, set) && this.#set?.source === set.source
    if (isKnown && spare === this.#spare && this.#failedStarts === 0) return
    this.#set = set
    this.#spare = spare
    this.#failedStarts = 0
    this.#isJob = false
    this.#save()
  }

  markAsJob(): void {
    if (this.#isJob) return
    this.#isJob = true
    this.#set = undefined
    this.#spare = undefined
    this.#failedStarts = 0
    this.#keep([])
  }

  /** The program has taken `set` after all. */
  forgive(set: FileSet): void {
    const keys = [set.source, textsKeyOf(set)]
    const others = this.#refusals.filter(({ key }) => !keys.includes(key))
    if (others.length < this.#refusals.length) this.#keep(others)
  }

  /** `isListUpdate`: the program has taken the same configs with other lists. */
  refuse(set: FileSet, failure: Failure, reason: string, isListUpdate: boolean): void {
    if (hasTexts(this.#set?.hashes, set)) {
      if (failure === 'harmed') this.#provenFailed(reason)
      return
    }
    const before = this.refusalOf(set)
    const isList = isListUpdate || set.source === this.#set?.source
    const key = isList ? textsKeyOf(set) : set.source
    const others = this.#refusals.filter((one) => one !== before && one.key !== key)
    // A list that keeps changing must not push the refusal of a config out.
    const refusal = { key, blame: blameFor(failure, before?.blame, isList), reason }
    const room = limits.refusedSetsMax - 1
    this.#keep(isList ? [...others.slice(0, room), refusal] : [refusal, ...others.slice(0, room)])
  }

  get #isTurnOfSpare(): boolean {
    return this.#failedStarts % limits.startsPerSpareTurn === limits.startsBeforeSpare
  }

  #provenFailed(reason: string): void {
    const [failed, spare] = [this.#set, this.#spare]
    const wasTurnOfSpare = this.#isTurnOfSpare
    if (failed && spare) this.#failedStarts++
    if (!failed || !spare || !(wasTurnOfSpare || this.#isTurnOfSpare)) this.reopen()
    else if (wasTurnOfSpare) {
      this.#set = spare
      this.#spare = failed
      this.forgive(spare)
      this.reopen()
    } else {
      // Without its source, the set is first rendered anew, with today's lists.
      this.#set = { ...spare, source: '' }
      this.#spare = failed
      // A program that comes up then gets the failed set by a reload.
      this.refuse(failed, 'doubtful', reason, false)
    }
    if (spare) this.#save()
  }

  retry(set: FileSet): void {
    const refusal = this.refusalOf(set)
    this.#keep(this.#refusals.map((one) => (one === refusal ? { ...one, blame: 'retried' } : one)))
  }

  /** No set works, so the files may not be the cause. */
  reopen(): void {
    if (this.#refusals.some(({ blame }) => blame !== 'open'))
      this.#keep(this.#refusals.map((one) => ({ ...one, blame: 'open' })))
  }

  /** The program has taken the newest configs. A refused change that is published again gets a new attempt. */
  supersedeRefusals(): void {
    if (this.#refusals.every(({ isSuperseded }) => isSuperseded)) return
    const firm = this.#refusals.filter(({ blame }) => blame === 'firm')
    this.#keep(firm.map((one) => ({ ...one, isSuperseded: true })))
  }

  #keep(refusals: readonly Refusal[]): void {
    this.#refusals = refusals
    this.#save()
  }

  async #load(): Promise<void> {
    const found = await this.#memory?.load()
    if (!found) return
    const { proven, spare, failedStarts = 0, refusals, isJob = false } = JSON.parse(found.text) as Stored
    const configs = Object.entries(found.configs)
    this.#set = setOf(
      proven,
      configs.filter(([name]) => !name.startsWith(SPARE)),
    )
    this.#spare = setOf(
      spare,
      configs.flatMap(([name, one]) => (name.startsWith(SPARE) ? [[name.slice(SPARE.length), one]] : [])),
    )
    this.#failedStarts = failedStarts
    this.#refusals = refusals
    this.#isJob = isJob
  }

  #save(): void {
    const text = JSON.stringify({
      proven: storedOf(this.#set),
      spare: storedOf(this.#spare),
      failedStarts: this.#failedStarts,
      refusals: this.#refusals,
      isJob: this.#isJob,
    } satisfies Stored)
    const spare = Object.entries(this.#spare?.configs ?? {}).map(([name, one]) => [SPARE + name, one])
    const configs = { ...this.#set?.configs, ...Object.fromEntries(spare) }
    this.#saved = this.#saved
      .then(() => this.#memory?.save({ configs, text }))
      .then(() => undefined, reasonOf)
      .then((fault) => {
        if (fault && fault !== this.#saveFault) this.#tell(`its proven files are not saved: ${fault}`)
        this.#saveFault = fault
      })
  }
}
