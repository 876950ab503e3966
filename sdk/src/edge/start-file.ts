/** A file beside the last good values, with the notes of the last start. It holds no value. */

import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { constants } from 'node:os'
import { dirname } from 'node:path'
import type { Blame } from '../core/start/blame.js'
import type { StartFile, StartNotes } from '../core/start/notes.js'
import { messageOf } from '../errors.js'
import type { Logger } from '../logger.js'
import type { TextFile } from './program-memory.js'

interface Body extends StartNotes {
  /** The version of the program. Another version may start in another way, and with other values. */
  readonly version: string
}

/** A program that exits for a signal adds its number to this. */
const SIGNAL_EXIT_BASE = 128

/** By file: writes what the exit code says. One listener serves all. */
const exitWrites = new Map<string, (code: number) => void>()

function onExit(code: number): void {
  for (const write of exitWrites.values()) write(code)
}

function writeAtExit(file: string, write: ((code: number) => void) | undefined): void {
  if (write) exitWrites.set(file, write)
  else exitWrites.delete(file)
  process.off('exit', onExit)
  if (exitWrites.size > 0) process.on('exit', onExit)
}

/**
 * Writes are synchronous, because a validator is. They have no fsync: the kernel keeps them when the process ends, and
 * a power cut is no evidence against a value.
 */
export async function openStartFile(
  file: string,
  load: TextFile['load'],
  version: string,
  log: Logger,
): Promise<StartFile> {
  let written = ''
  let hasWarned = false
  const found = await load((text) => {
    written = text
    return decode(text, version)
  })
  const store = (notes: StartNotes): void => {
    const isEmpty = !notes.routine && !notes.isDoubtful && notes.suspects.length === 0
    const text = isEmpty ? '' : JSON.stringify({ version, ...notes } satisfies Body)
    if (text === written) return
    try {
      if (isEmpty) rmSync(file, { force: true })
      else replace(file, text)
      written = text
    } catch (error) {
      if (!hasWarned) log.warn({ file, error }, `keeper: cannot note the values that it tries: ${messageOf(error)}`)
      hasWarned = true
    }
  }
  const write: StartFile['write'] = (notes, atExit) => {
    store(notes)
    writeAtExit(file, atExit && ((code) => store(isFailure(code) ? atExit.failure() : atExit.success)))
  }
  return { found, write, release: () => writeAtExit(file, undefined) }
}

const isFailure = (code: number): boolean =>
  code !== 0 && ![constants.signals.SIGINT, constants.signals.SIGTERM].includes(code - SIGNAL_EXIT_BASE)

/** Throws if the text has another shape. */
function decode(text: string, version: string): StartNotes | undefined {
  const { routine, ifCrashed, crashedAfterMs, ...body } = JSON.parse(text) as Body
  if (body.version !== version) return undefined
  return {
    routine: routine && { runs: routine.runs, calls: [...routine.calls], tookMs: Number(routine.tookMs) || 0 },
    ...blameOf(body),
    ifCrashed: ifCrashed && blameOf(ifCrashed),
    crashedAfterMs: Number(crashedAfterMs) || undefined,
  }
}

const blameOf = ({ suspects, isDoubtful }: Blame): Blame => ({
  suspects: suspects.map((one) => ({ ...one })),
  isDoubtful,
})

function replace(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 })
  // The draft has a fixed name, so that crashes leave at most one. `wx` does not follow a symbolic link.
  const draft = `${file}.draft`
  rmSync(draft, { force: true })
  writeFileSync(draft, text, { flag: 'wx', mode: 0o600 })
  renameSync(draft, file)
}
