import type { OnPlace } from '../text/finding.js'
import type { Parsed } from './json.js'
import { closingQuote } from './quotes.js'
import { TextTree } from './text-tree.js'

const assignment = /[ \t]*(?:export[ \t]+)?(?<key>\w[\w.-]*)[ \t]*=[ \t]*/dy
const restOfLine = /[ \t]*(?:#[^\r\n]*)?(?:[\r\n]|$)/y
const wholeLine = /[^\r\n]*[\r\n]?/y
const indent = /[ \t]*/y
const comment = /[ \t]#/
const pathAdvice = 'in double quotes \\n, \\r, \\t and \\\\ are escapes: put a Windows path in single quotes'
const backtickAdvice = 'only some readers take backticks for quotes, and a shell runs the text: write single quotes'
const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' }

/**
 * Parses an .env file: `KEY=value` lines with an optional `export`, and comments with `#`. Quoted values may span
 * lines. In double quotes \n, \r, \t, \", \\, \$ and \` are escapes, and any other backslash stays.
 * Nothing is expanded. All values are strings.
 */
export function parseEnv(text: string, onPlace?: OnPlace): Parsed {
  const tree = new TextTree(onPlace)
  for (let at = 0; at < text.length;) {
    const blank = matchAt(restOfLine, text, at)
    at = blank ? at + Math.max(1, blank.length) : readLine(text, at, tree)
  }
  return tree.parsed
}

/** Reads one assignment. Returns the offset of the next line. */
function readLine(text: string, start: number, tree: TextTree): number {
  assignment.lastIndex = start
  const found = assignment.exec(text)
  const key = found?.groups?.key
  if (!found || key === undefined) {
    const offset = start + (matchAt(indent, text, start)?.length ?? 0)
    tree.error('env/syntax', offset, 'expected KEY=value, with letters, digits, _, - and . in the key')
    return nextLine(text, start)
  }
  const keyAt = found.indices?.groups?.key?.[0] ?? start
  const valueAt = start + found[0].length
  return /['"`]/.test(text[valueAt] ?? '')
    ? readQuoted(text, key, keyAt, valueAt, tree)
    : readBare(text, key, keyAt, valueAt, tree)
}

function readBare(text: string, key: string, keyAt: number, valueAt: number, tree: TextTree): number {
  const next = nextLine(text, valueAt)
  const line = text.slice(valueAt, next)
  const end = line.startsWith('#') ? 0 : line.search(comment)
  const written = (end < 0 ? line : line.slice(0, end)).trimEnd()
  // Node's readers begin a comment at every #, and shells only after a space.
  const isUnclear = end === 0 && (text[valueAt - 1] === '=' || /^#\S/.test(line))
  const misread = isUnclear
    ? `only some readers begin a comment at this #: write ${key}='…' with the value in quotes, or spaces around the #`
    : undefined
  tree.put([key], written.trimStart(), { key: keyAt, value: valueAt, end: valueAt + written.length }, misread)
  return next
}

function readQuoted(text: string, key: string, keyAt: number, open: number, tree: TextTree): number {
  const isDouble = text[open] === '"'
  const close = closingQuote(text, open, isDouble)
  if (close < 0) {
    tree.error('env/syntax', open, `unfinished value: the closing ${text[open]} is missing`)
    return text.length
  }
  const written = text.slice(open + 1, close)
  // If the assignment itself ends with CRLF, the value's CRLFs come from the editor, so they become line feeds.
  const content = text[nextLine(text, close) - 1] === '\n' ? written : written.replaceAll('\r\n', '\n')
  const value = isDouble ? content.replace(/\\([nrt"\\$`])/g, (_, char: string) => escapes[char] ?? char) : content
  const isPath = /^(?:[A-Za-z]:\\|\\\\)\w/.test(content) && value !== content
  const misread = isPath ? pathAdvice : text[open] === '`' ? backtickAdvice : undefined
  if (matchAt(restOfLine, text, close + 1) === undefined)
    tree.error('env/syntax', close + 1, 'expected the end of the line after the closing quote')
  else tree.put([key], value, { key: keyAt, value: open, end: close + 1 }, misread)
  return nextLine(text, close)
}

const nextLine = (text: string, from: number): number => from + (matchAt(wholeLine, text, from)?.length ?? 0)

function matchAt(pattern: RegExp, text: string, at: number): string | undefined {
  pattern.lastIndex = at
  return pattern.exec(text)?.[0]
}
