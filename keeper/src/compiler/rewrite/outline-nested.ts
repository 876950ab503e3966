/** Turns the syntax trees of the JSON and YAML libraries into nodes. The texts have compiled, so nothing is checked. */

import type { Node as JsonNode } from 'jsonc-parser'
import type { CST, Pair, ParsedNode, YAMLMap, YAMLSeq } from 'yaml'
import { int64Of, type Json } from '../text/json.js'
import { jsonc, yaml } from '../text/libraries.js'
import { withLineFeeds } from '../text/text.js'
import { containerNode, type Node, type PlacedNode, scalarNode } from './node.js'

const exact = (value: Json, literal: string): Json =>
  typeof value === 'number' ? (int64Of(literal, value) ?? value) : value

export function outlineJson(text: string): PlacedNode[] {
  const outline = (node: JsonNode, name: string, from: number): PlacedNode => {
    const place = { name, from, start: node.offset, end: node.offset + node.length }
    if (node.type !== 'object' && node.type !== 'array') {
      const literal = text.slice(place.start, place.end)
      return { ...scalarNode(exact(node.value, literal)), text: literal, place }
    }
    const written = (node.children ?? []).map((member, index) => {
      const [key, value] = node.type === 'object' ? (member.children ?? []) : []
      return outline(value ?? member, key?.value ?? String(index), member.offset)
    })
    const members = written.map((one) => [one.place.name, one] as const)
    return {
      ...containerNode(node.type === 'object' ? 'map' : 'list', members),
      place: { ...place, layout: 'inline', written },
    }
  }
  const root = jsonc().parseTree(text, [], { allowTrailingComma: true })
  return root ? [outline(root, '', root.offset)] : []
}

/** The documents that are not empty. */
export function outlineYaml(source: string): PlacedNode[] {
  const text = withLineFeeds(source)
  const options = { stringKeys: true, uniqueKeys: false, resolveKnownTags: false, keepSourceTokens: true }
  return yaml()
    .parseAllDocuments(text, options)
    .flatMap(({ contents }) => {
      if (!contents || (yaml().isScalar(contents) && contents.value === null && !contents.source)) return []
      return new YamlOutline(text).node(contents, { name: '', from: contents.range[0] })
    })
}

/** Where a value stands in its container. */
interface Slot {
  readonly name: string
  readonly from: number
  readonly lead?: number | undefined
  readonly key?: string | undefined
  readonly isMerge?: boolean
}

const indicator = (tokens: readonly CST.SourceToken[] | undefined, type: string): number | undefined =>
  tokens?.find((token) => token.type === type)?.offset

class YamlOutline {
  readonly #text: string
  readonly #anchors = new Map<string, Node>()

  constructor(text: string) {
    this.#text = text
  }

  node(node: ParsedNode | null, { key, ...slot }: Slot): PlacedNode {
    const { isAlias, isScalar } = yaml()
    if (!node) return { ...scalarNode(null), key, place: { ...slot, start: slot.from, end: slot.from } }
    const [start, valueEnd] = node.range
    // A block scalar ends with its line.
    const end = valueEnd - (/\r?\n$/.exec(this.#text.slice(Math.max(start, valueEnd - 2), valueEnd))?.[0].length ?? 0)
    const place = { ...slot, start, end, anchor: node.anchor }
    if (isAlias(node))
      return { ...(this.#anchors.get(node.source) ?? scalarNode(null)), key, place: { ...place, alias: node.source } }
    let built: PlacedNode
    if (isScalar(node)) {
      const text = this.#text.slice(start, end)
      // The text begins after a tag, and means something else without it.
      const written = node.tag ? `!<${node.tag}> ${text}`.replace(/^!<tag:yaml\.org,2002:(\w+)>/, '!!$1') : text
      const empty = text === '' &&
        !node.tag &&
        !node.anchor &&
        slot.lead !== undefined && { start: slot.lead, end: slot.lead }
      built = { ...scalarNode(exact(node.value as Json, text)), text: written, key, place: { ...place, ...empty } }
    } else built = { ...this.#collection(node, place), key }
    if (node.anchor) this.#anchors.set(node.anchor, built)
    return built
  }

  #collection(node: YAMLMap.Parsed | YAMLSeq.Parsed, place: PlacedNode['place']): PlacedNode {
    const isMap = yaml().isMap(node)
    const dashes = node.srcToken?.type === 'block-seq' ? node.srcToken.items : []
    const written = isMap
      ? node.items.map((pair) => this.#pair(pair))
      : node.items.map((item, index) => {
          const dash = indicator(dashes[index]?.start, 'seq-item-ind')
          return this.node(item, {
            name: String(index),
            from: dash ?? item.range[0],
            lead: dash === undefined ? undefined : dash + 1,
          })
        })
    const own = new Set(written.flatMap(({ place }) => (place.isMerge ? [] : place.name)))
    const members = new Map<string, Node>()
    for (const one of written)
      if (!one.place.isMerge) members.set(one.place.name, one)
      else
        for (const [name, member] of mergedBy(one)) if (!own.has(name) && !members.has(name)) members.set(name, member)
    // Such as `[a: 1]`, `{a, b}`, `? a` and `&anchor a: 1`.
    const isUnusual =
      isMap &&
      ((node.flow && this.#text[place.start] !== '{') ||
        node.items.some(
          ({ key, value, srcToken }) =>
            !value || key.anchor || key.tag || indicator(srcToken?.start, 'explicit-key-ind') !== undefined,
        ))
    const end = node.flow ? place.end : (written.at(-1)?.place.end ?? place.end)
    const layout = isUnusual ? 'opaque' : node.flow ? 'inline' : 'block'
    return { ...containerNode(isMap ? 'map' : 'list', members), place: { ...place, end, layout, written } }
  }

  #pair({ key, value, srcToken }: Pair<ParsedNode, ParsedNode | null>): PlacedNode {
    const [from, end] = key.range
    const name = yaml().isScalar(key) ? String(key.value ?? '') : ''
    const colon = indicator(srcToken?.sep, 'map-value-ind')
    const written = this.#text.slice(from, end)
    if (key.anchor) this.#anchors.set(key.anchor, scalarNode(name))
    const lead = colon === undefined ? undefined : colon + 1
    return this.node(value, { name, from, lead, key: written, isMerge: written === '<<' })
  }
}

/** The members that the value of a `<<` gives. The first of a name wins. */
export const mergedBy = (node: Node): (readonly [string, Node])[] =>
  (node.kind === 'list' ? [...node.members.values()] : [node]).flatMap(({ members }) => [...members])
