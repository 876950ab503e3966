/** The one grammar for naming processes: on the command line, over HTTP, from the SDK and in role files. */

import { invalidArgument, type KeeperError } from '../base/errors.js'
import { limits } from '../base/limits.js'
import type { StoreReader } from '../store/types.js'
import { type Labels, matches } from './audience.js'
import { readPlaced } from './placements.js'
import { roleOf } from './process.js'
import { readRecords } from './read.js'
import { AGENT_ROLE } from './records/deploy.js'
import type { InstanceRecord } from './records/process.js'
import { labelsOf } from './records/process.js'
import { DEFAULT_NAMESPACE } from './records.js'

/** The processes that have all these labels. Cluster, role and instance are labels, too. */
export interface ProcessSelector {
  readonly labels: Labels
  /** Set for a role or a full instance path, which also covers processes that join later. */
  readonly path?: string
  /** Whether agents can match. An agent has its host's labels, but `zone=bj` should select only the other processes. */
  readonly withAgents: boolean
}

/**
 * `zone=bj, rack=7` → labels. A value runs from the first `=` to the next comma. Throws E_INVALID_ARGUMENT, whose
 * message begins with `what`.
 */
export function parseLabels(what: string, text: string): Record<string, string> {
  const pairs = text.split(',').map((pair): [string, string] => {
    const at = pair.indexOf('=')
    const name = pair.slice(0, Math.max(0, at)).trim()
    if (name === '') throw invalidArgument(`${what}: expected label=value,…, got "${text}"`)
    return [name, pair.slice(at + 1).trim()]
  })
  if (pairs.length > limits.labelsMax)
    throw invalidArgument(`${what}: ${pairs.length} labels, at most ${limits.labelsMax}`)
  return Object.fromEntries(pairs)
}

/** Reads a role (`push/room`), an instance (`room-7`, `push/room/room-7`) or labels. Throws E_INVALID_ARGUMENT. */
export function parseSelector(target: string | Labels): ProcessSelector {
  if (typeof target !== 'string') return byLabels(target)
  if (target.includes('=')) return byLabels(parseLabels('target', target))
  const parts = target.split('/')
  if (parts.length > 3 || parts.includes('')) throw invalidTarget(target)
  if (parts.length === 1) return { labels: { instance: target }, withAgents: true }
  return { labels: labelsOfPath(target), path: target, withAgents: true }
}

export function labelsOfPath(path: string): Labels {
  const [cluster = '', role = '', ...instance] = path.split('/')
  return { cluster, role, ...(instance.length > 0 && { instance: instance.join('/') }) }
}

/** Builds a selector from labels. A path as a value, such as `role=push/room`, also sets the cluster. */
function byLabels(given: Labels): ProcessSelector {
  const values = Object.values(given)
  if (values.length === 0 || values.some((value) => typeof value !== 'string')) throw invalidTarget(given)
  const [role, instance] = [given.role, given.instance].map((name) => (name?.includes('/') ? labelsOfPath(name) : {}))
  const labels = { ...given, ...role, ...instance }
  return { labels, withAgents: labels.role === 'agent' || labels.cluster === '_keeper' }
}

export const selects = ({ labels: wanted, withAgents }: ProcessSelector, labels: Labels): boolean =>
  (withAgents || `${labels.cluster}/${labels.role}` !== AGENT_ROLE) && matches(wanted, labels)

/** The processes with a session that a target names. Throws as `parseSelector`. */
export function selectLive(store: StoreReader, target: string | Labels): { path: string; record: InstanceRecord }[] {
  const selector = parseSelector(target)
  const role = selector.path === undefined ? [] : [roleOf(selector.path)]
  return readRecords(store, DEFAULT_NAMESPACE, 'instance', ...role).filter(({ record }) =>
    selects(selector, labelsOf(record.identity)),
  )
}

/** The deployed instances that a target selects, running or not. Throws as `parseSelector`. */
export function selectPlaced(store: StoreReader, target: string | Labels): string[] {
  const selector = parseSelector(target)
  return readPlaced(store).flatMap(({ path, labels }) => (selects(selector, labels) ? [path] : []))
}

/** The paths of the live and the deployed instances that a target selects. */
export const selectPaths = (store: StoreReader, target: string | Labels): string[] => [
  ...new Set([...selectLive(store, target).map(({ path }) => path), ...selectPlaced(store, target)]),
]

const invalidTarget = (target: string | Labels): KeeperError =>
  invalidArgument(
    `target ${JSON.stringify(target)}: expected a role (push/room), an instance (room-7) or labels (role=room,zone=bj)`,
  )

/** `role=gate|room,zone=sh`, sorted by label. */
export const labelText = (labels: Readonly<Record<string, string | readonly string[]>>): string =>
  Object.entries(labels)
    .map(([label, value]) => `${label}=${[value].flat().join('|')}`)
    .sort()
    .join(',')
