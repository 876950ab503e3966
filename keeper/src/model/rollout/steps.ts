/** Assigns instances to the steps of a rollout. Pure. */

import { type Labels, matches } from '../audience.js'
import type { RolloutStep } from '../role.js'
import { amountOf } from '../role.js'
import { parseLabels } from '../selector.js'

/** room-2 comes before room-10. */
const byName = new Intl.Collator('en', { numeric: true })

/**
 * The instances of each step, with a last step for the rest. Numbers and shares are cumulative. An empty step is left
 * out. The `unhealthy` come first, because the change may fix them. The `holders` of slots come next, because an idle
 * standby proves nothing.
 */
export function instancesByStep(
  steps: readonly RolloutStep[],
  processes: readonly Labels[],
  holders: ReadonlySet<string>,
  unhealthy: ReadonlySet<string> = new Set(),
): string[][] {
  const rankOf = (name: string): number => (unhealthy.has(name) ? 0 : 1 + Number(!holders.has(name)))
  let rest = processes
    .map((labels) => ({ labels, name: labels.instance ?? '' }))
    .sort((a, b) => rankOf(a.name) - rankOf(b.name) || byName.compare(a.name, b.name))
  const byStep: string[][] = []
  for (const step of [...steps, '100%'].map(String)) {
    const selector = step.includes('=') ? parseLabels('rollout.steps', step) : undefined
    // A number or share is the total after this step, so subtract the processes of the earlier steps.
    const more = selector ? 0 : Math.ceil(amountOf(step, processes.length)) - (processes.length - rest.length)
    const taken = new Set(rest.filter(({ labels }, at) => (selector ? matches(selector, labels) : at < more)))
    // If the first step's labels match nobody, take one process, so that a typo cannot send the change to all at once.
    if (selector && byStep.length + taken.size === 0 && rest[0]) taken.add(rest[0])
    if (taken.size > 0) byStep.push(Array.from(taken, ({ name }) => name))
    rest = rest.filter((process) => !taken.has(process))
  }
  return byStep
}

/**
 * As `instancesByStep`, for a change that may move slots, or for standbys that run no program. The steps
 * count the holders. All standbys are in the first step, because the first holder's slot may pass to any of them.
 */
export function holdersByStep(
  steps: readonly RolloutStep[],
  processes: readonly Labels[],
  holders: ReadonlySet<string>,
  unhealthy: ReadonlySet<string>,
): string[][] {
  const holding = processes.filter(({ instance = '' }) => holders.has(instance))
  const [first, ...later] = instancesByStep(steps, holding, holders, unhealthy)
  if (!first) return instancesByStep(steps, processes, holders, unhealthy)
  const standbys = processes.map(({ instance = '' }) => instance).filter((name) => !holders.has(name))
  return [[...standbys.sort(byName.compare), ...first], ...later]
}
