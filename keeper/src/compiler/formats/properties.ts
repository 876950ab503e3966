import type { Pair } from 'dot-properties'
import type { OnPlace } from '../text/finding.js'
import { properties } from '../text/libraries.js'
import { conflictAt } from './causes.js'
import type { Parsed } from './json.js'
import { splitAtSeparators } from './properties-documents.js'
import { TextTree } from './text-tree.js'
import { documentPointer } from './yaml.js'

const idleHint = '; #--- begins a document only without an indent, and without a comment before or after it'

/** Parses Java's .properties. Each dot in a key nests one level. Values are strings until a schema converts them. */
export function parseProperties(text: string, onPlace?: OnPlace): Parsed {
  const parsed = read(text, (key) => key.split('.'), onPlace)
  const hint = '; to keep the dots in the keys, list the config under flatProperties in _keeper/settings.yaml'
  return withHint(parsed, ['text/conflict', 'text/key'], hint)
}

/** Like `parseProperties`, but does not split keys at dots. */
export const parseFlatProperties = (text: string, onPlace?: OnPlace): Parsed => read(text, (key) => [key], onPlace)

function read(source: string, pathOf: (key: string) => readonly string[], onPlace: OnPlace | undefined): Parsed {
  // The library continues a key only at a line feed. Replacing CRLF with LF and a space keeps the offsets, and the
  // format ignores a space at the start of a line.
  const text = source.replaceAll('\r\n', '\n ').replaceAll('\r', '\n')
  const nodes = properties().parseLines(text, true)
  const { documents, hasIdleSeparator } = splitAtSeparators(source, nodes)
  const tree = new TextTree(onPlace)
  for (const [index, pairs] of documents.entries()) {
    if (index > 0) tree.beginDocument(documentPointer(index), pairs[0]?.range[0] ?? 0)
    for (const pair of pairs) {
      checkPair(text, pair, tree)
      const [key = 0, , value = 0, end = 0] = pair.range
      const path = pathOf(pair.key)
      if (path.includes('')) tree.error('text/key', key, `no key: ${JSON.stringify(pair.key)} has an empty part`)
      else tree.put(path, pair.value, { key, value, end })
    }
  }
  return hasIdleSeparator ? withHint(tree.parsed, ['text/duplicate-key'], idleHint) : tree.parsed
}

const withHint = (parsed: Parsed, rules: readonly string[], hint: string): Parsed => ({
  ...parsed,
  issues: parsed.issues.map((one) => (rules.includes(one.rule) ? { ...one, message: one.message + hint } : one)),
})

/** Reports likely mistakes. The parser cannot, because nearly any line is a valid property. */
function checkPair(text: string, { range }: Required<Pair>, tree: TextTree): void {
  const [start = 0, keyEnd = 0, valueAt = 0, end = 0] = range
  const conflict = conflictAt(text, start)
  if (conflict) tree.issues.push(conflict)
  for (const { 0: found, index } of text.slice(start, end).matchAll(/\\\\|\\u(?![\da-fA-F]{4})/g))
    if (found === '\\u')
      tree.error(
        'properties/escape',
        start + index,
        'Malformed \\uxxxx encoding: \\u needs four hexadecimal digits; write a backslash as \\\\',
      )
  if (/^[A-Za-z]:\\\w/.test(text.slice(valueAt, end)))
    tree.warn(
      'properties/escape',
      valueAt,
      'a backslash begins an escape and is lost: write a Windows path with \\\\ or /',
    )
  const key = text.slice(start, keyEnd)
  if (/[\u00a0\u200b\u3000：＝]/.test(key))
    tree.warn('properties/key', start, 'a no-break space or a full-width sign is part of this key: write key=value')
  else if (/^(?:;|\/\/|\[\D.*\]$)/.test(key))
    tree.warn(
      'properties/key',
      start,
      'this line is read as a key: .properties has no sections, and comments begin with #',
    )
}
