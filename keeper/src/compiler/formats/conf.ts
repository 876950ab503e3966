import type { OnPlace } from '../text/finding.js'
import { conflictAt } from './causes.js'
import { header, type IniLine, linesOf, quotedValue } from './ini.js'
import type { Parsed } from './json.js'
import { type StatementSpan, TextTree } from './text-tree.js'

interface Setting {
  readonly path: readonly string[]
  readonly value: string
  readonly span: StatementSpan
}

/** As in sshd_config, an `=` may stand between a key and its value. */
const keyAndGap = /^([^\s=]+)\s*(?:=\s*)?/
/** The lines of nginx and Apache that open or close a block. */
const block = /^[{}];?$|\s\{$|^<\/?\w.*>$/
const matchCriteria =
  /^(?:all|any|canonical|final|invalid-user)\b|^(?:user|group|(?:original)?host|(?:local)?(?:address|port|user|network)|exec|rdomain|tagged|version)[\s=]/i
const asText = 'give the file the format text to keep it as it is'

/**
 * Parses `key value` lines, under `[section]` or without one. A line that begins with `#` or `;` is a comment. A key
 * that is repeated in its section makes a list. All values are strings.
 */
export function parseConf(text: string, onPlace?: OnPlace): Parsed {
  const tree = new TextTree(onPlace)
  const settings = settingsOf(text, tree)
  const byPath = Map.groupBy(settings, ({ path }) => path.join('\n'))
  for (const { path, value, span } of settings) {
    if (byPath.get(path.join('\n'))?.length === 1) tree.put(path, value, span)
    else tree.push(path, value, span)
  }
  return tree.parsed
}

function settingsOf(text: string, tree: TextTree): Setting[] {
  const lines = [...linesOf(text)].filter(({ content }) => content !== '')
  const settings: Setting[] = []
  const hasHostBlocks = lines.some((line, index) => isHost(line) && isAboveIndented(line, lines[index + 1]))
  const lastHost = lines.findLastIndex(isHost)
  const badIndent = (offset: number, message: string): void =>
    tree.doubt('reading', 'conf/indent', offset, `${message}, or ${asText}`)
  let section: readonly string[] = []
  for (const [index, line] of lines.entries()) {
    const { content, offset } = line
    if (content.startsWith('[')) {
      section = header(content, offset, tree, 'conf/syntax') ?? section
      continue
    }
    const setting = settingOf(line, section, tree)
    if (!setting) continue
    const next = lines[index + 1]
    const key = setting.path.at(-1) ?? ''
    // In OpenSSH's files, the keys after `Match` or `Host` hold only for what that line names.
    if (/^match$/i.test(key) ? matchCriteria.test(setting.value) : hasHostBlocks && isHost(line)) {
      section = [key, setting.value]
      continue
    }
    settings.push(setting)
    if (!next) continue
    if (isAboveIndented(line, next)) badIndent(next.offset, 'indentation makes no block here: indent all keys alike')
    else if (section.length === 0 && isHost(line) && !isHost(next) && index < lastHost)
      badIndent(offset, 'Host begins a block only if keys are indented: indent them')
  }
  return settings
}

const isHost = ({ content }: IniLine): boolean => /^Host[\s=]/.test(content)

const isAboveIndented = (line: IniLine, next: IniLine | undefined): boolean =>
  next !== undefined && next.indent > line.indent && !next.content.startsWith('[')

function settingOf(line: IniLine, section: readonly string[], tree: TextTree): Setting | undefined {
  const { content, offset } = line
  const [start = '', key] = keyAndGap.exec(content) ?? []
  const conflict = conflictAt(content, 0)
  if (conflict) tree.error(conflict.rule, offset, conflict.message)
  else if (block.test(content)) tree.error('conf/block', offset, `conf has no blocks in braces or tags: ${asText}`)
  else if (key === undefined) tree.error('conf/syntax', offset, 'expected key value, or [section]')
  else {
    const [written, valueAt] = [content.slice(start.length), offset + start.length]
    const quoted = quotedValue(written)
    const value = quoted?.value ?? uncommented(written)
    const doubt = quoted === undefined ? doubtOf(key, value) : undefined
    if (doubt) tree.doubt('reading', 'conf/value', offset, doubt)
    const end = valueAt + (quoted?.length ?? value.length)
    return { path: [...section, key], value, span: { key: offset, value: valueAt, end } }
  }
  return undefined
}

/** Hides the quoted words of a text, and keeps its length. */
const masked = (text: string): string => text.replace(/(?<!\S)(?:"[^"]*"|'[^']*')/g, (word) => '_'.repeat(word.length))

function uncommented(value: string): string {
  const start = masked(value).search(/(?:^|\s)#(?:\s|$)/)
  return start < 0 ? value : value.slice(0, start).trimEnd()
}

/** Returns a warning if some programs would parse the line differently. */
function doubtOf(key: string, value: string): string | undefined {
  const [, mark] = /\s([#;])/.exec(masked(value)) ?? []
  if (mark)
    return `the ${mark} is part of the value here, but not in every program: begin a comment with # and a space, or quote the value`
  if (/\s\\$/.test(value)) return `the \\ is part of the value, and continues no line: join the lines, or ${asText}`
  return key.endsWith(':')
    ? 'the colon is part of the key: write key value, or give the file the format ini'
    : undefined
}
