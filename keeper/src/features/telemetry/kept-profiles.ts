import { randomBytes } from 'node:crypto'
import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { limits } from '../../base/limits.js'

/** One profile on disk. */
export interface KeptProfile {
  readonly id: string
  /** `cluster/role/instance` */
  readonly instance: string
  /** Of the system keyspace when the capture ended: it tells what came before a change, whatever clocks say. */
  readonly revision: number
  readonly wallMs: number
  readonly bytes: number
  /** Absent: CPU. */
  readonly kind?: 'heap' | 'goroutine' | 'mutex' | undefined
  /** The key of the problem that it was taken for. */
  readonly problem?: string | undefined
}

/** An older release takes every kept profile for one of CPU, and profiles no problem. */
export const evidenceSince = 12

/** Does it serve for comparisons? The profile of an earlier problem shows no usual state. */
export const isBaseline = ({ kind, problem }: KeptProfile): boolean => kind === undefined && problem === undefined

/** Of all profiles, newest first: the ids of those that must stay. */
type Needed = (all: readonly KeptProfile[]) => ReadonlySet<string>

const INDEX = 'index.json'
const fileOf = (id: string): string => `${id}.pb.gz`

/** The profiles that this member took, as files in a folder. The oldest go when they exceed an age or a total size. */
export class KeptProfiles {
  readonly #folder: string
  readonly #needed: Needed
  /** Oldest first. Each change waits for the one before it, because all changes write the index. */
  #all: Promise<readonly KeptProfile[]>

  constructor(folder: string, needed: Needed = () => new Set()) {
    this.#needed = needed
    this.#folder = folder
    // Without a sound index the list starts empty, and the next `add` removes the files.
    this.#all = readFile(join(folder, INDEX), 'utf8')
      .then((text) => (JSON.parse(text) as KeptProfile[]).filter(({ id }) => typeof id === 'string'))
      .catch(() => [])
  }

  /** Newest first. */
  async list(): Promise<KeptProfile[]> {
    return (await this.#all).toReversed()
  }

  /** Rejects when the file is gone. */
  read({ id }: KeptProfile): Promise<Buffer> {
    return readFile(join(this.#folder, fileOf(id)))
  }

  /** Resolves with the new id. Rejects when the disk fails, or needed profiles leave no room; earlier profiles stay then. */
  async add(about: Omit<KeptProfile, 'id' | 'bytes'>, pprof: Buffer): Promise<string> {
    const added = { ...about, id: randomBytes(8).toString('hex'), bytes: pprof.length }
    const before = this.#all
    const written = before.then((all) => this.#write(all, added, pprof))
    this.#all = written.catch(() => before)
    await written
    return added.id
  }

  async #write(all: readonly KeptProfile[], added: KeptProfile, pprof: Buffer): Promise<KeptProfile[]> {
    const path = (name: string) => join(this.#folder, name)
    const newest = all.toReversed()
    const needed = this.#needed(newest)
    let bytes = all.reduce((sum, one) => sum + (needed.has(one.id) ? one.bytes : 0), 0)
    if (bytes + added.bytes > limits.keptProfilesBytesMax)
      throw new Error('the profiles of open problems leave no room')
    const kept = [added, ...newest].filter((one) => {
      if (needed.has(one.id)) return true
      bytes += one.bytes
      return bytes <= limits.keptProfilesBytesMax && added.wallMs - one.wallMs < limits.keptProfilesAgeMs
    })
    kept.reverse()
    await mkdir(this.#folder, { recursive: true })
    const wanted = new Set([INDEX, ...kept.map(({ id }) => fileOf(id))])
    for (const name of await readdir(this.#folder)) if (!wanted.has(name)) await rm(path(name), { force: true })
    await writeFile(path(fileOf(added.id)), pprof)
    await writeFile(path(`${INDEX}.new`), JSON.stringify(kept))
    await rename(path(`${INDEX}.new`), path(INDEX))
    return kept
  }
}
