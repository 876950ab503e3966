/** Parses one file of a config, and checks what needs no other file. */

import { exactJson, parseExact } from '@keeper/proto/wire'
import { decodeText, encodeText } from '../../base/codec.js'
import { limits } from '../../base/limits.js'
import type { Parsed } from '../formats/json.js'
import { decodeFile, firstOfEachKind, oneDocument } from '../formats/parse.js'
import { documentPointer } from '../formats/yaml.js'
import { checkOverlayList } from '../overlays/overlay-list.js'
import { checkBase, checkOverlay } from '../overlays/overlays.js'
import { eachTemplate, placeholderProblems } from '../refs/placeholders.js'
import { mayHaveSlips, placeholderSlips } from '../refs/slips.js'
import { withIndexedLists } from '../schema/indexed-lists.js'
import { withLiteralsDecided } from '../schema/literals.js'
import type { GroupFile } from '../source/group.js'
import { keeperFolder } from '../source/naming.js'
import { rolesFolder } from '../source/role-files.js'
import { parseFile } from '../source/role-literals.js'
import { type MergedFile, mergeDocuments } from '../spring/documents.js'
import { inOrder } from '../text/canonical.js'
import { type Issue, isError } from '../text/finding.js'
import type { Json } from '../text/json.js'

/** A parsed file. If it has several documents, `value` is merged of them. */
export interface ParsedFile extends Parsed, Partial<Pick<MergedFile, 'profiles' | 'anchorOf'>> {
  /** The indices of the `documents` that count for `value`, the weakest first. */
  readonly counting?: readonly number[]
}

export type FileKind = 'base' | 'overlay' | 'overlays'

const checks: Readonly<Record<FileKind, (value: Json) => Issue[]>> = {
  base: checkBase,
  overlay: checkOverlay,
  overlays: checkOverlayList,
}

/** `schema` says which keys such as `hosts[0]` make a list, and what YAML's `off` or `0640` is. */
export function readFile({ file, format }: GroupFile, kind: FileKind, schema?: Json): ParsedFile {
  const folder = [rolesFolder, keeperFolder].find((one) => file.path.startsWith(one))
  const written = parseOnce(file.bytes, `${kind} ${format} ${folder}`, () => parseBytes({ file, format }, kind))
  const parsed = withLiteralsDecided(written, schema, kind === 'overlays')
  const { documents } = parsed
  if (!documents || kind === 'overlays') return withIndexedLists(parsed, format, schema)
  const merged = mergeDocuments(documents, { format, kind, schema })
  if (merged.issues.some(isError)) return { issues: merged.issues.filter(isError) }
  const issues = [...parsed.issues, ...firstOfEachKind(merged.issues)]
  return { ...merged, value: inOrder(merged.value), documents, counting: merged.documents, issues }
}

function parseBytes({ file, format }: GroupFile, kind: FileKind): Parsed {
  const decoded = decodeFile(file.bytes, format)
  if ('issue' in decoded) return { issues: [decoded.issue] }
  const all = parseFile(file.path, format, decoded.text)
  const parsed = kind === 'overlays' ? oneDocument(all) : all
  if (parsed.value === undefined) return parsed
  const issues = parsed.documents ? [] : checks[kind](parsed.value)
  for (const [index, document] of (parsed.documents ?? [parsed.value]).entries())
    eachTemplate(
      document,
      (text, pointer) => issues.push(...placeholderProblems(text, pointer)),
      documentPointer(index),
    )
  if (mayHaveSlips(decoded.text))
    for (const [index, document] of (parsed.documents ?? [parsed.value]).entries())
      issues.push(...Iterator.from(placeholderSlips(document, documentPointer(index))).take(limits.warningsPerFileMax))
  if (issues.some(isError)) return { issues }
  return { ...parsed, value: inOrder(parsed.value), issues: [...parsed.issues, ...issues] }
}

/** Larger files are parsed each time, because few configs have them. */
const cachedBytesMax = 256 * 1024

/**
 * Caches the values of valid files as JSON, while their bytes are in use. JSON parses a hundred times faster than YAML,
 * and takes less memory than a value.
 */
const parsedFiles = new WeakMap<
  Uint8Array,
  { readonly kind: string; readonly json: Uint8Array; readonly rest: Omit<Parsed, 'value'> }
>()

/** Calls `parse`, or returns the cached result. Calls with the same `bytes` and `kind` must parse alike. */
function parseOnce(bytes: Uint8Array, kind: string, parse: () => Parsed): Parsed {
  const known = parsedFiles.get(bytes)
  if (known?.kind === kind) return { ...known.rest, value: parseExact(decodeText(known.json)) }
  const parsed = parse()
  const { value, ...rest } = parsed
  if (value === undefined || parsed.documents || bytes.length > cachedBytesMax) return parsed
  const json = encodeText(exactJson(value))
  // YAML aliases can make a value much larger than its file.
  if (json.length <= bytes.length * 2) parsedFiles.set(bytes, { kind, json, rest })
  return parsed
}
