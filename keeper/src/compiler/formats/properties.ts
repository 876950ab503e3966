import type { Pair } from 'dot-properties'
import { limits } from '../../base/limits.js'
import { doubt, type Issue, type OnPlace } from '../text/finding.js'
import { below, child, isObject, type Json } from '../text/json.js'
import { properties } from '../text/libraries.js'
import { conflictAt } from './causes.js'
import type { Parsed } from './json.js'
import { splitAtSeparators } from './properties-documents.js'
import { duplicateRule, TextTree } from './text-tree.js'
import { documentPointer } from './yaml.js'

const pathAdvice = 'a backslash begins an escape and is lost: write a Windows path with \\\\ or /'
const idleHint = '; #--- begins a document only without an indent, and without a comment before or after it'

/** Parses Java's .properties. Each dot in a key nests one level. Values are strings until a schema converts them. */
export const parseProperties = (text: string, onPlace?: OnPlace): Parsed => read(text, nestedPath, onPlace)

/** Are the first `length` characters of `text` a key of the document? */
type KeyTest = (text: string, length: number) => boolean

/** The length rules out most texts, which spares hashing them. */
function keyTestOf(pairs: readonly Pair[]): KeyTest {
  const byLength = Map.groupBy(pairs, ({ key }) => key.length)
  const sets = new Map<number, ReadonlySet<string>>()
  return (text, length) => {
    if (!sets.has(length)) sets.set(length, new Set(byLength.get(length)?.map(({ key }) => key)))
    const keys = sets.get(length)
    return keys !== undefined && keys.size > 0 && keys.has(text.slice(0, length))
  }
}

/** Beside the key `out`, `out.layout` keeps its dot, because `out` cannot be a group too. So does `.level`. */
function nestedPath(key: string, beginsWithKey: KeyTest): string[] {
  const path = key.split('.')
  if (path.includes('')) return [key]
  if (path.length > limits.nestingDepthMax) return path
  for (let dot = key.indexOf('.'), depth = 0; dot >= 0; dot = key.indexOf('.', dot + 1), depth++)
    if (beginsWithKey(key, dot)) return [...path.slice(0, depth), path.slice(depth).join('.')]
  return path
}

/** Finds where an overlay's `a.b` would remove the base's `a`, or its `a` the base's `a.b`. */
export function displacedKeys(base: Json | undefined, patch: Json, pointer = ''): Issue[] {
  if (isObject(base) && isObject(patch))
    return Object.entries(patch).flatMap(([key, part]) => displacedKeys(below(base, key), part, child(pointer, key)))
  const [text, group] = isObject(base) ? [patch, base] : [base, patch]
  if (typeof text !== 'string' || text.includes('${') || !isObject(group)) return []
  const message =
    'this name has a value in one file and longer keys in the other, and the overlay would remove those of the base: list the config under flatProperties in _keeper/settings.yaml'
  return [doubt('slip', { rule: 'text/conflict', pointer, side: 'key', message })]
}

/** Like `parseProperties`, but does not split keys at dots. */
export const parseFlatProperties = (text: string, onPlace?: OnPlace): Parsed => read(text, (key) => [key], onPlace)

function read(source: string, pathOf: typeof nestedPath, onPlace: OnPlace | undefined): Parsed {
  // The library continues a key only at a line feed. Replacing CRLF with LF and a space keeps the offsets, and the
  // format ignores a space at the start of a line.
  const text = source.replaceAll('\r\n', '\n ').replaceAll('\r', '\n')
  const nodes = properties().parseLines(text, true)
  const { documents, hasIdleSeparator } = splitAtSeparators(source, nodes)
  const tree = new TextTree(onPlace)
  for (const [index, pairs] of documents.entries()) {
    if (index > 0) tree.beginDocument(documentPointer(index), pairs[0]?.range[0] ?? 0)
    const beginsWithKey = keyTestOf(pairs)
    for (const pair of pairs) {
      checkPair(text, pair, tree)
      const [key = 0, , value = 0, end = 0] = pair.range
      const misread = /^[A-Za-z]:\\\w/.test(text.slice(value, end)) ? pathAdvice : undefined
      if (pair.key === '') tree.error('text/key', key, 'the line has no key: write key=value')
      else tree.put(pathOf(pair.key, beginsWithKey), pair.value, { key, value, end }, misread)
    }
  }
  return hasIdleSeparator ? withIdleHint(tree.parsed) : tree.parsed
}

const withIdleHint = (parsed: Parsed): Parsed => ({
  ...parsed,
  issues: parsed.issues.map((one) => (one.rule === duplicateRule ? { ...one, message: one.message + idleHint } : one)),
})

/** Reports likely mistakes. The parser cannot, because nearly any line is a valid property. */
function checkPair(text: string, { range }: Required<Pair>, tree: TextTree): void {
  const [start = 0, keyEnd = 0, , end = 0] = range
  const conflict = conflictAt(text, start)
  if (conflict) tree.issues.push(conflict)
  for (const { 0: found, index } of text.slice(start, end).matchAll(/\\\\|\\u(?![\da-fA-F]{4})/g))
    if (found === '\\u')
      tree.error(
        'properties/escape',
        start + index,
        'Malformed \\uxxxx encoding: \\u needs four hexadecimal digits; write a backslash as \\\\',
      )
  const key = text.slice(start, keyEnd)
  if (/[\u00a0\u200b\u3000：＝]/.test(key))
    tree.doubt(
      'slip',
      'properties/key',
      start,
      'a no-break space or a full-width sign is part of this key: write key=value',
    )
  else if (/^(?:;|\/\/|\[\D.*\]$)/.test(key))
    tree.doubt(
      'reading',
      'properties/key',
      start,
      'this line is read as a key: .properties has no sections, and comments begin with #',
    )
}
