import { randomBytes } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { codeOf, reasonOf } from '../errors.js'
import { limits } from '../limits.js'
import type { Order, Report } from '../protocol.js'
import { OTHER } from '../protocol.js'
import type { Saved } from './saved-state.js'

/** Turns `cluster/role/instance` into the folder name `cluster,role,instance`. */
export const folderNameOf = (path: string): string => path.replace(/[%,]/g, encodeURIComponent).replaceAll('/', ',')

export const folderOf = (dataDir: string, path: string): string => join(dataDir, 'processes', folderNameOf(path))

export function newState(order: Order, sinceWallMs: number): Saved {
  const { path, generation } = order
  const nothing = {
    reason: '',
    cause: OTHER,
    pid: 0,
    version: '',
    addresses: {},
    hasJoined: false,
    credential: '',
    restarts: 0,
    exits: [],
  }
  const report: Report = { path, generation, state: 'placed', sinceWallMs, ...nothing }
  return { v: 1, order, report, ports: {}, token: '', versions: [], lastGoodKey: randomBytes(32).toString('base64') }
}

/** Reads an instance's state file. Throws if it is missing or damaged. */
export function readState(folder: string): Saved {
  const saved: Saved = JSON.parse(readFileSync(join(folder, 'state.json'), 'utf8'))
  const { v, order, report, ports, started } = saved
  const isWhole =
    order?.path && order.program && report?.exits && ports && (!started || (started.id && started.launch?.order))
  if (v !== 1 || !isWhole) throw new Error('it is not a state file of this version')
  return saved
}

/** Reads the states of all instances in a data folder. A damaged one is reported and left out. */
export function readStates(dataDir: string, logLine: (line: string) => void): Saved[] {
  return readdirSync(join(dataDir, 'processes')).flatMap((name) => {
    try {
      return readState(join(dataDir, 'processes', name))
    } catch (error) {
      if (codeOf(error) !== 'ENOENT') logLine(`the state of ${name} is ignored: ${reasonOf(error)}`)
      return []
    }
  })
}

/** Writes the state of an instance in the background, so that a slow or full disk delays no restart. */
export class StateFile {
  readonly #folder: string
  readonly #saved: Saved
  readonly #logLine: (line: string) => void
  #writing: Promise<void> = Promise.resolve()
  /** True while a write is queued and has not begun. It will include later changes, so no second one is queued. */
  #isDue = false
  #isRemoved = false
  /** Set while writes fail. */
  #retry: NodeJS.Timeout | undefined

  constructor(folder: string, saved: Saved, logLine: (line: string) => void) {
    this.#folder = folder
    this.#saved = saved
    this.#logLine = logLine
  }

  /** Resolves when the state as it is now is on disk, or could not be written. */
  save(): Promise<void> {
    if (!this.#isDue) this.#writing = this.#writing.then(() => this.#write())
    this.#isDue = true
    return this.#writing
  }

  remove(): void {
    this.#isRemoved = true
    rmSync(join(this.#folder, 'state.json'), { force: true })
  }

  async #write(): Promise<void> {
    this.#isDue = false
    clearTimeout(this.#retry)
    if (this.#isRemoved) return
    const draft = join(this.#folder, 'state.new')
    try {
      mkdirSync(this.#folder, { recursive: true, mode: 0o711 })
      await writeFile(draft, JSON.stringify(this.#saved), { mode: 0o600, flush: true })
      if (!this.#isRemoved) renameSync(draft, join(this.#folder, 'state.json'))
      this.#retry = undefined
    } catch (error) {
      if (!this.#retry) this.#logLine(`${this.#saved.order.path}: its state is not saved: ${reasonOf(error)}`)
      this.#retry = setTimeout(() => void this.save(), limits.retryMs)
    }
  }
}
