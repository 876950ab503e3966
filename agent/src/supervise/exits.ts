/** Stores the exits of this host's processes, with their last log lines, in `processes/<instance>/exits.json`. */

import { readdirSync, readFileSync } from 'node:fs'
import { rename, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { reasonOf } from '../errors.js'
import { versionOf } from '../launch/launch.js'
import { limits } from '../limits.js'
import type { ProgramLog } from '../logs/log.js'
import type { KeptExit } from '../protocol.js'
import type { Mask } from '../secrets/mask.js'
import type { Secrets } from '../secrets/secrets.js'
import type { Started } from '../state/saved-state.js'
import { folderOf } from '../state/state-file.js'

const FILE = 'exits.json'

/** Records the exit of a process. Call it after the process's last output is in the log. */
export function keepExit(
  { exits, secrets, name }: { readonly exits: Pick<Exits, 'add'>; readonly secrets: Secrets; readonly name: string },
  { id: { pid }, launch, stack }: Started,
  log: ProgramLog,
  end: Pick<KeptExit, 'wallMs' | 'reason' | 'cause' | 'ageMs' | 'planned'>,
): void {
  const { path, program } = launch.order
  exits.add(path, {
    ...end,
    reason: secrets.hide(path, end.reason),
    host: name,
    pid,
    version: versionOf(program),
    log: log.tail(pid, secrets.maskOf(path)),
    omittedBefore: 0,
    ...(stack && { stack }),
  })
}

/** Whether two exits belong to one series: they are close in time, and differ only in their times and sizes. */
function isSameSeries(before: KeptExit, exit: KeptExit): boolean {
  const kindOf = ({ planned, version, cause }: KeptExit): string =>
    planned ? '' : [version, cause?.kind, cause?.exitCode, cause?.signal].join(' ')
  // A gap in time ends a series, unless the exit was planned or the exits in the gap were dropped.
  const isClose = exit.planned || exit.omittedBefore > 0 || exit.wallMs - before.wallMs <= limits.exitSeriesMs
  return isClose && kindOf(before) === kindOf(exit)
}

/** Trims exits to the limits. It first drops from the middle of a series, keeping its first two and its last. */
export function bounded(all: readonly KeptExit[]): KeptExit[] {
  const exits = [...all]
  const isInside = (_exit: KeptExit, at: number): boolean =>
    [-2, -1, 0].every((step) => {
      const [before, exit] = [exits[at + step], exits[at + step + 1]]
      return before && exit && isSameSeries(before, exit)
    })
  const isTooMuch = (): boolean =>
    exits.length > limits.storedExitsMax || Buffer.byteLength(JSON.stringify(exits)) > limits.storedExitsBytes
  while (exits.length > 2 && isTooMuch()) {
    const hourAgoMs = (exits.at(-1)?.wallMs ?? 0) - limits.recentExitsMs
    const inside = exits.findIndex(isInside)
    // If no series can be thinned, drop the oldest exit. If even that one is recent, drop the middle one.
    const at = inside >= 0 ? inside : (exits[0]?.wallMs ?? 0) < hourAgoMs ? 0 : exits.length >> 1
    const [dropped, next] = exits.slice(at) as [KeptExit, KeptExit]
    exits.splice(at, 2, { ...next, omittedBefore: dropped.omittedBefore + 1 + next.omittedBefore })
  }
  return exits
}

/** The exit files. They are written in the background, so that a slow or full disk delays no restart. */
export class Exits {
  readonly #dataDir: string
  readonly #logLine: (line: string) => void
  /** The time of each instance's newest exit, by the instance's path. */
  readonly #newest = new Map<string, number>()
  /** Lists that are not on disk yet. */
  readonly #unsaved = new Map<string, readonly KeptExit[]>()
  #writing: Promise<void> = Promise.resolve()

  constructor(dataDir: string, logLine: (line: string) => void) {
    this.#dataDir = dataDir
    this.#logLine = logLine
    for (const name of readdirSync(join(dataDir, 'processes'))) {
      const kept = readFile(join(dataDir, 'processes', name))
      if (kept) this.#newest.set(kept.path, kept.exits.at(-1)?.wallMs ?? 0)
    }
  }

  /** Lists the instances with stored exits. It first forgets each instance whose newest exit is over a day old. */
  paths(nowMs: number): string[] {
    for (const [path, wallMs] of this.#newest) if (nowMs - wallMs > limits.storedExitsMs) this.#save(path, [])
    return [...this.#newest.keys()].slice(-limits.exitNamesMax).sort()
  }

  /** Returns an instance's exits, oldest first. */
  read(path: string): readonly KeptExit[] {
    if (!this.#newest.has(path)) return []
    return this.#unsaved.get(path) ?? readFile(folderOf(this.#dataDir, path))?.exits ?? []
  }

  add(path: string, exit: KeptExit): void {
    const exits = this.read(path)
    // Skips a duplicate: an agent that died before it saved its state makes the next one see the same exit.
    const last = exits.at(-1)
    if (last?.pid === exit.pid && last.wallMs >= exit.wallMs - exit.ageMs) return
    this.#save(path, bounded([...exits, exit]))
  }

  /** Masks stored log lines, because an agent that has just started may store lines before it knows the secrets. */
  scrub(path: string, mask: Mask | undefined): void {
    const exits = this.read(path)
    const masked = exits.map((exit) => ({ ...exit, log: exit.log.replace(/.+/g, (line) => mask?.text(line) ?? line) }))
    if (masked.some(({ log }, at) => log !== exits[at]?.log)) this.#save(path, masked)
  }

  /** Resolves when all is on disk, or could not be written. */
  flush(): Promise<void> {
    return this.#writing
  }

  /** Queues a write of the list. An empty list deletes the file. */
  #save(path: string, exits: readonly KeptExit[]): void {
    const [file, last] = [join(folderOf(this.#dataDir, path), FILE), exits.at(-1)]
    // Deleting first moves the path to the end of the map, where `paths` takes the newest from.
    this.#newest.delete(path)
    if (last) this.#newest.set(path, last.wallMs)
    this.#unsaved.set(path, exits)
    const write = async (): Promise<void> => {
      // A newer list has replaced this one, and its own write is queued.
      if (this.#unsaved.get(path) !== exits) return
      if (last) {
        await writeFile(`${file}.new`, JSON.stringify({ v: 1, path, exits }), { mode: 0o600, flush: true })
        await rename(`${file}.new`, file)
      } else await rm(file, { force: true })
      if (this.#unsaved.get(path) === exits) this.#unsaved.delete(path)
    }
    this.#writing = this.#writing
      .then(write)
      .catch((error: unknown) => this.#logLine(`${path}: its exits are not saved: ${reasonOf(error)}`))
  }
}

/** Undefined for a file that is missing or damaged. */
function readFile(folder: string): { path: string; exits: KeptExit[] } | undefined {
  try {
    const { v, path, exits } = JSON.parse(readFileSync(join(folder, FILE), 'utf8'))
    const isWhole = exits.every(({ log, reason }: KeptExit) => typeof log === 'string' && typeof reason === 'string')
    return v === 1 && typeof path === 'string' && isWhole ? { path, exits } : undefined
  } catch {
    return undefined
  }
}
