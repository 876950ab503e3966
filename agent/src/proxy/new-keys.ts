/**
 * Tests changed settings ("keys") of `deploy` that need no restart, such as `up` and `render`, on the running process.
 * Otherwise a wrong setting would go unnoticed and break its next start. An order is an instance's desired state.
 */

import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import type { FedConfigs, Keeper } from '@keeper/sdk'
import { reasonOf } from '../errors.js'
import type { ConfigFiles } from '../files/config-files.js'
import type { FileRules } from '../files/file-rules.js'
import { targetsOf } from '../files/rendered.js'
import { pprofUrl, upTargetOf } from '../launch/launch.js'
import { limits } from '../limits.js'
import type { Order } from '../protocol.js'
import { keyOf } from '../state/last-good.js'
import type { Launch, Saved } from '../state/saved-state.js'
import { probe } from './probe.js'

/** Returns `launch` with the order's settings; undefined if they are unchanged, or if they need a restart. */
export function withNewKeys(launch: Launch, { generation, program }: Order): Launch | undefined {
  const { order } = launch
  if (generation !== order.generation || isDeepStrictEqual(program, order.program)) return undefined
  return keyOf(program) === keyOf(order.program) ? { ...launch, order: { ...order, program } } : undefined
}

/** Returns the order for the next start. If its settings failed the test, it has the last ones that worked. */
export function workingOrder({ order, refused }: Saved): Order {
  const isRefused = refused?.generation === order.generation && isDeepStrictEqual(refused.program, order.program)
  return isRefused ? { ...order, program: refused.kept } : order
}

/** Whether the process runs in its artefact's shared folder, and so can get rendered files only at its next start. */
export const lacksOwnFolder = ({ order: { program } }: Launch, next: Launch): boolean =>
  program.artefact !== undefined && !program.render && next.order.program.render !== undefined

/** One test of new settings. `before` is the current launch, and `next` has the new settings. */
export interface KeysCheck {
  readonly keeper: Keeper
  readonly files: ConfigFiles
  readonly rules: FileRules
  readonly before: Launch
  readonly next: Launch
  readonly signal: AbortSignal
  isUp(): boolean
  /** Makes the instance the owner of the new files, or rejects. */
  claim(): Promise<void>
  refuse(reason: string): void
}

/** Repeats the test until the settings work, then calls `take`. Rejects when `signal` aborts. */
export async function tryKeys(attempt: KeysCheck, take: () => void): Promise<void> {
  for (const { signal } = attempt; ; await sleep(limits.probeEveryMs, undefined, { signal })) {
    let values: Readonly<Record<string, unknown>> = {}
    let stop = (): void => {}
    try {
      const names = targetsOf(attempt.next).map(({ name }) => name)
      if (names.length > 0)
        stop = attempt.keeper.onChange(names, (change) => (values = change.values), { initial: true })
      // Waits a short time for the configs to arrive. `exercise` reports any that is still missing.
      for (let waitedMs = 0; waitedMs < limits.probeMs; waitedMs += limits.pollMs) {
        await sleep(limits.pollMs, undefined, { signal })
        if (names.every((name) => values[name] !== undefined)) break
      }
      await checkOnce(attempt, values)
      signal.throwIfAborted()
      return take()
    } catch (error) {
      signal.throwIfAborted()
      attempt.refuse(reasonOf(error))
    } finally {
      stop()
    }
  }
}

/** Tests the new `render`, `check`, `pprof` and `up` settings once. Rejects with the reason why one fails. */
async function checkOnce(attempt: KeysCheck, values: Readonly<Record<string, unknown>>): Promise<void> {
  const { files, rules, before, next, signal, keeper } = attempt
  const missing = targetsOf(next).find(({ name }) => values[name] === undefined)
  if (missing) throw new Error(`deploy.render: there is no config ${missing.name} for this process`)
  const configs: FedConfigs = Object.fromEntries(
    Object.entries(values).map(([name, value]) => [name, keeper.program.fedOf?.(name) ?? { value, isSecret: false }]),
  )
  if (!lacksOwnFolder(before, next)) await attempt.claim()
  await (lacksOwnFolder(before, next) ? rules.render(configs, 'dry-run') : files.tryOut(rules, configs, signal))
  // Called only to throw if `deploy.pprof` is invalid.
  pprofUrl(next)
  const target = upTargetOf(next)
  // Only a changed `up` is probed, and only while the program runs.
  const reason = target && target.name !== before.order.program.up && attempt.isUp() && (await probe(target))
  if (reason) throw new Error(`deploy.up: ${reason}`)
}
