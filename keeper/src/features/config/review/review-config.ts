import { KeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { getOrInsert } from '../../../base/maps.js'
import { builtInSchema } from '../../../compiler/source/role-files.js'
import { inAudience, type Labels, variantFor } from '../../../model/audience.js'
import { ACCESS_CONFIG } from '../../../model/records/access.js'
import type { ConfigRecord, ConfigVariant } from '../../../model/records/config.js'
import { roleOfFile } from '../../../model/role.js'
import type { ConfigDraft } from '../../../model/rollout/staging.js'
import { comparisonOf, type ValueComparer } from '../plan/deltas.js'
import { digestOf } from '../records/digest.js'
import type { PublishView } from '../types.js'
import type { ReviewedConfig, ReviewedProcess, ValueTransition } from './types.js'
import { pairFor, Repeats, variantLabels } from './value-pairs.js'

/** The processes that the change of a config touches, and those in its audience that keep their value. */
export interface ReviewedProcesses {
  readonly touched: readonly ReviewedProcess[]
  readonly unchanged: readonly ReviewedProcess[]
}

/** Reviews the change of one config. `isWhole` lists all outcomes. */
export function reviewConfig(
  { record, before }: ConfigDraft,
  comparison: ValueComparer,
  { touched, unchanged }: ReviewedProcesses = { touched: [], unchanged: [] },
  isWhole = false,
): ReviewedConfig {
  const live = before && !before.record.removed ? before.record : undefined
  const next = record.removed ? undefined : record
  // No process reads a role file or the access file. So the touched processes are listed under the base value, which comes first.
  const isUnread = roleOfFile(record.name) !== undefined || record.name === ACCESS_CONFIG
  const concerned = [...touched, ...unchanged].sort((a, b) => (a.instance < b.instance ? -1 : 1))
  const transitions = transitionsOf(live, next, isUnread ? [] : concerned)
  if (isUnread) for (const process of concerned) transitions[0]?.processes.push(process)
  const outcomes = transitions.slice(0, isWhole ? undefined : limits.planOutcomesMax).map((transition) => ({
    ...outcomeOf(transition, comparison),
    // Processes that lose the config get no new value.
    compared: transition.labels && transition.to.hash === '' ? undefined : pairFor(live, next, transition.labels),
  }))
  return {
    name: record.name,
    kind: kindOf(live, next),
    fromRevision: before?.modRevision ?? 0,
    digest: next ? digestOf(next) : '',
    audience: record.audience,
    hasSchema: next?.schemaHash !== undefined,
    processes: concerned.length,
    affected: touched.length,
    outcomes,
    outcomesTotal: transitions.length,
    types: next?.schemaHash === undefined ? typesOf(transitions, comparison.types) : [],
  }
}

function kindOf(live: ConfigRecord | undefined, next: ConfigRecord | undefined): ReviewedConfig['kind'] {
  if (!next) return live ? 'removed' : 'same'
  if (!live) return 'added'
  return digestOf(live) === digestOf(next) ? 'same' : 'changed'
}

/** A transition from one value to another, and the processes that make it. An empty hash means no value. */
interface Transition {
  readonly from: Value
  readonly to: Value
  /** Labels that make this transition; undefined for the base value. */
  readonly labels: Labels | undefined
  readonly processes: ReviewedProcess[]
}

interface Value {
  readonly hash: string
  readonly overlays: readonly string[]
}

const nothing: Value = { hash: '', overlays: [] }

const isChange = ({ from, to }: Transition): boolean => from.hash !== to.hash

/** Lists the transitions: the base value's, the live processes', and those of changed values that no process has. */
function transitionsOf(
  live: ConfigRecord | undefined,
  next: ConfigRecord | undefined,
  concerned: readonly ReviewedProcess[],
): Transition[] {
  const transitions = new Map<string, Transition>()
  const transition = (from: Value, to: Value, labels?: Labels): Transition => {
    const key = `${from.hash}>${to.hash} ${from.overlays.join()}>${to.overlays.join()}`
    return getOrInsert(transitions, key, () => ({ from, to, labels, processes: [] }))
  }
  transition(baseOf(live), baseOf(next))
  for (const process of concerned)
    transition(valueFor(live, process.labels), valueFor(next, process.labels), process.labels).processes.push(process)
  const [base, ...others] = [...transitions.values()]
  others.sort((a, b) => b.processes.length - a.processes.length)
  return [...(base ? [base] : []), ...others, ...unreached(live, next, [...transitions.values()])]
}

/**
 * The transitions that change a value but apply to no live process. One is left out if a transition with some of its
 * overlays has the same old and new value.
 */
function unreached(
  live: ConfigRecord | undefined,
  next: ConfigRecord | undefined,
  reached: readonly Transition[],
): Transition[] {
  const repeats = new Repeats()
  const isRepeat = ({ from, to }: Transition): boolean =>
    repeats.isRepeat(`${from.hash}>${to.hash}`, [...from.overlays, ...to.overlays])
  for (const transition of reached) isRepeat(transition)
  return variantLabels(live, next)
    .map((labels) => ({ from: valueFor(live, labels), to: valueFor(next, labels), labels, processes: [] }))
    .filter((transition) => isChange(transition) && !isRepeat(transition))
}

const baseOf = (record: ConfigRecord | undefined): Value =>
  record ? variantValue(record, record.variants[0]) : nothing

const valueFor = (record: ConfigRecord | undefined, labels: Labels): Value =>
  record && inAudience(record.audience, labels) ? variantValue(record, variantFor(record, labels)) : nothing

const variantValue = (record: ConfigRecord, variant: ConfigVariant | undefined): Value =>
  variant
    ? { hash: variant.hash, overlays: variant.overlays.flatMap((at) => record.overlays[at]?.file ?? []) }
    : nothing

function outcomeOf({ from, to, processes }: Transition, comparison: ValueComparer): Omit<ValueTransition, 'compared'> {
  const comparable = from.hash !== to.hash && from.hash !== '' && to.hash !== ''
  const { paths, total } = comparable ? comparison.paths(from.hash, to.hash) : { paths: [], total: 0 }
  const count = (state: ReviewedProcess['state']) => processes.filter((process) => process.state === state).length
  return {
    overlays: to.overlays,
    overlaysBefore: from.overlays,
    hadValue: from.hash !== '',
    hasValue: to.hash !== '',
    changed: from.hash !== to.hash,
    paths,
    pathsTotal: total,
    processes: processes.length,
    away: count('away'),
    unknown: count('unknown'),
    instances: processes.slice(0, limits.planInstancesMax).map(({ instance }) => instance),
  }
}

/** The type changes of a config without a schema; empty for one with a schema. */
export function typesChanged(
  { record, before }: ConfigDraft,
  between: ValueComparer['types'],
): ReviewedConfig['types'] {
  const live = before && !before.record.removed ? before.record : undefined
  const hasSchema = record.schemaHash !== undefined || builtInSchema(record.name) !== undefined
  return record.removed || hasSchema ? [] : typesOf(transitionsOf(live, record, []), between)
}

/** Lists the type changes. A path is listed once, for the first value in which its type changes. */
function typesOf(transitions: readonly Transition[], between: ValueComparer['types']): ReviewedConfig['types'] {
  const found = new Map<string, ReviewedConfig['types'][number]>()
  for (const { from, to } of transitions) {
    if (from.hash === '' || to.hash === '' || from.hash === to.hash) continue
    for (const change of between(from.hash, to.hash))
      if (!found.has(change.pointer)) found.set(change.pointer, { ...change, overlays: to.overlays })
  }
  return [...found.values()].slice(0, limits.planTypeChangesMax)
}

/** E_TYPE_CHANGED if a value of a config without a schema changes its type. */
export function changedTypes(
  view: PublishView,
  drafts: readonly ConfigDraft[],
  blobs: ReadonlyMap<string, Uint8Array>,
): KeeperError | undefined {
  const changes = drafts
    .filter(({ before }) => before !== undefined)
    .flatMap((draft) => {
      const { types } = comparisonOf({ fresh: blobs, stored: view })
      return typesChanged(draft, types).map((one) => ({ name: draft.record.name, ...one }))
    })
  if (changes.length === 0) return undefined
  const described = changes.slice(0, 5).map((one) => `${one.name}#${one.pointer} ${one.before} → ${one.after}`)
  const more = changes.length > 5 ? ` and ${changes.length - 5} more` : ''
  const details = { changes: changes.slice(0, limits.planTypeChangesMax) }
  return new KeeperError('E_TYPE_CHANGED', `the type of a value changes: ${described.join('; ')}${more}`, details)
}
