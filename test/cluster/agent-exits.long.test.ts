/** What `--wait` and `keeper ps` say of a program under an agent that has ended before. */

import { appendFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { until } from '../harness/keeper-process.js'
import { scene } from './files-scene.js'

test.concurrent('a crashing program that served and dies of a change does not clear it', async ({ expect }) => {
  const { site, srv, base, change, crash, state, eventually } = await scene(expect)
  // A start with the change must fail too, or the next process would prove it.
  appendFileSync(srv('app.cjs'), "\nif (text === 'fatal') process.exit(3)")
  expect(await change({ text: 'one' }, { deploy: { ...base, signal: 'HUP' } })).toMatchObject({ code: 0 })
  for (let crashes = 0; crashes < 2; crashes++) {
    await crash()
    // Its port answers before its agent has probed it. It has served once the keepers know that.
    await site.until('shop/app', (one) => one.state === 'running' && one.pid === state().report.pid)
  }
  const { code, text } = await change({ text: 'fatal' })
  expect([code, text]).toEqual([5, expect.stringContaining('exit code 3')])
  expect(text).not.toMatch(/not to blame|sick before|before the change: exit code 3/)
  await eventually(async () => (await site.keeper('ps')).stdout).toMatch(/unhealthy .*exit code 3/)
})

test.concurrent('an end with the host is no crash, and an end without the agent alone is one', async ({ expect }) => {
  const { site, base, change, state, answer, eventually } = await scene(expect)
  expect(await change({ text: 'one' }, { deploy: base })).toMatchObject({ code: 0 })
  const restartsAfter = async (end: (saved) => void) => {
    await site.killAgent('h1')
    const saved = state()
    end(saved)
    await site.startAgent('h1')
    await until('the next process', () => {
      const { report } = state()
      return report.state === 'running' && report.pid !== saved.report.pid
    })
    await eventually(answer).toBe('one')
    return state().report.restarts
  }
  const killWithParent = ({ started }) => {
    for (const { pid } of [started.parent, started.id]) process.kill(pid, 'SIGKILL')
  }
  // An init system signals each process before a reboot, and the parent records that.
  const reboot = (saved) => {
    process.kill(saved.started.id.pid, 'SIGTERM')
    saved.started.id.bootId = 'an earlier boot'
    writeFileSync(join(site.folder, 'h1/processes/shop,app,app-0/state.json'), JSON.stringify(saved))
  }
  expect([await restartsAfter(killWithParent), await restartsAfter(reboot)]).toEqual([0, 0])
  await eventually(async () => (await site.keeper('ps')).stdout).toMatch(/app-0 .* healthy /)
  expect(await restartsAfter(({ started }) => process.kill(started.id.pid, 'SIGKILL'))).toBe(1)
})
