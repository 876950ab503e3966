/** Finds the sections and statements of TOML, INI, conf, .properties and .env. */

import { linesOf } from '../formats/ini.js'
import type { Parsed } from '../formats/json.js'
import { INDENT } from '../formats/print-sections.js'
import { parseToml } from '../formats/toml.js'
import { type TomlSpan, tomlSpans } from '../formats/toml-places.js'
import { inDocument } from '../formats/yaml.js'
import type { OnPlace } from '../text/finding.js'
import { at, below, child, isArray, isObject, type Json, parent, steps } from '../text/json.js'
import { containerNode, type Node, type NodePlace, type PlacedNode, scalarNode } from './node.js'

/** A key with its value. A path begins with the index of its document. */
export interface Statement {
  readonly path: readonly string[]
  readonly node: PlacedNode
}

/** A header with the statements below it. Several sections may have one path. */
export interface OutlineSection {
  readonly path: readonly string[]
  /** An offset in the header's line. The top of a document has none. */
  readonly header?: number
  readonly statements: Statement[]
}

export interface Outline {
  readonly documents: readonly Node[]
  /** Empty in JSON and YAML. */
  readonly sections: readonly OutlineSection[]
}

export type LineParser = (text: string, onPlace?: OnPlace) => Parsed

const lineStart = (text: string, offset: number): number => (offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1)

/** The statements of a format that has only texts, in their order. Undefined if the text has errors. */
export function statementsIn(parse: LineParser, text: string): { values: Json[]; statements: Statement[] } | undefined {
  const found: (TomlSpan & { readonly pointer: string })[] = []
  const { value, documents } = parse(text, (pointer, from, start, end) => {
    if (end !== undefined) found.push({ pointer, from, start, end })
  })
  if (value === undefined) return undefined
  const values = [...(documents ?? [value])]
  const statements = found.map(({ pointer, ...span }): Statement => {
    const inner = documents ? inDocument(pointer) : { index: 0, pointer }
    const path = [String(inner.index), ...steps(inner.pointer)]
    const node = {
      ...scalarNode(path.reduce<Json | undefined>(below, values) ?? ''),
      text: text.slice(span.start, span.end),
      key: text.slice(span.from, span.start),
      indent: text.slice(lineStart(text, span.from), span.from),
      place: { name: path.at(-1) ?? '', ...span },
    }
    return { path, node }
  })
  return { values, statements: statements.sort((a, b) => a.node.place.from - b.node.place.from) }
}

/** For .properties and .env, where each document is one section. */
export function outlineFlat(parse: LineParser, text: string): Outline {
  const { values = [], statements = [] } = statementsIn(parse, text) ?? {}
  const sections = values.map((_, index): OutlineSection => ({ path: [String(index)], statements: [] }))
  for (const statement of statements) sections[Number(statement.path[0])]?.statements.push(statement)
  return outlineOf(values, sections)
}

/** For INI and conf, where each line that belongs to no statement is a header. */
export function outlineSections(parse: LineParser, text: string): Outline {
  const { values = [], statements = [] } = statementsIn(parse, text) ?? {}
  let section: OutlineSection = { path: ['0'], statements: [] }
  const sections = [section]
  const rest = /[^\r\n]*/y
  let next = 0
  let end = -1
  for (const { content, offset } of linesOf(text)) {
    if (content === '' || offset < end) continue
    const statement = statements[next]
    if (statement?.node.place.from === offset) {
      next++
      end = rest.lastIndex = statement.node.place.end
      section.statements.push({ ...statement, node: { ...statement.node, tail: rest.exec(text)?.[0] } })
    } else {
      section = { path: ['0', ...pathOf(parse, content)], header: offset, statements: [] }
      sections.push(section)
    }
  }
  return outlineOf(values, sections)
}

function pathOf(parse: LineParser, header: string): string[] {
  let last = ''
  parse(`${header}\n${INDENT}key = value`, (pointer) => {
    last = pointer
  })
  return steps(parent(last))
}

export function outlineToml(text: string): Outline {
  const { value: whole = {} } = parseToml(text)
  const spans = new Map<string, TomlSpan>()
  const outline = (pointer: string, name: string, value: Json, outer: TomlSpan): PlacedNode => {
    // A table that a dotted key makes within braces has no text of its own.
    const place = { ...(spans.get(pointer) ?? outer), name }
    if (!isArray(value) && !isObject(value))
      return { ...scalarNode(value), text: text.slice(place.start, place.end), place }
    const written = Object.entries(value)
      .map(([key, part]) => outline(child(pointer, key), key, part, place))
      .sort((a, b) => a.place.from - b.place.from)
    const isPlain = spans.has(pointer) && Object.keys(value).every((key) => spans.has(child(pointer, key)))
    const members = written.map((one) => [one.place.name, one] as const)
    return {
      ...containerNode(isArray(value) ? 'list' : 'map', members),
      place: { ...place, layout: isPlain ? 'inline' : 'opaque', written },
    }
  }
  const sections: OutlineSection[] = [{ path: ['0'], statements: [] }]
  tomlSpans(text, {
    header: (pointer, header) => sections.push({ path: ['0', ...steps(pointer)], header, statements: [] }),
    value: (pointer, span) => spans.set(pointer, span),
    statement(pointer, span) {
      const path = ['0', ...steps(pointer)]
      const node = outline(pointer, path.at(-1) ?? '', at(whole, pointer) ?? null, span)
      const indent = text.slice(lineStart(text, span.from), span.from)
      sections.at(-1)?.statements.push({ path, node: { ...node, indent } })
      spans.clear()
    },
  })
  return outlineOf([whole], sections)
}

/** Makes the tables and lists that headers and keys imply. Their places serve only to tell them from an overlay's. */
function outlineOf(values: readonly Json[], sections: readonly OutlineSection[]): Outline {
  const root = new Map<string, Node>()
  const membersAt = (path: readonly string[], offset: number): Map<string, Node> => {
    let members = root
    let value: Json | undefined = values
    for (const name of path) {
      value = below(value, name)
      const place: NodePlace = { name, from: offset, start: offset, end: offset }
      const next = members.get(name) ?? { ...containerNode(isArray(value) ? 'list' : 'map', []), place }
      members.set(name, next)
      members = next.members as Map<string, Node>
    }
    return members
  }
  for (const { path, header, statements } of sections) {
    membersAt(path, header ?? statements[0]?.node.place.from ?? 0)
    for (const one of statements)
      membersAt(one.path.slice(0, -1), one.node.place.from).set(one.node.place.name, one.node)
  }
  return { documents: [...root.values()], sections }
}
