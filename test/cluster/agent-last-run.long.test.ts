/** While a role refuses a published value, its next process on another host gets the value that the role last ran. */

import { readdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, test } from 'vitest'
import { RunningCommand } from '../harness/running-command.js'
import { writeTree } from '../harness/tree.js'
import { ends, nginx, nginxConf, scene } from './files-scene.js'

const check = ['sh', '-c', '! grep -q wrong {file}']
const isUpOn =
  (name) =>
  ({ up, host }) =>
    up && host === name
const waits = ({ reason, up }) => up && /cannot leave h1: its role has refused shop\/app/.test(reason)

describe.concurrent('nginx serves on the next host after the loss of its own', () => {
  test.for([
    ['its check has rejected a change', 'rejected', { check: [...nginx, '-t', '-q', '-c', '{file}'], signal: 'HUP' }],
    ['it has refused a reload', 'failed', { signal: 'HUP' }],
    ['it has died at a start', 'failed', { onChange: 'restart' }],
  ])('when %s', async ([, state, keys], { expect }) => {
    const { site, srv, port, change, publish, ledger, eventually, answer, loseHost } = await scene(expect)
    const command = [...nginx, '-c', srv('nginx.conf')]
    // The second config does not change, and must not be refused with the first.
    const render = { 'shop/app#/conf': 'nginx.conf', 'shop/app/spare#/conf': 'spare.conf' }
    const good = nginxConf(srv(''), port, 'one')
    await writeTree(site.folder, { 'config/shop/app/spare.json': JSON.stringify(good) })
    const deploy = { command, ports: { http: port }, up: 'http', render, place: { hostLost: '1s' }, ...keys }
    expect(await change(good, { deploy })).toMatchObject({ code: 0 })
    const [, ran] = /app-0 +shop\/app +(r\d+)/.exec(await ledger())
    await Promise.all([site.startAgent('h2'), site.startAgent('h3')])
    await publish(nginxConf(srv(''), port, 'two', 'retrun'))
    const row = new RegExp(`app-0 +shop/app +${ran} +r\\d+ +${state}`)
    await eventually(ledger).toMatch(row)
    await site.until('shop/app')

    await loseHost('h1')
    // The hosts of this test share one folder.
    await Promise.all(Object.values(render).map((file) => rm(srv(file))))
    await site.cluster.kill('n1', 'SIGKILL')
    await site.cluster.start('n1')
    await site.until('shop/app', ({ up, host }) => up && host !== 'h1')
    expect(await answer()).toBe('one')
    await eventually(ledger).toMatch(row)
    await eventually(async () => (await site.keeper('ps', 'shop/app')).stdout).toMatch(state)
    await eventually(async () => (await site.keeper('ledger', 'shop/app/spare')).stdout).toContain('1/1 applied')
    await publish(nginxConf(srv(''), port, 'three'))
    await eventually(answer).toBe('three')
  })
})

describe.concurrent('the value that a role last ran', () => {
  async function refusing(expect, keys = {}) {
    const all = await scene(expect)
    const deploy = { ...all.base, check, signal: 'HUP', ...keys }
    expect(await all.change({ text: 'one' }, { deploy })).toMatchObject({ code: 0 })
    await all.site.startAgent('h2')
    expect(await all.change({ text: 'wrong' })).toMatchObject({ code: 5 })
    return all
  }

  test.for([
    ['a drain', {}, ['host', 'drain', 'h1']],
    ['data move', { data: true }, ['data', 'move', 'app-0', '--to', 'h2', '--empty', '--yes']],
  ])('follows %s', async ([, keys, command], { expect }) => {
    const { site, answer, eventually } = await refusing(expect, keys)
    const lastGoodOnH1 = async () =>
      (await readdir(join(site.folder, 'h1/processes/shop,app,app-0'))).filter((name) => name.startsWith('configs'))
    expect(await lastGoodOnH1()).toHaveLength(1)
    expect(await site.keeper(...command)).toMatchObject({ code: 0, stderr: expect.not.stringContaining('refused') })
    await site.until('shop/app', isUpOn('h2'))
    expect(await answer()).toBe('one')
    await eventually(lastGoodOnH1).toEqual([])
  })

  test('starts a new instance', async ({ expect }) => {
    const { site } = await refusing(expect, { command: ['sleep', '600'], ports: undefined, up: undefined })
    expect(await site.keeper('scale', 'shop/app', '2')).toMatchObject({ code: 0 })
    await site.until('app-1', isUpOn('h2'))
  })

  test('follows a service with the SDK, with its secret, through a stop and a drain', async ({ expect }) => {
    const { site, srv, change, ledger, eventually } = await scene(expect)
    const service = `import { Keeper } from '@keeper/sdk'
      const keeper = await Keeper.join()
      const validate = ({ text }) => { if (text === 'wrong') throw new Error('no') }
      const { value } = await keeper.config('shop/app', { validate })
      console.log('has', value.text, value.password)
      keeper.run()`
    await writeTree(site.folder, { 'srv/service.mjs': service, 'srv/password': 'first-password' })
    await site.keeper('secret', 'put', 'shop/password', '--from-file', srv('password'))
    const password = '${secret:shop/password}'
    const deploy = { command: ['node', 'service.mjs'] }
    expect(await change({ text: 'one', password }, { deploy })).toMatchObject({ code: 0 })
    await eventually(ledger).toContain('1/1 applied')
    await site.startAgent('h2')
    expect(await change({ text: 'wrong', password })).toMatchObject({ code: 5 })
    await site.keeper('stop', 'app-0', '--wait')
    await site.keeper('host', 'drain', 'h1')
    await site.keeper('start', 'app-0')
    await site.until('shop/app', isUpOn('h2'))
    await eventually(async () => (await site.keeper('logs', 'app-0')).stdout).toContain('has one ***')
    await eventually(ledger).toContain('1 rejected')
  })

  test('starts a command of keeper exec that has no state', async ({ expect }) => {
    const { site, srv, publish, change, ledger, eventually } = await scene(expect)
    const exec = (name) => {
      const file = srv(`${name}.txt`)
      const options = ['--as', `cluster=shop,role=app,instance=${name}`, '--render', `shop/app#/text=${file}`]
      const program = ['sh', '-c', `cat ${file}; echo; exec sleep 600`]
      const args = ['exec', ...options, '--check', 'grep -qv wrong {file}', '--', ...program]
      const command = new RunningCommand(args, { ...site.env, KEEPER_STATE_DIR: srv(name) })
      ends.push(() => command.kill())
      return command
    }
    await publish({ text: 'first' })
    const old = exec('old')
    await eventually(ledger).toContain('1/1 applied')
    expect(await change({ text: 'wrong' })).toMatchObject({ code: 5 })
    await old.kill()
    const next = exec('next')
    await eventually(() => next.stdout).toContain('first')
  })
})

describe.concurrent('a file that no start has tried', () => {
  async function moved(expect, text, before = async (_srv) => {}) {
    const all = await scene(expect)
    const { site, srv, base, change } = all
    const script = 'if grep -q wrong app.json || rm fails-once; then exit 3; fi; exec node app.cjs'
    const deploy = { ...base, command: ['sh', '-c', script], signal: 'HUP' }
    expect(await change({ text: 'one' }, { deploy })).toMatchObject({ code: 0 })
    await site.startAgent('h2')
    expect(await change({ text })).toMatchObject({ code: 0 })
    await before(srv)
    await site.keeper('host', 'drain', 'h1', '--no-wait')
    await site.until('shop/app', isUpOn('h2'))
    return all
  }

  test('gives way on the next host to the one of the last start', async ({ expect }) => {
    const { answer, ledger, eventually } = await moved(expect, 'wrong')
    expect(await answer()).toBe('one')
    await eventually(ledger).toMatch(/failed.*before it was up/)
  })

  test('comes back if the first start on that host has failed for another cause', async ({ expect }) => {
    const { answer, ledger, eventually } = await moved(expect, 'two', (srv) => writeFile(srv('fails-once'), ''))
    await eventually(answer).toBe('two')
    await eventually(ledger).toContain('signalled')
  })
})

describe.concurrent('a program that runs with a replaced secret', () => {
  async function refusing(expect, keys = {}) {
    const all = await scene(expect)
    const { site, srv, base, change, eventually, ledger } = all
    const put = async (text) => {
      await writeTree(site.folder, { 'srv/password': text })
      await site.keeper('secret', 'put', 'shop/password', '--from-file', srv('password'))
    }
    await put('first-password')
    const deploy = { ...base, check, signal: 'HUP', ...keys }
    expect(await change({ text: '${secret:shop/password}' }, { deploy })).toMatchObject({ code: 0 })
    await site.startAgent('h2')
    await put('wrong-password')
    await eventually(ledger).toMatch(/app-0 .* rejected/)
    return { ...all, put }
  }

  test.for([
    ['the change is mended', ({ put }) => put('second-password'), 'second-password'],
    ['a crash has shown that this secret still works', ({ crash }) => crash(), 'first-password'],
    ['the advised restart has shown that', ({ site }) => site.keeper('restart', 'app-0'), 'first-password'],
  ])('stays on a drained host until %s', async ([, release, password], { expect }) => {
    const all = await refusing(expect)
    const { site, answer, eventually } = all
    await site.keeper('host', 'drain', 'h1', '--no-wait')
    expect(await site.until('shop/app', waits)).toMatchObject([
      { reason: expect.stringContaining('keeper restart app-0') },
    ])
    expect(await answer()).toBe('first-password')
    await release(all)
    await site.until('shop/app', isUpOn('h2'))
    await eventually(answer).toBe(password)
  })

  test('stays while another has only a written file, and leaves when that one has run it', async ({ expect }) => {
    const { site, ledger, eventually } = await refusing(expect, {
      count: 2,
      command: ['sleep', '600'],
      render: { 'shop/app': '{instance}.json' },
      check: ['sh', '-c', 'case $KEEPER_PROCESS in */h1/*app-0*) ! grep -q wrong {file};; esac'],
      ports: undefined,
      up: undefined,
      signal: undefined,
    })
    await eventually(ledger).toMatch(/written/)
    await site.keeper('host', 'drain', 'h1', '--no-wait')
    await site.until('app-0', waits)
    await site.keeper('restart', 'app-1')
    await site.until('app-0', ({ host }) => host === 'h2')
  })

  test('gets a warning from data move, until the change is mended', async ({ expect }) => {
    const { site, put } = await refusing(expect, { data: true })
    await site.startAgent('h3')
    expect(await site.keeper('stop', 'app-0', '--wait')).toMatchObject({ code: 0 })
    const move = (host) => site.keeper('data', 'move', 'app-0', '--to', host, '--empty', '--yes')
    expect(await move('h2')).toMatchObject({ code: 0, stderr: expect.stringContaining('has refused a config') })
    await put('second-password')
    expect(await move('h3')).toMatchObject({ code: 0, stderr: '' })
  })
})
