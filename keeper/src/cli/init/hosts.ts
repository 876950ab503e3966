/** The hosts and clients of a keeper cluster, as the options of `keeper init` name them. It does no I/O. */

import { isIP } from 'node:net'
import { hostPortOf, isAnyAddress, parseHostPort } from '../../base/address.js'
import { invalidArgument, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { parseLabelOption } from '../input/arguments.js'
import type { PortFlags } from '../input/zookeeper-options.js'

export interface AgentSettings {
  /** The users that programs may run as. */
  readonly users: readonly string[]
  readonly dirs: readonly string[]
  /** `zone=bj` */
  readonly labels: readonly string[]
  /** The roles that the agent may run, as in `on` of the access file; empty for all roles. */
  readonly on: readonly string[]
}

/** The port of one keeper for ZooKeeper's clients. The texts are values of the options of `keeper serve`. */
export interface ZooKeeperSettings extends PortFlags {
  readonly port: number
}

/** A host or client that gets a folder. Without `address` it is a client: a person, a service or CI. */
export interface InitHost {
  /** The name of its folder, its member, its agent and its certificates. */
  readonly name: string
  readonly address?: string
  /** `joins`: the keeper was added to a running cluster. `aliases`: additional names in its certificates. */
  readonly keeper?: {
    readonly port: number
    readonly joins: boolean
    readonly aliases: readonly string[]
    readonly zookeeper?: ZooKeeperSettings
  }
  readonly agent?: AgentSettings
}

export interface HostOptions extends PortFlags {
  /** A port, or true for the usual one. */
  readonly zookeeper?: string | true
  readonly site?: string | undefined
  readonly keepers?: readonly string[]
  readonly alias?: readonly string[]
  readonly agents?: readonly string[]
  readonly clients?: readonly string[]
  readonly team?: readonly string[]
  readonly label?: readonly string[]
  readonly allowUser?: readonly string[]
  readonly allowDir?: readonly string[]
}

export const ADMIN = 'admin'
const CLIENT_PORT = 7400
export const portOffsets = { client: 0, peer: 1, http: 80 } as const
type Port = keyof typeof portOffsets

/** `host:port` of a keeper. `at` replaces its address. */
export const endpointOf = ({ address = '', keeper }: InitHost, port: Port, at: string = address): string =>
  hostPortOf(at, (keeper?.port ?? CLIENT_PORT) + portOffsets[port])

/** `host:port` for ZooKeeper's clients, if the host serves them. `at` replaces its address. */
export const zooKeeperEndpointOf = ({ address = '', keeper }: InitHost, at: string = address): string | undefined =>
  keeper?.zookeeper && hostPortOf(at, keeper.zookeeper.port)

export const keepersOf = (hosts: readonly InitHost[]): InitHost[] => hosts.filter(({ keeper }) => keeper)

/** The value of KEEPER_ENDPOINTS. */
export const endpointsOf = (hosts: readonly InitHost[]): string =>
  keepersOf(hosts)
    .map((host) => endpointOf(host, 'client'))
    .join(',')

/**
 * Adds the hosts in the options to `known`. A keeper's host can gain an agent, and the reverse. Throws
 * E_INVALID_ARGUMENT, E_TOO_MANY.
 */
export function withHosts(known: readonly InitHost[], options: HostOptions): InitHost[] {
  const hosts = [...known]
  const add = (kind: 'keeper' | 'agent', { name, address, port }: Entry, settings: Partial<InitHost>): void => {
    // An entry without a name matches by address. With a port it matches only a host that has no keeper yet.
    const same = (one: InitHost): boolean =>
      name === undefined ? one.address === address && (port === undefined || !one.keeper) : one.name === name
    const before = hosts.find(same)
    // The name for a host that was given none: its address, and its port if it has one.
    const made = [address.replaceAll(':', '_'), ...(port === undefined ? [] : [port])].join('-')
    if (!before) return void hosts.push({ name: name ?? made, address, ...settings })
    if (before[kind]) throw invalidArgument(`--${kind}s: ${before.name} has its ${kind} already`)
    if (before.address !== address)
      throw invalidArgument(`--${kind}s: ${before.name} is not at ${address}: choose another name`)
    hosts[hosts.indexOf(before)] = { ...before, ...settings }
  }
  const aliases = listOf(options.alias)
  const odd = aliases.find((alias) => !isAddress(alias.replace(/^\*\.(?=[a-z])/i, '')))
  if (odd !== undefined) throw invalidArgument(`--alias: expected a DNS name or an IP address, got "${odd}"`)
  if (options.alias && !options.keepers) throw invalidArgument('--alias describes the hosts of --keepers: name some')
  for (const entry of listOf(options.keepers).map((text) => entryOf('--keepers', text)))
    add('keeper', entry, { keeper: { port: entry.port ?? CLIENT_PORT, joins: known.length > 0, aliases } })
  const agent = agentSettings(options)
  for (const entry of listOf(options.agents).map((text) => entryOf('--agents', text))) {
    if (entry.port !== undefined) throw invalidArgument(`--agents: an agent has no port: leave out :${entry.port}`)
    add('agent', entry, { agent })
  }
  hosts.push(...listOf(options.clients).map((name) => ({ name })))
  checkHosts(hosts)
  return hosts
}

/** Throws for names that cannot be folders and principals, and for ports that two keepers would share. */
export function checkHosts(hosts: readonly InitHost[]): void {
  if (hosts.length > limits.hostsMax) throw new KeeperError('E_TOO_MANY', `more than ${limits.hostsMax} hosts`)
  // Some file systems ignore the case of a folder's name.
  const taken = new Set([ADMIN])
  const take = (what: string, message: string): void => {
    if (taken.has(what.toLowerCase())) throw invalidArgument(message)
    taken.add(what.toLowerCase())
  }
  for (const host of hosts) {
    const { name } = host
    if (!/^\w[\w.-]*$/.test(name) || name.length > limits.initNameCharsMax)
      throw invalidArgument(
        `"${name}" is not a valid name: expected up to ${limits.initNameCharsMax} letters, digits, ".", "_" or "-". NAME=ADDRESS gives a host one`,
      )
    take(name, `the name ${name} is taken: choose another`)
    for (const port of host.keeper ? (['client', 'peer', 'http'] as const) : []) {
      const endpoint = endpointOf(host, port)
      take(endpoint, `two keepers would listen on ${endpoint}: each takes PORT, PORT + 1 and PORT + 80`)
    }
    const forZooKeeper = zooKeeperEndpointOf(host)
    if (forZooKeeper) take(forZooKeeper, `${forZooKeeper} is a port for ZooKeeper’s clients: choose another`)
  }
}

interface Entry {
  readonly name: string | undefined
  readonly address: string
  readonly port: number | undefined
}

const listOf = (values: readonly string[] = []): string[] =>
  values.flatMap((value) => value.split(',')).map((one) => one.trim())

function isAddress(host: string): boolean {
  if (isIP(host) !== 0) return !isAnyAddress(host) && !host.includes('%')
  // The last label of a DNS name must not be a number: 10.0.0.256 is a typo.
  return host.length <= 253 && /^(?:[a-z\d][\w-]{0,62}\.)*(?!\d+$)[a-z\d][\w-]{0,62}$/i.test(host)
}

function entryOf(option: string, text: string): Entry {
  const at = text.indexOf('=')
  const place = text.slice(at + 1)
  const bare = place.replace(/^\[(.*)\]$/, '$1')
  const hasPort = isIP(bare) === 0 && /^(?:\[[\da-f:.]+\]|[\w.-]+):\d{1,5}$/i.test(place)
  const { host, port } = hasPort ? parseHostPort(place) : { host: bare, port: undefined }
  if (!isAddress(host))
    throw invalidArgument(`${option}: expected [NAME=]ADDRESS with the IP address or DNS name of a host, got "${text}"`)
  if (port !== undefined && (port < 1 || port + portOffsets.http > 65_535))
    throw invalidArgument(`${option}: expected a port from 1 to ${65_535 - portOffsets.http}, got "${text}"`)
  return { name: at < 0 ? undefined : text.slice(0, at), address: host.toLowerCase(), port }
}

function agentSettings({ site, agents, team, label, allowUser, allowDir }: HostOptions): AgentSettings {
  if (!agents && (team || label || allowUser || allowDir))
    throw invalidArgument(
      '--team, --label, --allow-user and --allow-dir describe the hosts of --agents: name some. --site labels keepers too',
    )
  const checked = (option: string, values: readonly string[], form: RegExp, expected: string): readonly string[] => {
    const bad = values.find((value) => !form.test(value))
    if (bad !== undefined) throw invalidArgument(`${option}: expected ${expected}, got ${JSON.stringify(bad)}`)
    return values
  }
  if (allowUser?.includes('keeper'))
    throw invalidArgument('--allow-user: the user keeper can read a keeper’s keys: name another')
  const own = label ? parseLabelOption('--label', label.join(',')) : {}
  if (site !== undefined && (own.site ?? site) !== site)
    throw invalidArgument(`--label: the site is ${site}: leave out site=${own.site}`)
  const labels = Object.entries({ ...own, ...(site !== undefined && { site }) }).map((one) => one.join('='))
  const teams = checked('--team', listOf(team), /^\w[\w.-]*(?:\/[\w.-]*)?$/, 'a cluster such as push/, or a role')
  return {
    users: checked('--allow-user', allowUser ?? ['keeper-run'], /^[a-z_][\w.-]{0,31}$/i, 'the name of a user'),
    dirs: checked('--allow-dir', allowDir ?? ['/srv/keeper'], /^\/\P{Cc}*$/u, 'an absolute path'),
    labels: checked(
      '--label',
      labels,
      /^(?!(?:cluster|role|instance|host|deployed)=)\P{Cc}+$/u,
      'a label that the agent does not set itself',
    ),
    on: teams.map((one) => (one.includes('/') ? one : `${one}/`)),
  }
}
