/**
 * Computes the warnings of `plan` and `apply` for a change set that affects the bridge. The bridge mirrors configs and
 * roles to ZooKeeper nodes and back. Each line of its file is one such mapping.
 */

import { briefList } from '../../../base/brief-list.js'
import { invalidArgument } from '../../../base/errors.js'
import type { BridgeLine, ConfigLine } from '../../../model/bridge.js'
import {
  BRIDGE_CONFIG,
  configOfLine,
  decodeLines,
  isConfigLine,
  isFromLine,
  pathOfLine,
} from '../../../model/bridge.js'
import { readRecord } from '../../../model/read.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { readRole } from '../../../model/role.js'
import type { GuardedChange } from '../../access/types.js'
import { Children } from './children.js'
import { blockerAt } from './nodes.js'
import { RoleNodes } from './role-nodes.js'
import type { WriterOptions } from './writer.js'

/** Returns the warnings. Throws for a bridge file that would have no effect. */
export function checkChange(parts: WriterOptions, { namespace, records, blob }: GuardedChange): string[] {
  const { platform, registry, configs } = parts
  const { store } = platform.member
  const file = records.find(({ name }) => name === BRIDGE_CONFIG)
  if (file && !file.removed && namespace !== DEFAULT_NAMESPACE)
    throw invalidArgument(`${BRIDGE_CONFIG} counts only in the namespace ${DEFAULT_NAMESPACE}`)
  if (namespace !== DEFAULT_NAMESPACE || (!file && registry.lines.length === 0)) return []
  const changed = new Map(records.map((record) => [record.name, record]))
  const lines = file ? decodeLines(file, blob) : registry.lines
  const known = new Set(registry.lines.map((line) => JSON.stringify(line)))
  const ofConfig = (line: ConfigLine, isNew: boolean): string[] => {
    const { name } = configOfLine(line)
    if (!isNew && !changed.has(name)) return []
    const live = readRecord(store, namespace, 'config', name)?.record
    const record = changed.get(name) ?? live
    const result = blockerAt(store.tree, line.to) ?? configs.render(line, record, blob)
    if (typeof result === 'string') return [`the bridge cannot write ${line.to}: ${result}`]
    // Warn once: when the line is new, or when the config gets its first overlay.
    const missesOverlays = !line.labels && record?.overlays.some(({ when }) => Object.keys(when).length > 0)
    return missesOverlays && (isNew || live?.overlays.length === 0)
      ? [`${line.to} gets ${name} without its overlays: choose them by \`labels\` in the bridge's line`]
      : []
  }
  const warnings = lines.flatMap((line) => {
    const isNew = !known.has(JSON.stringify(line))
    if (isConfigLine(line)) return ofConfig(line, isNew)
    return isNew ? ofInstances(parts, line).map((fault) => `the bridge at ${pathOfLine(line)}: ${fault}`) : []
  })
  return [...warnings, ...removals(registry.lines, lines)]
}

/** Returns the warnings for a new line that mirrors a role's instances, in either direction. */
function ofInstances({ platform, registry }: WriterOptions, line: Exclude<BridgeLine, ConfigLine>): string[] {
  const { store } = platform.member
  const children = new Children(store.tree, pathOfLine(line), line)
  if (!isFromLine(line)) {
    const faults = new RoleNodes({ store, registry, moment: () => platform.quorum.moment() }, line).faults().slice(0, 1)
    if (children.others.size === 0) return faults
    const others = briefList([...children.others], 3)
    return [
      ...faults,
      `it holds nodes that are no instances (${others}): their readers will also find the children of ${line.role}`,
    ]
  }
  const faults = [...children.faults.values()].slice(0, 1)
  if (readRole(store, line.role).slots === undefined) return faults
  return [...faults, `${line.role} has slots, and a child holds none: a pick by key never gives a child`]
}

/** Returns a warning for each removed line. A line with the same kind and path as before counts as kept. */
function removals(before: readonly BridgeLine[], after: readonly BridgeLine[]): string[] {
  const keyOf = (line: BridgeLine): string => `${isFromLine(line)} ${isConfigLine(line)} ${pathOfLine(line)}`
  const kept = new Set(after.map(keyOf))
  return before
    .filter((line) => !kept.has(keyOf(line)))
    .map((line) => {
      if (isFromLine(line)) return `the children of ${line.from} leave the role ${line.role}`
      return `the bridge deletes what it wrote ${isConfigLine(line) ? 'at' : 'below'} ${line.to}`
    })
}
