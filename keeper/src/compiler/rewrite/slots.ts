/** A *slot* is a scalar with a placeholder. A keeper sends the slots of a spelling, so that no host has to parse it. */

import type { Json } from '../text/json.js'
import { NestedEditor } from './edit-nested.js'
import { lineFormats } from './line-formats.js'
import { completed, counterpart, isTemplate, type PlacedNode, scalarNode } from './node.js'
import { json, toml, yaml } from './print-nested.js'
import { baseOutlineOf, type SourceText } from './rewrite.js'
import { Splices } from './splices.js'
import { TextWriter } from './writers.js'

export interface Slot extends Omit<PlacedNode, 'kind' | 'members'> {
  readonly path: readonly string[]
  /** True between brackets. */
  readonly isInline: boolean
}

/** Undefined for several documents, whose keys have other paths in the value. */
export function slotsIn(source: SourceText): Slot[] | undefined {
  const { documents, sections } = baseOutlineOf(source)
  if (documents.length !== 1) return undefined
  const slots: Slot[] = []
  const visit = (
    { kind: _, members: _members, ...node }: PlacedNode,
    path: readonly string[],
    isInline: boolean,
  ): void => {
    const { alias, written = [], layout } = node.place
    if (alias === undefined && isTemplate(node.value)) slots.push({ ...node, path, isInline })
    for (const one of written as PlacedNode[]) visit(one, [...path, one.place.name], isInline || layout !== 'block')
  }
  if (sections.length === 0) visit(documents[0] as PlacedNode, [], false)
  for (const { path, node } of sections.flatMap(({ statements }) => statements)) visit(node, path.slice(1), true)
  return slots
}

/** Fills in the slots of a text. Undefined unless each value is a one-line scalar, because other values must be checked by parsing. */
export function withSlotsFilled({ format, text }: SourceText, slots: readonly Slot[], value: Json): string | undefined {
  const splices = new Splices(text)
  const lines = lineFormats[format]
  const writer = lines && new TextWriter(splices, lines, { documents: [], sections: [] })
  const editor = new NestedEditor(splices, format === 'yaml' ? yaml : format === 'toml' ? toml : json)
  for (const { path, isInline, ...written } of slots) {
    const old = { ...scalarNode(null), ...written }
    const part = path.reduce<Json | undefined>(counterpart, value)
    if (part === undefined || typeof part === 'object') return undefined
    if (writer) writer.edit(old, completed(old, part), path)
    else editor.edit(old, completed(old, part), isInline)
  }
  return splices.needsReparse ? undefined : splices.result()
}
