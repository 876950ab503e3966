/** The ways in which a change set can touch a process. docs/reference/publishing.md describes each. */

/** The strongest first. A process that is touched in several ways counts under the strongest. */
export const touchKinds = [
  'shut-out',
  'stop',
  'start',
  'move',
  'restart',
  'reslot',
  'undeploy',
  'needs-restart',
  'signal',
  'file',
  'value',
  'removal',
  'settings',
  'next-run',
] as const

export type Touch = (typeof touchKinds)[number]

/** The stronger of two touches; undefined if there is neither. */
export function stronger(one: Touch, other: Touch | undefined): Touch
export function stronger(one: Touch | undefined, other: Touch | undefined): Touch | undefined
export function stronger(one: Touch | undefined, other: Touch | undefined): Touch | undefined {
  if (one === undefined || other === undefined) return one ?? other
  return touchKinds.indexOf(one) <= touchKinds.indexOf(other) ? one : other
}

/** The processes that a change set touches in one way. */
export interface TouchGroup {
  readonly how: Touch
  readonly count: number
  /** The first `limits.touchedNamesMax` of them, as `cluster/role/instance`. */
  readonly processes: readonly string[]
  /** The first start-only keys that cause the restarts, as `NAME#/pointer`. */
  readonly startOnly?: readonly string[]
}
