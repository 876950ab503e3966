/** The setting `formats`, which names the format of files whose extension does not. */

import { limits } from '../../base/limits.js'
import { getOrInsert } from '../../base/maps.js'
import { type Format, namedFormats, parseConfig } from '../formats/parse.js'
import type { Issue } from '../text/finding.js'
import { at, child, isObject, type Json, shown } from '../text/json.js'
import { sourceText } from '../text/text.js'

/** The entries of the setting. Letter case does not count, as in extensions. */
export class NamedFormats {
  /** Equal for settings that give each file the same format. */
  readonly key: string
  /** The most specific pattern first: the one with the most characters other than `*`. */
  readonly #entries: readonly { readonly pattern: string; readonly glob: Glob; readonly format: Format }[]

  /** `setting` has passed `checkFormats`. */
  constructor(setting: Json = {}) {
    const literals = (pattern: string): number => pattern.replaceAll('*', '').length
    this.key = JSON.stringify(setting)
    this.#entries = Object.entries(setting as Record<string, Format>)
      .map(([pattern, format]) => ({ pattern, glob: globOf(pattern), format }))
      .sort((a, b) => literals(b.pattern) - literals(a.pattern))
  }

  of(path: string): Format | undefined {
    if (this.#entries.length === 0) return undefined
    const segments = segmentsOf(path)
    return this.#entries.find(({ glob }) => fitsPath(glob, segments))?.format
  }

  /** The patterns that fit none of the paths. */
  unused(paths: readonly { readonly path: string }[]): string[] {
    return this.#entries
      .filter(({ glob }) => !paths.some(({ path }) => fitsPath(glob, segmentsOf(path))))
      .map(({ pattern }) => pattern)
  }
}

export const noFormats = new NamedFormats()

const known = new WeakMap<Uint8Array, NamedFormats>()

/**
 * The formats in the bytes of a settings file, for code outside the compiler's thread. A file with errors names none;
 * the compiler reports them.
 */
export function formatsIn(settings: Uint8Array | undefined): NamedFormats {
  if (!settings || settings.length > limits.formatSettingsBytesMax) return noFormats
  return getOrInsert(known, settings, () => read(sourceText(settings)))
}

function read(text: string): NamedFormats {
  const setting = text.includes('formats') ? at(parseConfig('yaml', text).value ?? {}, '/formats') : undefined
  return setting === undefined || checkFormats(setting, '').length > 0 ? noFormats : new NamedFormats(setting)
}

export function checkFormats(setting: Json, pointer: string): Issue[] {
  const rule = 'settings/invalid'
  if (!isObject(setting))
    return [
      { rule, pointer, message: `expected patterns with formats, e.g. {'push/*.conf': ini}, got ${shown(setting)}` },
    ]
  const entries = Object.entries(setting)
  if (entries.length > limits.formatPatternsMax)
    return [{ rule, pointer, message: `more than ${limits.formatPatternsMax} patterns: let * stand for several names` }]
  return entries.flatMap(([pattern, format]): Issue[] => {
    const [here, problem] = [child(pointer, pattern), patternProblem(pattern)]
    if (problem) return [{ rule, pointer: here, side: 'key', message: problem }]
    if (namedFormats.some((one) => one === format)) return []
    return [{ rule, pointer: here, message: `expected one of ${namedFormats.join(', ')}, got ${shown(format)}` }]
  })
}

function patternProblem(pattern: string): string | undefined {
  const segments = pattern.split('/')
  if (pattern.length > limits.nameBytesMax) return `a pattern longer than ${limits.nameBytesMax} characters`
  if (pattern.includes('\\') || segments.some((segment) => /^\.{0,2}$/.test(segment)))
    return 'expected a path from the top of the directory, with / between its parts, e.g. push/*.conf'
  if (/[?[\]{}]|^!/.test(pattern)) return 'only * and ** are wildcards: write one pattern for each kind of file'
  if (pattern.split('**').length > (segments.includes('**') ? 2 : 1))
    return '** stands once, alone between slashes, e.g. push/**/*.conf'
  return segments[0] === '_keeper' ? 'the files in _keeper go by their extensions' : undefined
}

/** The texts between the stars of one path segment. */
type Segment = readonly string[]

/** The segments before `**`, and those after it if the pattern has one. No regular expression, which could backtrack. */
interface Glob {
  readonly head: readonly Segment[]
  readonly tail?: readonly Segment[]
}

const segmentsOf = (path: string): string[] => path.normalize('NFC').toLowerCase().split('/')

export const fitsPattern = (pattern: string, path: string): boolean => fitsPath(globOf(pattern), segmentsOf(path))

function globOf(pattern: string): Glob {
  // A pattern without a folder holds in every folder, as in .gitignore.
  const names = segmentsOf(pattern.includes('/') || pattern === '**' ? pattern : `**/${pattern}`)
  const [segments, any] = [names.map((name) => name.split('*')), names.indexOf('**')]
  return any < 0 ? { head: segments } : { head: segments.slice(0, any), tail: segments.slice(any + 1) }
}

function fitsPath({ head, tail }: Glob, names: readonly string[]): boolean {
  const fitsFrom = (start: number, segments: readonly Segment[]): boolean =>
    segments.every((segment, index) => fitsName(segment, names[start + index] ?? ''))
  if (!tail) return names.length === head.length && fitsFrom(0, head)
  return names.length >= head.length + tail.length && fitsFrom(0, head) && fitsFrom(names.length - tail.length, tail)
}

function fitsName(segment: Segment, name: string): boolean {
  const [first = '', last = ''] = [segment[0], segment.at(-1)]
  if (segment.length === 1) return name === first
  if (!name.startsWith(first) || !name.endsWith(last)) return false
  let from = first.length
  for (const text of segment.slice(1, -1)) {
    const found = name.indexOf(text, from)
    if (found < 0) return false
    from = found + text.length
  }
  return from <= name.length - last.length
}
