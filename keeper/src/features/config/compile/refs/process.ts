/**
 * `${ref:process#/ports/http}`: a value that only the host knows. It stays in the config until a file is rendered from
 * it.
 */

import { randomUUID } from 'node:crypto'
import type { ProcessValues } from '@keeper/agent'
import { exactJson, parseExact } from '@keeper/proto/wire'
import { decodeText } from '../../../../base/codec.js'
import { KeeperError } from '../../../../base/errors.js'
import type { Json } from '../text/json.js'
import { type ProcessRef, placeholdersIn } from './placeholders.js'

/** Error texts for a process that has no data folder or no such port. */
export interface Lacks {
  readonly data: string
  port(name: string): string
}

/**
 * Parses a config and fills in its `${ref:process#…}` placeholders. `partOf` picks the part to render first, because
 * another part may name ports of another role. Throws E_INVALID_ARGUMENT for a value that the process lacks.
 */
export function withProcessValues(
  bytes: Uint8Array,
  partOf: (value: unknown) => Json,
  values: ProcessValues,
  lacks: Lacks,
): Json {
  // Inside a secret, the keeper escapes the `$` of a placeholder as \u0024. Mask those, so that they are not filled in.
  const dollar = randomUUID()
  const masked = decodeText(bytes).replace(/\\(?:u0024|.)/g, (escaped) => (escaped.length > 2 ? dollar : escaped))
  const lookUp = ({ text, pointer }: ProcessRef): string | number => {
    const [, key, port = ''] = pointer.split('/')
    const found = key === 'instance' ? values.instance : key === 'data' ? values.data : values.port(port)
    if (found !== undefined) return found
    throw new KeeperError('E_INVALID_ARGUMENT', `${text}: ${key === 'data' ? lacks.data : lacks.port(port)}`)
  }
  const fill = (text: string): string | number => {
    const refs = placeholdersIn(text).filter((one) => one.kind === 'process')
    // A placeholder that is the whole string keeps the type of its value, so a port stays a number.
    if (refs[0]?.text === text) return lookUp(refs[0])
    const ends = [0, ...refs.map(({ at, text }) => at + text.length)]
    const pieces = refs.map((ref, index) => text.slice(ends[index], ref.at) + lookUp(ref))
    // In a replacement string, `$$` stands for one `$`.
    return [...pieces, text.slice(ends.at(-1))].join('').replaceAll(dollar, '$$')
  }
  const part = exactJson(partOf(parseExact(masked)))
  return parseExact(part, (_key, value) => (typeof value === 'string' ? fill(value) : value))
}
