/** `keeper upgrade check` names the processes that 0.14.0 holds on an older value. */

import { expect, test } from 'vitest'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import { keeperCommand } from '../harness/command-line.js'
import { writeTree } from '../harness/tree.js'
import { describeReleases, eventually, longTtlMs, outputOf, Site } from './site.js'

const plain = `import { readFileSync } from 'node:fs'
import http from 'node:http'
if (readFileSync('page.json', 'utf8').includes('wrong')) process.exit(3)
http.createServer((_, answer) => answer.end()).listen(process.env.KEEPER_PORT_HTTP, '127.0.0.1')`

const service = `import { Keeper } from '@keeper/sdk'
const keeper = await Keeper.join()
if ((await keeper.config('shop/api')).value.text === 'wrong') process.exit(3)
keeper.run()`

const rolesOn = (port) => ({
  page: {
    deploy: {
      command: ['node', 'plain.mjs'],
      ports: { http: port },
      up: 'http',
      render: { 'shop/page': 'page.json' },
      signal: 'WINCH',
    },
  },
  api: { deploy: { command: ['node', 'service.mjs'] } },
})
const configs = (text) =>
  Object.fromEntries(['page', 'api', 'till'].map((name) => [`shop/${name}.json`, JSON.stringify({ text })]))

describeReleases((_release, built) => {
  test('the check names the processes that an agent, an SDK or a refusal holds back, until they are mended', async () => {
    const site = await Site.begin(built(), 1, 'released')
    const { deployment } = site
    const roles = rolesOn(await freePort())
    const check = (...flags) => keeperCommand(['upgrade', 'check', ...flags], deployment.env)
    const heldBack = async () => JSON.parse((await check('--output', 'json')).stdout).heldBack
    const publish = async (text) => {
      await writeTree(site.path('config'), configs(text))
      outputOf(await deployment.apply(roles))
      return (await deployment.client.call('configs', 'Get', { name: 'shop/page' })).revision
    }
    await writeTree(site.path('srv'), { 'plain.mjs': plain, 'service.mjs': service })
    await deployment.startAgent('h1', [], { KEEPER_TTL_MS: String(longTtlMs) })
    const runs = Number(await publish('one'))
    for (const name of ['till-1', 'till-2'])
      await (await site.join(name)).config('shop/till', { validate: ({ text }) => void expect(text).not.toBe('wrong') })
    await expect.poll(() => site.run('ledger'), eventually).toContain('4/4 applied')
    await Promise.all(['shop/page', 'shop/api'].map((role) => deployment.until(role)))
    expect(await check()).toMatchObject({ code: 0 })

    const live = Number(await publish('wrong'))
    await expect.poll(() => site.run('ledger shop/api'), eventually).toContain('1/1 applied')
    for (const name of ['page-0', 'api-0']) await deployment.keeper('restart', name, '--no-wait')
    const all = [
      { role: 'shop/api', instances: ['api-0'], config: 'shop/api', live },
      { role: 'shop/page', instances: ['page-0'], config: 'shop/page', runs, live },
      { role: 'shop/till', instances: ['till-1', 'till-2'], config: 'shop/till', runs, live },
    ]
    await expect.poll(heldBack, eventually).toMatchObject(all)
    const { code, stdout } = await check()
    expect(code).toBe(1)
    expect(stdout).toContain(`older value · shop/till: till-1, till-2 · shop/till runs r${runs}, live is r${live}`)
    expect(stdout).toContain('keeper undo CONFIG')

    await site.restartAsNew('n1')
    await expect.poll(heldBack, eventually).toMatchObject(all)
    await publish('two')
    await expect.poll(() => check(), eventually).toMatchObject({ code: 0 })
  })
})
