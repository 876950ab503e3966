import type { OnPlace } from '../text/finding.js'
import { conflictAt } from './causes.js'
import { header, type Line, linesOf, quotedValue } from './ini.js'
import type { Parsed } from './json.js'
import { TextTree } from './text-tree.js'

/** A `key value` line. */
interface Setting {
  readonly path: readonly string[]
  readonly value: string
  readonly keyAt: number
  readonly valueAt: number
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
  const counts = new Map<string, number>()
  for (const { path } of settings) counts.set(path.join('\n'), (counts.get(path.join('\n')) ?? 0) + 1)
  for (const { path, value, keyAt, valueAt } of settings) {
    if (counts.get(path.join('\n')) === 1) tree.put(path, value, keyAt, valueAt)
    else tree.push(path, value, keyAt, valueAt)
  }
  return tree.parsed
}

function settingsOf(text: string, tree: TextTree): Setting[] {
  const lines = [...linesOf(text)].filter(({ content }) => content !== '')
  const settings: Setting[] = []
  let section: readonly string[] = []
  for (const [index, line] of lines.entries()) {
    const { content, offset, indent } = line
    if (content.startsWith('[')) {
      section = header(content, offset, tree, 'conf/syntax') ?? section
      continue
    }
    const setting = settingOf(line, section, tree)
    if (!setting) continue
    const next = lines[index + 1]
    const isAboveIndented = next !== undefined && next.indent > indent && !next.content.startsWith('[')
    const key = setting.path.at(-1) ?? ''
    if (beginsSshBlock(key, setting.value, isAboveIndented)) section = [key, setting.value]
    else {
      settings.push(setting)
      if (isAboveIndented)
        tree.warn('conf/indent', next.offset, `indentation makes no block here: indent all keys alike, or ${asText}`)
    }
  }
  return settings
}

/** In OpenSSH's files, the keys after `Match` or `Host` hold only for what that line names. */
const beginsSshBlock = (key: string, value: string, isAboveIndented: boolean): boolean =>
  /^match$/i.test(key) ? matchCriteria.test(value) : key === 'Host' && isAboveIndented

function settingOf(line: Line, section: readonly string[], tree: TextTree): Setting | undefined {
  const { content, offset } = line
  const [start = '', key] = keyAndGap.exec(content) ?? []
  const conflict = conflictAt(content, 0)
  if (conflict) tree.error(conflict.rule, offset, conflict.message)
  else if (block.test(content)) tree.error('conf/block', offset, `conf has no blocks in braces or tags: ${asText}`)
  else if (key === undefined) tree.error('conf/syntax', offset, 'expected key value, or [section]')
  else {
    const [written, valueAt] = [content.slice(start.length), offset + start.length]
    const quoted = quotedValue(written)
    const doubt = quoted === undefined ? doubtOf(key, written) : undefined
    if (doubt) tree.warn('conf/value', offset, doubt)
    return { path: [...section, key], value: quoted ?? uncommented(written), keyAt: offset, valueAt }
  }
  return undefined
}

function uncommented(value: string): string {
  const start = value.search(/(?:^|\s)#(?:\s|$)/)
  return start < 0 ? value : value.slice(0, start).trimEnd()
}

/** Warns of what some programs read otherwise. */
function doubtOf(key: string, value: string): string | undefined {
  // After a tab or several spaces, it can only be meant as a comment.
  if (/(?:^|\S )#(?:\s|$)/.test(value))
    return 'the # begins a comment here, but not in every program: put two spaces before it, or quote the value'
  if (/\s\\$/.test(value)) return `the \\ is part of the value, and continues no line: join the lines, or ${asText}`
  return key.endsWith(':')
    ? 'the colon is part of the key: write key value, or give the file the format ini'
    : undefined
}
