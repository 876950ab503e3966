/** A service with the SDK comes up again under its agent, whatever part of its start a value breaks. */

import { describe, test } from 'vitest'
import { writeTree } from '../harness/tree.js'
import { scene } from './files-scene.js'

// It reads its config once, outside any callback. Its argument is the time that it needs before `run`.
// Only its agent sees the exit code of `aborts`, as that of a Go program.
const service = `import { Keeper } from '@keeper/sdk'
  import http from 'node:http'
  const keeper = await Keeper.join({ handleSignals: true })
  const { text } = (await keeper.config('shop/app')).value
  await new Promise((resolve) => setTimeout(resolve, Number(process.argv[2])))
  if (text === 'throws') throw new Error('no such store')
  if (text === 'aborts') process.removeAllListeners('exit').exit(1)
  if (text === 'gives up') await keeper.leave().then(() => process.exit(1))
  const host = text === 'listens badly' ? '192.0.2.1' : '127.0.0.1'
  keeper.run({ start() { if (text === 'fails') throw new Error('no such port'); http.createServer((_, answer) => answer.end(text)).listen(process.env.KEEPER_PORT_HTTP, host) } })`

async function serving(expect, initMs, more = {}) {
  const given = await scene(expect)
  await writeTree(given.site.folder, { 'srv/service.mjs': service })
  const deploy = {
    command: ['node', 'service.mjs', String(initMs)],
    ports: given.base.ports,
    place: { hostLost: '1s' },
  }
  expect(await given.change({ text: 'one' }, { ...more, deploy })).toMatchObject({ code: 0 })
  await given.eventually(given.answer).toBe('one')
  return { ...given, deploy }
}

describe.concurrent('a service with the SDK', () => {
  test.for(['throws', 'gives up', 'listens badly'])(
    'that %s for a pushed value starts again without keepers',
    async (text, { expect }) => {
      const { site, change, crash, eventually, answer, ledger } = await serving(expect, 0)
      expect(await change({ text })).toMatchObject({ code: 0 })
      await site.cluster.kill('n1', 'SIGKILL')
      await crash()
      await eventually(answer).toBe('one')
      await site.cluster.start('n1')
      await eventually(ledger).toMatch(/failed.*two starts have failed/)
      expect((await site.keeper('ps', 'shop/app')).stdout).toContain('two starts have failed')
    },
  )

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

  test('comes up on the next host, which does not know that its start is slow', async ({ expect }) => {
    const { site, change, crash, eventually, answer, ledger } = await serving(expect, 4_000)
    await site.startAgent('h2')
    expect(await change({ text: 'aborts' })).toMatchObject({ code: 0 })
    await crash()
    await eventually(ledger).toMatch(/failed.*two starts have failed/)
    expect(await site.keeper('host', 'drain', 'h1')).toMatchObject({ code: 0 })
    await site.until('shop/app', ({ host }) => host === 'h2')
    await eventually(answer).toBe('one')
    await eventually(ledger).toMatch(/two starts have failed/)
  })

  test('whose `start` keeps failing with the value from before `run` comes up in a new process', async ({ expect }) => {
    const { change, crash, eventually, answer, ledger } = await serving(expect, 0)
    expect(await change({ text: 'fails' })).toMatchObject({ code: 0 })
    await crash()
    await eventually(answer).toBe('one')
    await eventually(ledger).toMatch(/failed.*two starts have failed/)
  })

  test('that needs its earlier value does not fail `keeper restart`', async ({ expect }) => {
    const { site, change, answer } = await serving(expect, 0)
    expect(await change({ text: 'throws' })).toMatchObject({ code: 0 })
    expect(await site.keeper('restart', 'app-0')).toMatchObject({ code: 0 })
    expect(await answer()).toBe('one')
  })

  test('is not up in a new version before the `run` that the old one has called', async ({ expect }) => {
    const { change, answer, deploy } = await serving(expect, 0)
    const slow = { ...deploy, command: ['node', 'service.mjs', '8000'] }
    expect(await change({ text: 'two' }, { rollout: { watch: '1s' }, deploy: slow })).toMatchObject({ code: 0 })
    expect(await answer()).toBe('two')
  })
})
