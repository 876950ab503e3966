/**
 * Decides which warnings that are marked as a `Doubt` become errors. It needs the whole tree, because a role file can make such a
 * warning irrelevant.
 */

import { extensionOf, isOwnFormat } from '../formats/syntax.js'
import { renderTargetsOf } from '../render/targets.js'
import type { Diagnostic, SourceTree } from '../types.js'
import type { ConfigUnit } from './unit.js'

/**
 * Turns doubts into errors, except in stored files, so that an edit or a rollback still works. It drops a `reading` if the program
 * gets the file as written, and Keeper uses the value neither for a reference nor for another format.
 */
export function withDoubtsSettled(
  diagnostics: readonly Diagnostic[],
  units: ReadonlyMap<string, ConfigUnit>,
  { stored = [], rendered = [] }: SourceTree,
): readonly Diagnostic[] {
  if (!diagnostics.some(({ doubt }) => doubt)) return diagnostics
  const all = [...units.values()]
  const targets = all.flatMap(({ result }) =>
    result?.config ? renderTargetsOf(result.config, (hash) => result.blobs.get(hash)) : [],
  )
  const refs = Map.groupBy(
    all.flatMap((unit) => unit.refs),
    ({ ref }) => ref.name,
  )
  /** Each file that is rendered as it is written → its config. */
  const asWritten = new Map<string, string>()
  /** The configs that a role renders in another format. */
  const converted = new Set<string>()
  for (const { name, pointer, file } of [...targets, ...rendered]) {
    const group = units.get(name)?.group
    const [base] = group?.bases ?? []
    if (!group || !base) continue
    const isOwn = isOwnFormat(file, { ...base, extension: extensionOf(base.file.path) })
    if (!isOwn) converted.add(name)
    if (!isOwn || pointer !== '') continue
    for (const one of [base, ...group.overlays, ...group.overlayLists])
      if (one.format === base.format) asWritten.set(one.file.path, name)
  }
  const isSettled = ({ doubt, file, pointer }: Diagnostic): boolean => {
    const name = asWritten.get(file)
    if (doubt !== 'reading' || name === undefined || converted.has(name)) return false
    // The pointer in a later document or in a list of overlays has a prefix.
    return !refs.get(name)?.some(({ ref }) => pointer === undefined || `${pointer}/`.includes(`${ref.pointer}/`))
  }
  const isStored = new Set(stored)
  return diagnostics
    .filter((one) => !isSettled(one))
    .map((one) => (one.doubt && !isStored.has(one.file) ? { ...one, severity: 'error' } : one))
}
