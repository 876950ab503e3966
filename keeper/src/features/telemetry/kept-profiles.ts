import { randomBytes } from 'node:crypto'
import { appendFile, mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { attempt } from '../../base/attempt.js'
import { limits } from '../../base/limits.js'
import { roleOf } from '../../model/process.js'

/** One profile on disk. The fields from `purpose` on are absent if a release before 0.14.0 took it. */
export interface KeptProfile {
  readonly id: string
  /** `cluster/role/instance` */
  readonly instance: string
  /** The system revision when the capture ended. It orders profiles and changes without relying on clocks. */
  readonly revision: number
  readonly wallMs: number
  readonly bytes: number
  /** Absent for a CPU profile. */
  readonly kind?: 'heap' | 'goroutine' | 'mutex' | undefined
  /** The key of the problem that it was taken for. */
  readonly problem?: string | undefined
  readonly purpose?: 'routine' | 'request' | 'problem' | 'rise' | 'canary' | 'control'
  /** The key that a canary shares with its control. */
  readonly pair?: string | undefined
  readonly version?: string | undefined
  /** The sum of its stacks: cores, bytes, goroutines or microseconds of waiting. */
  readonly amount?: number
  /** 0 for a snapshot of a state, such as Go's heap. */
  readonly durationMs?: number
}

/** True if the keepers took it because something was, or might be, wrong. Such a profile is no baseline. */
export const isOfIncident = ({ problem, purpose }: KeptProfile): boolean =>
  problem !== undefined || purpose === 'rise' || purpose === 'canary'

/** Given all profiles, newest first, returns the ids that must not be evicted. */
type Needed = (all: readonly KeptProfile[]) => ReadonlySet<string>

/** The index is rewritten only when profiles are evicted. The journal has a line for each profile since then. */
const [INDEX, JOURNAL] = ['index.json', 'added.jsonl']
const fileOf = (id: string): string => `${id}.pb.gz`

/** An eviction makes room for many profiles. It frees space down to this share of the size limit, and waits an hour past the age limit. */
const SHARE_AFTER_EVICTION = 0.95
const AGE_SLACK_MS = 3_600_000
/** A role's other profiles may take this many times the room of its routine ones. */
const ROUTINE_WEIGHT = 4

const sizeOf = ({ bytes }: KeptProfile): number => Math.max(bytes, limits.keptProfileBytesMin)
const totalOf = (all: readonly KeptProfile[]): number => all.reduce((sum, one) => sum + sizeOf(one), 0)

/** Stores this member's profiles as files in a folder, up to an age and a total size. */
export class KeptProfiles {
  readonly #folder: string
  readonly #needed: Needed
  /** Oldest first. Each change waits for the one before it. */
  #all: Promise<readonly KeptProfile[]>
  /** False while the folder may hold files that the index lacks, or a truncated line: at the start, and after a failure. */
  #isTidy = false
  /** The time at which the oldest evictable profile exceeds the age limit. */
  #evictsAtMs = 0

  constructor(folder: string, needed: Needed = () => new Set()) {
    this.#needed = needed
    this.#folder = folder
    this.#all = this.#load()
  }

  /** Newest first. */
  async list(): Promise<KeptProfile[]> {
    return (await this.#all).toReversed()
  }

  /** Rejects when the file is gone. */
  read({ id }: KeptProfile): Promise<Buffer> {
    return readFile(this.#path(fileOf(id)))
  }

  /** Stores a profile and resolves with its id. Rejects if the disk fails, or if needed profiles leave no room. */
  async add(about: Omit<KeptProfile, 'id' | 'bytes'>, pprof: Buffer): Promise<string> {
    const added = { ...about, id: randomBytes(8).toString('hex'), bytes: pprof.length }
    const before = this.#all
    const written = before.then((all) => this.#write(all, added, pprof))
    this.#all = written.catch(() => before)
    await written
    return added.id
  }

  #path(name: string): string {
    return join(this.#folder, name)
  }

  /** A damaged entry is left out, and the next `add` removes its files. */
  async #load(): Promise<KeptProfile[]> {
    const textOf = (name: string): Promise<string> => readFile(this.#path(name), 'utf8').catch(() => '')
    const texts = [await textOf(INDEX), ...(await textOf(JOURNAL)).split('\n')]
    const all = texts.flatMap(entriesOf).filter((one) => typeof one?.id === 'string')
    // After a crash, the journal may repeat the index.
    return [...new Map(all.map((one) => [one.id, one])).values()]
  }

  async #write(all: readonly KeptProfile[], added: KeptProfile, pprof: Buffer): Promise<KeptProfile[]> {
    const isFull = totalOf(all) + sizeOf(added) > limits.keptProfilesBytesMax
    const isAppended = this.#isTidy && !isFull && added.wallMs < this.#evictsAtMs
    const kept = [...(isAppended ? all : this.#staying(all, added, isFull)), added]
    this.#isTidy = false
    if (!isAppended) {
      await mkdir(this.#folder, { recursive: true })
      const wanted = new Set([INDEX, JOURNAL, ...kept.map(({ id }) => fileOf(id))])
      for (const name of await readdir(this.#folder)) if (!wanted.has(name)) await rm(this.#path(name), { force: true })
    }
    await writeFile(this.#path(fileOf(added.id)), pprof)
    if (isAppended) await appendFile(this.#path(JOURNAL), `${JSON.stringify(added)}\n`)
    else {
      await writeFile(this.#path(`${INDEX}.new`), JSON.stringify(kept))
      await rename(this.#path(`${INDEX}.new`), this.#path(INDEX))
      await rm(this.#path(JOURNAL), { force: true })
    }
    this.#isTidy = true
    return kept
  }

  /**
   * Returns the profiles that are kept when one is added. The role that takes the most space loses its oldest first. So one large role does not evict the
   * others, and routine profiles do not evict those of incidents.
   */
  #staying(all: readonly KeptProfile[], added: KeptProfile, isFull: boolean): KeptProfile[] {
    const newest = all.toReversed()
    const staying = new Set(this.#needed(newest))
    const neededBytes = totalOf([added, ...all.filter(({ id }) => staying.has(id))])
    if (neededBytes > limits.keptProfilesBytesMax) throw new Error('the profiles of open problems leave no room')
    const young = newest.filter(
      ({ id, wallMs }) => !staying.has(id) && added.wallMs - wallMs < limits.keptProfilesAgeMs,
    )
    this.#evictsAtMs = (young.at(-1) ?? added).wallMs + limits.keptProfilesAgeMs + AGE_SLACK_MS
    const used = new Map<string, number>()
    const ranked = young.map((one) => {
      const isRoutine = one.purpose === 'routine'
      const group = `${roleOf(one.instance)} ${isRoutine}`
      const depth = (used.get(group) ?? 0) + sizeOf(one) * (isRoutine ? ROUTINE_WEIGHT : 1)
      used.set(group, depth)
      return { one, depth }
    })
    let room = limits.keptProfilesBytesMax * (isFull ? SHARE_AFTER_EVICTION : 1) - neededBytes
    for (const { one } of ranked.sort((a, b) => a.depth - b.depth)) {
      room -= sizeOf(one)
      if (room >= 0) staying.add(one.id)
    }
    return all.filter(({ id }) => staying.has(id))
  }
}

/** The entries of the index, or the entry of a line of the journal. */
const entriesOf = (text: string): KeptProfile[] => [attempt(() => JSON.parse(text)) ?? []].flat()
