/** Parses one file of a config, and checks what needs no other file. */

import { exactJson, parseExact } from '@keeper/proto/wire'
import { decodeText, encodeText } from '../../../../base/codec.js'
import type { Parsed } from '../formats/json.js'
import { decodeFile, oneDocument } from '../formats/parse.js'
import { checkOverlayList, type ListedOverlay } from '../overlays/overlay-list.js'
import { checkBase, checkOverlay } from '../overlays/overlays.js'
import { profilesOf } from '../overlays/profiles.js'
import { eachTemplate, placeholderProblems } from '../refs/placeholders.js'
import type { GroupFile } from '../source/group.js'
import { keeperFolder } from '../source/naming.js'
import { rolesFolder } from '../source/role-files.js'
import { parseFile } from '../source/role-literals.js'
import { inOrder } from '../text/canonical.js'
import { type Issue, isError } from '../text/finding.js'
import type { Json } from '../text/json.js'

/** A parsed file. If its YAML documents have profiles, they are overlays, and `value` is the document without one. */
interface ParsedFile extends Parsed {
  readonly profiles?: readonly ListedOverlay[]
}

export type FileKind = 'base' | 'overlay' | 'overlays'

const checks: Readonly<Record<FileKind, (value: Json) => Issue[]>> = {
  base: checkBase,
  overlay: checkOverlay,
  overlays: checkOverlayList,
}

export function readFile({ file, format }: GroupFile, kind: FileKind): ParsedFile {
  const folder = [rolesFolder, keeperFolder].find((one) => file.path.startsWith(one))
  return parseOnce(file.bytes, `${kind} ${format} ${folder}`, () => parseBytes({ file, format }, kind))
}

function parseBytes({ file, format }: GroupFile, kind: FileKind): ParsedFile {
  const decoded = decodeFile(file.bytes, format)
  if ('issue' in decoded) return { issues: [decoded.issue] }
  const all = parseFile(file.path, format, decoded.text)
  const parsed = kind === 'base' ? all : oneDocument(all)
  if (parsed.value === undefined) return parsed
  const {
    base = parsed.value,
    overlays = [],
    issues: found = [],
  } = parsed.documents ? profilesOf(parsed.documents) : {}
  const issues = [...found, ...checks[kind](base)]
  for (const { value, at } of [{ value: base, at: '' }, ...overlays])
    eachTemplate(value, (text, pointer) => issues.push(...placeholderProblems(text, pointer)), at)
  if (issues.some(isError)) return { issues }
  return { ...parsed, value: inOrder(base), profiles: overlays, issues: [...parsed.issues, ...issues] }
}

/** Larger files are parsed each time, because few configs have them. */
const cachedBytesMax = 256 * 1024

/**
 * Caches the values of valid files as JSON, while their bytes are in use. JSON parses a hundred times faster than YAML,
 * and takes less memory than a value.
 */
const parsedFiles = new WeakMap<
  Uint8Array,
  { readonly kind: string; readonly json: Uint8Array; readonly issues: readonly Issue[] }
>()

/** Calls `parse`, or returns the cached result. Calls with the same `bytes` and `kind` must parse alike. */
function parseOnce(bytes: Uint8Array, kind: string, parse: () => ParsedFile): ParsedFile {
  const known = parsedFiles.get(bytes)
  if (known?.kind === kind) return { value: parseExact(decodeText(known.json)), issues: known.issues }
  const parsed = parse()
  if (parsed.value === undefined || parsed.documents || bytes.length > cachedBytesMax) return parsed
  const json = encodeText(exactJson(parsed.value))
  // YAML aliases can make a value much larger than its file.
  if (json.length <= bytes.length * 2) parsedFiles.set(bytes, { kind, json, issues: parsed.issues })
  return parsed
}
