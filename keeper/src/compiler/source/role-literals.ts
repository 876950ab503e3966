/** Parses role files. Arguments and variables are strings there, so `1.10` must not become the number 1.1. */

import { commandKeys } from '@keeper/agent/programs'
import { getOrInsert } from '../../base/maps.js'
import { type OnLiteral, type Parsed, parseJson } from '../formats/json.js'
import { type Format, isTextFormat, parseConfig, parseUserConfig } from '../formats/parse.js'
import type { Issue } from '../text/finding.js'
import { at, child, isArray, isObject, type Json, numberProblem } from '../text/json.js'
import { keeperFolder } from './naming.js'
import { rolesFolder } from './role-files.js'

/** The lists and maps of `deploy` whose items are strings, as a pattern. */
const withTexts = [...commandKeys, 'env', 'place/hosts'].join('|')
/** The pointers of the values that a program or an agent uses as strings, also in a list of overlays. */
const textPointer = new RegExp(`^(?:/\\d+/set)?/deploy/(?:version|(?:${withTexts})/[^/]+)$`)
/** At these pointers, a format with only strings (such as INI) may hold a list or object as JSON text. */
const containerPointer = new RegExp(`^/deploy(?:/(?:place|${withTexts}))?$`)

/** Parses the file at `path`. In a role file, values that a program gets as text stay as written. */
export function parseFile(path: string, format: Format, text: string): Parsed {
  if (path.startsWith(rolesFolder)) return new RoleParser(format).parse(text)
  return path.startsWith(`${keeperFolder}/`) ? parseConfig(format, text) : parseUserConfig(format, text)
}

/**
 * Parses in two steps, because aliases and merge keys move a value. First each literal becomes its index in a table.
 * Then its final pointer decides between its text and its value.
 */
class RoleParser {
  readonly #format: Format
  readonly #literals: Parameters<OnLiteral>[] = []
  readonly #indices = new Map<string, number>()
  readonly #problems: Issue[] = []

  constructor(format: Format) {
    this.#format = format
  }

  parse(text: string): Parsed {
    const parsed = parseConfig(this.#format, text, this.#indexOf)
    if (parsed.value === undefined) return parsed
    const value = this.#restore(parsed.value, '')
    const literals = (parsed.literals ?? [])
      .filter(({ pointer }) => !textPointer.test(pointer))
      .map((one) => ({ ...one, value: at(value, one.pointer) ?? null }))
    return this.#problems.length > 0 ? { issues: this.#problems } : { value, literals, issues: parsed.issues }
  }

  readonly #indexOf: OnLiteral = (literal, value) =>
    getOrInsert(this.#indices, literal, () => this.#literals.push([literal, value]) - 1)

  #restore(value: Json, pointer: string): Json {
    if (typeof value === 'number') return this.#literal(value, pointer)
    if (isArray(value)) return value.map((item, index) => this.#restore(item, child(pointer, index)))
    if (isObject(value))
      return Object.fromEntries(
        Object.entries(value).map(([key, part]) => [key, this.#restore(part, child(pointer, key))]),
      )
    if (typeof value !== 'string' || !isTextFormat(this.#format) || !containerPointer.test(pointer)) return value
    // A text such as `"a", "b"` is a list without its brackets.
    const json = parseJson(/^\s*"/.test(value) ? `[${value}]` : value, undefined, this.#indexOf).value
    return isArray(json) || isObject(json) ? this.#restore(json, pointer) : value
  }

  #literal(index: number, pointer: string): Json {
    const [literal, value] = this.#literals[index] as Parameters<OnLiteral>
    const message = typeof value === 'number' ? numberProblem(literal.replaceAll('_', ''), value) : undefined
    // `ssd: True` selects the hosts with the label ssd=true.
    const isFlag = typeof value === 'boolean' && pointer.startsWith('/deploy/place/')
    // A literal that prints as written, such as 8080, stays a number. Turning it into a string would change the stored
    // `env`, and so restart the role's processes.
    if (textPointer.test(pointer) && !isFlag) return String(value) === literal && !message ? value : literal
    if (message) this.#problems.push({ rule: 'value/number', pointer, message })
    return value
  }
}
