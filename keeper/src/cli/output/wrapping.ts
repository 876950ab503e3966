/** Fits lines and tables to the width of a terminal. */

import { safeLine } from '../../base/safe-text.js'
import { type Lines, type Output, table, uncoloured } from './output.js'
import { widthOf } from './width.js'

const fitsIn = (columns: number, line: string): boolean => widthOf(uncoloured(line)) <= columns

/** A word with the spaces before it. Text in backticks is one word, because messages quote commands that way. */
const words = / *(?:`[^`]*`|[^ ])+/g

/** Breaks a line at spaces, and indents the rest. A word that is too long stays whole, so that it can be copied. */
export function wrap(text: string, columns: number): string[] {
  const indent = /^ +/.exec(text)?.[0] ?? '  '
  const [first = '', ...rest] = safeLine(text).match(words) ?? []
  const lines: string[] = []
  let line = first
  for (const word of rest) {
    if (fitsIn(columns, line + word)) line += word
    else {
      lines.push(line.replace(/ ·$/, ''))
      line = indent + word.trimStart()
    }
  }
  return [...lines.filter((one) => one.trim() !== ''), line]
}

/** An output that wraps its lines. A table that is too wide becomes a list. */
export function wrapping(output: Output): Output {
  const wrapped = (text: Lines): string[] => [text].flat().flatMap((line) => wrap(line, output.columns))
  return {
    ...output,
    line: (text) => output.line(wrapped(text)),
    error: (text) => output.error(wrapped(text)),
    table({ head, rows, empty }) {
      const lines = table(head, rows, empty)
      const fits = rows.length === 0 || lines.every((line) => fitsIn(output.columns, line))
      const item = (row: readonly string[]): string =>
        row.map((cell, at) => (at === 0 ? cell : `${head[at]?.toLowerCase()} ${cell}`)).join(', ')
      output.line(wrapped(fits ? lines : rows.map(item)))
    },
  }
}
