/** Finds what a change does beside the values of a config: to its audience, schema, overlays and files. */

import { type DiffPart, diffPart } from '../../../model/difference.js'
import type { ConfigRecord, Selector } from '../../../model/records/config.js'
import { labelText } from '../../../model/selector.js'
import { changedPairs, overlayName } from './value-pairs.js'

/** A part without hunks, and the hashes of the files whose lines belong to it. */
export interface SideChange {
  readonly part: DiffPart
  readonly files?: { readonly from: string | undefined; readonly to: string | undefined }
}

/** Reads only the two records. Edited files are listed only if no value changes, because values show their effect. */
export function changesBesideValues(before: ConfigRecord, after: ConfigRecord): SideChange[] {
  const audiences = { before: audienceText(before.audience), after: audienceText(after.audience) }
  const schema = {
    part: diffPart('schema', { before: schemaFile(before), after: schemaFile(after) }),
    files: { from: before.schemaHash, to: after.schemaHash },
  }
  const isSameSchema = before.schemaHash === after.schemaHash && schema.part.before === schema.part.after
  return [
    ...(audiences.before === audiences.after ? [] : [{ part: diffPart('audience', audiences) }]),
    ...(isSameSchema ? [] : [schema]),
    ...overlaysOnlyIn(before, after).map((name) => ({ part: diffPart('overlay', { before: name }) })),
    ...overlaysOnlyIn(after, before).map((name) => ({ part: diffPart('overlay', { after: name }) })),
    ...(changedPairs(before, after).length > 0 ? [] : editedFiles(before, after)),
  ]
}

const audienceText = ({ labels, nobody }: Selector): string => (nobody ? 'nobody' : labelText(labels) || 'everyone')

const schemaFile = ({ files, schemaHash }: ConfigRecord): string =>
  files.findLast(({ hash }) => hash === schemaHash)?.path ?? ''

function overlaysOnlyIn(record: ConfigRecord, other: ConfigRecord): string[] {
  const others = new Set(other.overlays.map(overlayName))
  return record.overlays.map(overlayName).filter((name) => !others.has(name))
}

function editedFiles(before: ConfigRecord, after: ConfigRecord): SideChange[] {
  const oldHashes = new Map(before.files.map(({ path, hash }) => [path, hash]))
  const schema = schemaFile(after)
  const edited = after.files.flatMap(({ path, hash }) => {
    const from = oldHashes.get(path)
    if (from === undefined || from === hash || path === schema) return []
    return [{ part: diffPart('comments', { before: path, after: path }), files: { from, to: hash } }]
  })
  // The base file comes first.
  const paths = { before: before.files[0]?.path ?? '', after: after.files[0]?.path ?? '' }
  return paths.before === paths.after ? edited : [{ part: diffPart('file', paths) }, ...edited]
}
