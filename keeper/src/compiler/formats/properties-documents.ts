/** Spring's separators of documents in a .properties file: `#---` and `!---`. */

import type { Comment, Node, Pair } from 'dot-properties'
import { fieldOf, indexPattern, isSpringKey } from '../spring/keys.js'

type Line = Required<Node>

export interface Split {
  /** At least one. */
  readonly documents: readonly (readonly Required<Pair>[])[]
  /** A line looks like a separator, and Spring takes it for a comment. */
  readonly hasIdleSeparator: boolean
}

const isPair = (line: Line): line is Required<Pair> => line.type === 'PAIR'
const isComment = (line: Line | undefined): line is Required<Comment> => line?.type === 'COMMENT'
const separator = /^[#!]---[ \t\f]*$/

/**
 * A separator has no indent, and the line before it is no comment with the same sign. A comment between it and the next
 * key cancels it. Other programs take it for a comment, so it splits only a file with a key of Spring, or a key twice.
 */
export function splitAtSeparators(text: string, lines: readonly Line[]): Split {
  const documents: Required<Pair>[][] = []
  let beginsDocument = true
  let hasIdleSeparator = false
  let signBefore = ''
  for (const line of lines) {
    if (isPair(line)) {
      if (beginsDocument) documents.push([])
      documents.at(-1)?.push(line)
      beginsDocument = false
    }
    if (!isComment(line)) {
      signBefore = ''
      continue
    }
    const sign = line.comment.charAt(0)
    const isAlike = separator.test(line.comment)
    const isSeparator = isAlike && sign !== signBefore && !/[ \t\f]/.test(text.charAt(line.range[0] - 1))
    if (documents.length > 0) {
      hasIdleSeparator ||= !isSeparator && (isAlike || beginsDocument)
      beginsDocument = isSeparator
    }
    if (!isSeparator) signBefore = sign
  }
  const pairs = documents.flat()
  const isSplit = documents.length > 1 && (pairs.some(({ key }) => isSpringKey(key)) || hasKeyTwice(documents))
  return { documents: isSplit ? documents : [pairs], hasIdleSeparator }
}

/** True if two documents set one value, in any spelling. The first item of a list stands for the list. */
function hasKeyTwice(documents: Split['documents']): boolean {
  const nameOf = ({ key }: Pair): string => (indexPattern.test(key.replace(/\[0\]$/, '')) ? key : fieldOf(key))
  const names = documents.flatMap((pairs) => [...new Set(pairs.map(nameOf))])
  return new Set(names).size < names.length
}
