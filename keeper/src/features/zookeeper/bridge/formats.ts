/** The formats in which ZooKeeper's clients register an instance as a child node. */

import { createHash } from 'node:crypto'
import { unescape as percentDecoded } from 'node:querystring'
import { type HostPort, hostPortOf, parseHostPort } from '../../../base/address.js'
import { limits } from '../../../base/limits.js'
import type { InstanceFormat, RoleLine } from '../../../model/bridge.js'
import { type Presence, plainAddress, type RosterProcess } from '../../../model/presence.js'

/** The key of a child's address in an instance's `addresses`, unless its line in the bridge file names another. */
export const DEFAULT_ADDRESS = 'tcp'

export interface ParsedChild {
  readonly address: string
  /** Further addresses, by name. */
  readonly others?: Readonly<Record<string, string>>
  /** True if the child declares that it accepts no requests. */
  readonly isDisabled?: boolean
}

interface ChildFormat {
  /** Describes the format, for the message about a child that does not match it. */
  readonly expected: string
  /** True if children are sequential nodes, whose names end with a counter. */
  readonly sequential: boolean
  parse(name: string, data: string): ParsedChild | undefined
  print(address: string, process: RosterProcess, line: RoleLine): { name: string; data: string }
}

type Fields = Readonly<Record<string, unknown>>

const fieldsOf = (value: unknown): Fields => (typeof value === 'object' && value !== null ? (value as Fields) : {})

function parseFields(data: string): Fields {
  try {
    return fieldsOf(JSON.parse(data))
  } catch {
    return {}
  }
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
    const found = plainAddress(data.replace(/^"(.*)"$/, '$1')) ?? plainAddress(bareName(name))
    return found === undefined ? undefined : { address: found }
  },
  print: (address) => ({ name: address, data: address }),
}

/** `{scheme}://{address}:{port}` */
const uriSpec = {
  parts: ['scheme', '://', 'address', ':', 'port'].map((value, at) => ({ value, variable: at % 2 === 0 })),
}

const curator: ChildFormat = {
  expected: 'JSON with `address` and `port`',
  sequential: false,
  parse(_name, data) {
    const { address: host, port, sslPort, enabled } = parseFields(data)
    const [address, ssl] = [addressOf({ host, port: port ?? sslPort }), addressOf({ host, port: sslPort })]
    return address === undefined ? undefined : { address, isDisabled: enabled === false, others: ssl ? { ssl } : {} }
  },
  // Omits `enabled`, because older Curator clients refuse unknown fields.
  print(address, { startedMs, presence }, { to, payload: given = null }) {
    const payload = payloadOf(given, presence)
    const { host, port } = parseHostPort(address)
    // The id has the form of a UUID. It is a hash, so every leader gives an address the same node name.
    const hash = createHash('sha256').update(`${to}/${address}`).digest('hex')
    const id = hash.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5')
    const instance = { name: to.slice(to.lastIndexOf('/') + 1), id, address: host, port, sslPort: null, payload }
    const registered = { registrationTimeUTC: Math.round(startedMs), serviceType: 'DYNAMIC', uriSpec }
    return { name: id, data: JSON.stringify({ ...instance, ...registered }) }
  },
}

const serverset: ChildFormat = {
  expected: 'JSON with `serviceEndpoint`',
  sequential: true,
  parse(_name, data) {
    const { serviceEndpoint, additionalEndpoints, status = 'ALIVE' } = parseFields(data)
    const address = addressOf(serviceEndpoint)
    if (address === undefined) return undefined
    const others = Object.entries(fieldsOf(additionalEndpoints)).flatMap(([name, endpoint]) => {
      const other = addressOf(endpoint)
      return other && /^[a-z\d][\w.-]{0,63}$/i.test(name) ? [[name, other] as const] : []
    })
    return { address, isDisabled: status !== 'ALIVE', others: Object.fromEntries(others.slice(0, limits.labelsMax)) }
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
    return { name: 'member_', data: JSON.stringify({ ...member, status: 'ALIVE', ...optional }) }
  },
}

export const childFormats: Readonly<Record<InstanceFormat, ChildFormat>> = { address, curator, serverset }

/** Parses a child's address. Returns undefined if the child does not match the format. */
export const parseChild = (format: InstanceFormat, name: string, data: Uint8Array | null): ParsedChild | undefined =>
  childFormats[format].parse(name, data ? Buffer.from(data).toString().trim() : '')
