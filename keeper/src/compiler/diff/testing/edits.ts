import { expect } from 'vitest'
import { type Hunk, isEdit } from '../../../model/difference.js'
import { linesOf, textHunks } from '../hunks.js'
import { fullEffort } from '../matching.js'

/** Applies hunks as `patch` does. Throws if a number or an old line does not fit. */
function patched(text: string, hunks: readonly Hunk[]): string {
  const old = linesOf(text)
  const fresh: string[] = []
  let at = 0
  for (const { beforeStart, afterStart, lines } of hunks) {
    while (at < beforeStart) fresh.push(old[at++] as string)
    if (at !== beforeStart || fresh.length !== afterStart) throw new Error(`a hunk is misplaced at ${at}`)
    for (const line of lines) {
      if (line[0] !== '+' && old[at++] !== line.slice(1)) throw new Error(`line ${at} is not ${line}`)
      if (line[0] !== '-') fresh.push(line.slice(1))
    }
  }
  return fresh.join('') + old.slice(at).join('')
}

/** The number of removed and added lines of a diff that is checked to be correct. */
export function edits(before: string, after: string, effort = fullEffort()): number {
  const hunks = textHunks(before, after, effort)
  expect(patched(before, hunks) === after).toBe(true)
  return hunks.flatMap(({ lines }) => lines.filter(isEdit)).length
}

export const textOf = (count: number, line: (at: number) => string): string =>
  Array.from({ length: count }, (_, at) => line(at)).join('')
