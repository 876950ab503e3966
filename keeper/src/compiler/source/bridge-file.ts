/**
 * The schema and checks of `_keeper/zookeeper.yaml`. That file configures the bridge, which mirrors configs and roles
 * to and from ZooKeeper nodes.
 */

import { limits } from '../../base/limits.js'
import {
  BRIDGE_CONFIG,
  type BridgeLine,
  configOfLine,
  decodeLines,
  instanceFormats,
  isConfigLine,
  isFromLine,
  pathOfLine,
  secretFault,
  valueFormats,
} from '../../model/bridge.js'
import { isValidPath } from '../../model/zookeeper-paths.js'
import { parseNetwork } from '../../store/tree/acl.js'
import { isWithin } from '../../store/tree/tree.js'
import type { ConfigResults } from '../config/result.js'
import { locate } from '../formats/locate.js'
import { eachTemplate, placeholdersIn } from '../refs/placeholders.js'
import { type Issue, inFile } from '../text/finding.js'
import { isArray, isObject, type Json } from '../text/json.js'
import { decodeSource } from '../text/text.js'
import type { Diagnostic } from '../types.js'
import { bridgePath } from './naming.js'

const text = (description: string): object => ({
  type: 'string',
  minLength: 1,
  maxLength: limits.nameBytesMax,
  description,
})

const properties = {
  config: text('A config, or a part of it: push/room, push/room#/limits.'),
  role: text('A role: push/gate.'),
  to: text('The node that gets the config, or a child for each process of the role.'),
  from: text('The node whose ephemeral children are instances of the role.'),
  format: { enum: [...valueFormats, ...instanceFormats] },
  labels: { type: 'object', additionalProperties: { type: 'string' }, description: 'They choose the overlays.' },
  readers: { type: 'array', minItems: 1, maxItems: limits.bridgeReadersMax, items: text('scheme:id, as in an ACL.') },
  address: text('The name of the address that a child stands for. Default: tcp.'),
  payload: { description: 'The payload of each instance in the format curator.' },
}

export const bridgeSchema: object = {
  type: 'array',
  maxItems: limits.bridgeLinesMax,
  items: { type: 'object', additionalProperties: false, required: ['format'], properties },
}

/** One form of a line. `needs` lists its required keys, and `takes` its optional keys. */
interface LineKind {
  readonly needs: readonly string[]
  readonly takes: readonly string[]
  readonly formats: readonly string[]
}

const kinds: readonly LineKind[] = [
  { needs: ['config', 'to'], takes: ['labels', 'readers'], formats: valueFormats },
  { needs: ['role', 'to'], takes: ['address', 'readers', 'payload'], formats: instanceFormats },
  { needs: ['from', 'role'], takes: ['address'], formats: instanceFormats },
]

export function bridgeProblems(value: Json): Issue[] {
  if (!isArray(value) || value.length > limits.bridgeLinesMax) return []
  const issues: Issue[] = []
  // With a reference, a publisher of the other config could choose the paths.
  eachTemplate(value, (template, pointer) => {
    if (placeholdersIn(template).length > 0)
      issues.push({ rule: 'bridge/placeholder', pointer, message: 'this file takes no ${ref:…} and no ${secret:…}' })
  })
  const validLines = new Map<number, BridgeLine>()
  for (const [index, written] of value.entries()) {
    if (!isObject(written) || !isWellTyped(written)) continue
    const line = written as unknown as BridgeLine
    const [at, message] = shapeFault(line) ?? nameFault(line) ?? pathFault(line) ?? collision(line, validLines) ?? []
    if (message) issues.push({ rule: 'bridge/line', pointer: `/${index}${at}`, message })
    else validLines.set(index, line)
  }
  return issues
}

/** Does the line have only known keys, of the right types? The schema reports a line that does not. */
const isWellTyped = (line: Readonly<Record<string, Json>>): boolean =>
  Object.keys(line).every((key) => Object.hasOwn(properties, key)) &&
  properties.format.enum.some((format) => format === line.format) &&
  ['config', 'role', 'to', 'from'].every((key) => !(key in line) || typeof line[key] === 'string')

type Fault = readonly [pointer: string, message: string] | undefined

function shapeFault(line: BridgeLine): Fault {
  const kind = kinds.find(({ needs }) => needs.every((key) => key in line))
  if (!kind) return ['', 'a line has `config` and `to`, or `role` and `to`, or `from` and `role`']
  const title = `a line with \`${kind.needs.join('` and `')}\``
  const surplus = Object.keys(line).find((key) => !['format', ...kind.needs, ...kind.takes].includes(key))
  if (surplus === 'from') return ['/from', `${title} takes no \`from\`: write one line for each direction`]
  if (surplus) return [`/${surplus}`, `${title} takes no \`${surplus}\``]
  if (!kind.formats.includes(line.format)) return ['/format', `${title} has the formats ${kind.formats.join(', ')}`]
  if (!('payload' in line)) return undefined
  if (line.format !== 'curator') return ['/payload', 'only the format curator has a payload']
  const isLarge = Buffer.byteLength(JSON.stringify(line.payload)) > limits.bridgePayloadBytesMax
  return isLarge ? ['/payload', `a payload has at most ${limits.bridgePayloadBytesMax} bytes`] : undefined
}

const isIdentity = (reader: string): boolean =>
  /^(?:world:anyone|digest:[^:]+:[\w+/]{27}=|(?:sasl|x509):.+)$/.test(reader) ||
  (reader.startsWith('ip:') && parseNetwork(reader.slice(3)) !== undefined)

function nameFault(line: BridgeLine): Fault {
  const [at, name] = isConfigLine(line) ? ['/config', configOfLine(line).name] : ['/role', line.role]
  if (name.startsWith('_keeper/')) return [at, 'the files and roles below _keeper/ are not bridged']
  if (isConfigLine(line) && !/^[^/]+(?:\/[^/]+)+$/.test(name)) return [at, 'expected a config, such as push/room']
  if (!isConfigLine(line) && !/^[^/\s*]+\/[^/\s*]+$/.test(name)) return [at, 'expected a role, such as push/gate']
  const readers = 'readers' in line && Array.isArray(line.readers) ? line.readers : []
  const bad = readers.findIndex((reader) => !isIdentity(String(reader)))
  const expected = 'expected world:anyone, digest:USER:HASH, sasl:USER, ip:NETWORK or x509:SUBJECT'
  return bad < 0 ? undefined : [`/readers/${bad}`, expected]
}

const pathKey = (line: BridgeLine): string => (isFromLine(line) ? '/from' : '/to')

function pathFault(line: BridgeLine): Fault {
  const path = pathOfLine(line)
  if (path === '/' || !isValidPath(path) || path !== path.trim())
    return [pathKey(line), 'expected the path of a node, such as /services/gate: with / at its start, none at its end']
  return isWithin(path, '/zookeeper') ? [pathKey(line), '/zookeeper belongs to the server'] : undefined
}

function collision(line: BridgeLine, validLines: ReadonlyMap<number, BridgeLine>): Fault {
  for (const [index, other] of validLines) {
    const why = whyColliding(line, other)
    if (why) return [pathKey(line), `collides with ${pathOfLine(other)} of entry ${index + 1}: ${why}`]
  }
  return undefined
}

function whyColliding(one: BridgeLine, other: BridgeLine): string | undefined {
  const [a, b] = [pathOfLine(one), pathOfLine(other)]
  if (a !== b) return isWithin(a, b) || isWithin(b, a) ? 'no path may lie below that of another line' : undefined
  if (isConfigLine(one) || isConfigLine(other) || isFromLine(one) === isFromLine(other))
    return 'only the two directions of one role may share a path'
  const isSame = one.role === other.role && one.format === other.format && one.address === other.address
  return isSame ? undefined : 'both directions need the same role, format and address'
}

/** An error for each line whose config lies in the same directory and has a secret. */
export function bridgedSecrets(results: ConfigResults): Diagnostic[] {
  const { config, blobs } = results.get(BRIDGE_CONFIG)?.result ?? {}
  if (!config || !blobs) return []
  const issues = decodeLines(config, (hash) => blobs.get(hash)).flatMap((line, index): Issue[] => {
    const bridged = isConfigLine(line) && results.get(configOfLine(line).name)?.result?.config
    const message = bridged && secretFault(bridged)
    return message ? [{ rule: 'bridge/secret', pointer: `/${index}/config`, message }] : []
  })
  return locate(inFile(bridgePath, issues), () => {
    const decoded = decodeSource(blobs.get(config.files[0]?.hash ?? '') ?? new Uint8Array())
    return 'text' in decoded ? { text: decoded.text, format: 'yaml' } : undefined
  })
}
