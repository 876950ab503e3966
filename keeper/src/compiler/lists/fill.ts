/** Writes instances into the lists of a text. */

import type { FilledList } from '@keeper/agent'
import type { Instance } from '@keeper/sdk'
import type Mustache from 'mustache'
import type { TemplateSpans } from 'mustache'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { plainAddress } from '../../model/presence.js'
import { mustache } from '../text/libraries.js'
import { type InstanceList, listsIn, positionNames } from './parse.js'

export type ListedInstance = Pick<Instance, 'name' | 'addresses' | 'labels' | 'metadata' | 'weight' | 'slot'>

export interface ListSource {
  instancesOf(role: string): readonly ListedInstance[]
  /** Called for every list with the instances that it leaves out, even if there are none. */
  leftOut(list: FilledList): void
}

const DEFAULT_WEIGHT = 100

/** Processes choose these values, so a value must not be able to end a word, a quote, a statement or a line in the file. */
const safeValue = /^[\p{L}\p{N}_.:@%+=,/[\]-]*$/u
/** An address without a host, or with the port 0, would make the program refuse the whole file. */
const undialable = /^$|^:\d|:0$/

const byName = new Intl.Collator('en', { numeric: true })

/**
 * Fills in the lists of a text. Throws a TemplateError, E_TOO_LARGE, and E_INVALID_ARGUMENT if a list would leave out
 * all its instances.
 */
export function fillLists(text: string, source: ListSource): string {
  const writer = new (mustache().Writer)()
  let [filled, at] = ['', 0]
  for (const list of listsIn(text)) {
    filled += text.slice(at, list.from)
    at = list.to
    const instances = listable(list, source)
    const contexts = instances.map((one, index) => contextOf(one, index, instances.length))
    for (const context of list.isInverted ? (contexts.length > 0 ? [] : [new (mustache().Context)({})]) : contexts) {
      filled += writer.renderTokens(list.body as string[][], context, undefined, undefined, { escape: String })
      if (filled.length > limits.listedCharsMax)
        throw new KeeperError('E_TOO_LARGE', `the lists make a text of more than ${limits.listedCharsMax} characters`)
    }
  }
  return filled + text.slice(at)
}

/** The instances of a list by name, without those whose values do not fit it. */
function listable(list: InstanceList, source: ListSource): ListedInstance[] {
  const wanted = Object.entries(list.labels)
  const ofRole = source.instancesOf(list.role)
  const all = ofRole
    .filter(({ labels }) => wanted.every(([key, value]) => labels[key] === value))
    .toSorted((a, b) => byName.compare(a.name, b.name))
  const selector = wanted.map((pair) => pair.join('=')).join(' ')
  const unfit = reasonsOf(all, (instance) => faultOf(list, instance))
  const fitting = all.filter(({ name }) => !unfit.has(name))
  const missed = reasonsOf(ofRole, ({ name, labels }) => {
    const [lacking] = wanted.find(([key]) => own(labels, key) === undefined) ?? []
    if (lacking !== undefined) return `${name} has no labels.${lacking}`
    return all.length === 0 ? `the labels of ${name} no longer match, and the list is empty` : undefined
  })
  const faults = [...unfit.values()]
  const fitsNone = all.length > 0 && fitting.length === 0
  const warnings = fitsNone ? [] : faults.map((fault) => `the list of ${list.role} leaves one out: ${fault}`)
  if (all.length === 0 && ofRole.length > 0) warnings.push(`no instance of ${list.role} has the labels ${selector}`)
  const listed = list.isInverted ? [] : fitting.map(({ name }) => name)
  source.leftOut({ role: list.role, selector, listed, unfit, missed, warnings })
  // The template is then the likelier cause, and an empty list would be an outage.
  if (fitsNone) throw invalidArgument(`no instance of ${list.role} fits its list: ${faults[0]}`)
  return fitting
}

function reasonsOf(
  instances: readonly ListedInstance[],
  reasonOf: (instance: ListedInstance) => string | undefined,
): Map<string, string> {
  const reasons = new Map<string, string>()
  for (const instance of instances) {
    const reason = reasonOf(instance)
    if (reason !== undefined) reasons.set(instance.name, reason)
  }
  return reasons
}

function faultOf({ printed, body }: InstanceList, instance: ListedInstance): string | undefined {
  const who = safeValue.test(instance.name) ? instance.name : JSON.stringify(instance.name)
  for (const [name, isRequired] of printed) {
    const value = valueNamed(name, instance)
    if (value === undefined && isRequired) return `${who} has no ${name}`
    if (value === undefined) continue
    if (!safeValue.test(value)) return `${name} of ${who} has a space, a line break or a special character`
    if (name.startsWith('addresses.') && undialable.test(value)) return `${name} of ${who} lacks a host or a port`
  }
  if ([...printed.keys()].every((name) => valueNamed(name, instance))) return undefined
  const lost = lostWord(body, instance)
  return lost && `${who} has no ${lost}`
}

/** Stands for the end of a word in `piecesOf`. */
const wordEnd = Symbol('word end')

/** The name of a missing or empty value that is a whole word of the body. The next word would take its place. */
function lostWord(body: TemplateSpans, instance: ListedInstance): string | undefined {
  let word: Piece[] = []
  for (const piece of [...piecesOf(body, instance), wordEnd] as const) {
    if (piece !== wordEnd) word.push(piece)
    else if (word.every(({ text }) => text === '') && word[0]) return word[0].name
    else word = []
  }
  return undefined
}

/** A part of a word: the value that `name` gives, or text of the body. */
interface Piece {
  readonly text: string
  readonly name?: string
}

/** What a body prints for an instance. Each section on the position counts, because the position is not known yet. */
function* piecesOf(spans: TemplateSpans, instance: ListedInstance): Generator<Piece | typeof wordEnd> {
  for (const [type, name, , , inner] of spans) {
    const isPosition = positionNames.includes(name)
    if (type === 'text') {
      for (const [text, gap] of name.matchAll(/([\s;]+)|[^\s;]+/g)) yield gap ? wordEnd : { text }
    } else if (Array.isArray(inner)) {
      if (isPosition || Boolean(valueNamed(name, instance)) === (type === '#')) yield* piecesOf(inner, instance)
    } else if (type !== '!') yield { name, text: isPosition ? name : (valueNamed(name, instance) ?? '') }
  }
}

const own = (map: Readonly<Record<string, string>> | undefined, key: string): string | undefined =>
  map && Object.hasOwn(map, key) ? map[key] : undefined

/** Numbers are texts, so that a section takes 0 for a value. */
function valueNamed(name: string, instance: ListedInstance): string | undefined {
  const [group, key = ''] = name.split(/\.(.*)/s)
  if (group === 'name') return instance.name
  if (group === 'weight') return String(instance.weight ?? DEFAULT_WEIGHT)
  if (group === 'slot') return instance.slot && String(instance.slot.number)
  if (group === 'labels' || group === 'metadata' || group === 'addresses') return own(instance[group], key)
  const [, host, port] = /^(.*):(\d+)$/.exec(plainAddress(own(instance.addresses, key) ?? '') ?? '') ?? []
  return group === 'hosts' ? host : port
}

/** The library's own context would follow any property of an object, and call functions. This one gives only texts. */
function contextOf(instance: ListedInstance, index: number, count: number): Mustache.Context {
  const position = new Map<string, string | boolean>([
    ['first', index === 0],
    ['last', index === count - 1],
    ['index', String(index)],
  ])
  const context: Mustache.Context = {
    view: undefined,
    parent: undefined,
    push: () => context,
    lookup: (name) => position.get(name) ?? valueNamed(name, instance),
  }
  return context
}
