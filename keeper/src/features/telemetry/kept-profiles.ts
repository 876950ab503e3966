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
}

const INDEX = 'index.json'
const fileOf = (id: string): string => `${id}.pb.gz`

/** The CPU profiles that this member took, as files in a folder. The oldest go when they exceed an age or a total size. */
export class KeptProfiles {
  readonly #folder: string
  /** Oldest first. Each change waits for the one before it, because all changes write the index. */
  #all: Promise<readonly KeptProfile[]>

  constructor(folder: string) {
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

  /** Resolves with the new id. Rejects when the disk fails; earlier profiles stay then. */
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
    let bytes = 0
    const kept = [added, ...all.toReversed()].filter((one) => {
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
