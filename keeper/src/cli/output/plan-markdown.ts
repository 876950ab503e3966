/**
 * Prints a plan as a comment for a pull request. Every text from a user stands in a code span or a code block, where
 * Markdown, HTML, mentions and links have no effect.
 */

import type { Diagnostic__Output } from '@keeper/proto'
import { limits } from '../../base/limits.js'
import { safeLine } from '../../base/safe-text.js'
import { counted } from './counted.js'
import { note, type ViewLine } from './diff-view.js'
import type { ConfigSection, Notice, PlanDescription } from './plan-description.js'
import { bySeverity, diagnosticLines } from './published.js'

/** A config gets at least this room, or is left out. */
const SECTION_CHARS_MIN = 600
/** The room for a sentence about what is left out, beside a command in it. */
const LEFT_OUT_CHARS = 200
/** A name, a reason or a message is cut at this length. */
const SPAN_CHARS_MAX = 2_000
/** The greatest share of the comment for the notices, for the diagnostics, and for the processes and steps. */
const LIST_SHARE = 1 / 5

/** The lines of the comment. Together they have at most `limits.planCommentChars` characters. */
export function planComment(
  plan: PlanDescription,
  diagnostics: readonly Diagnostic__Output[],
  folder: string,
): string[] {
  const listRoom = limits.planCommentChars * LIST_SHARE
  const command = 'keeper plan'
  const messages = bySeverity(diagnostics).map(
    (one) => `- **${one.severity}** ${diagnosticLines(one, folder).map(span).join('<br>')}`,
  )
  const effects = plan.effects.map((text) => note(0, text))
  const head = [
    `### Plan of ${span(folder)}${plan.headline}`,
    ...list(plan.notices.map(noticeItem), listRoom, 'notice'),
    ...list(messages, listRoom, 'diagnostic'),
    ...(effects.length > 0 ? ['', '#### Processes and steps', ...block('text', effects, listRoom, command)] : []),
  ]
  return [...head, ...sections(plan.configs, limits.planCommentChars - sizeOf(head))]
}

const sizeOf = (lines: readonly string[]): number => lines.reduce((sum, line) => sum + line.length + 1, 0)

/** Backticks that no run of backticks in `text` can close. */
function delimiter(text: string, atLeast: number): string {
  const longest = (text.match(/`+/g) ?? []).reduce((max, run) => Math.max(max, run.length), 0)
  return '`'.repeat(Math.max(atLeast, longest + 1))
}

function span(given: string): string {
  const line = safeLine(given)
  const text = line.length > SPAN_CHARS_MAX ? `${line.slice(0, SPAN_CHARS_MAX)}…` : line
  const ticks = delimiter(text, 1)
  // Markdown drops one space from each end, which keeps a backtick of the text apart from the delimiter.
  return ticks.length > 1 || text === '' ? `${ticks} ${text} ${ticks}` : `${ticks}${text}${ticks}`
}

const noticeItem = ({ label, text, remedy }: Notice): string =>
  `- **${label}** ${span(text)}${remedy === undefined ? '' : ` ${span(remedy)}`}`

function list(items: readonly string[], room: number, what: string): string[] {
  let left = room - LEFT_OUT_CHARS
  const end = items.findIndex((item) => {
    left -= item.length + 1
    return left < 0
  })
  if (end < 0) return items.length > 0 ? ['', ...items] : []
  return ['', ...items.slice(0, end), `- ${leftOut(counted(items.length - end, `more ${what}`), 'keeper plan')}`]
}

const leftOut = (what: string, command: string): string =>
  `**Left out of this comment: ${what}.** ${span(command)} shows the rest.`

/** A row is not indented, because its mark in the first column gives it its colour. */
const blockLine = ({ role, indent, text }: ViewLine): string =>
  safeLine(role === 'row' ? text : ' '.repeat(indent) + text)

/** A code block within `room`, and a sentence about the lines that do not fit. Notes take their room first. */
function block(language: string, lines: readonly ViewLine[], room: number, command: string): string[] {
  const texts = lines.map(blockLine)
  const fenced = (shown: readonly string[]): string[] => {
    const fence = delimiter(shown.join('\n'), 3)
    return shown.length > 0 ? ['', `${fence}${language}`, ...shown, fence] : []
  }
  const whole = fenced(texts)
  if (sizeOf(whole) <= room) return whole
  const isShown = new Set<number>()
  let left = room - LEFT_OUT_CHARS - span(command).length
  let fenceChars = 0
  for (const isNote of [true, false]) {
    for (const [at, text] of texts.entries()) {
      if ((lines[at]?.role === 'note') !== isNote) continue
      const longerFences = Math.max(0, 2 * delimiter(text, 3).length - fenceChars)
      if (text.length + 1 + longerFences > left) break
      left -= text.length + 1 + longerFences
      fenceChars += longerFences
      isShown.add(at)
    }
  }
  const missing = counted(texts.length - isShown.size, 'line')
  return [...fenced(texts.filter((_, at) => isShown.has(at))), '', leftOut(missing, command)]
}

function section({ title, lines, rest }: ConfigSection, room: number): string[] {
  const head = ['', `#### ${span(title)}`]
  return [...head, ...block('diff', lines, room - sizeOf(head), rest)]
}

/** Shows as many configs as fit. Small ones are whole, and the large ones share the remaining room evenly. */
function sections(configs: readonly ConfigSection[], room: number): string[] {
  const shown: { config: ConfigSection; size: number; least: number }[] = []
  // The room that remains if each config takes only its least.
  let spare = room - LEFT_OUT_CHARS
  for (const config of configs) {
    const size = sizeOf(section(config, Number.POSITIVE_INFINITY))
    const least = Math.min(size, SECTION_CHARS_MIN + span(config.title).length + span(config.rest).length)
    if (least > spare) break
    spare -= least
    shown.push({ config, size, least })
  }
  const texts = new Map<ConfigSection, string[]>()
  const smallestFirst = shown.toSorted((a, b) => a.size - a.least - (b.size - b.least))
  for (const [at, { config, least }] of smallestFirst.entries()) {
    const lines = section(config, least + Math.floor(spare / (shown.length - at)))
    spare -= sizeOf(lines) - least
    texts.set(config, lines)
  }
  const more = configs.length - shown.length
  return [
    ...shown.flatMap(({ config }) => texts.get(config) ?? []),
    ...(more > 0 ? ['', leftOut(counted(more, 'more config'), 'keeper plan')] : []),
  ]
}
