import { isIPv6 } from 'node:net'
import { resolve } from 'node:path'
import { fileNameOf } from '../artefacts/wanted.js'
import { limits } from '../limits.js'
import type { AgentOptions } from '../options.js'
import type { Order, Program } from '../protocol.js'
import { hostListening, type Listener, type ProbeTarget } from '../proxy/probe.js'
import { withSecrets } from '../secrets/env-secrets.js'
import { SECRETS_MARK } from '../secrets/mask.js'
import type { Launch } from '../state/saved-state.js'
import { loadsCode, type SET_BY_AGENT } from './deploy-keys.js'
import { type PortNumbers, portNamed } from './ports.js'

/** Whether the agent keeps a session on the program's behalf (proxy.ts). It does until the program joins by itself. */
export const needsProxy = ({ program: { up, render, pprof }, startsInSlot }: Order): boolean =>
  (up ?? render ?? pprof ?? startsInSlot) !== undefined

export const versionOf = ({ version, artefact }: Program): string => version ?? (artefact ? fileNameOf(artefact) : '')

const withPort = (host: string, port: number): string => `${isIPv6(host) ? `[${host}]` : host}:${port}`

export function addressesOf({ address }: AgentOptions, ports: PortNumbers): Record<string, string> {
  return Object.fromEntries(Object.entries(ports).map(([name, port]) => [name, withPort(address, port)]))
}

export interface Identity {
  readonly cluster: string
  readonly role: string
  readonly instance: string
  readonly version: string
  readonly labels: Readonly<Record<string, string>>
  readonly addresses: Readonly<Record<string, string>>
}

export function identityOf(host: AgentOptions, { order, ports }: Launch): Identity {
  const [cluster = '', role = '', instance = ''] = order.path.split('/')
  const labels = { ...host.labels, host: host.name, deployed: String(order.revision) }
  return { cluster, role, instance, version: versionOf(order.program), labels, addresses: addressesOf(host, ports) }
}

/** Returns the health probe target from `deploy.up`, if set. Throws if it names an unknown port. */
export function upTargetOf(launch: Pick<Launch, 'order' | 'ports' | 'address'>): ProbeTarget | undefined {
  const { up } = launch.order.program
  if (!up) return undefined
  const [port = '', path] = up.split(/(\/.*)/s)
  return { name: up, ...listenerOf('up', port, launch), path }
}

/** Where a program may listen on the port that `deploy.KEY` names. Throws for an unknown port. */
function listenerOf(key: string, name: string, { ports, address }: Pick<Launch, 'ports' | 'address'>): Listener {
  return { host: '127.0.0.1', otherHosts: ['::1', address], port: portNamed(key, name, ports) }
}

/** Where the program serves its Prometheus metrics: `deploy.metrics`, the port `metrics`, or else the port of `up`. */
export function metricsTargetOf(launch: Launch): ProbeTarget {
  const { metrics, up, ports = {} } = launch.order.program
  const name = metrics ?? ('metrics' in ports ? 'metrics' : up?.split('/')[0])
  if (name === undefined) throw new Error('name the port of the program’s metrics in deploy.metrics')
  const [port = '', path] = name.split(/(\/.*)/s)
  return { name, ...listenerOf('metrics', port, launch), path }
}

/** Returns the URL from `deploy.pprof`, if set. Throws if it names an unknown port, or is not on loopback. */
export function pprofUrl({ order, ports }: Launch): URL | undefined {
  const { pprof } = order.program
  if (pprof === undefined) return undefined
  const url = new URL(pprof.includes(':') ? pprof : `http://127.0.0.1:${portNamed('pprof', pprof, ports)}`)
  if (!['127.0.0.1', 'localhost', '[::1]'].includes(url.hostname)) throw new Error('deploy.pprof must be on loopback')
  return url
}

/** As `pprofUrl`, but a named port is taken at the address where the program listens now. */
export async function findPprof(launch: Launch): Promise<URL | undefined> {
  const { pprof } = launch.order.program
  if (pprof === undefined || pprof.includes(':')) return pprofUrl(launch)
  const listener = listenerOf('pprof', pprof, launch)
  return new URL(`http://${withPort(await hostListening(listener), listener.port)}`)
}

/** Fills in `{instance}`, `{ports.NAME}` and, in a role that has one, `{data}`. It leaves a shell's `${…}` alone. */
export const expand = (text: string, { order, ports, data }: Launch): string =>
  text.replace(/(?<!\$)\{(?:instance|data|ports\.(\w+))\}/g, (all, port?: string) => {
    if (all === '{data}') return data ?? all
    return String(port === undefined ? order.path.split('/')[2] : portNamed('command', port, ports))
  })

const pairs = (map: object): string =>
  Object.entries(map)
    .map((pair) => pair.join('='))
    .join(',')

/** The only variables of the agent that a process inherits. */
const inherited = ['PATH', 'LANG', 'TZ', 'KEEPER_TTL_MS']

export function environmentOf(host: AgentOptions, launch: Launch): NodeJS.ProcessEnv {
  const { order, user, ports, marker, token, stateDir } = launch
  const own = Object.entries(order.program.env ?? {}).filter(([name]) => name !== SECRETS_MARK)
  const refused = own.find(([name]) => loadsCode(name) || /\W/.test(name))
  if (refused) throw new Error(`deploy.env may not set ${refused[0]}`)
  const { cluster, role, instance, version, labels, addresses } = identityOf(host, launch)
  const { endpoints, tls } = host.connection
  const fixed: Record<(typeof SET_BY_AGENT)[number], string | undefined> = {
    KEEPER_PROCESS: marker,
    KEEPER_CLUSTER: cluster,
    KEEPER_ROLE: role,
    KEEPER_INSTANCE: instance,
    KEEPER_VERSION: version,
    KEEPER_LABELS: pairs(labels),
    KEEPER_ADDRESSES: pairs(addresses),
    KEEPER_ENDPOINTS: endpoints.join(','),
    KEEPER_CACERT: tls?.ca && resolve(tls.ca),
    KEEPER_TLS_SERVER_NAME: tls?.serverName,
    KEEPER_TOKEN: token,
  }
  return {
    ...Object.fromEntries(inherited.map((name) => [name, process.env[name]])),
    ...(tls && !tls.ca && { NODE_EXTRA_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS }),
    HOME: user.home,
    USER: user.name,
    LOGNAME: user.name,
    // Python buffers its output to a pipe, and loses it at a signal.
    PYTHONUNBUFFERED: '1',
    KEEPER_STATE_DIR: stateDir,
    KEEPER_ADDRESS: host.address,
    KEEPER_LAST_GOOD_KEY: order.program.env?.KEEPER_LAST_GOOD_KEY_FILE ? undefined : launch.lastGoodKey,
    ...(launch.needsKeepers && { KEEPER_JOIN_TIMEOUT_MS: String(limits.firstJoinMs) }),
    ...Object.fromEntries(own.map(([name, value]) => [name, withSecrets(expand(String(value), launch), launch)])),
    ...Object.fromEntries(
      Object.entries(ports).map(([name, port]) => [`KEEPER_PORT_${name.toUpperCase()}`, `${port}`]),
    ),
    ...(launch.data && { KEEPER_DATA_DIR: launch.data }),
    ...fixed,
    // Without a CA file the agent trusts what Node trusts, and so must its processes.
    ...(tls && !tls.ca && { KEEPER_TLS: 'on' }),
  }
}

/** False while a program with the SDK stands by, or is `busy` starting or draining. Its port may be closed then. */
export const mustAnswer = ({ hasSlots, holder }: Order): boolean =>
  holder?.state !== 'busy' && (!hasSlots || holder?.slot !== undefined)
