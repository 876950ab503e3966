import type { CST, Document, Node, YAMLError } from 'yaml'
import { limits } from '../../base/limits.js'
import type { Issue, OnPlace } from '../text/finding.js'
import { tooDeep } from '../text/finding.js'
import { yaml } from '../text/libraries.js'
import { withLineFeeds } from '../text/text.js'
import type { OnLiteral, Parsed } from './json.js'
import { YamlBuilder } from './yaml-builder.js'

/** Where the values of a file's document begin. The first has the top; the second is at `/---/2`. */
export const documentPointer = (index: number): string => (index === 0 ? '' : `/---/${index + 1}`)

/** Takes a pointer apart into the index of its document, and the pointer within that. */
export function inDocument(pointer: string): { index: number; pointer: string } {
  const [prefix = '', number = 1] = /^\/---\/(\d+)/.exec(pointer) ?? []
  return { index: Number(number) - 1, pointer: pointer.slice(prefix.length) }
}

/**
 * Parses the YAML 1.2 documents (core schema) of a text into JSON values. Keys are strings. These are errors: custom
 * tags, a key with two values, prototype keys, numbers that JavaScript would alter, and exceeding the limits on nesting or values.
 */
export function parseYaml(text: string, onPlace?: OnPlace, onLiteral?: OnLiteral): Parsed {
  if (hasTooManyScalars(text)) return tooLarge
  const composed = compose(withLineFeeds(text))
  if ('issue' in composed) return { issues: [composed.issue] }
  const broken = composed.documents.map((document) => problems(document, text)).find(Boolean)
  if (broken) return broken
  // A `---` with nothing after it does not count as a document.
  const roots = composed.documents.flatMap(({ contents }) => (contents && !isEmpty(contents) ? [contents] : []))
  const builder = new YamlBuilder(text, onPlace, onLiteral)
  const documents = roots.map((root, index) => builder.build(root, documentPointer(index)))
  const [value] = documents
  if (value === undefined) return emptyFile
  if (builder.issues.length > 0) return { issues: builder.issues }
  const { literals, doubts } = builder
  return { value, ...(documents.length > 1 && { documents }), ...(literals.length > 0 && { literals }), issues: doubts }
}

const tooLarge: Parsed = {
  issues: [
    {
      rule: 'limit/values',
      message: `more than ${limits.yamlScalarsMax} keys and values in a YAML file: write it as JSON, or split it`,
    },
  ],
}

/** Counts before parsing, because a larger syntax tree would exhaust the compiler's memory. */
function hasTooManyScalars(text: string): boolean {
  // Each scalar needs at least two characters with its separator, so a shorter text cannot exceed the limit.
  if (text.length < 2 * limits.yamlScalarsMax) return false
  const { CST, Lexer } = yaml()
  let count = 0
  for (const lexeme of new Lexer().lex(text))
    if ((lexeme === CST.SCALAR || lexeme[0] === '"' || lexeme[0] === "'") && ++count > limits.yamlScalarsMax)
      return true
  return false
}

const emptyFile: Parsed = {
  issues: [{ rule: 'yaml/empty', message: 'empty file: write {} for a config without values' }],
}

/** True if the document has no content. An explicit `null` or `~` counts as content. */
const isEmpty = (node: Node): boolean => yaml().isScalar(node) && node.value === null && !node.source

type Documents = Document.Parsed[]

/** Parses the documents. It limits the depth before composing, because the library's composer is recursive. */
function compose(text: string): { documents: Documents } | { issue: Issue } {
  const { Composer, Lexer, Parser } = yaml()
  const parser = new Parser()
  const tokens: CST.Token[] = []
  for (const lexeme of new Lexer().lex(text)) {
    for (const token of parser.next(lexeme)) tokens.push(token)
    if (parser.stack.length > limits.nestingDepthMax + 2) return { issue: { ...tooDeep, offset: parser.offset } }
  }
  for (const token of parser.end()) tokens.push(token)
  const composer = new Composer({ stringKeys: true, uniqueKeys: false, resolveKnownTags: false, prettyErrors: false })
  return { documents: [...composer.compose(tokens, true, text.length)] }
}

function problems(document: Document.Parsed, text: string): Parsed | undefined {
  const found: YAMLError[] = [...document.errors, ...document.warnings]
  const [offset = 0] = document.errors[0]?.pos ?? []
  // The library's errors about a selector or a placeholder in flow style do not name the cause.
  if (offset > 0 && /^[\w$]\{/.test(text.slice(offset - 1, offset + 1)))
    return {
      issues: [{ rule: 'yaml/braces', offset, message: 'inside [ ] or { }, put a text with { in single quotes' }],
    }
  // Report only the tabs, because the library lists their follow-up errors first.
  const tabs = found.filter(({ code }) => code === 'TAB_AS_INDENT')
  const issues: Issue[] = (tabs.length > 0 ? tabs : found).map((error) => ({
    rule: `yaml/${error.code.toLowerCase().replaceAll('_', '-')}`,
    offset: error.pos[0],
    message: error.message.startsWith('Unresolved tag: !')
      ? `${error.message}; quote a text that begins with !`
      : error.message,
  }))
  const { version, explicit } = document.directives?.yaml ?? {}
  if (explicit && version !== '1.2') issues.push({ rule: 'yaml/version', message: `YAML ${version}; write YAML 1.2` })
  return issues.length > 0 ? { issues } : undefined
}
