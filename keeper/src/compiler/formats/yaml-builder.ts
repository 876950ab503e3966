import { isDeepStrictEqual } from 'node:util'
import type { Alias, Node, Pair, Scalar, YAMLMap, YAMLSeq } from 'yaml'
import { limits } from '../../base/limits.js'
import { doubt, type Issue, type OnPlace } from '../text/finding.js'
import {
  child,
  int64Of,
  isArray,
  isObject,
  type Json,
  type JsonObject,
  keyProblem,
  numberProblem,
} from '../text/json.js'
import { yaml } from '../text/libraries.js'
import type { Doubt } from '../types.js'
import { hasWideComma } from './causes.js'
import type { OnLiteral } from './json.js'
import { hasOlderType, type Literal, lacksSpace, lacksSpaceAdvice } from './yaml-ambiguities.js'

interface Built {
  readonly value: Json
  /** Values in it, itself included, aliases counted as if written out. */
  readonly size: number
  /** Levels of containers, 0 for a scalar; aliases counted as if written out. */
  readonly depth: number
}

interface Merge {
  readonly node: unknown
  readonly sources: readonly JsonObject[]
}

const scalar = (value: Json): Built => ({ value, size: 1, depth: 0 })
const nothing = scalar(null)
const mergedTwice =
  'two << give this key different values, and readers differ on which wins: write one <<: [*winner, *other]'
const wideComma = 'a full-width comma separates no items: write [a, b] with a plain comma, or quote the text'
const wideIndent = 'the line is indented with a no-break or wide space: write plain spaces'
const splitHint = 'split the file into several configs'

/**
 * Turns YAML nodes into JSON values. The library could do it, but it does not count aliases as if they were written
 * out, and gives errors without a place.
 */
export class YamlBuilder {
  readonly issues: Issue[] = []
  readonly doubts: Issue[] = []
  readonly literals: Literal[] = []
  /** A literal is built as a list of its value. So its final pointers can be found after aliases and merges. */
  readonly #marks = new Map<Json, Omit<Literal, 'pointer'>>()
  readonly #text: string
  readonly #onPlace: OnPlace | undefined
  readonly #onLiteral: OnLiteral | undefined
  /** The value of each anchor, with its length in characters when expanded. */
  readonly #anchors = new Map<string, Built & { readonly chars: number }>()
  /** Total expanded size of the aliases so far. */
  readonly #aliased = { values: 0, chars: 0 }
  /** True once a limit is exceeded. No further node is built. */
  #stopped = false

  constructor(text: string, onPlace: OnPlace | undefined, onLiteral: OnLiteral | undefined) {
    this.#text = text
    this.#onPlace = onPlace
    this.#onLiteral = onLiteral
  }

  /** Builds a document, whose values get places below `pointer`. The limits on aliases hold for all documents together. */
  build(root: Node, pointer: string): Json {
    this.#anchors.clear()
    this.#marks.clear()
    const { value } = this.#node(root, pointer, offsetOf(root))
    return this.#marks.size === 0 || this.issues.length > 0 ? value : this.#unmarked(value, pointer)
  }

  #marked(node: Scalar, origin: string, value: Json): Built {
    const mark = [value]
    this.#marks.set(mark, { text: node.source ?? '', value, offset: offsetOf(node), origin })
    return scalar(mark)
  }

  #unmarked(value: Json, pointer: string): Json {
    const below = (part: Json, key: string | number): Json =>
      typeof part === 'object' ? this.#unmarked(part, child(pointer, key)) : part
    if (isObject(value)) return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, below(part, key)]))
    if (!isArray(value)) return value
    const mark = this.#marks.get(value)
    if (!mark) return value.map(below)
    this.literals.push({ ...mark, pointer })
    return mark.value
  }

  /** `key` is the offset of the node's key, or of the node itself if it has no key. */
  #node(node: unknown, pointer: string, key: number): Built {
    if (this.#stopped) return nothing
    this.#onPlace?.(pointer, key, offsetOf(node))
    if (yaml().isAlias(node)) return this.#alias(node, pointer)
    const aliasedBefore = this.#aliased.chars
    let built = nothing
    if (yaml().isMap(node)) built = this.#map(node, pointer)
    else if (yaml().isSeq(node)) built = this.#seq(node, pointer)
    else if (yaml().isScalar(node)) built = this.#scalar(node, pointer)
    if (built.size > limits.valuesPerFileMax)
      this.#stop(node, 'limit/values', `more than ${limits.valuesPerFileMax} values, aliases written out: ${splitHint}`)
    if (built.depth > limits.nestingDepthMax)
      this.#stop(node, 'limit/nesting', `nested deeper than ${limits.nestingDepthMax} levels, aliases written out`)
    const anchor = (node as { anchor?: string } | null)?.anchor
    if (anchor) {
      const [start = 0, end = 0] = (node as Node).range ?? []
      this.#anchors.set(anchor, { ...built, chars: end - start + this.#aliased.chars - aliasedBefore })
    }
    return built
  }

  #alias(node: Alias, pointer: string): Built {
    const built = this.#anchors.get(node.source)
    if (!built)
      return this.#error(
        node,
        'yaml/alias',
        pointer,
        `no anchor &${node.source} before this alias is complete; quote a text that begins with *`,
      )
    this.#aliased.values += built.size
    this.#aliased.chars += built.chars
    const stopAt = (limit: string): Built =>
      this.#stop(node, 'limit/yaml-aliases', `the aliases stand for more than ${limit}: ${splitHint}`)
    if (this.#aliased.values > limits.valuesPerFileMax) return stopAt(`${limits.valuesPerFileMax} values`)
    if (this.#aliased.chars > limits.yamlAliasedBytesMax) return stopAt(`${limits.yamlAliasedBytesMax} bytes`)
    return built
  }

  #seq(node: YAMLSeq, pointer: string): Built {
    const joined = node.flow && node.items.find((item) => hasWideComma(plainText(item)))
    if (joined) this.#doubt('slip', joined, 'yaml/comma', pointer, wideComma)
    const items = node.items.map((item, index) => this.#node(item, child(pointer, index), offsetOf(item)))
    return {
      value: items.map((item) => item.value),
      size: items.reduce((sum, item) => sum + item.size, 1),
      depth: items.reduce((most, item) => Math.max(most, item.depth + 1), 1),
    }
  }

  #map(node: YAMLMap, pointer: string): Built {
    const own: Record<string, Json> = {}
    const merged: Merge[] = []
    let size = 1
    let depth = 1
    for (const pair of node.items) {
      const built = isMerge(pair) ? this.#merge(pair, pointer, merged) : this.#member(pair, pointer, own)
      size += built.size
      depth = Math.max(depth, built.depth + 1)
      if (this.#stopped) return nothing
    }
    if (merged.length > 1) this.#checkMerges(merged, own, pointer)
    return {
      value:
        merged.length === 0
          ? own
          : withMerged(
              own,
              merged.flatMap(({ sources }) => sources),
            ),
      size,
      depth,
    }
  }

  /** Reports two `<<` keys that give one key different values, because YAML does not define which of them wins. */
  #checkMerges(merges: readonly Merge[], own: JsonObject, pointer: string): void {
    const first = new Map<string, Json>()
    for (const { node, sources } of merges)
      for (const [key, value] of Object.entries(withMerged({}, sources))) {
        if (!first.has(key)) first.set(key, value)
        else if (!Object.hasOwn(own, key) && !isDeepStrictEqual(first.get(key), value))
          this.#doubt('reading', node, 'yaml/merge-twice', child(pointer, key), mergedTwice)
      }
  }

  #member(pair: Pair, pointer: string, own: Record<string, Json>): Built {
    const key = String((pair.key as Scalar | null)?.value ?? '')
    const here = child(pointer, key)
    const refused = keyProblem(key)
    if (refused) this.#error(pair.key, 'value/unsafe-key', here, refused)
    const built = this.#withSpacesChecked(pair, here, this.#node(pair.value, here, offsetOf(pair.key)))
    if (Object.hasOwn(own, key) && !isDeepStrictEqual(own[key], built.value))
      this.#error(pair.key, 'yaml/duplicate-key', here, `duplicate key ${JSON.stringify(key)}`)
    if (!refused) own[key] = built.value
    return built
  }

  /** Finds wrong or missing spaces that give valid YAML of another shape. */
  #withSpacesChecked({ key, value }: Pair, pointer: string, built: Built): Built {
    if (/^[\u00a0\u200b\u3000]/.test(plainText(key))) this.#doubt('slip', key, 'yaml/indent', pointer, wideIndent)
    if (!value && lacksSpace(plainText(key))) this.#doubt('slip', key, 'yaml/space', pointer, lacksSpaceAdvice)
    // A value such as `host:80` on its key's line is normal.
    const isAlone = lacksSpace(plainText(value)) && this.#text.slice(offsetOf(key), offsetOf(value)).includes('\n')
    return isAlone ? this.#marked(value as Scalar, pointer, built.value) : built
  }

  /** `<<: *a` or `<<: [*a, *b]`: keys that the map itself lacks; earlier sources win (yaml.org/type/merge.html). */
  #merge(pair: Pair, pointer: string, merged: Merge[]): Built {
    const built = this.#node(pair.value, child(pointer, '<<'), offsetOf(pair.key))
    const sources: JsonObject[] = []
    merged.push({ node: pair.key, sources })
    for (const source of isArray(built.value) ? built.value : [built.value]) {
      if (isObject(source)) sources.push(source)
      else this.#error(pair.value, 'yaml/merge', pointer, 'a merge key takes a map or a list of maps')
    }
    return built
  }

  #scalar(node: Scalar, pointer: string): Built {
    const { value, source = '' } = node
    if (typeof value === 'number') {
      const exact = this.#onLiteral ? undefined : int64Of(source, value)
      const problem = exact === undefined && numberProblem(source, value)
      if (problem && !this.#onLiteral) this.#error(node, 'value/number', pointer, problem)
      const number = exact ?? this.#onLiteral?.(source, value) ?? value
      return node.tag || String(exact ?? value) === source ? scalar(number) : this.#marked(node, pointer, number)
    }
    if (typeof value === 'boolean') return scalar(this.#onLiteral?.(source, value) ?? value)
    if (hasOlderType(plainText(node))) return this.#marked(node, pointer, source)
    if (typeof value === 'string' || value === null) return scalar(value)
    return this.#error(node, 'yaml/type', pointer, 'a value that JSON does not have')
  }

  #error(node: unknown, rule: string, pointer: string, message: string): Built {
    this.issues.push({ rule, offset: offsetOf(node), pointer, message })
    return nothing
  }

  #doubt(kind: Doubt, node: unknown, rule: string, pointer: string, message: string): void {
    this.doubts.push(doubt(kind, { rule, offset: offsetOf(node), pointer, message }))
  }

  #stop(node: unknown, rule: string, message: string): Built {
    if (!this.#stopped) this.issues.push({ rule, offset: offsetOf(node), message })
    this.#stopped = true
    return nothing
  }
}

const offsetOf = (node: unknown): number => (node as Node | null)?.range?.[0] ?? 0

/** The text of a scalar without quotes or a tag; '' for any other node. */
const plainText = (node: unknown): string =>
  yaml().isScalar(node) && node.type === 'PLAIN' && !node.tag && typeof node.value === 'string' ? node.value : ''

const isMerge = (pair: Pair): boolean =>
  yaml().isScalar(pair.key) && pair.key.value === '<<' && pair.key.type === 'PLAIN'

function withMerged(own: Record<string, Json>, merged: readonly JsonObject[]): JsonObject {
  const value: Record<string, Json> = {}
  for (const source of merged.toReversed()) Object.assign(value, source)
  return Object.assign(value, own)
}
