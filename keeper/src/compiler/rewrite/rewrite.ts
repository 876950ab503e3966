/** Rewrites a text in place, so that it gives a compiled value. A result with a new structure is parsed again. */

import { isDeepStrictEqual } from 'node:util'
import { type Format, parseUserConfig } from '../formats/parse.js'
import { cannotHold } from '../formats/print.js'
import { type Json, steps } from '../text/json.js'
import { mergeNodes, onlyDocuments, withoutCondition } from './documents.js'
import { LineEditor } from './edit-lines.js'
import { NestedEditor } from './edit-nested.js'
import { lineFormats } from './line-formats.js'
import { completed, type Node, nodeAt, nodeOf, overlaid, type PlacedNode, plainOf } from './node.js'
import { type Outline, outlineFlat, outlineSections, outlineToml, statementsIn } from './outline-lines.js'
import { outlineJson, outlineYaml } from './outline-nested.js'
import { json, printBlock, printInline, yaml } from './print-nested.js'
import { Splices } from './splices.js'
import { TextWriter, tomlWriter } from './writers.js'

export interface SourceText {
  readonly format: Format
  /** Without a byte order mark. */
  readonly text: string
}

export interface Overlay extends SourceText {
  /** As `ConfigOverlay.at`. */
  readonly at?: string | undefined
}

export interface Rewrite {
  readonly base: SourceText
  /** As `ConfigVariant.documents`. */
  readonly documents?: readonly number[] | undefined
  /** The weakest first. */
  readonly overlays?: readonly Overlay[]
  readonly value: Json
}

export function outlineOf({ format, text }: SourceText): Outline {
  const lines = lineFormats[format]
  if (lines) return lines.dialect ? outlineSections(lines.parse, text) : outlineFlat(lines.parse, text)
  if (format === 'toml') return outlineToml(text)
  return { documents: format === 'yaml' ? outlineYaml(text) : outlineJson(text), sections: [] }
}

/** The variants of a config come one after the other, and share their base. */
let lastBase: WeakRef<SourceText & { readonly outline: Outline }> | undefined

export function baseOutlineOf(source: SourceText): Outline {
  const known = lastBase?.deref()
  if (known?.format === source.format && known.text === source.text) return known.outline
  const outline = outlineOf(source)
  lastBase = new WeakRef({ ...source, outline })
  return outline
}

/** The value of a text with its spelling. */
export const nodeIn = (source: SourceText, kind: 'base' | 'overlay' = 'base'): Node =>
  mergeNodes(outlineOf(source).documents, { format: source.format, kind }).node

/** Throws E_INVALID_ARGUMENT if the format cannot hold the value. */
export function rewritten({ base, documents, overlays = [], value }: Rewrite): string {
  const { format } = base
  const text = documents ? onlyDocuments(format, base.text, outlineOf(base).documents, documents) : base.text
  const outline = baseOutlineOf({ format, text })
  const merged = mergeNodes(documents ? outline.documents.map(withoutCondition) : outline.documents, {
    format,
    kind: 'base',
  })
  const patched = overlays.reduce((node, overlay) => overlaid(node, patchOf(overlay, format), value), merged.node)
  const wanted = merged.split(completed(patched, value))
  if (!wanted) throw cannotHold('a file with several documents', 'this value in the places of its keys')
  return edited({ format, text }, outline, wanted)
}

/** Prints the value at `pointer` of a text as a file of its own, in the text's order and spelling, without comments. */
export function printPart(source: SourceText, pointer: string, value: Json): string {
  const { format } = source
  const node = completed(nodeAt(nodeIn(source), steps(pointer)) ?? nodeOf(value), value)
  if (format === 'json' || format === 'jsonc') return `${printInline(json, node, { line: '', step: '  ' })}\n`
  if (format === 'yaml') return `${node.members.size > 0 ? printBlock(node, '') : printInline(yaml, node)}\n`
  const empty = { format, text: '' }
  return edited(empty, outlineOf(empty), [node])
}

function patchOf(overlay: Overlay, format: Format): Node {
  const node = nodeAt(nodeIn(overlay, 'overlay'), steps(overlay.at ?? '')) ?? nodeOf({})
  return overlay.format.replace('jsonc', 'json') === format.replace('jsonc', 'json') ? node : nodeOf(plainOf(node))
}

/** TOML has no null, so such a key is left out. */
function withoutNulls(node: Node): Node {
  const members = [...node.members]
    .filter(([, member]) => node.kind === 'list' || member.kind !== 'scalar' || member.value !== null)
    .map(([name, member]) => [name, withoutNulls(member)] as const)
  const isSame = members.length === node.members.size && members.every(([name, one]) => node.members.get(name) === one)
  return isSame ? node : { ...node, members: new Map(members) }
}

/** The text with these values for its documents. Throws E_INVALID_ARGUMENT unless it reads back as them. */
export function edited({ format, text }: SourceText, outline: Outline, documents: readonly Node[]): string {
  if (documents.every((node, index) => node === outline.documents[index])) return text
  const splices = new Splices(text)
  const lines = lineFormats[format]
  if (lines) {
    const writer = new TextWriter(splices, lines, outline)
    new LineEditor(splices, writer, outline.documents, documents).edit(outline)
    const result = splices.result()
    if (!splices.needsReparse) return result
    const texts = statementsIn(lines.parse, result)?.statements.map(({ node }) => node.value)
    if (isDeepStrictEqual(texts?.sort(), writer.texts.sort())) return result
    throw cannotHold(lines.name, 'its keys and texts beside each other')
  }
  const wanted = format === 'toml' ? documents.map(withoutNulls) : documents
  if (format === 'toml') new LineEditor(splices, tomlWriter(splices), outline.documents, wanted).edit(outline)
  else
    for (const [index, node] of wanted.entries())
      new NestedEditor(splices, format === 'yaml' ? yaml : json).edit(
        outline.documents[index] as PlacedNode,
        node,
        false,
      )
  const result = splices.result()
  if (!splices.needsReparse) return result
  const read = parseUserConfig(format, result)
  if (isDeepStrictEqual(read.documents ?? [read.value], wanted.map(plainOf))) return result
  throw cannotHold(
    `this ${format.toUpperCase()} file`,
    'the changed values in the places of their keys',
    'write those keys more plainly in the base file, or render another format',
  )
}
