/** The *essence* of a text is all that its program may go by: order and spelling, without comments and empty lines. */

import type { Format } from '../formats/parse.js'
import { yaml } from '../text/libraries.js'
import type { SourceText } from './rewrite.js'

const DOUBLE = String.raw`"[^"\\]*(?:\\[^][^"\\]*)*"`
/** Some programs take a comment after a value for a part of it. So is an empty line before an indented one. */
const sectionsGaps = /^()(?:[ \t]*[;#].*\n|[ \t]*\n(?![ \t]+[^\s;#]))/gm
const propertiesGaps = /(?<!\\\n)^()[ \t\f]*(?:[#!].*)?\n/gm

/** Each matches what does not count, after a first group that does. In doubt a comment counts, which costs a signal. */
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
