/** Prints nodes in JSON, YAML and TOML. A scalar keeps the text that its file gave it. */

import { plainJson } from '@keeper/proto/wire'
import { cannotHold, printValue, quotedYaml } from '../formats/print.js'
import type { Node } from './node.js'

export interface Notation {
  /** Between a key and its value. */
  readonly gap: string
  key(name: string, node: Node): string
  /** `isInline` is true between brackets. */
  scalar(node: Node, isInline: boolean): string
}

export const json: Notation = {
  gap: ': ',
  key: (name) => JSON.stringify(name),
  scalar: ({ text, value }) => text ?? plainJson(value),
}

export const toml: Notation = {
  gap: ' = ',
  key: (name) => (/^[\w-]+$/.test(name) ? name : JSON.stringify(name)),
  scalar({ text, value, model }) {
    // A null in a list cannot be left out, because the later items would shift.
    if (value === null) throw cannotHold('TOML', 'a null in a list')
    const isFloat = Number.isSafeInteger(value) && /^[-+]?[\d_]+\.\d/.test(model?.text ?? '')
    return text ?? (isFloat ? `${value}.0` : printValue('toml', { a: value }).slice('a = '.length, -1))
  },
}

const fitsYaml = (text: string | undefined, isInline: boolean): text is string =>
  text !== undefined &&
  /^[^\r\n|>][^\r\n]*$/.test(text) &&
  (!isInline || /^["']/.test(text) || !/[,[\]{}?]|:$/.test(text))

function yamlScalar({ text, value, model }: Pick<Node, 'text' | 'value' | 'model'>, isInline: boolean): string {
  if (fitsYaml(text, isInline)) return text
  const plain = typeof value === 'string' && /^["']/.test(model?.text ?? '') ? '' : printValue('yaml', value).trimEnd()
  if (fitsYaml(plain, isInline) || typeof value !== 'string') return plain
  const double = quotedYaml(value)
  return model?.text?.startsWith("'") && double === `"${value}"` ? `'${value.replaceAll("'", "''")}'` : double
}

export const yaml: Notation = {
  gap: ': ',
  key: (name, { key }) => yamlScalar({ value: name, text: key }, true),
  scalar: yamlScalar,
}

/** How the lines of a value between brackets are indented. */
export interface Indents {
  readonly line: string
  readonly step: string
}

/** Prints with brackets. Without `indents` it gives one line. */
export function printInline(notation: Notation, node: Node, indents?: Indents): string {
  if (node.kind === 'scalar') return notation.scalar(node, true)
  const inner = indents && { ...indents, line: indents.line + indents.step }
  const members = Array.from(node.members, ([name, member]) =>
    node.kind === 'list' ? printInline(notation, member, inner) : printMember(notation, name, member, inner),
  )
  const body =
    inner && members.length > 0
      ? `\n${inner.line}${members.join(`,\n${inner.line}`)}\n${indents.line}`
      : members.join(', ')
  return node.kind === 'list' ? `[${body}]` : `{${body}}`
}

export const printMember = (notation: Notation, name: string, node: Node, indents?: Indents): string =>
  notation.key(name, node) + notation.gap + printInline(notation, node, indents)

/** Prints a container that is not empty as indented YAML. The first line has no indent, and the last no line feed. */
export function printBlock({ kind, members }: Node, indent: string): string {
  const inner = `${indent}  `
  const lines = Array.from(members, ([name, member]) => {
    if (kind === 'map') return `${yaml.key(name, member)}:${afterColon(member, inner)}`
    return member.members.size > 0 ? `- ${printBlock(member, inner)}` : `-${afterColon(member, inner)}`
  })
  return lines.join(`\n${indent}`)
}

/** Prints a value of YAML with the space or the line break before it. */
export function afterColon(node: Node, indent: string): string {
  if (node.members.size > 0) return `\n${indent}${printBlock(node, indent)}`
  return ` ${node.kind === 'scalar' ? yamlScalar(node, false) : printInline(yaml, node)}`
}
