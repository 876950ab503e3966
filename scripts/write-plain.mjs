// The messages of calls.proto and agent.proto as plain TypeScript values, and the table by which proto/src/plain.ts converts them.
import protobuf from 'protobufjs'

const scalarTypes = {
  string: 'string',
  bytes: 'Buffer',
  bool: 'boolean',
  uint32: 'number',
  uint64: 'number',
  double: 'number',
}

/** AgentOrder.Want → AgentOrderWant */
const nameOf = (type) => type.fullName.replace(/^\.keeper\.v1\./, '').replaceAll('.', '')

/** lockAcquire → lock.acquire */
const methodOf = (field) => field.name.replace(/[A-Z]/, (letter) => `.${letter.toLowerCase()}`)

const isPlain = (type) => type instanceof protobuf.Enum || /(calls|agent)\.proto$/.test(type.filename)

const ruleOf = (field) => (field.map ? 'map' : field.repeated ? 'list' : field.partOf ? 'optional' : 'one')

const docOf = ({ comment }, indent = '') => (comment ? `${indent}/** ${comment.replaceAll('\n', ' ')} */\n` : '')

/** RESULT_TIMED_OUT → timed-out */
function wordsOf(type) {
  const prefix = type.name.replace(/\B[A-Z]/g, '_$&').length + 1
  const names = Object.keys(type.values).filter((name) => !name.endsWith('_UNSPECIFIED'))
  return Object.fromEntries(names.map((name) => [name, name.slice(prefix).toLowerCase().replaceAll('_', '-')]))
}

function typeOf(field) {
  const one = field.resolvedType ? nameOf(field.resolvedType) : scalarTypes[field.type]
  return { map: `Readonly<Record<string, ${one}>>`, list: `readonly ${one}[]`, optional: `${one} | undefined`, one }[
    ruleOf(field)
  ]
}

function declarationOf(type) {
  const name = nameOf(type)
  if (type instanceof protobuf.Enum) return `export type ${name} = '${Object.values(wordsOf(type)).join("' | '")}'`
  if (name === 'Scalar') return 'export type Scalar = string | number | boolean'
  if (type.fields.items) return `export type ${name} = ${typeOf(type.fields.items)}`
  if (type.fieldsArray.length === 0) return `export type ${name} = Record<string, never>`
  const lineOf = (field) =>
    `${docOf(field, '  ')}  readonly ${field.name}${field.partOf ? '?' : ''}: ${typeOf(field)}\n`
  return `export interface ${name} {\n${type.fieldsArray.map(lineOf).join('')}}`
}

/** The text of proto/src/gen/plain.ts. `root` has comments. */
export function plainOf(root) {
  const types = new Set()
  const visit = ({ resolvedType: type }) => {
    if (!type || types.has(type) || !isPlain(type)) return
    types.add(type)
    for (const field of type.fieldsArray ?? []) visit(field)
  }
  const requests = root.lookupType('keeper.v1.Call').oneofs.request.fieldsArray
  const responses = root.lookupType('keeper.v1.Result').fields
  for (const field of [...requests, ...Object.values(responses)]) visit(field)
  const all = [...types].sort((a, b) => nameOf(a).localeCompare(nameOf(b)))
  const given = (field, suffix) => (!field ? 'never' : field.type + (isPlain(field.resolvedType) ? '' : suffix))
  const byMethod = (lineOf) => requests.map((field) => `  '${methodOf(field)}': ${lineOf(field)}\n`).join('')
  const table = (some, rowOf) => some.map((type) => `  ${nameOf(type)}: ${JSON.stringify(rowOf(type))},\n`).join('')
  // By name, as in canonical JSON: agents and keepers compare the JSON of programs.
  const fieldsOf = (type) =>
    type.fieldsArray
      .toSorted((a, b) => (a.name < b.name ? -1 : 1))
      .map((field) => [field.name, field.resolvedType ? nameOf(field.resolvedType) : field.type, ruleOf(field)])
  const enums = all.filter((type) => type instanceof protobuf.Enum)
  const messages = all.filter((type) => type instanceof protobuf.Type)
  return `// Generated from the .proto files by \`npm run generate\`.
import type { KvWatchRequest__Output, KvWatchResponse } from './messages.js'

export interface Requests {
${byMethod((field) => given(field, '__Output'))}}

export interface Responses {
${byMethod((field) => given(responses[field.name], ''))}}

${all.map((type) => docOf(type) + declarationOf(type)).join('\n\n')}

/** Method → its field in Call and Result, the type of its request, and the type of its response. */
export const methods = {
${byMethod((field) => `${JSON.stringify([field.name, field.type, responses[field.name]?.type ?? ''])},`)}} as const

/** Name on the wire → plain name. */
export const enums: Readonly<Record<string, Readonly<Record<string, string>>>> = {
${table(enums, wordsOf)}}

export type Field = readonly [name: string, type: string, rule: 'one' | 'optional' | 'list' | 'map']

export const messages: Readonly<Record<string, readonly Field[]>> = {
${table(messages, fieldsOf)}}
`
}
