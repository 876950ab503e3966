import type { SecretUse } from '../../model/records/config.js'
import { isSecretName } from '../../model/records/secret.js'
import type { Issue } from '../text/finding.js'
import { child, isArray, isObject, type Json } from '../text/json.js'

/** `${ref:push/common#/redis/addr}`: a value of another config. */
export interface Ref {
  readonly kind: 'ref'
  /** As it is written, with `${` and `}`. */
  readonly text: string
  /** Where it begins in its string. */
  readonly at: number
  readonly name: string
  /** JSON pointer; '' for the whole value. */
  readonly pointer: string
}

/** `${secret:name}` or `${secret:name|url}`: stays in the value. The keeper fills it in when it sends the value. */
export interface Secret {
  readonly kind: 'secret'
  readonly text: string
  readonly at: number
  readonly name: string
}

/** `${ref:process#/ports/http}`: stays in the value. It is filled in when a file is rendered for a process. */
export interface ProcessRef {
  readonly kind: 'process'
  readonly text: string
  readonly at: number
  readonly pointer: string
}

export type Placeholder = Ref | Secret | ProcessRef

const placeholder = /\$\{(ref|secret):([^{}]*)\}/g
const opened = /\$\{(ref|secret):/g

/** The placeholders of a string, in order; any other `${…}` is left alone. */
export function placeholdersIn(text: string): Placeholder[] {
  if (!text.includes('${')) return []
  return [...text.matchAll(placeholder)].map((match): Placeholder => {
    const [all, kind, body = ''] = match
    if (kind === 'secret') return { kind: 'secret', text: all, at: match.index, name: body.replace(/\|url$/, '') }
    const hash = body.indexOf('#')
    const name = hash < 0 ? body : body.slice(0, hash)
    const found = { text: all, at: match.index, pointer: hash < 0 ? '' : body.slice(hash + 1) }
    return name === 'process' ? { kind: 'process', ...found } : { kind: 'ref', name, ...found }
  })
}

/** The place of a placeholder in the string at `pointer`. A string at the top is a whole file, so the offset holds there. */
export const placeOfPlaceholder = (
  pointer: string,
  { at }: { readonly at: number },
): { pointer: string; offset?: number } => (pointer === '' ? { pointer, offset: at } : { pointer })

/** Calls `visit` with every string of `value` that has a `${`, and its pointer. */
export function eachTemplate(value: Json, visit: (text: string, pointer: string) => void, pointer = ''): void {
  if (typeof value === 'string') {
    if (value.includes('${')) visit(value, pointer)
  } else if (isArray(value)) {
    for (const [at, item] of value.entries())
      if (mayHavePlaceholder(item)) eachTemplate(item, visit, child(pointer, at))
  } else if (isObject(value)) {
    for (const key of Object.keys(value)) eachTemplate(value[key] as Json, visit, child(pointer, key))
  }
}

export function placeholderProblems(text: string, pointer: string): Issue[] {
  const found = placeholdersIn(text)
  const issues = found.flatMap((one): Issue[] => {
    const message =
      one.kind === 'ref' ? refProblem(one) : one.kind === 'secret' ? secretProblem(one) : processProblem(one)
    return message
      ? [{ rule: `${one.kind === 'secret' ? 'secret' : 'ref'}/syntax`, ...placeOfPlaceholder(pointer, one), message }]
      : []
  })
  const starts = new Set(found.map(({ at }) => at))
  const open = [...text.matchAll(opened)].find(({ index }) => !starts.has(index))
  if (open)
    issues.push({
      rule: 'ref/syntax',
      ...placeOfPlaceholder(pointer, { at: open.index }),
      message: 'a \u0024{ref:…} or \u0024{secret:…} without its }',
    })
  return issues
}

function refProblem({ text, name, pointer }: Ref): string | undefined {
  const isName = /^[^\s/][^\s]*\/[^\s]*[^\s/]$/.test(name)
  const isPointer = pointer === '' || (pointer.startsWith('/') && !/~(?![01])/.test(pointer))
  return isName && isPointer
    ? undefined
    : `${text}: expected \${ref:CONFIG#/pointer}, e.g. \${ref:push/common#/redis/addr}`
}

const secretProblem = ({ text, name }: Secret): string | undefined =>
  isSecretName(name)
    ? undefined
    : `${text}: a secret’s name has letters, digits, and . _ - / between them; only |url may follow it`

const processProblem = ({ text, pointer }: ProcessRef): string | undefined =>
  /^\/(?:address|data|instance|ports\/[a-z]\w{0,31})$/.test(pointer)
    ? undefined
    : `${text}: a process has /address, /data, /instance and /ports/NAME, e.g. \${ref:process#/ports/http}`

/**
 * True if a schema error is certain, regardless of what later replaces the placeholders in `value`. If `value` has a
 * secret or process placeholder, only a type error is certain. The filled value will be a string, or a number if a
 * port placeholder is the whole value.
 */
export function isCertain({ types }: { readonly types?: readonly string[] }, value: Json | undefined): boolean {
  const late = typeof value === 'string' ? placeholdersIn(value).find(({ kind }) => kind !== 'ref') : undefined
  if (!late) return true
  const isPort = late.kind === 'process' && late.text === value && late.pointer.startsWith('/ports/')
  return types !== undefined && !(isPort && types.some((type) => type === 'integer' || type === 'number'))
}

/** May the value contain a placeholder? Checked before building a pointer, because a list may have 100,000 strings. */
const mayHavePlaceholder = (value: Json): boolean =>
  typeof value === 'string' ? value.includes('${') : typeof value === 'object'

/** The secrets in the values, each with all its places. */
export function secretsOf(values: readonly Json[]): SecretUse[] {
  const found = new Map<string, Set<string>>()
  for (const value of values)
    eachTemplate(value, (text, pointer) => {
      for (const { name } of placeholdersIn(text).filter((one) => one.kind === 'secret')) {
        const pointers = found.get(name) ?? new Set()
        found.set(name, pointers.add(pointer))
      }
    })
  return [...found]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, pointers]) => ({ name, pointers: [...pointers].sort() }))
}
