import { KeeperError } from '../base/errors.js'
import { readRecords } from '../model/read.js'
import { AGENT_ROLE, readPlaced } from '../model/records/deploy.js'
import { type InstanceRecord, labelsOf } from '../model/records/process.js'
import { DEFAULT_NAMESPACE } from '../model/records.js'
import type { StoreReader } from '../store/types.js'

type Labels = Readonly<Record<string, string>>

/** A live process that a target names. */
export interface Target {
  /** `cluster/role/instance` */
  readonly path: string
  readonly record: InstanceRecord
}

/**
 * The live processes that a target names: a role (`push/room`), an instance (`room-7`, `push/room/room-7`), or labels
 * (`role=room,zone=bj`). Throws E_INVALID_ARGUMENT for a text that is none of them.
 */
export function targetsOf(store: StoreReader, namespace: string, target: string | Labels): Target[] {
  const matches = matcherOf(target)
  return readRecords(store, namespace, 'instance')
    .filter(({ path, record }) => matches(path, labelsOf(record.identity)))
    .map(({ path, record }) => ({ path, record }))
}

/** The deployed names that a target means, running or not. Throws as `targetsOf`. */
export function placedTargetsOf(store: StoreReader, target: string | Labels): string[] {
  const matches = matcherOf(target)
  return readPlaced(store).flatMap(({ path, labels }) => (matches(path, labels) ? [path] : []))
}

/** The live processes and the deployed names of a target. */
export function pathsOfTarget(store: StoreReader, target: string | Labels): string[] {
  const live = targetsOf(store, DEFAULT_NAMESPACE, target).map(({ path }) => path)
  return [...new Set([...live, ...placedTargetsOf(store, target)])]
}

/** The key of `keeper stop` for a target: a role or an instance. Undefined for labels. */
export const targetPath = (target: string): string | undefined =>
  target.includes('=') || !target.includes('/') ? undefined : target

function matcherOf(target: string | Labels): (path: string, labels: Labels) => boolean {
  if (typeof target !== 'string') return byLabels(target)
  const parts = target.split('/')
  if (target === '' || parts.length > 3 || parts.includes('')) throw wrong(target)
  if (target.includes('=')) return byLabels(parseLabels(target))
  if (parts.length === 1) return (_path, { instance }) => instance === target
  if (parts.length === 3) return (path) => path === target
  return (path) => path.startsWith(`${target}/`)
}

function byLabels(wanted: Labels): (path: string, labels: Labels) => boolean {
  const entries = Object.entries(wanted)
  if (entries.length === 0 || entries.some(([, value]) => typeof value !== 'string'))
    throw wrong(JSON.stringify(wanted))
  return (path, labels) =>
    // An agent has the labels of its host, but `zone=bj` means the processes there.
    (!path.startsWith(`${AGENT_ROLE}/`) || wanted.role === 'agent') &&
    entries.every(([label, value]) => labels[label] === value)
}

function parseLabels(text: string): Labels {
  const pairs = text.split(',').map((pair): [string, string] => {
    const at = pair.indexOf('=')
    if (at <= 0) throw wrong(text)
    return [pair.slice(0, at).trim(), pair.slice(at + 1).trim()]
  })
  return Object.fromEntries(pairs)
}

const wrong = (target: string) =>
  new KeeperError(
    'E_INVALID_ARGUMENT',
    `target ${JSON.stringify(target)}: expected a role (push/room), an instance (room-7) or labels (role=room,zone=bj)`,
  )
