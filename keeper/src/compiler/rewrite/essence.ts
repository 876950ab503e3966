/** The *essence* of a text is all that its program may go by: order and spelling, without comments and empty lines. */

import { jsonc, yaml } from '../text/libraries.js'
import { outlineOf, type SourceText } from './rewrite.js'

/** Equal for two texts that differ only in comments. */
export function essenceOf(source: SourceText): string {
  const { format, text } = source
  if (format === 'json' || format === 'csv') return text
  if (format === 'jsonc')
    return jsonc()
      .stripComments(text)
      .replace(/"(?:[^"\\]|\\.)*"|(\s+)/g, (all, space) => (space ? '' : all))
  if (format === 'yaml') return yamlEssence(text)
  const lines = outlineOf(source).sections.flatMap(({ path, statements }) => [
    path,
    ...statements.map(({ node: { indent, place, text: scalar } }) => {
      const written = text.slice(place.from, place.end)
      // An array of TOML may have comments between its items.
      return [indent, scalar === undefined ? written.replace(tomlGaps, (all, gap) => (gap ? '' : all)) : written]
    }),
  ])
  return JSON.stringify(lines)
}

const tomlGaps = /"""[\s\S]*?(?<!\\)"{3,5}|'''[\s\S]*?'{3,5}|"(?:[^"\\]|\\.)*"|'[^']*'|(\s+|#.*)/g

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
