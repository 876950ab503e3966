import { parseExact, plainJson } from '@keeper/proto/wire'
import type { ScalarTag } from 'yaml'
import { decodeText } from '../../base/codec.js'
import { invalidArgument, type KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { PrintPart } from '../../model/bridge.js'
import { isArray, isObject, type Json, pointerOf, at as valueAt } from '../text/json.js'
import { toml, yaml } from '../text/libraries.js'
import type { PrintFormat } from './syntax.js'

/**
 * Prints a value in `format`. The result ends with a line feed, except for a string printed as `text`. Throws
 * E_INVALID_ARGUMENT for a value that the format cannot hold.
 */
export function printValue(format: PrintFormat, value: Json): string {
  return printers[format](value)
}

/** Prints part of a value for a ZooKeeper node. Large YAML uses flow style, because the YAML library would block. */
export const printPart: PrintPart = (format, bytes, pointer) => {
  const value = valueAt(parseExact(decodeText(bytes)), pointer)
  if (value === undefined) return undefined
  const json = plainJson(value)
  if (format === 'json' || (format === 'text' && typeof value !== 'string')) return json
  if (format === 'yaml' && json.length > limits.bridgeYamlBytesMax) return flowYaml(json)
  return printValue(format, value)
}

/** Converts JSON to flow-style YAML. YAML 1.1 needs a space after `:`, and a dot in a number with an exponent. */
const flowYaml = (json: string): string =>
  json.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|[\d.]+e|:/g, (token) => {
    if (token.startsWith('"')) return token.replace(unprintable, unicodeEscape)
    return token === ':' ? ': ' : token.replace(/^(\d)e/, '$1.0e')
  })

const printers: Readonly<Record<PrintFormat, (value: Json) => string>> = {
  json: (value) => `${plainJson(value, 2)}\n`,
  yaml: printYaml,
  toml: printToml,
  properties: (value) => lines(named('.properties', value, propertyName, propertyValue)),
  env: (value) => lines(named('.env', value, variableName, variableValue)),
  text: (value) => (typeof value === 'string' ? value : `${plainJson(value, 2)}\n`),
}

const unicodeEscape = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`

/** Line breaks of YAML 1.1, and characters that its readers refuse. */
const unprintable = /[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g
/** Strings that some YAML parsers misread, and that the library does not quote. */
const needsQuotes = /^(?:=|<<)$|^\s|\t|^\d{4}-\d\d?-\d/

/** Prints `1e-7` as `1.0e-7`, which YAML 1.1 needs. Integers from 2^53 get an exponent, or Keeper would refuse them. */
const exponentTag: ScalarTag = {
  tag: 'tag:yaml.org,2002:float',
  default: true,
  test: /^-?\d\.\d+e[-+]\d+$/,
  identify: (value) => typeof value === 'number' && (String(value).includes('e') || Math.abs(value) >= 2 ** 53),
  resolve: Number,
  stringify: ({ value }) =>
    Number(value)
      .toExponential()
      .replace(/^(-?\d)e/, '$1.0e'),
}

/** Prints YAML that parsers of 1.1 and 1.2 read as the same value. */
function printYaml(value: Json): string {
  const { Document, visit } = yaml()
  const document = new Document(value, { compat: 'yaml-1.1', customTags: (tags) => [exponentTag, ...tags] })
  visit(document, {
    Scalar(_, node) {
      const text = node.value
      if (typeof text !== 'string') return
      const isTopBlock = node === document.contents && text.includes('\n')
      if (isTopBlock || needsQuotes.test(text) || text.search(unprintable) >= 0) node.type = 'QUOTE_DOUBLE'
    },
  })
  return document.toString({ lineWidth: 0, doubleQuotedAsJSON: true }).replace(unprintable, unicodeEscape)
}

export const quotedYaml = (text: string): string => JSON.stringify(text).replace(unprintable, unicodeEscape)

/** Prints TOML. A key whose value is null is left out, because TOML has no null. */
function printToml(value: Json): string {
  const table = objectFor('TOML', value)
  // A null in a list cannot be left out, because the later items would shift.
  for (const [path, leaf] of leaves(table, []))
    if (leaf === null && typeof path.at(-1) === 'number') throw cannotHold('TOML', `the null at ${pointerOf(path)}`)
  return `${toml().stringify(table).trimEnd()}\n`
}

/** The error for a value that does not fit a format. `what` never quotes the value, which may be a secret. */
export const cannotHold = (
  format: string,
  what: string,
  advice = 'change the config, give it the format text, or write JSON or YAML',
): KeeperError => invalidArgument(`${format} cannot hold ${what}: ${advice}`)

function objectFor(format: string, value: Json): Record<string, Json> {
  if (isObject(value)) return value as Record<string, Json>
  throw cannotHold(format, `${isArray(value) ? 'an array' : 'a single value'} at its top`)
}

type Path = readonly (string | number)[]

/** The quoted text of each flat name, and the path that it comes from. */
type Named = Map<string, { readonly path: Path; readonly text: string }>

const lines = (texts: Named): string => Array.from(texts, ([name, { text }]) => `${name}=${text}\n`).join('')

/**
 * Prints an .env file whose source is one, with each name that a shell takes as it is. The name in capitals is there
 * too, so that a program finds it whatever the format of the source.
 */
export function printVariablesAsNamed(value: Json): string {
  const nameOf = (path: Path): string => (/^[A-Za-z_]\w*$/.test(path.join('.')) ? path.join() : variableName(path))
  const texts = named('.env', value, nameOf, variableValue)
  for (const one of [...texts.values()]) if (!texts.has(variableName(one.path))) texts.set(variableName(one.path), one)
  return lines(texts)
}

function named(format: string, value: Json, nameOf: (path: Path) => string, quote: (text: string) => string): Named {
  const texts: Named = new Map()
  for (const [path, leaf] of leaves(objectFor(format, value), [])) {
    const [name, text] = [nameOf(path), quote(String(leaf ?? ''))]
    const collision = texts.get(name)
    if (collision && collision.text !== text)
      throw cannotHold(
        format,
        `both ${pointerOf(collision.path)} and ${pointerOf(path)}, because each is named ${name}`,
      )
    if (text.includes('\0')) throw cannotHold(format, `the zero byte in ${pointerOf(path)}`)
    texts.set(name, { path, text })
  }
  return texts
}

/** Every value that is no object or array, with its path. An empty array is an empty text, as in Spring. */
function* leaves(value: Json, path: Path): Generator<[Path, Json]> {
  if (isArray(value) && value.length === 0) yield [path, '']
  else if (isArray(value)) for (const [at, item] of value.entries()) yield* leaves(item, [...path, at])
  else if (isObject(value)) for (const [key, item] of Object.entries(value)) yield* leaves(item as Json, [...path, key])
  else yield [path, value]
}

/** Returns the .properties key of a path, such as `redis.addrs[0]`, escaped for java.util.Properties. */
export function propertyName(path: Path): string {
  const key = path.map((part, at) => (typeof part === 'number' ? `[${part}]` : at === 0 ? part : `.${part}`)).join('')
  return escapeProperty(key).replace(/[ :=]|^[#!]/g, '\\$&')
}

export const propertyValue = (text: string): string => escapeProperty(text).replace(/^ /, '\\ ')

const propertyEscapes: Readonly<Record<string, string>> = {
  '\\': '\\\\',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\f': '\\f',
}

/** Escapes a text to pure ASCII, so that it reads the same as ISO 8859-1 and as UTF-8. */
export const escapeProperty = (text: string): string =>
  text.replace(/\\|[^ -~]/g, (char) => propertyEscapes[char] ?? unicodeEscape(char))

/** Returns the variable name of a path, such as `REDIS_ADDRS_0`. */
export const variableName = (path: Path): string => path.join('_').replace(/\W/g, '_').toUpperCase()

export const isBareVariable = (text: string): boolean => /^[\w./:@%+,-]*$/.test(text)

/** Quoted so that a shell reads the same text. */
export function variableValue(text: string): string {
  if (isBareVariable(text)) return text
  return text.includes("'") ? `"${text.replace(/[\\"$`]/g, '\\$&')}"` : `'${text}'`
}
