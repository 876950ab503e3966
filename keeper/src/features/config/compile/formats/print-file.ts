/** Chooses the format of a rendered file, and prints it. */

import { isArray, isObject, type Json } from '../text/json.js'
import type { Format } from './parse.js'
import { printFormatOf, printValue, printVariablesAsNamed } from './print.js'
import { printCsv } from './print-csv.js'
import { printConf, printIni } from './print-sections.js'
import { formatInSyntax } from './syntax.js'

interface SourcePrinter {
  /** Can the value be the top of a file? Another value is a part that a pointer has picked, and stays text or JSON. */
  isTop(value: Json): boolean
  print(value: Json): string
}

const isContainer = (value: Json): boolean => isObject(value) || isArray(value)
const propertiesPrinter: SourcePrinter = { isTop: isObject, print: (value) => printValue('properties', value) }
const jsonPrinter: SourcePrinter = { isTop: isContainer, print: (value) => printValue('json', value) }

const sourcePrinters: Readonly<Record<Exclude<Format, 'text'>, SourcePrinter>> = {
  json: jsonPrinter,
  jsonc: jsonPrinter,
  yaml: { isTop: isContainer, print: (value) => printValue('yaml', value) },
  toml: { isTop: isObject, print: (value) => printValue('toml', value) },
  properties: propertiesPrinter,
  'properties-flat': propertiesPrinter,
  env: { isTop: isObject, print: printVariablesAsNamed },
  ini: { isTop: isObject, print: printIni },
  conf: { isTop: isObject, print: printConf },
  csv: { isTop: isArray, print: printCsv },
}
const printersByName: ReadonlyMap<string, SourcePrinter> = new Map(Object.entries(sourcePrinters))

/**
 * The format of the source if `file` is written in it. An extension that names a printer wins over the settings, and
 * `.ini`, `.csv` and `.conf` alone choose none, because programs of earlier releases read JSON from such files.
 */
export function sourceFormatFor(file: string, value: Json, syntax: string | undefined): Format | undefined {
  const format = formatInSyntax(syntax, file)
  const byExtension = printFormatOf(file)
  const printer = format && printersByName.get(format)
  const isFree = byExtension === 'text' || printer === printersByName.get(byExtension)
  return isFree && printer?.isTop(value) ? format : undefined
}

/** Prints a value of a config with this `syntax` for `file`. Throws E_INVALID_ARGUMENT if the format cannot hold it. */
export function printFile(file: string, value: Json, syntax: string | undefined): string {
  const format = sourceFormatFor(file, value, syntax)
  const printer = format && printersByName.get(format)
  return printer ? printer.print(value) : printValue(printFormatOf(file), value)
}
