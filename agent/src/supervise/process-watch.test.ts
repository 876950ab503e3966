import { expect, test, vi } from 'vitest'
import type { HighMemory } from '../protocol.js'
import { newState } from '../state/state-file.js'
import { highMemoryOf, ProcessWatch } from './process-watch.js'

const AGENT_PID = 10
const nothing = () => undefined
const earlier = { session: 'old', machine: 'h1', pid: 9 }
const order = { path: 'a/b/c', want: 'run', generation: 1, why: '', program: {}, holder: earlier }

/** Adopts a process. The keepers name `holder` while the agent searches the process's tree for the earlier one. */
async function adoptWhileNamed(holder) {
  const started = { id: { pid: 20 }, launch: { ports: {}, order } }
  const fresh = newState(order, 0)
  const saved = { ...fresh, report: { ...fresh.report, state: 'running' }, session: 'known', started }
  const find = async () => {
    saved.order = { ...order, holder }
    return [20, 21]
  }
  const machine = {
    pid: AGENT_PID,
    hostname: () => 'h1',
    monotonicMs: () => 0,
    wallMs: () => 0,
    treeOf: () => ({ find }),
    watchEnding: () => nothing,
    readEnding: nothing,
    proc: { isAlive: () => true, exists: () => true },
  }
  const wait = vi.fn(() => new Promise(() => {}))
  const host = { machine, drain: nothing }
  const wakeups = { next: wait, while: wait }
  const instance = {
    host,
    saved,
    wakeups,
    file: { save: nothing },
    amendReport: nothing,
    setState: nothing,
    tell: nothing,
  }
  const proxy = { keepSlot: nothing, passSlotOn: nothing, keepOpen: nothing }
  void new ProcessWatch(instance, proxy, { reasonToStop: nothing, leftMs: nothing }, undefined).untilGone(started)
  await vi.waitUntil(() => wait.mock.calls.length > 0)
  return { session: saved.session, stoppedFor: started.stop?.cause.kind }
}

test.for([
  { whose: 'the agent', pid: AGENT_PID },
  { whose: 'a child of the process', pid: 21 },
])('a session of $whose that is named during a search is no rival', async ({ pid }) => {
  expect(await adoptWhileNamed({ session: 'new', machine: 'h1', pid })).toEqual({ session: 'new' })
})

test('a session of a stranger that is named during a search stops the process', async () => {
  const stranger = { session: 'new', machine: 'h1', pid: 30 }
  expect(await adoptWhileNamed(stranger)).toEqual({ session: 'known', stoppedFor: 'name-taken' })
})

test('high memory is reported from 85 % on, in steps of 5 %, until it is below 75 %', () => {
  let reported: HighMemory | undefined
  const seen = [840, 850, 890, 900, 860, 760, 749, 800].map((usedBytes) => {
    reported = highMemoryOf(reported, usedBytes, 1_000)
    return reported?.usedBytes
  })
  expect(seen).toEqual([undefined, 850, 850, 900, 900, 760, undefined, undefined])
  expect(highMemoryOf(undefined, 1e12, undefined)).toBeUndefined()
})
