/** What the cases are written with. */

import type { Keeper, Life, LifeState, Slot } from '@keeper/sdk'
import { expect, vi } from 'vitest'
import { PATIENCE_MS } from '../harness/keeper-process.js'
import type { Configs, Subject } from './subject.js'

/** One behaviour that both keepers must show. It gets a keeper of its own. */
export interface Case {
  readonly name: string
  /** What the keeper has published at its start. */
  readonly configs?: Configs
  /** It waits for a TTL or relies on a short time limit, so against a real keeper it runs alone. */
  readonly isTimed?: boolean
  run(subject: Subject): Promise<void>
}

/** Repeats `check` until it passes. */
export const eventually = <Result>(check: () => Result | Promise<Result>): Promise<Result> =>
  vi.waitFor(check, { timeout: PATIENCE_MS, interval: 5 })

/** The code with which a call rejects; `ok` if it resolves. */
export const codeOf = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'ok',
    (error: { code: string }) => error.code,
  )

/** Resolves when the keeper lists the process in this state. */
export async function reaches(keeper: Keeper, state: LifeState): Promise<void> {
  const peers = await keeper.discover(keeper.self.role)
  await eventually(() => expect(peers.all.find(({ name }) => name === keeper.self.name)?.state).toBe(state))
}

/** Callbacks that write their calls into `calls`, and keep the slots that they got. */
export function recorded(
  calls: string[] = [],
  prefix = '',
): Life<{ slot?: Slot }> & { calls: string[]; slots: Slot[] } {
  const slots: Slot[] = []
  return {
    calls,
    slots,
    start({ slot }) {
      calls.push(slot ? `${prefix}start ${slot.number}` : `${prefix}start`)
      if (slot) slots.push(slot)
    },
    drain: () => calls.push(`${prefix}drain`),
    stop: () => calls.push(`${prefix}stop`),
  }
}

/** Calls `run`, and resolves when the process is active. */
export async function activate(keeper: Keeper, life: Life<{ slot?: Slot }> = {}): Promise<Keeper> {
  keeper.run(life)
  await reaches(keeper, 'active')
  return keeper
}

let probes = 0

/** Resolves when the keeper knows the handlers of a process: they travel in one call with its strategies. */
export async function served(keeper: Keeper): Promise<void> {
  const strategy = `probe-${++probes}`
  keeper.strategy(strategy, () => [])
  const peers = await keeper.discover(keeper.self.role, { strategy })
  await eventually(() => peers.pick())
}

/** A promise that resolves when `open` is called. */
export function gate(): { readonly opened: Promise<void>; open(): void } {
  let open = (): void => {}
  const opened = new Promise<void>((resolve) => {
    open = resolve
  })
  return { opened, open }
}
