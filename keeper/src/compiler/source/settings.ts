import { limits } from '../../base/limits.js'
import { ACCESS_CONFIG } from '../../model/records/access.js'
import type { Selector } from '../../model/records/config.js'
import { locate } from '../formats/locate.js'
import { parseConfig } from '../formats/parse.js'
import { audienceOf } from '../overlays/audience.js'
import { checkLabel } from '../overlays/overlay-list.js'
import { defaultOverlayOrder } from '../overlays/overlays.js'
import { type Issue, inFile } from '../text/finding.js'
import { at, child, isArray, isObject, type Json, shown } from '../text/json.js'
import { decodeSource } from '../text/text.js'
import type { Diagnostic, SourceFile } from '../types.js'
import { checkFormats, NamedFormats, noFormats } from './named-formats.js'
import { settingsPath } from './naming.js'
import { DeclaredAudiences, fits } from './settings-audiences.js'

export interface Settings {
  /** Labels from the weakest to the strongest. */
  readonly overlayOrder: readonly string[]
  /** Values that the label `env` may have; empty when nothing is declared. */
  readonly environments: readonly string[]
  /** The configs whose .properties keys are not split at dots. Each entry is a config name or `folder/*`. */
  readonly flatProperties: readonly string[]
  readonly formats: NamedFormats
  audienceOf(name: string): Selector
  problemsWith(names: readonly string[]): Diagnostic[]
  /** Warns of the patterns in `formats` that fit none of the files. */
  unusedFormats(files: readonly SourceFile[]): Diagnostic[]
  /** Canonical value, for the config `_keeper/settings`; absent without a file. */
  readonly value?: Json
}

/** Settings without a file. */
export const defaultSettings: Settings = {
  overlayOrder: defaultOverlayOrder,
  environments: [],
  flatProperties: [],
  formats: noFormats,
  audienceOf,
  problemsWith: () => [],
  unusedFormats: () => [],
}

/** Reads `_keeper/settings.yaml`. If it has errors, returns the default settings. */
export function readSettings(file: SourceFile): { settings: Settings; diagnostics: Diagnostic[] } {
  const decoded = decodeSource(file.bytes)
  const parsed = 'text' in decoded ? parseConfig('yaml', decoded.text) : { issues: [decoded.issue] }
  const place = (issues: readonly Issue[]): Diagnostic[] =>
    locate(inFile(settingsPath, issues), () => ('text' in decoded ? { text: decoded.text, format: 'yaml' } : undefined))
  if (parsed.value === undefined) return { settings: defaultSettings, diagnostics: place(parsed.issues) }
  const issues = check(parsed.value)
  // The directory's reader parses the settings for `formats`, on the thread that also runs Raft.
  if (file.bytes.length > limits.formatSettingsBytesMax && at(parsed.value, '/formats') !== undefined)
    issues.push(settingsError('/formats', `settings with formats have at most ${limits.formatSettingsBytesMax} bytes`))
  if (issues.length > 0) return { settings: defaultSettings, diagnostics: place(issues) }
  return { settings: settingsOf(parsed.value, place), diagnostics: [] }
}

type Check = (value: Json, pointer: string) => Issue[]

const checks: Readonly<Record<string, Check>> = {
  overlayOrder: (value, pointer) => checkNames(value, pointer, /^[\w.-]+$/, 'label'),
  environments: (value, pointer) => checkNames(value, pointer, /^[^=,/\s]+$/, 'environment'),
  flatProperties: (value, pointer) => checkNames(value, pointer, patternPattern, 'config'),
  formats: checkFormats,
  audiences: (value, pointer) => {
    if (!isObject(value)) return [settingsError(pointer, `expected CONFIG: {label: value}, got ${shown(value)}`)]
    return Object.entries(value).flatMap(([name, audience]) => checkAudience(name, audience, child(pointer, name)))
  },
}

/** A config's name, or `folder/*` for all below a folder. */
const patternPattern = /^[^\s*/]+(?:\/[^\s*/]+)*(?:\/\*)?$/

function check(value: Json): Issue[] {
  if (!isObject(value)) return [settingsError('', `expected ${Object.keys(checks).join(', ')}, got ${shown(value)}`)]
  return Object.entries(value).flatMap(([key, part]): Issue[] => {
    const pointer = child('', key)
    if (Object.hasOwn(checks, key)) return checks[key]?.(part, pointer) ?? []
    return [{ ...settingsError(pointer, `unknown setting; there are ${Object.keys(checks).join(', ')}`), side: 'key' }]
  })
}

function checkNames(value: Json, pointer: string, pattern: RegExp, what: string): Issue[] {
  if (!isArray(value)) return [settingsError(pointer, `expected a list, got ${shown(value)}`)]
  return value.flatMap((name, index) => {
    const here = child(pointer, index)
    if (typeof name !== 'string' || !pattern.test(name))
      return [settingsError(here, `expected the name of a ${what}, got ${shown(name)}`)]
    return value.indexOf(name) < index ? [settingsError(here, `${name} stands here twice`)] : []
  })
}

function checkAudience(name: string, audience: Json, pointer: string): Issue[] {
  if (!patternPattern.test(name))
    return [
      { ...settingsError(pointer, `expected a config's name, or FOLDER/* for all below: ${shown(name)}`), side: 'key' },
    ]
  if (audience !== 'nobody' && fits(name, ACCESS_CONFIG))
    return [{ ...settingsError(pointer, `no process may get ${ACCESS_CONFIG}`), side: 'key' }]
  if (audience === 'nobody' || audience === 'everyone') return []
  if (!isObject(audience) || Object.keys(audience).length === 0)
    return [
      settingsError(
        pointer,
        `expected labels, e.g. {cluster: push, role: [room, gate]}, nobody or everyone, got ${shown(audience)}`,
      ),
    ]
  return Object.entries(audience).flatMap(([label, value]) => checkLabel(label, value, child(pointer, label)))
}

const settingsError = (pointer: string, message: string): Issue => ({ rule: 'settings/invalid', pointer, message })

function settingsOf(value: Json, place: (issues: readonly Issue[]) => Diagnostic[]): Settings {
  const list = (key: string) => (at(value, child('', key)) ?? []) as readonly string[]
  const declared = new DeclaredAudiences((at(value, '/audiences') ?? {}) as Record<string, Json>)
  const order = list('overlayOrder')
  const formats = new NamedFormats(at(value, '/formats'))
  return {
    value,
    formats,
    unusedFormats: (files) => place(formats.unused(files).map(unusedFormat)),
    overlayOrder: order.length > 0 ? order : defaultOverlayOrder,
    environments: list('environments'),
    flatProperties: list('flatProperties'),
    audienceOf: (name) => declared.of(name)?.selector ?? audienceOf(name),
    problemsWith: memoizeLast((names) =>
      place([...overlaps(declared, names), ...unusedPatterns(value, declared, names)]),
    ),
  }
}

const unusedFormat = (pattern: string): Issue => ({
  severity: 'warning',
  rule: 'settings/unused',
  pointer: child('/formats', pattern),
  side: 'key',
  message: `no file in this directory fits ${pattern}; a pattern has the file's extension, and * stays within a folder`,
})

/** Caches the last result, by the identity of `names`. */
function memoizeLast<T>(answer: (names: readonly string[]) => T): (names: readonly string[]) => T {
  let last: { readonly names: readonly string[]; readonly is: T } | undefined
  return (names) => {
    if (last?.names !== names) last = { names, is: answer(names) }
    return last.is
  }
}

function overlaps(declared: DeclaredAudiences, names: readonly string[]): Issue[] {
  if (declared.all.length < 2) return []
  const found = new Map<string, Issue>()
  for (const name of names) {
    const [first, second] = declared.allOf(name)
    if (!first || !second) continue
    const pointer = child('/audiences', second.pattern)
    const message = `${first.pattern} and ${second.pattern} both say who gets ${name}: name the config itself`
    found.set(pointer, { rule: 'settings/overlap', pointer, side: 'key', message })
  }
  return [...found.values()]
}

/** Warns of patterns that match no config: they are misspelled, or belong to another source. */
function unusedPatterns(value: Json, { all }: DeclaredAudiences, names: readonly string[]): Issue[] {
  const flat = (at(value, '/flatProperties') ?? []) as readonly string[]
  const patterns = [
    ...all.map(({ pattern }) => ({ pattern, pointer: child('/audiences', pattern), side: 'key' as const })),
    ...flat.map((pattern, index) => ({ pattern, pointer: child('/flatProperties', index), side: 'value' as const })),
  ]
  if (patterns.length === 0) return []
  const known = new Set(names)
  const isUsed = (pattern: string) =>
    pattern.endsWith('/*') ? names.some((name) => fits(pattern, name)) : known.has(pattern)
  return patterns
    .filter(({ pattern }) => !isUsed(pattern))
    .map(({ pattern, pointer, side }) => {
      const none = pattern.endsWith('/*') ? `no config below ${pattern.slice(0, -2)}` : `no config ${pattern}`
      const message = `${none} in this directory, and settings reach no other source`
      return { severity: 'warning', rule: 'settings/unused', pointer, side, message }
    })
}
