import { doubt, isError, type OnPlace } from '../text/finding.js'
import { withLineFeeds } from '../text/text.js'
import type { Parsed } from './json.js'
import { closingQuote } from './quotes.js'
import { duplicateRule, TextTree } from './text-tree.js'

/** A `;` or `#` after white space begins a comment, unless it is quoted. */
const comment = /[ \t][;#].*$/s
const onlyComment = /^[ \t]*(?:[;#].*)?$/
const keyOrSection = /^(?:[\w.-]+(?:\[\])?[ \t]*(?:=(?!=)|: )|\[[\w. -]+\]$)/

/** The errors for lines that some programs accept, as systemd does a repeated key and MySQL a key alone. */
const mayBeDialect: ReadonlySet<string> = new Set(['ini/syntax', 'ini/indent', duplicateRule])
const AS_TEXT = '; if that is right for its program, give the file the format text'

/** A line without the white space around it. */
export interface IniLine {
  readonly content: string
  readonly offset: number
  readonly indent: number
}

/**
 * Parses an INI file: `key = value` (or `:`) under `[section]` or `[section.part]`. Comments begin with `;` or `#`.
 * A value needs quotes if it begins or ends with a space. `key[] = x` lines make a list. All values are strings.
 * Lines that are indented more than their key continue its value, as in Python's configparser. If that gives errors
 * and every line is a key or a section, indentation is ignored, as in Git.
 */
export function parseIni(text: string, onPlace?: OnPlace): Parsed {
  const entries = [...entriesOf(text)]
  if (!entries.some((entry) => secondLine(entry))) return read(entries, onPlace)
  const lines = entries
    .flat()
    .filter(hasContent)
    .map((line): Entry => [line])
  // `entries` is Python's reading, and `lines` is Git's. Git's is used only if it alone has no errors (`areKeys`).
  if (isFaulty(read(lines))) return read(entries, onPlace)
  const areKeys = isFaulty(read(entries))
  const parsed = read(areKeys ? lines : entries, onPlace)
  const indented = (areKeys ? entries : entries.filter(mayBeTwoKeys)).map(secondLine).find(Boolean)
  if (!indented) return parsed
  const message = areKeys
    ? 'indented lines are read as keys and sections here, but Python continues the value above: indent all keys alike'
    : `this indented line continues the value above it: if it is a key, indent it like the others${AS_TEXT}`
  const issue = doubt('reading', { rule: 'ini/indent', offset: indented.offset, message })
  return { ...parsed, issues: [issue, ...parsed.issues] }
}

const isFaulty = ({ issues }: Parsed): boolean => issues.some((one) => isError(one) || one.rule === duplicateRule)

/** A header, or a key's line, followed by the lines that continue it. */
type Entry = [IniLine, ...IniLine[]]

const hasContent = ({ content }: IniLine): boolean => content !== ''

const secondLine = (entry: Entry): IniLine | undefined => entry.slice(1).find(hasContent)

/**
 * True if an entry's indented second line may be meant as a key. A comma or backslash before it rules that out, and so
 * does a variable in capitals below an empty key in lower case, as in tox's `setenv`.
 */
function mayBeTwoKeys(entry: Entry): boolean {
  const next = secondLine(entry)?.content ?? ''
  if (/^[a-z_]+\s*=$/.test(entry[0].content) && /^[A-Z][A-Z\d_]*\s*=/.test(next)) return false
  return !/[,\\]$/.test(entry[0].content) && (keyOrSection.test(next) || /^[\p{L}\w. -]+=(?!=)/u.test(next))
}

function read(entries: readonly Entry[], onPlace?: OnPlace): Parsed {
  const tree = new TextTree(onPlace)
  let section: readonly string[] = []
  for (const [line, ...more] of entries) {
    if (line.content.startsWith('[')) section = header(line.content, line.offset, tree, 'ini/syntax') ?? section
    else member(line, more, section, tree)
  }
  const { parsed } = tree
  const issues = parsed.issues.map((one) =>
    mayBeDialect.has(one.rule) ? { ...one, message: one.message + AS_TEXT } : one,
  )
  return { ...parsed, issues }
}

/** The lines that are no comments. */
export function* linesOf(text: string): Generator<IniLine> {
  let start = 0
  for (const raw of withLineFeeds(text).split('\n')) {
    const indent = raw.length - raw.trimStart().length
    const line = { content: raw.trim(), offset: start + indent, indent }
    start += raw.length + 1
    if (!/^[;#]/.test(line.content)) yield line
  }
}

/** Each header, and each key with the indented and empty lines after it. */
function* entriesOf(text: string): Generator<Entry> {
  let entry: Entry | undefined
  for (const line of linesOf(text)) {
    if (line.content === '' || (entry && line.indent > entry[0].indent && !entry[0].content.startsWith('[')))
      entry?.push(line)
    else {
      if (entry) yield entry
      entry = [line]
    }
  }
  if (entry) yield entry
}

/** Creates the section that a header names, and returns its path. `rule` is that of the error for a wrong header. */
export function header(content: string, offset: number, tree: TextTree, rule: string): readonly string[] | undefined {
  const name = /^\[([^\]]*)\][ \t]*(?:[;#].*)?$/.exec(content)?.[1]?.trim()
  const path = name?.split('.').map((part) => part.trim())
  if (!path || path.includes('')) {
    tree.error(rule, offset, 'expected [section] or [section.part]')
    return undefined
  }
  tree.group(path, offset)
  return path
}

function member(
  { content, offset }: IniLine,
  more: readonly IniLine[],
  section: readonly string[],
  tree: TextTree,
): void {
  const separator = content.search(/[=:]/)
  const name = content.slice(0, Math.max(0, separator)).trim()
  if (separator < 0 || name === '') {
    tree.error('ini/syntax', offset, 'expected key = value, or [section]')
    return
  }
  const rest = content.slice(separator + 1)
  const valueAt = offset + separator + 1 + (rest.length - rest.trimStart().length)
  const { value, length, misread } =
    continued(rest.trim(), valueAt, more, tree) ?? quotedValue(rest.trim()) ?? bare(rest.trim())
  const span = { key: offset, value: valueAt, end: valueAt + length }
  if (name.endsWith('[]')) tree.push([...section, name.slice(0, -2).trim()], value, span, misread)
  else tree.put([...section, name], value, span, misread)
}

/** A value, and the number of characters that it takes in the file. */
interface WrittenValue {
  readonly value: string
  readonly length: number
  /** Why usual readers disagree on the value. */
  readonly misread?: string | undefined
}

function bare(text: string): WrittenValue {
  const value = uncommented(text)
  return { value, length: value.length, misread: misreadOf(value, text.slice(value.length)) }
}

/** `after` is the comment that Keeper cuts off, with the white space before it. */
function misreadOf(value: string, after: string): string | undefined {
  if (/^(?:`|""")/.test(value)) return 'only some readers take backticks and triple quotes for quotes: write key = "…"'
  // After several spaces or a tab, or before a space, the sign can only be meant as a comment.
  const isUnclear = /^ ?[;#][!-~]/.test(after)
  return isUnclear
    ? 'only some readers begin a comment at this # or ;: write key = "…" with the value in quotes, or spaces around the sign'
    : undefined
}

/** Joins the lines of a multi-line value. Returns undefined if the value has only one line. */
function continued(start: string, valueAt: number, more: readonly IniLine[], tree: TextTree): WrittenValue | undefined {
  const next = more.find(hasContent)
  if (!next) return undefined
  const first = uncommented(start)
  // Git, PHP and MySQL read such a line as a key, Python as more of the value.
  if (keyOrSection.test(next.content) && !/^$|[,\\]$/.test(first) && !keyOrSection.test(first)) {
    const message =
      'this line is indented more than the key above it: indent a key like the others, or begin a value of several lines below its key'
    tree.error('ini/indent', next.offset, message)
  }
  const last = more.findLast(hasContent) ?? next
  const value = [first, ...more.map(({ content }) => uncommented(content))].join('\n').trimEnd()
  return { value, length: last.offset + uncommented(last.content).length - valueAt, misread: bare(start).misread }
}

/** Strips a comment. A leading `#` without a space, as in `#fff` or `#channel`, is part of the value. */
const uncommented = (text: string): string =>
  /^(?:;|#+(?:\s|$))/.test(text) ? '' : text.replace(comment, '').trimEnd()

/** The text between the quotes. Undefined if there are none, if the quote is not closed, or if text follows it. */
export function quotedValue(text: string): WrittenValue | undefined {
  const isDouble = text.startsWith('"')
  const close = isDouble || text.startsWith("'") ? closingQuote(text, 0, isDouble) : -1
  if (close > 0 && onlyComment.test(text.slice(close + 1))) {
    const content = text.slice(1, close)
    return { value: isDouble ? content.replace(/\\(["\\])/g, '$1') : content, length: close + 1 }
  }
  return undefined
}
