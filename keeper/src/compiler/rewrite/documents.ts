/** A file with several documents, as Spring has them. Keeper's value is their merge, and the file keeps them apart. */

import { isDeepStrictEqual } from 'node:util'
import { exactJson } from '@keeper/proto/wire'
import type { Format } from '../formats/parse.js'
import { inDocument } from '../formats/yaml.js'
import { isDelete } from '../overlays/overlays.js'
import { isCondition } from '../spring/conditions.js'
import { type MergeOptions, mergeDocuments } from '../spring/documents.js'
import { type Property, propertiesOf } from '../spring/keys.js'
import { child, isObject, type Json, steps } from '../text/json.js'
import { containerNode, isTemplate, type Node, nodeAt, nodeOf, plainOf } from './node.js'

/** The text with only these documents, in this order. */
export function onlyDocuments(format: Format, text: string, all: readonly Node[], kept: readonly number[]): string {
  const marker = format === 'yaml' ? /^---(?=\s|$)/gm : /^[#!]---[ \t\f]*$/gm
  const markers = Array.from(text.matchAll(marker), ({ index }) => index)
  const starts = all.map(({ place }, index) =>
    index === 0 ? 0 : (markers.findLast((offset) => offset <= (place?.start ?? 0)) ?? 0),
  )
  const lineEnd = /\r?\n/.exec(text)?.[0] ?? '\n'
  const parts = kept.map((index, position) => {
    const part = text.slice(starts[index], starts[index + 1])
    const before = index === 0 && position > 0 ? `${format === 'yaml' ? '---' : '#---'}${lineEnd}` : ''
    return before + part + (part.endsWith('\n') || position === kept.length - 1 ? '' : lineEnd)
  })
  return parts.length === 0 && format === 'yaml' ? `{}${lineEnd}` : parts.join('')
}

/**
 * A copy with `inner` at `path`. Undefined removes the value, and each map that this leaves empty. `copies` has the maps
 * that earlier calls have made, which are changed in place.
 */
function withNode(
  copies: Set<Node>,
  node: Node | undefined,
  [name, ...rest]: readonly string[],
  inner: Node | undefined,
): Node | undefined {
  if (name === undefined) return inner
  const map = node?.kind === 'map' ? node : containerNode('map', [])
  const copy = copies.has(map) ? map : { ...map, members: new Map(map.members) }
  copies.add(copy)
  const members = copy.members as Map<string, Node>
  const member = withNode(copies, members.get(name), rest, inner)
  if (member && (inner || member.members.size > 0)) members.set(name, member)
  else members.delete(name)
  return copy
}

const leavesOf = (node: Node): { readonly property: Property; readonly leaf: Node | undefined }[] =>
  propertiesOf(plainOf(node), '').map((property) => ({ property, leaf: nodeAt(node, property.path) }))

function without(document: Node, isGone: (property: Property, leaf: Node | undefined) => boolean): Node {
  const copies = new Set<Node>()
  return leavesOf(document)
    .filter(({ property, leaf }) => isGone(property, leaf))
    .reduce((node, { property }) => withNode(copies, node, property.path, undefined) ?? node, document)
}

/** Removes a document's condition, because Keeper has already chosen it, whatever profile the program starts with. */
export const withoutCondition = (document: Node): Node => without(document, isCondition)

export interface MergedDocuments {
  readonly node: Node
  /** Gives the documents whose merge is `wanted`, or undefined if it finds none. */
  split(wanted: Node): Node[] | undefined
}

export function mergeNodes(documents: readonly Node[], options: MergeOptions): MergedDocuments {
  const [first] = documents
  if (first && documents.length === 1) return { node: first, split: (wanted) => [wanted] }
  const { value, anchorOf } = mergeDocuments(documents.map(plainOf), options)
  const build = (part: Json, pointer: string): Node => {
    if (isObject(part) && Object.keys(part).length > 0 && !isDelete(part))
      return containerNode(
        'map',
        Object.entries(part).map(([name, one]) => [name, build(one, child(pointer, name))]),
      )
    const anchor = inDocument(anchorOf(pointer))
    const written = nodeAt(documents[anchor.index], steps(anchor.pointer))
    return written && isDeepStrictEqual(plainOf(written), part) ? written : nodeOf(part)
  }
  const node = build(value, '')
  const split = (wanted: Node): Node[] | undefined => {
    const winners = new Set(leavesOf(node).map(({ leaf }) => leaf))
    const leaves = leavesOf(wanted)
    const edited = [...documents]
    const copies = new Set<Node>()
    for (const { property, leaf } of leaves) {
      if (winners.has(leaf)) continue
      const { index, pointer } = inDocument(anchorOf(property.anchor))
      edited[index] = withNode(copies, edited[index], steps(pointer), leaf) as Node
    }
    const staying = new Set(leaves.map(({ leaf }) => leaf))
    const fieldsOf = (some: Node): Set<string> => new Set(propertiesOf(plainOf(some), '').map(({ field }) => field))
    const gone = fieldsOf(node).difference(fieldsOf(wanted))
    // A value that a later document overrides stays, unless it has a placeholder or the edit removes the override.
    const isGone = ({ field, value }: Property, leaf: Node | undefined): boolean =>
      !staying.has(leaf) && (winners.has(leaf) || gone.has(field) || isTemplate(exactJson(value)))
    const result = edited.map((document) => without(document, isGone))
    return isDeepStrictEqual(mergeDocuments(result.map(plainOf), options).value, plainOf(wanted)) ? result : undefined
  }
  return { node, split }
}
