import { kinds } from '../../../../keeper/src/model/kinds.js'
import type { RecordKind } from '../../../../keeper/src/model/records.js'
import type { Fleet } from '../fleet.js'

/** A keeper leaves hundreds of unused records of these kinds in its store. */
const lowered = ['lastword', 'host', 'stopped', 'command', 'refused'] as const

/**
 * The past that users ask for stays for days, a role that died as a whole for an hour, the slots beyond a role's number
 * for 20 minutes, and the problem of a lost visitor for 15.
 */
const lasting: ReadonlySet<string> = new Set([
  'event',
  'request',
  'history',
  'changeset',
  'verdict',
  'rollout',
  'silent',
  'slot',
  'problem',
])

/** Keepers that start while `work` runs keep no unused final state, host, stop, command or refusal. */
export async function withoutSpareRecords(work: () => Promise<void>): Promise<void> {
  const before = lowered.map((kind) => [kind, kinds[kind]] as const)
  for (const [kind, policy] of before) {
    const rules = typeof policy.retention === 'string' ? [] : policy.retention
    const retention = rules.map((rule) => ('keptMax' in rule ? { ...rule, keptMax: 0 } : rule))
    Object.assign(kinds, { [kind]: { ...policy, retention } })
  }
  await work().finally(() => Object.assign(kinds, Object.fromEntries(before)))
}

/** The store returns to the number of records that it had when this checker was made. */
export class SizeChecker {
  readonly #fleet: Fleet
  readonly #counts: ReadonlyMap<RecordKind, number>

  constructor(fleet: Fleet) {
    const counted = (Object.keys(kinds) as RecordKind[]).filter((kind) => !lasting.has(kind))
    this.#fleet = fleet
    this.#counts = new Map(counted.map((kind) => [kind, this.#paths(kind).length]))
  }

  unfinished(): string | undefined {
    for (const [kind, count] of this.#counts) {
      const paths = this.#paths(kind)
      if (paths.length > count) return `the store had ${count} records of the kind ${kind}, and has [${paths}]`
    }
    return undefined
  }

  /** A placed name keeps the final state of its last process. */
  #paths(kind: RecordKind): string[] {
    const paths = this.#fleet.records(kind).map(({ path }) => path)
    return kind === 'lastword' ? paths.filter((path) => !this.#fleet.record('placement', path)) : paths
  }
}
