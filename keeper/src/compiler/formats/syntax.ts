/** The *syntax* of a config tells a host how to write the config's file. `ConfigChange.syntax` carries it as text. */

import type { ConfigFile } from '../../model/records/config.js'
import { type Format, isTextFormat, storedFormatOf } from './parse.js'

export interface Syntax {
  /** Of the base file. A newer keeper may name a format that is unknown here. */
  readonly format: Format
  readonly extension: string
  /** As `ConfigRecord.keepsSource`. */
  readonly isSource?: boolean
  /** See `rewrite/spelling.ts`. */
  readonly spelling?: string | undefined
  /** The JSON of `rewrite/slots.ts`. Without it, a host finds the placeholders by parsing the spelling. */
  readonly slots?: string | undefined
  /** Why the config has no spelling, and so no file in its own format. */
  readonly refusal?: string | undefined
}

/** The extension of a file in lower case, without the dot; '' if it has none. */
export const extensionOf = (file: string): string => /\.([^./\\]+)$/.exec(file)?.[1]?.toLowerCase() ?? ''

/** The syntax of a config with this base file. Undefined for a `text`. */
export function syntaxOf(base: ConfigFile | undefined): Syntax | undefined {
  const format = base && storedFormatOf(base)
  return base && format && format !== 'text' ? { format, extension: extensionOf(base.path) } : undefined
}

/** The text of a syntax without a spelling. Undefined if the extension of a rendered file is enough to choose its format. */
export function bareSyntaxOf(base: ConfigFile | undefined): string | undefined {
  const syntax = syntaxOf(base)
  return syntax && (isTextFormat(syntax.format) || base?.format) ? syntaxText(syntax) : undefined
}

export function syntaxText({ format, extension, isSource, spelling, slots, refusal }: Syntax): string {
  const source = slots === undefined ? '.source' : `.source.${slots}`
  const more = refusal === undefined ? (isSource ? source : '') : `.refused.${refusal.replaceAll('\n', ' ')}`
  return `${format}.${extension}${more}${spelling === undefined ? '' : `\n${spelling}`}`
}

export function parseSyntax(text: string | undefined): Syntax | undefined {
  if (!text) return undefined
  const end = text.indexOf('\n')
  const [format, extension = '', state, ...rest] = (end < 0 ? text : text.slice(0, end)).split('.')
  const spelling = end < 0 ? undefined : text.slice(end + 1)
  const detail = rest.join('.') || undefined
  const isSource = state === 'source'
  return {
    format: format as Format,
    extension,
    isSource,
    spelling,
    ...(isSource ? { slots: detail } : { refusal: detail }),
  }
}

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
export function isOwnFormat(file: string, { format, extension }: Syntax): boolean {
  const named = printFormatOf(file)
  if (named === (format === 'properties-flat' ? 'properties' : format)) return true
  return extensionOf(file) === extension && (named === 'text' || (named === 'json' && format === 'jsonc'))
}
