import type { CST, Document, Node, YAMLError } from 'yaml'
import { limits } from '../../../../base/limits.js'
import type { Issue, OnPlace } from '../text/finding.js'
import { yaml } from '../text/libraries.js'
import { withLineFeeds } from '../text/text.js'
import type { OnLiteral, Parsed } from './json.js'
import { YamlBuilder } from './yaml-builder.js'

/**
 * Parses one YAML 1.2 document (core schema) into a JSON value. Keys are strings. These are errors: custom tags,
 * several documents, duplicate or prototype keys, numbers that JavaScript would alter, and exceeding the limits on
 * nesting or values.
 */
export function parseYaml(text: string, onPlace?: OnPlace, onLiteral?: OnLiteral): Parsed {
  if (hasTooManyScalars(text)) return tooLarge
  const documents = compose(withLineFeeds(text))
  if ('issue' in documents) return { issues: [documents.issue] }
  // A `---` with nothing after it does not count as a document.
  const [document, second] = documents.documents.filter(
    (one) => problems(one) || (one.contents && !isEmpty(one.contents)),
  )
  if (!document?.contents || isEmpty(document.contents)) return problems(document) ?? emptyFile
  if (second)
    return {
      issues: [
        { rule: 'yaml/documents', offset: second.range[0], message: 'several documents in one file; write one' },
      ],
    }
  const broken = problems(document)
  if (broken) return broken
  const builder = new YamlBuilder(text, onPlace, onLiteral)
  const value = builder.build(document.contents)
  return builder.issues.length === 0 ? { value, issues: builder.warnings } : { issues: builder.issues }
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
    if (parser.stack.length > limits.nestingDepthMax + 2)
      return {
        issue: {
          rule: 'limit/nesting',
          offset: parser.offset,
          message: `nested deeper than ${limits.nestingDepthMax} levels`,
        },
      }
  }
  for (const token of parser.end()) tokens.push(token)
  const composer = new Composer({ stringKeys: true, uniqueKeys: false, resolveKnownTags: false, prettyErrors: false })
  return { documents: [...composer.compose(tokens, true, text.length)] }
}

function problems(document: Document.Parsed | undefined): Parsed | undefined {
  const found: YAMLError[] = [...(document?.errors ?? []), ...(document?.warnings ?? [])]
  // Report only the tabs, because the library lists their follow-up errors first.
  const tabs = found.filter(({ code }) => code === 'TAB_AS_INDENT')
  const issues: Issue[] = (tabs.length > 0 ? tabs : found).map((error) => ({
    rule: `yaml/${error.code.toLowerCase().replaceAll('_', '-')}`,
    offset: error.pos[0],
    message: error.message.startsWith('Unresolved tag: !')
      ? `${error.message}; quote a text that begins with !`
      : error.message,
  }))
  const { version, explicit } = document?.directives?.yaml ?? {}
  if (explicit && version !== '1.2') issues.push({ rule: 'yaml/version', message: `YAML ${version}; write YAML 1.2` })
  return issues.length > 0 ? { issues } : undefined
}
