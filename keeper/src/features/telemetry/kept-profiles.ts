import { randomBytes } from 'node:crypto'
import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { limits } from '../../base/limits.js'

/** One profile on disk. */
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
}

/** Can it serve as a baseline? A profile that was taken for a problem does not show normal behaviour. */
export const isBaseline = ({ kind, problem }: KeptProfile): boolean => kind === undefined && problem === undefined

/** Given all profiles, newest first, returns the ids that must not be evicted. */
type Needed = (all: readonly KeptProfile[]) => ReadonlySet<string>

const INDEX = 'index.json'
const fileOf = (id: string): string => `${id}.pb.gz`

/** Stores this member's profiles as files in a folder. It evicts the oldest by age and by total size. */
export class KeptProfiles {
  readonly #folder: string
  readonly #needed: Needed
  /** Oldest first. Each change waits for the one before it, because all changes write the index. */
  #all: Promise<readonly KeptProfile[]>

  constructor(folder: string, needed: Needed = () => new Set()) {
    this.#needed = needed
    this.#folder = folder
    // Without a valid index the list starts empty, and the next `add` removes the files.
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

  /** Stores a profile and resolves with its id. Rejects if the disk fails, or if needed profiles leave no room. */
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
    // Needed profiles always stay, so count them first. The others fill the remaining room, newest first.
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
