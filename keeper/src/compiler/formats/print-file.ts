/** Chooses the format of a rendered file, and prints it. */

import { isArray, isObject, type Json } from '../text/json.js'
import type { Format } from './parse.js'
import { printValue, printVariablesAsNamed } from './print.js'
import { printCsv } from './print-csv.js'
import { conf, type Dialect, ini, printSections } from './print-sections.js'
import { printSpelled } from './print-spelled.js'
import { formatInSyntax, printFormatOf, spellingIn } from './syntax.js'

interface SourcePrinter {
  /** Can the value be the top of a file? Another value is a part that a pointer has picked, and stays text or JSON. */
  isTop(value: Json): boolean
  /** `value` is the part of a config at `pointer`, and `spelling` is that of the whole config. */
  print(value: Json, spelling: string | undefined, pointer: string): string
}

const isContainer = (value: Json): boolean => isObject(value) || isArray(value)
const propertiesPrinter: SourcePrinter = { isTop: isObject, print: (value) => printValue('properties', value) }
const jsonPrinter: SourcePrinter = { isTop: isContainer, print: (value) => printValue('json', value) }
const sectionsPrinter = (dialect: Dialect): SourcePrinter => ({
  isTop: isObject,
  print: (value, spelling, pointer) =>
    spelling === undefined ? printSections(dialect, value) : printSpelled(dialect, spelling, value, pointer),
})

const sourcePrinters: Readonly<Record<Exclude<Format, 'text'>, SourcePrinter>> = {
  json: jsonPrinter,
  jsonc: jsonPrinter,
  yaml: { isTop: isContainer, print: (value) => printValue('yaml', value) },
  toml: { isTop: isObject, print: (value) => printValue('toml', value) },
  properties: propertiesPrinter,
  'properties-flat': propertiesPrinter,
  env: { isTop: isObject, print: printVariablesAsNamed },
  ini: sectionsPrinter(ini),
  conf: sectionsPrinter(conf),
  csv: { isTop: isArray, print: (value, spelling, pointer) => printCsv(value, pointer === '' ? spelling : undefined) },
}
const printersByName: ReadonlyMap<string, SourcePrinter> = new Map(Object.entries(sourcePrinters))

/**
 * The format of the source if `file` is written in it. An extension that names a printer wins over the settings, and
 * `.ini`, `.csv` and `.conf` alone choose none: such a file gets JSON unless its source has that format.
 */
export function sourceFormatFor(file: string, value: Json, syntax: string | undefined): Format | undefined {
  const format = formatInSyntax(syntax, file)
  const byExtension = printFormatOf(file)
  const printer = format && printersByName.get(format)
  const isFree = byExtension === 'text' || printer === printersByName.get(byExtension)
  return isFree && printer?.isTop(value) ? format : undefined
}

/**
 * Prints the value at `pointer` of a config with this `syntax` for `file`. Throws E_INVALID_ARGUMENT if the format cannot
 * hold it.
 */
export function printFile(file: string, value: Json, syntax: string | undefined, pointer = ''): string {
  const format = sourceFormatFor(file, value, syntax)
  const printer = format && printersByName.get(format)
  return printer ? printer.print(value, spellingIn(syntax), pointer) : printValue(printFormatOf(file), value)
}
