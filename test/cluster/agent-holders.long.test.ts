/** The slot of a program without the SDK, while its agent restarts or stays away. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { exists } from '../../agent/src/system/proc.js'
import { Deployment } from '../harness/deployment.js'
import { until } from '../harness/keeper-process.js'
import { buildRelease, isInClone, newestRelease } from '../harness/older-keeper.js'
import { writeTree } from '../harness/tree.js'

/** The worker ignores the stop signal, and notes whether an earlier worker still lives. */
const worker = `trap 'echo "signal $$" >> events' TERM HUP
  for pid in $(cat workers); do grep -q '^State:.[RS]' /proc/$pid/status && echo "overlaps $pid" >> events; done
  echo $$ >> workers
  while :; do sleep 0.1; done`
const timeout = 120_000

/** One slot, and a process on each of two hosts. */
async function scene(onTestFinished, role = {}, program = undefined) {
  const site = await Deployment.begin(1)
  onTestFinished(() => site.end())
  await writeTree(site.folder, { 'srv/worker.sh': worker, 'srv/events': '', 'srv/workers': '' })
  for (const name of ['h1', 'h2']) await site.startAgent(name, [], {}, program)
  const deploy = { count: 2, command: ['sh', '-c', 'sh worker.sh; true'], render: {} }
  await site.apply({ single: { slots: 1, stop: '4s', ...role, deploy } })
  const read = (name) => readFileSync(join(site.folder, 'srv', name), 'utf8')
  const workers = () => read('workers').split('\n').filter(Boolean).map(Number)
  const holders = async () =>
    (await site.keeper('discover', 'shop/single', '--output', 'json')).stdout.match(/"epoch":"?\d+/g) ?? []
  const holder = await until(
    'a program',
    async () => (await site.until('shop/single')).find(({ pid }) => pid > 0),
    30_000,
  )
  const epochs = await until('a holder', async () => ((await holders()).length > 0 ? holders() : undefined), 30_000)
  /** Resolves when the holder has kept its slot for more than a TTL. */
  const outlivesTtl = async () => {
    const untilMs = performance.now() + 16_000
    await until('the end of a TTL', () => performance.now() > untilMs || read('events'), 30_000)
    expect([read('events'), workers().length, await holders()]).toEqual(['', 1, epochs])
  }
  return { site, holder, workers, events: () => read('events'), outlivesTtl }
}

describe.concurrent('a holder without the SDK', { timeout }, () => {
  // An agent must be back within the TTL, so no other cluster starts beside it.
  const alone = { concurrent: false }

  test(
    'keeps its slot and gets no signal while its agent restarts, and can then be stopped',
    alone,
    async (context) => {
      const { site, holder, workers, events, outlivesTtl } = await scene(context.onTestFinished)
      const file = join(site.folder, holder.host, `processes/shop,single,${holder.name}/slot`)
      const deadlines = () => Math.floor(Number.parseInt(readFileSync(file, 'utf8'), 10) / 100)
      for (const by of ['SIGTERM', 'SIGKILL'] as const) {
        await site.killAgent(holder.host, by)
        const before = deadlines()
        await site.startAgent(holder.host)
        await until('a confirmed heartbeat', () => deadlines() > before, 30_000)
      }
      await outlivesTtl()
      await site.keeper('stop', holder.name)
      await until('the next holder', () => workers().length === 2, 30_000)
      expect(events()).toBe(`signal ${workers()[0]}\n`)
      expect(site.scripts('guard', holder.name)).toEqual([])
    },
  )

  test.for(['SIGKILL', 'SIGSTOP'] as const)(
    'ends before the next one starts when its agent gets %s',
    async (by, context) => {
      const { site, holder, workers, events } = await scene(context.onTestFinished)
      site.agents.get(holder.host).kill(by)
      await until('the next holder', () => workers().length === 2, 30_000)
      expect(events()).toBe(`signal ${workers()[0]}\n`)
      await site.killAgent(holder.host)
      await site.startAgent(holder.host)
      const [after] = await site.until(holder.name, ({ pid, up }) => up && pid === 0)
      expect([after.restarts, workers().length]).toEqual([0, 2])
    },
  )

  test('with whenCutOff: keep runs on without an agent, and stops when one finds its slot taken', async (context) => {
    const { site, holder, workers, events } = await scene(context.onTestFinished, { whenCutOff: 'keep' })
    await site.killAgent(holder.host)
    await until('the next holder', () => workers().length === 2, 30_000)
    expect(events()).toBe(`overlaps ${workers()[0]}\n`)
    await site.startAgent(holder.host)
    await until('the end of the first', () => !exists(workers()[0]), 30_000)
  })

  test.runIf(isInClone(newestRelease))(
    `keeps its slot while its agent is upgraded from ${newestRelease.version}`,
    alone,
    async ({ onTestFinished }) => {
      const { program } = await buildRelease(newestRelease)
      const { site, holder, outlivesTtl } = await scene(onTestFinished, {}, program)
      await site.killAgent(holder.host, 'SIGTERM')
      await site.startAgent(holder.host)
      await outlivesTtl()
    },
  )
})
