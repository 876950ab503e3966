/**
 * Finds a new address that HAProxy could not bind. Its check binds nothing, and a reload closes all its listeners for 2 s while it tries such an address. An
 * address whose result is uncertain passes.
 */

import { lookup } from 'node:dns/promises'
import { once } from 'node:events'
import { isIP } from 'node:net'
import { errorOfBinding } from '../launch/ports.js'
import { limits } from '../limits.js'
import { otherPids } from '../system/proc.js'
import { portsOf } from '../system/sockets.js'
import type { Rendering } from './file-set.js'
import { effectiveLines } from './haproxy-lines.js'
import { haproxyMasterOf, isHaproxy } from './reload.js'

/** As in `dns.lookup`: 0 allows both versions of IP. */
type IpFamily = 0 | 4 | 6

export interface Bind {
  /** An IP address or a name. */
  readonly host: string
  readonly family: IpFamily
  readonly firstPort: number
  readonly lastPort: number
  /** The words after the address. */
  readonly options: readonly string[]
}

type Resolve = (host: string, options: { family: IpFamily; all: true }) => Promise<{ address: string }[]>

interface NewPort {
  readonly bind: Bind
  readonly port: number
}

const PORT_MAX = 65_535
const bindLine = /^[ \t]*(?:bind|stats[ \t]+socket)[ \t]+([^\s#]+)([^#\n]*)/gm
const conditionStart = /^[ \t]*\.if\b/
const conditionEnd = /^[ \t]*\.endif\b/
const sectionStart = /^(?=[ \t]*(?:global|frontend|listen|backend|defaults|peers|log-forward)\b)/m
const disabledLine = /^[ \t]*disabled\b/m
const peersStart = /^[ \t]*peers\b/
const peerLine = /^[ \t]*(?:peer|server)[ \t]+(\S+)[ \t]*([^\s#]*)([^#\n]*)/gm
const localPeerLine = /^localpeer (\S+)$/m
/** Only HAProxy knows what such a line means. */
const needsHaproxy = /^[ \t]*(?:\.if\b|peers\b|(?:bind|stats[ \t]+socket)\b[^#\n]*\$)/m
const addressParts = /^(?:stream\+)?(\w+@)?\[?([\w.:*-]*?)\]?:(\d{1,5})(?:-(\d{1,5}))?$/
const hostName = /^[\w.-]+$/

/** The prefixes of a TCP address. */
const families: Readonly<Record<string, IpFamily>> = {
  '': 0,
  'ip@': 0,
  'tcp@': 0,
  'ipv4@': 4,
  'tcp4@': 4,
  'ipv6@': 6,
  'tcp6@': 6,
}

const faults: Readonly<Record<string, string>> = {
  EADDRINUSE: 'another program listens there',
  EADDRNOTAVAIL: 'this host lacks the address of that line',
}

/** The TCP addresses that HAProxy is sure to bind for this text. */
export function bindsIn(text: string): Bind[] {
  const certain = withoutConditions(text)
  const localPeer = localPeerLine.exec(certain)?.[1]
  return certain.split(sectionStart).flatMap((section) => {
    if (disabledLine.test(section)) return []
    const binds = [...section.matchAll(bindLine)].flatMap(([, list, options]) => bindsOf(list, options))
    if (!peersStart.test(section)) return binds
    // HAProxy drops a `peers` section that lacks this host.
    const own = [...section.matchAll(peerLine)].find(([, name]) => name === localPeer)
    return own ? [...binds, ...bindsOf(own[2], own[3])] : []
  })
}

function bindsOf(list = '', words = ''): Bind[] {
  const options = words.trim().split(/\s+/)
  // Another network namespace has ports of its own.
  return options.includes('namespace') ? [] : list.split(',').flatMap((address) => bindOf(address, options))
}

/** Drops the lines between `.if` and `.endif`. One that may decide whether later lines count becomes `disabled`. */
function withoutConditions(text: string): string {
  let depth = 0
  const lines = text.split('\n').flatMap((line) => {
    if (conditionStart.test(line)) depth++
    if (depth === 0) return line
    if (conditionEnd.test(line)) depth--
    return sectionStart.test(line) || disabledLine.test(line) ? 'disabled' : []
  })
  return lines.join('\n')
}

function bindOf(address: string, options: readonly string[]): Bind[] {
  const [, prefix = '', given, first, last = first] = addressParts.exec(address.replace(/["']/g, '')) ?? []
  const family = families[prefix]
  if (given === undefined || family === undefined) return []
  const anyAddress = family === 6 ? '::' : '0.0.0.0'
  const host = given === '' || given === '*' ? anyAddress : given
  const firstPort = Number(first)
  const lastPort = Number(last)
  const isValid = (isIP(host) !== 0 || hostName.test(host)) && firstPort <= lastPort && lastPort <= PORT_MAX
  return isValid ? [{ host, family, firstPort, lastPort, options }] : []
}

/** The first ports of `next` that `running` lacks, up to the limit. */
export function newPorts(running: readonly Bind[], next: readonly Bind[]): NewPort[] {
  const found: NewPort[] = []
  for (const bind of next)
    for (let port = bind.firstPort; port <= bind.lastPort && found.length < limits.bindPortsMax; port++)
      if (!running.some(({ firstPort, lastPort }) => firstPort <= port && port <= lastPort)) found.push({ bind, port })
  return found
}

/** Why the program of `pid` must not reload with `next`; undefined if it may, or is no HAProxy. */
export async function whyHaproxyCannotBind(
  pid: number,
  running: readonly Rendering[],
  next: readonly Rendering[],
): Promise<string | undefined> {
  const texts = [running, next].map((files) => files.map(({ text }) => text).join('\n'))
  const addedIn = ([before = '', after = '']: readonly (string | undefined)[]): NewPort[] =>
    newPorts(bindsIn(before), bindsIn(after))
  const mustAsk = texts.some((text) => needsHaproxy.test(text))
  const master = mustAsk || addedIn(texts).length > 0 ? haproxyMasterOf(pid) : undefined
  if (master === undefined) return undefined
  const answers = mustAsk ? await Promise.all(texts.map((text) => effectiveLines(master, text))) : texts
  const added = addedIn(answers.includes(undefined) ? texts : answers)
  if (added.length === 0) return undefined
  // Processes of HAProxy can share a port.
  const shared = await portsOf(otherPids().filter(isHaproxy))
  return whyCannotBind(added.filter(({ port }) => !shared.has(port)))
}

/** The fault of the first port that cannot be bound; undefined if none is sure to fail. */
export async function whyCannotBind(ports: readonly NewPort[], resolve: Resolve = lookup): Promise<string | undefined> {
  const addresses = await resolveAll(new Set(ports.map(({ bind }) => bind)), resolve)
  for (const { bind, port } of ports) {
    const fault = await faultOfAll(addresses.get(bind) ?? [], port, bind)
    if (fault) return `haproxy gets no reload, because it cannot bind the port ${port}: ${fault}`
  }
  return undefined
}

/** The IP addresses of each bind. A name that does not resolve in time has none. */
async function resolveAll(binds: ReadonlySet<Bind>, resolve: Resolve): Promise<Map<Bind, string[]>> {
  const timeout = AbortSignal.timeout(limits.bindLookupMs)
  const timedOut = once(timeout, 'abort').then(() => [])
  const addresses = new Map<Bind, string[]>()
  // One at a time, because a lookup cannot be cancelled, and holds a thread of Node's pool.
  for (const bind of binds) {
    const { host, family } = bind
    if (isIP(host) !== 0) addresses.set(bind, [host])
    else if (!timeout.aborted) {
      const found = await Promise.race([resolve(host, { family, all: true }).catch(() => []), timedOut])
      addresses.set(
        bind,
        found.map(({ address }) => address),
      )
    }
  }
  return addresses
}

/** HAProxy binds the first address of a name. Its build may skip a version of IP that the host lacks. */
async function faultOfAll(hosts: readonly string[], port: number, { options }: Bind): Promise<string | undefined> {
  const codes: string[] = []
  for (const host of hosts) codes.push(await errorOfBinding({ host, port, ipv6Only: options.includes('v6only') }))
  const mayBeForeign = options.includes('transparent')
  return faults[codes.find((code) => code !== 'EADDRNOTAVAIL') ?? (mayBeForeign ? '' : (codes[0] ?? ''))]
}
