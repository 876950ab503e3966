/** The formats in which ZooKeeper's clients register an instance as a child node. */

import { createHash } from 'node:crypto'
import { unescape as percentDecoded } from 'node:querystring'
import { type HostPort, hostPortOf, parseHostPort } from '../../../base/address.js'
import { limits } from '../../../base/limits.js'
import type { InstanceFormat, RoleLine } from '../../../model/bridge.js'
import { type Presence, plainAddress, type RosterProcess } from '../../../model/presence.js'
import {
  type Factors,
  type Fields,
  fieldsOf,
  parseFields,
  payloadTraffic,
  type TrafficShare,
  urlTraffic,
  vectorTraffic,
} from './traffic.js'

/** The key of a child's address in an instance's `addresses`, unless its line in the bridge file names another. */
export const DEFAULT_ADDRESS = 'tcp'

/** The name of the address that Curator's `sslPort` stands for. */
const SSL_ADDRESS = 'ssl'

/** Finagle reads only the children of a ServerSet whose names start with this. */
const MEMBER_PREFIX = 'member_'

export interface ParsedChild extends TrafficShare {
  readonly address: string
  /** Further addresses, by name. */
  readonly others?: Readonly<Record<string, string>>
}

interface ChildFormat {
  /** Describes the format, for the message about a child that does not match it. */
  readonly expected: string
  /** True if children are sequential nodes, whose names end with a counter. */
  readonly sequential: boolean
  parse(name: string, data: string, factors: Factors): ParsedChild | undefined
  print(address: string, process: RosterProcess, line: RoleLine): { name: string; data: string }
}

function addressOf(endpoint: unknown): string | undefined {
  const { host, port } = fieldsOf(endpoint)
  if (typeof host !== 'string' || (typeof port !== 'number' && typeof port !== 'string')) return undefined
  return plainAddress(hostPortOf(host.replace(/^\[(.*)\]$/, '$1'), Number(port)))
}

/** Strips the prefix of Curator's protected mode and the counter of a sequential node from a name. */
const bareName = (name: string): string => percentDecoded(name).replace(/^_c_[\da-f-]{36}-|[-_#]?\d{10}$/g, '')

/** The metadata of a process, with its weight as text under `weight`. */
const metadataOf = ({ metadata, weight }: Presence): Fields => ({
  ...metadata,
  ...(weight !== undefined && { weight: String(weight) }),
})

/** Adds a process's metadata to a payload that has a member `metadata`. Java refuses a member that its class lacks. */
function payloadOf(payload: unknown, presence: Presence): unknown {
  const { metadata } = fieldsOf(payload)
  if (typeof metadata !== 'object' || metadata === null || Array.isArray(metadata)) return payload
  return { ...fieldsOf(payload), metadata: { ...metadata, ...metadataOf(presence) } }
}

const address: ChildFormat = {
  expected: 'host:port in its data or in its name',
  sequential: false,
  parse(name, data) {
    const texts = [data.replace(/^"(.*)"$/, '$1'), bareName(name)].filter((text) => plainAddress(text) !== undefined)
    const found = plainAddress(texts[0] ?? '')
    const url = texts.find((text) => text.includes('?'))
    return found === undefined ? undefined : { address: found, ...(url !== undefined && urlTraffic(url)) }
  },
  print: (address) => ({ name: address, data: address }),
}

/** `{scheme}://{address}:{PORT}`. Curator fills in the scheme `https` if the instance has an `sslPort`. */
const uriSpecOf = (port: 'port' | 'ssl-port'): Fields => ({
  parts: ['scheme', '://', 'address', ':', port].map((value, at) => ({ value, variable: at % 2 === 0 })),
})

/** The port of a child's `address` if that address speaks TLS; else null. Spring's callers prefer any `sslPort`. */
function sslPortOf(address: string, { addresses }: Presence): number | null {
  const isSecure = ([name, text]: [string, string]): boolean =>
    plainAddress(text) === address && (name === SSL_ADDRESS || /^https:/i.test(text))
  return Object.entries(addresses).some(isSecure) ? parseHostPort(address).port : null
}

const curator: ChildFormat = {
  expected: 'JSON with `address` and `port`',
  sequential: false,
  parse(_name, data) {
    const { address: host, port, sslPort, enabled, payload } = parseFields(data)
    const ssl = addressOf({ host, port: sslPort })
    const address = addressOf({ host, port }) ?? ssl
    if (address === undefined) return undefined
    const traffic = enabled === false ? { isDisabled: true } : payloadTraffic(payload)
    return { address, ...traffic, others: ssl ? { [SSL_ADDRESS]: ssl } : {} }
  },
  // Omits `enabled`, because older Curator clients refuse unknown fields.
  print(address, { startedMs, presence }, { to, payload: given = null }) {
    const payload = payloadOf(given, presence)
    const { host, port } = parseHostPort(address)
    // The id has the form of a UUID. It is a hash, so every leader gives an address the same node name.
    const hash = createHash('sha256').update(`${to}/${address}`).digest('hex')
    const id = hash.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5')
    const sslPort = sslPortOf(address, presence)
    const uriSpec = uriSpecOf(sslPort === null ? 'port' : 'ssl-port')
    const instance = { name: to.slice(to.lastIndexOf('/') + 1), id, address: host, port, sslPort, payload }
    const registered = { registrationTimeUTC: Math.round(startedMs), serviceType: 'DYNAMIC', uriSpec }
    return { name: id, data: JSON.stringify({ ...instance, ...registered }) }
  },
}

const serverset: ChildFormat = {
  expected: `JSON with \`serviceEndpoint\` and \`status\`, and a name that starts with ${MEMBER_PREFIX}`,
  sequential: true,
  parse(name, data, factors) {
    const { serviceEndpoint, additionalEndpoints, status, shard } = parseFields(data)
    const address = addressOf(serviceEndpoint)
    if (address === undefined || typeof status !== 'string') return undefined
    const isAlive = status === 'ALIVE'
    if (isAlive && !name.startsWith(MEMBER_PREFIX)) return undefined
    const others = Object.entries(fieldsOf(additionalEndpoints)).flatMap(([name, endpoint]) => {
      const other = addressOf(endpoint)
      return other && /^[a-z\d][\w.-]{0,63}$/i.test(name) ? [[name, other] as const] : []
    })
    const selectors = [`inet=${address}`, `member=${name}`, ...(typeof shard === 'number' ? [`shard=${shard}`] : [])]
    const traffic = isAlive ? vectorTraffic(factors, selectors) : { isDisabled: true }
    return { address, ...traffic, others: Object.fromEntries(others.slice(0, limits.labelsMax)) }
  },
  print(address, { presence }) {
    const { addresses, slot, epoch } = presence
    const endpoints = Object.entries(addresses).flatMap(([name, text]): [string, HostPort][] => {
      const plain = plainAddress(text)
      return plain ? [[name, parseHostPort(plain)]] : []
    })
    const member = { serviceEndpoint: parseHostPort(address), additionalEndpoints: Object.fromEntries(endpoints) }
    const metadata = metadataOf(presence)
    // Only the holder of a slot has an epoch above 0.
    const optional = { ...(epoch > 0 && { shard: slot }), ...(Object.keys(metadata).length > 0 && { metadata }) }
    return { name: MEMBER_PREFIX, data: JSON.stringify({ ...member, status: 'ALIVE', ...optional }) }
  },
}

export const childFormats: Readonly<Record<InstanceFormat, ChildFormat>> = { address, curator, serverset }

/** Parses a child. `factors` are those of its ServerSet. Returns undefined if the child does not match the format. */
export const parseChild = (
  format: InstanceFormat,
  name: string,
  data: Uint8Array | null,
  factors: Factors = new Map(),
): ParsedChild | undefined => childFormats[format].parse(name, data ? Buffer.from(data).toString().trim() : '', factors)
