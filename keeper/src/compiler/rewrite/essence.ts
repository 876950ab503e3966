/** The *essence* of a text is everything that can affect its program: order and spelling, but no comments or empty lines. */

import type { Format } from '../formats/parse.js'
import { yaml } from '../text/libraries.js'
import type { SourceText } from './rewrite.js'

const DOUBLE = String.raw`"[^"\\]*(?:\\[^][^"\\]*)*"`
/** Keeps a comment after a value, and an empty line before an indented line, because some programs read them as part of the value. */
const sectionsGaps = /^()(?:[ \t]*[;#].*\n|[ \t]*\n(?![ \t]+[^\s;#]))/gm
const propertiesGaps = /(?<!\\\n)^()[ \t\f]*(?:[#!].*)?\n/gm

/**
 * Each pattern keeps its first group and drops the rest of its match. An ambiguous comment is kept, which at worst causes a needless
 * signal.
 */
const gaps: Readonly<Partial<Record<Format, RegExp>>> = {
  jsonc: new RegExp(String.raw`(${DOUBLE})|\s+|//.*|/\*[^]*?\*/`, 'g'),
  toml: new RegExp(String.raw`("""(?:\\[^]|[^\\])*?"{3,5}|'''[^]*?'{3,5}|${DOUBLE}|'[^']*')|\s+|#.*`, 'g'),
  properties: propertiesGaps,
  'properties-flat': propertiesGaps,
  env: new RegExp(String.raw`(=[ \t]*(?:${DOUBLE}|'[^']*'|${'`[^`]*`'}))|^[ \t]*(?:#.*)?\n|(?<![ \t])[ \t]+#.*`, 'gm'),
  ini: sectionsGaps,
  conf: sectionsGaps,
}

/** Equal for two texts that differ only in comments. */
export function essenceOf({ format, text }: SourceText): string {
  const pattern = gaps[format]
  if (format === 'yaml') return yamlEssence(text)
  return pattern ? `${text.replaceAll('\r\n', '\n')}\n`.replace(pattern, '$1') : text
}

function yamlEssence(text: string): string {
  const { CST, Lexer } = yaml()
  const kept: string[] = []
  /** The white space since the last token that counts. Only a line break and the indent after it matter. */
  let gap = '\n'
  let isScalar = false
  for (const lexeme of new Lexer().lex(text)) {
    const type: string | null = isScalar ? 'scalar-text' : CST.tokenType(lexeme)
    isScalar = lexeme === CST.SCALAR && !isScalar
    if (type === 'newline') gap = '\n'
    else if (type === 'space') gap = gap === '\n' ? gap + lexeme : gap || ' '
    else if (type !== 'comment' && type !== 'doc-mode' && type !== 'scalar' && lexeme !== '') {
      kept.push(gap, lexeme)
      gap = lexeme.endsWith('\n') ? '\n' : ''
    }
  }
  return kept.join('')
}
