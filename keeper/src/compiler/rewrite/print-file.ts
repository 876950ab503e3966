import { encodeText } from '../../base/codec.js'
import { invalidArgument } from '../../base/errors.js'
import type { Format } from '../formats/parse.js'
import { printValue, printVariablesAsNamed } from '../formats/print.js'
import { printCsv } from '../formats/print-csv.js'
import { conf, ini, printSections } from '../formats/print-sections.js'
import { isOwnFormat, printFormatOf, type Syntax } from '../formats/syntax.js'
import { below, isArray, isObject, type Json, steps } from '../text/json.js'
import { sourceText } from '../text/text.js'
import { type Node, nodeAt } from './node.js'
import { nodeIn, printPart, rewritten } from './rewrite.js'
import { withSlotsFilled } from './slots.js'
import { inPlace } from './spelling.js'

interface SourcePrinter {
  /** Can the value be the top of a file? Another value is a part that a pointer has picked, and stays text or JSON. */
  isTop(value: Json): boolean
  /** For a config without a spelling. */
  print(value: Json): string
}

const isContainer = (value: Json): boolean => isObject(value) || isArray(value)
const propertiesPrinter: SourcePrinter = { isTop: isObject, print: (value) => printValue('properties', value) }
const jsonPrinter: SourcePrinter = { isTop: isContainer, print: (value) => printValue('json', value) }

const sourcePrinters: Readonly<Partial<Record<Format, SourcePrinter>>> = {
  json: jsonPrinter,
  jsonc: jsonPrinter,
  yaml: { isTop: isContainer, print: (value) => printValue('yaml', value) },
  toml: { isTop: isObject, print: (value) => printValue('toml', value) },
  properties: propertiesPrinter,
  'properties-flat': propertiesPrinter,
  env: { isTop: isObject, print: printVariablesAsNamed },
  ini: { isTop: isObject, print: (value) => printSections(ini, value) },
  conf: { isTop: isObject, print: (value) => printSections(conf, value) },
  csv: { isTop: isArray, print: (value) => printCsv(value, undefined) },
}

/** True if `file` is written in the format of its source. `.ini`, `.csv` and `.conf` alone choose none. */
export const isInOwnFormat = (file: string, value: Json, syntax: Syntax): boolean =>
  Object.hasOwn(sourcePrinters, syntax.format) &&
  isOwnFormat(file, syntax) &&
  sourcePrinters[syntax.format]?.isTop(value) === true

export interface PrintOptions {
  /** Where the config has the value. */
  readonly pointer?: string
  /** False if the value has no secret, list or value of the process, so that the spelling has it already. */
  readonly isFilled?: boolean
}

/** Prints a value for `file`. Throws E_INVALID_ARGUMENT if the format cannot hold it. */
export function printFile(
  file: string,
  value: Json,
  syntax: Syntax | undefined,
  { pointer = '', isFilled = true }: PrintOptions = {},
): string {
  if (!syntax || !isInOwnFormat(file, value, syntax)) {
    const format = printFormatOf(file)
    return printValue(format, format === 'properties' || format === 'env' ? withFloats(value, syntax, pointer) : value)
  }
  const { format, spelling, slots, refusal } = syntax
  if (refusal !== undefined) throw invalidArgument(refusal)
  if (spelling === undefined) return (sourcePrinters[format] as SourcePrinter).print(value)
  if (format === 'csv') return printCsv(value, pointer === '' ? spelling : undefined)
  if (pointer !== '') return printPart({ format, text: sourceText(encodeText(spelling)) }, pointer, value)
  if (!isFilled) return spelling
  const fill = (text: string): string =>
    (slots && withSlotsFilled({ format, text }, JSON.parse(slots), value)) ||
    rewritten({ base: { format, text }, value })
  return inPlace(encodeText(spelling), fill)
}

/** A format that has only texts gets `1.0` where the source has it, as Spring gives it. */
function withFloats(value: Json, syntax: Syntax | undefined, pointer: string): Json {
  if (!syntax?.isSource || syntax.format === 'csv' || !/\d\.0+(?![\d.])/.test(syntax.spelling ?? '')) return value
  const visit = (part: Json, node: Node | undefined): Json => {
    if (isArray(part)) return part.map((item, index) => visit(item, node?.members.get(String(index))))
    if (isObject(part))
      return Object.fromEntries(
        Object.keys(part).map((key) => [key, visit(below(part, key) ?? null, node?.members.get(key))]),
      )
    return node?.value === part && typeof part === 'number' && /^[-+]?\d+\.0+$/.test(node.text ?? '')
      ? `${part}.0`
      : part
  }
  const source = nodeIn({ format: syntax.format, text: sourceText(encodeText(syntax.spelling ?? '')) })
  return visit(value, nodeAt(source, steps(pointer)))
}
