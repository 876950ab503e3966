/** A file beside the last good values that names the values with which a start has ended. It holds no value. */

import { renameSync, rmSync, writeFileSync } from 'node:fs'
import type { Suspect, SuspectsFile } from '../core/attempts.js'
import { messageOf } from '../errors.js'
import type { Logger } from '../logger.js'
import type { TextFile } from './program-memory.js'

interface Body {
  /** The version of the program. Another version may run with these values. */
  readonly version: string
  readonly suspects: readonly Suspect[]
}

/**
 * Writes are synchronous, because a validator is. They have no fsync: the kernel keeps them when the process ends, and
 * a power cut is no evidence against a value.
 */
export async function openSuspects(
  file: string,
  load: TextFile['load'],
  version: string,
  log: Logger,
): Promise<SuspectsFile> {
  const found = await load((text): Suspect[] => {
    const body = JSON.parse(text) as Body
    return body.version === version ? body.suspects.map((one) => ({ ...one })) : []
  })
  let hasWarned = false
  const write = (suspects: readonly Suspect[]): void => {
    try {
      if (suspects.length === 0) rmSync(file, { force: true })
      else replace(file, JSON.stringify({ version, suspects } satisfies Body))
    } catch (error) {
      if (!hasWarned) log.warn({ file, error }, `keeper: cannot note the values that it tries: ${messageOf(error)}`)
      hasWarned = true
    }
  }
  return { found: found ?? [], write }
}

function replace(file: string, text: string): void {
  // The draft has a fixed name, so that crashes leave at most one. `wx` does not follow a symbolic link.
  const draft = `${file}.draft`
  rmSync(draft, { force: true })
  writeFileSync(draft, text, { flag: 'wx', mode: 0o600 })
  renameSync(draft, file)
}
