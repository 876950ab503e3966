/** A service with the SDK starts with the live value under its agent. A rollout takes back one that breaks its start. */

import { describe, test } from 'vitest'
import { writeTree } from '../harness/tree.js'
import { scene } from './files-scene.js'

// It reads its config once, outside any callback. Its argument is the time that it needs before `run`.
const service = `import { Keeper } from '@keeper/sdk'
  import http from 'node:http'
  const keeper = await Keeper.join({ handleSignals: true })
  const { text } = (await keeper.config('shop/app')).value
  await new Promise((resolve) => setTimeout(resolve, Number(process.argv[2])))
  if (text === 'throws') throw new Error('no such store')
  if (text === 'gives up') await keeper.leave().then(() => process.exit(1))
  const host = text === 'listens badly' ? '192.0.2.1' : '127.0.0.1'
  keeper.run({ start() { if (text === 'fails') throw new Error('no such port'); http.createServer((_, answer) => answer.end(text)).listen(process.env.KEEPER_PORT_HTTP, host) } })`

async function serving(expect, initMs, more = {}) {
  const given = await scene(expect)
  await writeTree(given.site.folder, { 'srv/service.mjs': service })
  const deploy = { command: ['node', 'service.mjs', String(initMs)], ports: given.base.ports }
  expect(await given.change({ text: 'one' }, { ...more, deploy })).toMatchObject({ code: 0 })
  await given.eventually(given.answer).toBe('one')
  return { ...given, deploy }
}

describe.concurrent('a service with the SDK', () => {
  test.for(['gives up', 'listens badly', 'fails'])(
    'that %s with a start-only key fails `--wait`, and is restarted with the value before',
    async (text, { expect }) => {
      const { change, eventually, answer, ledger } = await serving(expect, 0, {
        onChange: 'restart',
        // The keepers wait this long for a `start` that the SDK repeats.
        start: '15s',
        rollout: { watch: '1s' },
      })
      expect(await change({ text })).toMatchObject({ code: 5, text: expect.stringContaining('went back') })
      await eventually(answer).toBe('one')
      await eventually(ledger).toContain('1/1 applied')
    },
  )

  test('crashes at each start with a value that came while it was stopped, until a change mends it', async ({
    expect,
  }) => {
    const { site, publish, eventually, answer } = await serving(expect, 0)
    await site.keeper('stop', 'shop/app', '--wait')
    expect(await publish({ text: 'throws' })).toMatchObject({ code: 0 })
    await site.keeper('start', 'shop/app')
    await site.until('shop/app', ({ restarts }) => restarts >= 4)
    expect(await answer()).toBe('')
    await publish({ text: 'two' })
    await eventually(answer).toBe('two')
  })

  test('fails `--wait` for a start-only key that ends its slow start, and takes a good one', async ({ expect }) => {
    const { change, eventually, answer, ledger } = await serving(expect, 4_000, {
      onChange: 'restart',
      rollout: { watch: '1s' },
    })
    expect(await change({ text: 'two' })).toMatchObject({ code: 0 })
    expect(await answer()).toBe('two')
    expect(await change({ text: 'throws' })).toMatchObject({ code: 5 })
    await eventually(answer).toBe('two')
    await eventually(ledger).toContain('1/1 applied')
  })

  test('is not up in a new version before the `run` that the old one has called', async ({ expect }) => {
    const { change, answer, deploy } = await serving(expect, 0)
    const slow = { ...deploy, command: ['node', 'service.mjs', '8000'] }
    expect(await change({ text: 'two' }, { rollout: { watch: '1s' }, deploy: slow })).toMatchObject({ code: 0 })
    expect(await answer()).toBe('two')
  })
})
