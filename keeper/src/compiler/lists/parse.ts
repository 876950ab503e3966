/**
 * Finds the lists of instances in a text: `{{#instances shop/api}}…{{/instances}}`. The body of a list is a Mustache
 * template. The text around it is none, so a file keeps the `{{` of its own program.
 */

import type { TemplateSpans } from 'mustache'
import { limits } from '../../base/limits.js'
import type { Issue } from '../text/finding.js'
import { mustache } from '../text/libraries.js'

export interface InstanceList {
  /** The offsets of the list in its text, with its tags. */
  readonly from: number
  readonly to: number
  readonly role: string
  /** The labels that a listed instance must have. */
  readonly labels: Readonly<Record<string, string>>
  /** True for `{{^instances …}}`, whose body is written once if the list is empty. */
  readonly isInverted: boolean
  readonly body: TemplateSpans
  /** The values that the body prints. The flag is false if each use is inside a section that asks for a value. */
  readonly printed: ReadonlyMap<string, boolean>
}

export class TemplateError extends Error {
  readonly offset: number

  constructor(offset: number, message: string) {
    super(message)
    this.offset = offset
  }
}

/** The names that depend on the place in the list, and not on the instance. */
export const positionNames: readonly string[] = ['first', 'last', 'index']

const instanceName = /^(?:name|weight|slot|(?:addresses|hosts|ports|labels|metadata)\.\S+)$/
const KNOWN_NAMES =
  'name, addresses.NAME, hosts.NAME, ports.NAME, labels.KEY, metadata.KEY, weight, slot, index, first or last'

/** The groups are the kind of tag, and its words. */
const listTag = /\{\{ *([#^/]) *instances((?:[ \t][^{}\n]*)?)\}\}/g
/** A tag that is nearly that of a list: its name is misspelled, or it names no cluster. */
const nearTag = /\{\{ *[#^] *instan\w*[ \t]+[^\s{}][^{}\n]{0,200}\}\}/i

interface Tag {
  readonly kind: string
  readonly words: readonly string[]
  readonly from: number
  readonly to: number
}

/** A tag that is alone on its line takes the whole line, as in Mustache. */
function tagOf({ 0: all, 1: kind = '', 2: words = '', index, input }: RegExpExecArray): Tag {
  let from = index
  while (input[from - 1] === ' ' || input[from - 1] === '\t') from--
  const lineEnd = /[ \t]*(?:\r?\n|$)/y
  lineEnd.lastIndex = index + all.length
  const isAlone = (from === 0 || input[from - 1] === '\n') && lineEnd.test(input)
  const place = isAlone ? { from, to: lineEnd.lastIndex } : { from: index, to: index + all.length }
  return { kind, words: words.split(/[ \t]+/).filter(Boolean), ...place }
}

/** Only a name with a slash makes a list, because a config may hold a template for another program. */
const opensList = ({ kind, words }: Tag): boolean => kind !== '/' && words[0]?.includes('/') === true

/** The lists of a text, in order. Throws a TemplateError. */
export function listsIn(text: string): InstanceList[] {
  const tags = text.includes('{{') ? Array.from(text.matchAll(listTag), tagOf) : []
  if (!tags.some(opensList)) return []
  const lists: InstanceList[] = []
  for (let at = 0; at < tags.length; at += 2) {
    const [open, close] = [tags[at] as Tag, tags[at + 1]]
    if (open.kind === '/') throw new TemplateError(open.from, '{{/instances}} closes no list')
    if (!close) throw new TemplateError(open.from, 'the list has no {{/instances}}')
    if (close.kind !== '/') throw new TemplateError(close.from, 'a list begins inside another: add {{/instances}}')
    if (lists.length === limits.listsPerTextMax)
      throw new TemplateError(open.from, `more than ${limits.listsPerTextMax} lists in one text`)
    lists.push({ from: open.from, to: close.to, ...selectionOf(open), ...bodyOf(text, open, close) })
  }
  return lists
}

/** Warns of a tag that looks like a list, in a text that has none. */
export function nearMisses(text: string): Issue[] {
  const [tag] = nearTag.exec(text) ?? []
  const message = `${tag} stays plain text: a list begins as {{#instances CLUSTER/ROLE}}`
  return tag ? [{ severity: 'warning', rule: 'list/syntax', message }] : []
}

function selectionOf({ kind, words, from }: Tag): Pick<InstanceList, 'role' | 'labels' | 'isInverted'> {
  const [role = '', ...rest] = words
  if (!/^[^/"']+\/[^/"']+$/.test(role))
    throw new TemplateError(from, `expected CLUSTER/ROLE without quotes, such as shop/api, got ${role}`)
  const labels = rest.map((word) => {
    const [, key, value] = /^([^="']+)=([^"']+)$/.exec(word) ?? []
    if (!key || !value) throw new TemplateError(from, `expected a label such as zone=bj after the role, got ${word}`)
    return [key, value] as const
  })
  return { role, labels: Object.fromEntries(labels), isInverted: kind === '^' }
}

function bodyOf(text: string, open: Tag, close: Tag): Pick<InstanceList, 'body' | 'printed'> {
  if (close.from - open.to > limits.listBodyCharsMax)
    throw new TemplateError(open.from, `the list has more than ${limits.listBodyCharsMax} characters`)
  const body = parsed(text.slice(open.to, close.from), open.to)
  const printed = new Map<string, boolean>()
  const visit = (spans: TemplateSpans, depth: number, isAlways: boolean): void => {
    for (const [type, name, at, , inner] of spans) {
      const refuse = (message: string): TemplateError => new TemplateError(open.to + at, message)
      if (type === 'text' || type === '!') continue
      if (type === '>' || type === '=') throw refuse(`{{${type}…}} is not supported in a list`)
      if (open.kind === '^') throw refuse(`an empty list has no ${name}`)
      const isPosition = positionNames.includes(name)
      if (!isPosition && !instanceName.test(name)) throw refuse(`an instance has no "${name}": write ${KNOWN_NAMES}`)
      if (depth > limits.listDepthMax) throw refuse(`more than ${limits.listDepthMax} nested sections`)
      if (Array.isArray(inner)) visit(inner, depth + 1, isAlways && isPosition)
      else if (!isPosition) printed.set(name, isAlways || printed.get(name) === true)
    }
  }
  visit(body, 0, true)
  return { body, printed }
}

function parsed(template: string, offset: number): TemplateSpans {
  try {
    // A writer of its own, because the shared one keeps every template that it has seen.
    return new (mustache().Writer)().parse(template)
  } catch (error) {
    // The library counts its offsets from the beginning of the body.
    throw new TemplateError(offset, (error as Error).message.replace(/ at \d+$/, ''))
  }
}
