/**
 * `${ref:process#/ports/http}`: a value that only the host knows. It stays in the config until a file is rendered from
 * it.
 */

import { randomUUID } from 'node:crypto'
import type { ProcessValues } from '@keeper/agent'
import { exactJson, parseExact } from '@keeper/proto/wire'
import { decodeText } from '../../base/codec.js'
import { invalidArgument } from '../../base/errors.js'
import type { Json } from '../text/json.js'
import { type ProcessRef, placeholdersIn } from './placeholders.js'

/** Error texts for a process that has no address, no data folder or no such port. */
export interface Lacks {
  readonly address: string
  readonly data: string
  port(name: string): string
}

/** The characters that a keeper escapes inside a secret, so that no placeholder or tag begins there. */
const escapedInSecrets: ReadonlyMap<string, string> = new Map([
  ['\\u0024', '$'],
  ['\\u007b', '{'],
])

/** Picks the part of a config to render. Another part may name ports of another role. */
export type PartOf = (value: unknown) => Json

/**
 * Parses a config, and replaces each text of one part by `fill`. `fill` sees a mask in place of the characters by
 * which a secret could begin a placeholder or a tag.
 */
export function mapTexts(bytes: Uint8Array, partOf: PartOf, fill: (text: string) => string | number): Json {
  const id = randomUUID()
  const masked = decodeText(bytes).replace(/\\(?:u0024|u007b|.)/g, (escaped) =>
    escapedInSecrets.has(escaped) ? id + escaped.slice(1) : escaped,
  )
  const masks = new RegExp(`${id}(u\\w{4})`, 'g')
  const unmask = (text: string): string =>
    text.replace(masks, (_, code: string) => escapedInSecrets.get(`\\${code}`) ?? '')
  return parseExact(exactJson(partOf(parseExact(masked))), (_key, value) => {
    const filled = typeof value === 'string' ? fill(value) : value
    return typeof filled === 'string' ? unmask(filled) : filled
  })
}

/** Fills in the `${ref:process#…}` placeholders of a text. Throws E_INVALID_ARGUMENT for a value that the process lacks. */
export function withProcessValues(text: string, values: ProcessValues, lacks: Lacks): string | number {
  const lookUp = ({ text, pointer }: ProcessRef): string | number => {
    const [, key, port = ''] = pointer.split('/')
    if (key === 'instance') return values.instance
    const [found, lack] =
      key === 'data' || key === 'address' ? [values[key], lacks[key]] : [values.port(port), lacks.port(port)]
    if (found !== undefined) return found
    throw invalidArgument(`${text}: ${lack}`)
  }
  const refs = placeholdersIn(text).filter((one) => one.kind === 'process')
  // A placeholder that is the whole string keeps the type of its value, so a port stays a number.
  if (refs[0]?.text === text) return lookUp(refs[0])
  const ends = [0, ...refs.map(({ at, text }) => at + text.length)]
  const pieces = refs.map((ref, index) => text.slice(ends[index], ref.at) + lookUp(ref))
  return [...pieces, text.slice(ends.at(-1))].join('')
}
