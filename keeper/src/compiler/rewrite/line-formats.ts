/** How INI, conf, .properties and .env write a key and a text. */

import { parseEnv } from '../formats/env.js'
import type { Format } from '../formats/parse.js'
import {
  escapeProperty,
  isBareVariable,
  propertyName,
  propertyValue,
  variableName,
  variableValue,
} from '../formats/print.js'
import { conf, INDENT, ini, type SectionDialect, textOf } from '../formats/print-sections.js'
import { parseFlatProperties, parseProperties } from '../formats/properties.js'
import { placeholdersIn } from '../refs/placeholders.js'
import type { Json } from '../text/json.js'
import { isTemplate, type Node } from './node.js'
import type { LineParser } from './outline-lines.js'

export type KeyPath = readonly (string | number)[]

export interface LineFormat {
  readonly name: string
  readonly parse: LineParser
  /** Set if the format has sections. */
  readonly dialect?: SectionDialect
  /** The usual text between a key and its value. */
  readonly gap: string
  /** The advice in the error if the format cannot hold a placeholder's text. */
  readonly advice?: string
  textOf(value: Json): string
  /** The key of the scalar at `path`, which begins in its section. Undefined if the format has none. */
  keyOf(path: KeyPath, node: Node): string | undefined
  /** The ways to write a text in the place of `model`, the best first. The editor takes the first that parses to the same text. */
  spellings(text: string, model: Node | undefined, indent: string): readonly (string | undefined)[]
}

/** The quote around a written value, or ''. A quote that is part of the value does not count. */
function quoteOf(node: Node | undefined): string {
  const { text = '', value } = node ?? {}
  const [firstLine = ''] = String(value).split('\n', 1)
  return /^["']/.test(text) && (value === '' || !text.startsWith(firstLine)) ? text.charAt(0) : ''
}

/** The texts before, between and after the placeholders. */
function literalsOf(text: string): string[] {
  const found = placeholdersIn(text)
  const starts = [0, ...found.map((one) => one.at + one.text.length)]
  return starts.map((start, index) => text.slice(start, found[index]?.at))
}

/** The parts of `text` that replace the placeholders of `model`. Undefined if the two also differ elsewhere. */
function fillsOf(model: Node | undefined, text: string): string[] | undefined {
  const [first = '', ...rest] = literalsOf(String(model?.value ?? ''))
  const last = rest.pop()
  if (last === undefined || !text.startsWith(first) || !text.slice(first.length).endsWith(last)) return undefined
  let middle = text.slice(first.length, text.length - last.length)
  const fills: string[] = []
  for (const literal of rest) {
    const end = middle.indexOf(literal)
    if (end < 0) return undefined
    fills.push(middle.slice(0, end))
    middle = middle.slice(end + literal.length)
  }
  return [...fills, middle]
}

/** The written text of `model` with other texts in the place of its placeholders. */
const withFills = (model: Node | undefined, fills: readonly string[]): string =>
  literalsOf(model?.text ?? '')
    .map((literal, index) => literal + (fills[index] ?? ''))
    .join('')

function sectionsFormat(dialect: SectionDialect): LineFormat {
  const escaped = (text: string, quote: string, indent: string): string => {
    if (quote === '"') return text.replace(/["\\]/g, '\\$&')
    return quote === '' ? text.replace(/\n(?!\n)/g, `\n${indent}${INDENT}`) : text
  }
  return {
    name: dialect.name,
    parse: dialect.parse,
    dialect,
    gap: dialect.gap,
    textOf: (value) => textOf(dialect, value),
    keyOf: ([key, index, ...more]) =>
      index === undefined ? String(key) : more.length === 0 ? key + dialect.itemMark : undefined,
    spellings(text, model, indent) {
      const quote = quoteOf(model)
      const whole = (mark: string): string => mark + escaped(text, mark, indent) + mark
      if (!model || !isTemplate(model.value)) return [whole(quote), whole('"')]
      // A placeholder gets no other quotes, because some programs take them for a part of the value.
      const fills = fillsOf(model, text)
      // In `a "b ${secret:c}"` the quotes are part of the text, and a quote of the secret would end them.
      const endsQuotes = (mark: string): boolean =>
        quote === '' && String(model.value).includes(mark) && fills?.some((fill) => fill.includes(mark)) === true
      if (['"', "'"].some(endsQuotes)) return []
      return [
        fills
          ? withFills(
              model,
              fills.map((fill) => escaped(fill, quote, indent)),
            )
          : whole(quote),
      ]
    },
  }
}

const flatText = (value: Json): string => String(value ?? '')

const propertiesFormat = (parse: LineParser): LineFormat => ({
  name: '.properties',
  parse,
  gap: '=',
  textOf: flatText,
  keyOf: propertyName,
  spellings(text, model) {
    const fills = fillsOf(model, text)
    return [fills && withFills(model, fills.map(escapeProperty)), propertyValue(text)]
  },
})

const env: LineFormat = {
  name: '.env',
  parse: parseEnv,
  gap: '=',
  advice: 'write the placeholder in double quotes if the program reads the escapes of a shell, or choose another text',
  textOf: flatText,
  keyOf: (path, { text }) =>
    path.length === 1 && (text !== undefined || /^[A-Za-z_]\w*$/.test(String(path[0])))
      ? String(path[0])
      : variableName(path),
  spellings(text, model) {
    const quote = quoteOf(model)
    const fills = fillsOf(model, text)
    // Readers differ about escapes, so a text that needs one takes single quotes if it can.
    const fits = (piece: string): boolean =>
      quote === '' ? isBareVariable(piece) : !(quote === "'" ? /'/ : /["\\$`]/).test(piece)
    if (!fills) return [fits(text) ? quote + text + quote : undefined, variableValue(text)]
    if (fills.every(fits)) return [withFills(model, fills), variableValue(text)]
    // The file's own `$HOME` must still be expanded.
    const expands = quote !== "'" && /[$`]/.test(withFills(model, []))
    const escaped = fills.map((fill) => fill.replace(/[\\"$`]/g, '\\$&'))
    const written = expands
      ? quote === ''
        ? `"${withFills(model, escaped)}"`
        : withFills(model, escaped)
      : variableValue(text)
    // Only double quotes around the placeholder say that the program reads a shell's escapes.
    return quote === '"' || !/^".*\\/s.test(written) ? [written] : []
  },
}

export const lineFormats: Readonly<Partial<Record<Format, LineFormat>>> = {
  ini: sectionsFormat(ini),
  conf: sectionsFormat(conf),
  properties: propertiesFormat(parseProperties),
  'properties-flat': propertiesFormat(parseFlatProperties),
  env,
}
