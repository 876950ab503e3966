import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { type Answer, valueAnswer } from '../../http/answer.js'
import type { Asked, Route } from '../../http/route.js'
import { readNamespaces, readRecords } from '../../model/read.js'
import type { ProcessIdentity } from '../../model/records/process.js'
import { isJustRestored, listsWithheld } from '../../model/restored.js'
import type { StoreReader } from '../../store/types.js'
import type { Platform } from '../feature.js'

/** One group of Prometheus's HTTP service discovery. */
export interface TargetGroup {
  readonly targets: readonly [string]
  readonly labels: Readonly<Record<string, string>>
}

/** `GET /sd`: where Prometheus finds the processes. */
export class ServiceDiscovery implements Route {
  readonly paths = ['/sd']
  readonly #platform: Platform
  readonly #processes: KnownProcesses

  constructor(platform: Platform) {
    this.#platform = platform
    this.#processes = new KnownProcesses(platform.member.store)
  }

  async answer({ rights }: Asked): Promise<Answer> {
    const { clock, member } = this.#platform
    if (isJustRestored(member.store)) throw listsWithheld()
    const known = this.#processes.read(clock.wall())
    // Prometheus keeps its last list after an error, and drops every process after an empty one.
    if (known.length === 0 && !this.#processes.hasKnown)
      throw new KeeperError('E_UNAVAILABLE', 'this keeper knows no process yet')
    const shown = known.filter(({ cluster, role }) => rights.may('read', `${cluster}/${role}`))
    const body = Buffer.from(JSON.stringify(shown.flatMap((identity) => targetOf(identity) ?? [])))
    return valueAnswer(body, { 'content-type': 'application/json', 'cache-control': 'no-store' })
  }
}

/** Lists live processes, and those whose session expired within the last hour. One that left cleanly is omitted. */
export class KnownProcesses {
  readonly #store: StoreReader
  /**
   * The processes alive at the last read. A final state (`lastword`) is written only after the `instance` is deleted.
   */
  #alive = new Map<string, ProcessIdentity>()
  /** The processes that have disappeared but have no final state yet, each with the time that this was noticed. */
  readonly #vanished = new Map<string, { readonly identity: ProcessIdentity; readonly wallMs: number }>()
  /** True once any process, live or ended, has been seen. */
  hasKnown = false

  constructor(store: StoreReader) {
    this.#store = store
  }

  read(wallMs: number): ProcessIdentity[] {
    const alive = new Map<string, ProcessIdentity>()
    // `isSilent` marks a process that recently vanished without leaving. It stays listed, so Prometheus sees it down.
    const ended = new Map<string, { readonly identity: ProcessIdentity; readonly isSilent: boolean }>()
    for (const namespace of readNamespaces(this.#store)) {
      for (const { path, record } of readRecords(this.#store, namespace, 'instance'))
        alive.set(`${namespace}/${path}`, record.identity)
      for (const { path, record } of readRecords(this.#store, namespace, 'lastword')) {
        const isSilent = record.why === 'expired' && isRecent(record.endedWallMs, wallMs)
        ended.set(`${namespace}/${path}`, { identity: record.identity, isSilent })
      }
    }
    for (const [path, identity] of this.#alive) if (!alive.has(path)) this.#vanished.set(path, { identity, wallMs })
    this.#alive = alive
    this.hasKnown ||= alive.size > 0 || ended.size > 0
    for (const [path, { identity, wallMs: since }] of this.#vanished) {
      const hasFinalState = ended.get(path)?.identity.incarnation === identity.incarnation
      if (alive.has(path) || hasFinalState || !isRecent(since, wallMs)) this.#vanished.delete(path)
      else ended.set(path, { identity, isSilent: true })
    }
    const silent = [...ended].filter(([path, { isSilent }]) => isSilent && !alive.has(path))
    return [...alive.values(), ...silent.map(([, { identity }]) => identity)]
  }
}

/** Whether a process ended recently. An end in the future counts too, because clocks may differ. */
const isRecent = (wallMs: number, nowMs: number): boolean => Math.abs(nowMs - wallMs) < limits.silentTargetMs

/** Returns the Prometheus target of a process; undefined if it has no usable `addresses.metrics`. */
export function targetOf(
  identity: Omit<ProcessIdentity, 'host' | 'pid' | 'sdk' | 'incarnation'>,
): TargetGroup | undefined {
  const { cluster, role, instance, labels, addresses, version } = identity
  const [, scheme, host, given, path, query] =
    /^(?:(https?):\/\/)?([^\s/?#@]+?)(?::(\d{1,5}))?(\/[^\s?#]*)?(\?[^\s#]*)?(?:#\S*)?$/.exec(
      addresses.metrics ?? '',
    ) ?? []
  const port = given ?? (scheme && { http: '80', https: '443' }[scheme])
  if (host === undefined || port === undefined) return undefined
  // Prometheus keeps one value per parameter. Before version 3, one name outside `\w+` fails the whole list.
  const parameters = [...new URLSearchParams(query)].filter(([name]) => /^\w+$/.test(name)).reverse()
  const { zone, ...others } = labels
  const meta = Object.entries({ ...others, ...(version && { version }) }).map(([name, value]) => [
    `__meta_keeper_${name.replace(/[^a-zA-Z0-9_]/g, '_')}`,
    value,
  ])
  return {
    targets: [`${host}:${port}`],
    labels: {
      ...Object.fromEntries(meta),
      instance,
      cluster,
      role,
      ...(zone !== undefined && { zone }),
      ...(scheme && { __scheme__: scheme }),
      ...(path && { __metrics_path__: path }),
      ...Object.fromEntries(parameters.map(([name, value]) => [`__param_${name}`, value])),
    },
  }
}
