/**
 * The *syntax* of a config: the format and the extension of its base file, as `ini.cnf`. Keepers send it with the value.
 * For a client that writes files, a line feed and the spelling of `spelling.ts` may follow.
 */

import type { ConfigFile } from '../../model/records/config.js'
import { type Format, isTextFormat, storedFormatOf } from './parse.js'

/** The extension of a file in lower case, without the dot; '' if it has none. */
export const extensionOf = (file: string): string => /\.([^./\\]+)$/.exec(file)?.[1]?.toLowerCase() ?? ''

/** The syntax of a config with this base file. Undefined where the extension of a rendered file says all. */
export function syntaxOf(base: ConfigFile | undefined): string | undefined {
  const format = base && storedFormatOf(base)
  if (!base || !format || format === 'text') return undefined
  return isTextFormat(format) || base.format ? `${format}.${extensionOf(base.path)}` : undefined
}

/** The format of a syntax, if `file` has its extension. A newer keeper may name a format that is unknown here. */
export function formatInSyntax(syntax: string | undefined, file: string): Format | undefined {
  const [format, extension] = syntax?.split('\n', 1)[0]?.split('.') ?? []
  return extension === extensionOf(file) ? (format as Format) : undefined
}

export const withSpelling = (syntax: string, spelling: string): string => `${syntax}\n${spelling}`

export const spellingIn = (syntax: string | undefined): string | undefined => /\n(.*)/s.exec(syntax ?? '')?.[1]

/** The formats that the extension of a rendered file chooses. */
export type PrintFormat = 'json' | 'yaml' | 'toml' | 'properties' | 'env' | 'text'

const extensions: ReadonlyMap<string, PrintFormat> = new Map([
  ['json', 'json'],
  ['yaml', 'yaml'],
  ['yml', 'yaml'],
  ['toml', 'toml'],
  ['properties', 'properties'],
  ['env', 'env'],
])

/** The format by a file's extension. Any other file is `text`: a string as it is, other values as JSON. */
export const printFormatOf = (file: string): PrintFormat => extensions.get(extensionOf(file)) ?? 'text'

/** Is `file` rendered in the format of its source? An extension that names a format wins over the settings. */
export function isOwnFormat(file: string, format: Format, sourcePath: string): boolean {
  const named = printFormatOf(file)
  if (named === (format === 'properties-flat' ? 'properties' : format)) return true
  return extensionOf(file) === extensionOf(sourcePath) && (named === 'text' || (named === 'json' && format === 'jsonc'))
}
