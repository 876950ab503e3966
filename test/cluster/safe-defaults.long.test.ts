/** What the defaults refuse, with real keepers, agents and programs. */

import { existsSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'

const command = ['sleep', '600']
const said = ({ code, stdout, stderr }) => `${code} ${stdout}${stderr}`

async function scene({ onTestFinished }, ...hosts) {
  const site = await Deployment.begin(1)
  onTestFinished(() => site.end())
  for (const name of hosts) await site.startAgent(name, ['--label', 'zone=bj'])
  const at = (name) => join(site.folder, name)
  const running = async (target) => (await site.placements(target)).filter(({ pid }) => pid > 0)
  const serve = async (name, ...extra) => {
    const keeper = await KeeperProcess.start({ dataDir: at(name), extra })
    onTestFinished(() => keeper.kill('SIGKILL'))
    const run = async (...args) => said(await keeperCommand(args, { KEEPER_ENDPOINTS: keeper.endpoint }))
    return { keeper, run }
  }
  return { site, at, running, serve, run: async (...args) => said(await site.keeper(...args)) }
}

describe.concurrent('what must run once', () => {
  test('a plain program runs only in a slot, also if its role gets slots later', async (context) => {
    const { expect } = context
    const { site, running, run } = await scene(context, 'h1')
    const deploy = { count: 2, command }
    await site.apply({ early: { slots: 1, deploy }, late: { deploy } })
    await site.until('')
    expect([(await running('shop/early')).length, (await running('shop/late')).length]).toEqual([1, 2])
    await site.apply({ early: { slots: 1, deploy }, late: { slots: 1, deploy } })
    await expect.poll(() => run('discover', 'shop/late')).toMatch(/late-\d/)
    expect(await running('shop/late')).toHaveLength(1)
    const [holder] = await running('shop/early')
    await run('stop', holder.name)
    await expect.poll(async () => (await running('shop/early')).map(({ name }) => name !== holder.name)).toEqual([true])
  })

  test('a job runs by its name only, and once', async (context) => {
    const { expect } = context
    const { site, at, run } = await scene(context, 'h1')
    await site.apply({ bill: { deploy: { at: '0 0 29 2 *', command: ['sh', '-c', 'echo billed >> bills; false'] } } })
    await site.until('', ({ host, state }) => host && state === 'scheduled')
    expect(await run('restart', 'zone=bj', '--yes')).toMatch(
      /^4 .*only its name runs a job: keeper restart shop\/bill/s,
    )
    await run('restart', 'shop/bill', '--no-wait')
    await expect.poll(() => run('runs', 'shop/bill')).toMatch(/h1 +1 .* failed/)
    expect(readFileSync(at('srv/bills'), 'utf8')).toBe('billed\n')
  })
})

describe.concurrent('a rendered file', () => {
  const rendering = (role, file, count = 1) => ({ deploy: { count, command, render: { [`shop/${role}`]: file } } })
  const configs = { 'config/shop/a.json': '{"of":"a"}', 'config/shop/b.json': '{"of":"b"}' }

  test('is on each host for one instance', async (context) => {
    const { expect } = context
    const { site, at, run } = await scene(context, 'h1')
    await writeTree(site.folder, configs)
    await site.apply({ a: rendering('a', 'app.json', 2), b: rendering('b', './app.json') })
    expect(await run('check', at('config'))).toMatch(/^0 .*a host runs only one of them/s)
    await expect.poll(() => run('ps')).toMatch(/(app.json is a file of shop\/a\/a-0: .* 'app-\{instance\}.json.*){2}/s)
    await site.until('a-0')
    expect(JSON.parse(readFileSync(at('srv/app.json'), 'utf8'))).toEqual({ of: 'a' })
  })

  test('belongs to the first of an agent and `keeper exec`', async (context) => {
    const { expect } = context
    const { site, at, run } = await scene(context, 'h1')
    await writeTree(site.folder, configs)
    const owner = () => JSON.parse(readFileSync(at('srv/app.json'), 'utf8')).of
    await site.apply({ a: rendering('a', 'app.json') })
    await site.until('a-0')
    const exec = ['exec', '--as', 'cluster=shop,role=b,instance=b-0', '--render', `shop/b=${at('srv/app.json')}`, '--']
    expect([await run(...exec, 'true'), owner()]).toEqual([expect.stringContaining('E_RENDER_TARGET'), 'a'])
    await run('stop', 'a-0')
    await site.until('a-0', ({ state }) => state === 'stopped')
    const second = run(...exec, 'sh', '-c', `while [ -d ${at('config')} -a ! -e ${at('done')} ]; do sleep 0.1; done`)
    await expect.poll(owner).toBe('b')
    expect(await run('start', 'a-0')).toMatch(/^0 /)
    await site.until('a-0', ({ reason }) => reason.includes('`keeper exec` renders it'))
    expect(owner()).toBe('b')
    await writeTree(site.folder, { done: '' })
    await second
    await expect.poll(owner).toBe('a')
  })

  test('is not taken through a link, also after a restart of the agent', async (context) => {
    const { expect } = context
    const { site, at, run, running } = await scene(context, 'h1')
    await writeTree(site.folder, configs)
    symlinkSync('.', at('srv/here'))
    await site.apply({ a: rendering('a', 'app.json') })
    await site.until('a-0')
    await site.killAgent('h1', 'SIGTERM')
    await site.startAgent('h1')
    await site.apply({ b: rendering('b', 'here/app.json') })
    await expect.poll(() => run('ps', 'b-0')).toContain('is a file of shop/a/a-0')
    expect([await running('b-0'), JSON.parse(readFileSync(at('srv/app.json'), 'utf8'))]).toEqual([[], { of: 'a' }])
  })
})

describe.concurrent('recovery', () => {
  test('a restore names the secrets that its key cannot open, and the tokens that are valid', async (context) => {
    const { expect } = context
    const { site, at, run, serve } = await scene(context)
    for (const key of ['old.key', 'other.key']) await run('secret', 'keygen', at(key))
    const first = await serve('first', '--secret-key-file', at('old.key'))
    await writeTree(site.folder, { value: 'the-password' })
    await first.run('secret', 'put', 'shop/db', '--from-file', at('value'))
    for (const name of ['ci', 'former']) await first.run('token', 'create', name)
    await first.run('snapshot', 'save', '--out', at('saved'))
    const restore = (into, ...more) => run('snapshot', 'restore', at('saved'), '--data-dir', at(into), ...more)
    for (const more of [[], ['--secret-key-file', at('other.key')]])
      expect(await restore('refused', ...more)).toMatch(/^1 .*shop\/db need the key.*--allow-unreadable-secrets/s)
    expect(existsSync(at('refused'))).toBe(false)
    const rest = await restore('rest', '--allow-unreadable-secrets')
    expect(rest).toMatch(/^0 .*the secret shop\/db cannot be opened/s)
    const partial = await serve('rest', '--secret-key-file', at('other.key'))
    expect(await partial.run('status')).toMatch(/lacks\s+the\s+key/)
    await partial.run('secret', 'put', 'shop/db', '--from-file', at('value'))
    await expect.poll(() => partial.run('status')).not.toMatch(/lacks\s+the\s+key/)
    await run('secret', 'keygen', at('old.key'))
    const whole = await restore('whole', '--secret-key-file', at('old.key'))
    expect(whole).toContain(`--secret-key-file ${at('old.key')}`)
    const idOf = (text) => /cluster (\w+), epoch/.exec(text)[1]
    expect(idOf(whole)).not.toBe(idOf(rest))
    const second = await serve('whole', '--secret-key-file', at('old.key'))
    expect(await second.run(.../: keeper (token revoke ci former)$/m.exec(whole)[1].split(' '))).toMatch(/^0 /)
    expect(await second.run('token', 'list')).toMatch(/ci +revoked.*former +revoked/s)
    await second.run('token', 'create', 'later')
    expect(await second.run('token', 'revoke', 'ci', 'later')).toMatch(/token later is revoked.*no valid token ci/s)
  })

  test('pull overwrites a published text, and no other without --force', async (context) => {
    const { expect } = context
    const { site, at, run } = await scene(context)
    const write = (n, name = 'a@zone=bj.json') => writeTree(at('config'), { [`shop/${name}`]: `{"n":${n}}` })
    await write(0, 'a.json')
    for (const n of [1, 2]) await run('apply', await write(n))
    await run('undo')
    expect(await run('pull', 'shop/a', '--out', at('config'))).toMatch(/^0 wrote/)
    await write(3)
    for (const what of ['shop/a', '--all'])
      expect(await run('pull', what, '--out', at('config'))).toMatch(/^4 .*a@zone=bj.json.*--force/s)
    expect(await run('pull', 'shop/a', '--out', at('config'), '--force')).toMatch(/^0 wrote/)
    expect(readFileSync(join(site.folder, 'config/shop/a@zone=bj.json'), 'utf8')).toBe('{"n":1}')
  })
})

test('a keeper beyond loopback needs an access file, which it finds in its log', async (context) => {
  const { expect } = context
  const { site, at, run, serve } = await scene(context)
  // The start fails before any port is opened.
  const exposed = ['--listen-zookeeper', '192.0.2.1:2181', '--zookeeper-tls', 'off']
  const start = () =>
    run(
      'serve',
      '--data-dir',
      at('data'),
      '--listen-client',
      '127.0.0.1:0',
      '--listen-peer',
      '127.0.0.1:0',
      '--listen-http',
      '127.0.0.1:0',
      ...exposed,
    )
  expect(await start()).toMatch(/^2 .*every client that reaches 192.0.2.1:2181.*--closed/s)
  expect(existsSync(at('data'))).toBe(false)
  const local = await serve('data')
  await local.run('token', 'create', 'admin')
  await local.run(
    'apply',
    await writeTree(`${site.folder}/access`, { '_keeper/access.yaml': "- { who: 'token:admin', may: [all] }" }),
  )
  await local.keeper.kill('SIGKILL')
  expect(await start()).toMatch(/--listen-zookeeper: listen EADDRNOTAVAIL/)
})

test('an endless file is refused', async (context) => {
  const { run, at } = await scene(context)
  for (const args of [
    ['secret', 'put', 'a', '--from-file', '/dev/zero'],
    ['status', '--token-file', '/dev/zero'],
    ['status', '--cacert', '/dev/zero'],
    ['serve', '-f', '/dev/zero'],
    ['import', 'nacos', '/dev/zero', '--out', at('imported')],
  ])
    context.expect(await run(...args)).toMatch(/^[12] .*has more than \d+ bytes/s)
  context.expect(await run('apply', '/dev/zero')).toMatch(/^2 .*it is not a directory/s)
})
