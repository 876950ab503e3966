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
