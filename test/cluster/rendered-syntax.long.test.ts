/** A config comes out in the syntax of its source, under a real agent and under `keeper exec`. */

// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the configs have placeholders

import { existsSync, readFileSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { limits } from '../../keeper/src/base/limits.js'
import { keeperCommand } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'

const textOf = (file: string) => (existsSync(file) ? readFileSync(file, 'utf8') : '')

test('an agent writes INI with the address of its host, also after a change, and YAML still as JSON', async () => {
  const site = await Deployment.begin(1)
  onTestFinished(() => site.end())
  await site.startAgent('h1', ['--address', '127.0.0.2'])
  const ini = (max: number, host = '${ref:process#/address}') => `[server]\nmax = 0${max}\nhost = "${host}"\n`
  const render = { 'shop/web': '{data}/web.ini', 'shop/web/old': '{data}/old.ini' }
  const command = ['sh', '-c', 'echo "$KEEPER_ADDRESS" >{data}/address; exec sleep 600']
  const deploy = { command, data: true, render, onChange: 'reread' }
  const written = (name: string) => textOf(join(site.folder, 'h1/data/shop,web,web-0', name))
  for (const max of [1, 2]) {
    await writeTree(site.folder, { 'config/shop/web.ini': ini(max), 'config/shop/web/old.yaml': 'a: b' })
    await site.apply({ web: { deploy } })
    await expect.poll(() => written('web.ini'), { timeout: 30_000 }).toBe(ini(max, '127.0.0.2'))
  }
  expect(JSON.parse(written('old.ini'))).toEqual({ a: 'b' })
  await expect.poll(() => written('address'), { timeout: 30_000 }).toBe('127.0.0.2\n')
})

test('keeper exec writes a named format and CSV, also from its last good values', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'keeper-syntax-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  const files = { 'redis.conf': 'save 9 1\ntitle "a b"\nsave 3 1\n', 'rates.csv': 'b;a\n1;2\n' }
  await writeTree(folder, {
    'config/_keeper/settings.yaml': 'formats: {"*.conf": conf}',
    'config/shop/db/redis.conf': files['redis.conf'],
    'config/shop/db/rates.csv': files['rates.csv'],
  })
  const keeper = await KeeperProcess.start({ dataDir: join(folder, 'data'), configDir: join(folder, 'config') })
  onTestFinished(() => keeper.kill('SIGTERM'))
  const env = { KEEPER_ENDPOINTS: keeper.endpoint, KEEPER_STATE_DIR: join(folder, 'state') }
  const targets = Object.keys(files).flatMap((name) => [
    '--render',
    `shop/db/${name.split('.')[0]}=${join(folder, name)}`,
  ])
  const expectWritten = async () => {
    const ended = await keeperCommand(
      ['exec', '--as', 'cluster=shop,role=db,instance=a', ...targets, '--settle', '100ms', '--', 'sleep', '2'],
      env,
    )
    expect(ended.code, ended.stderr).toBe(0)
    for (const [name, text] of Object.entries(files)) {
      expect(textOf(join(folder, name))).toBe(text)
      await rm(join(folder, name))
    }
  }
  await expectWritten()
  await keeper.kill('SIGTERM')
  await expectWritten()
})

test('plan and apply name a value that its file cannot hold', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'keeper-syntax-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  const keeper = await KeeperProcess.start({ dataDir: join(folder, 'data') })
  onTestFinished(() => keeper.kill('SIGTERM'))
  const expectSaid = async (files: Record<string, string>, words: RegExp) => {
    await writeTree(join(folder, 'config'), files)
    for (const command of ['plan', 'apply']) {
      const { stdout, stderr } = await keeperCommand([command, join(folder, 'config')], {
        KEEPER_ENDPOINTS: keeper.endpoint,
      })
      expect(stdout + stderr, command).toMatch(words)
    }
  }
  const role = JSON.stringify({ deploy: { command: ['db'], render: { 'shop/db': 'db.env' } } })
  const files = {
    '_keeper/roles/shop/db.json': role,
    'shop/db.env': 'A=$HOME',
    'shop/db@zone=bj.json': '{"A": "\\u0000"}',
  }
  await expectSaid(files, /db\.json:1.* \.env cannot hold the key or the text of \/A.* format text/)
  const large = `A=${'x'.repeat(limits.renderCheckBytesMax)}`
  await expectSaid({ 'shop/db.env': large }, /db\.env.* run keeper check/)
})

test('an agent writes an overlay and each value of a secret within the quotes of the source', async () => {
  const keys = await mkdtemp(join(tmpdir(), 'keeper-key-'))
  onTestFinished(() => rm(keys, { recursive: true }))
  await writeFile(join(keys, 'key'), Buffer.alloc(32, 7).toString('base64'), { mode: 0o600 })
  const site = await Deployment.begin(1, { extra: ['--secret-key-file', join(keys, 'key')] })
  onTestFinished(() => site.end())
  await site.startAgent('h1')
  const putSecret = async (secret: string) => {
    await writeTree(site.folder, { secret })
    const put = await site.keeper('secret', 'put', 'shop/word', '--from-file', join(site.folder, 'secret'))
    expect(put.code, put.stderr).toBe(0)
  }
  await putSecret('one')
  await writeTree(site.folder, {
    'config/shop/web.ini': '; Web\nz = base\npass = "${secret:shop/word}"\n',
    'config/shop/web@instance=web-0.ini': "z = 'none'\n",
  })
  const render = { 'shop/web': '{data}/web.ini' }
  await site.apply({ web: { deploy: { command: ['sleep', '600'], data: true, render, onChange: 'reread' } } })
  const written = () => textOf(join(site.folder, 'h1/data/shop,web,web-0/web.ini'))
  await expect.poll(written, { timeout: 30_000 }).toBe('; Web\nz = \'none\'\npass = "one"\n')
  await putSecret('a "b" ; c')
  await expect.poll(written, { timeout: 30_000 }).toBe('; Web\nz = \'none\'\npass = "a \\"b\\" ; c"\n')
})

/** It notes each file that it reads, and dies of one whose first route is open. */
const router = `const fs = require('fs')
  const read = () => {
    const text = fs.readFileSync(process.env.KEEPER_DATA_DIR + '/web.yaml', 'utf8')
    fs.appendFileSync(process.env.KEEPER_DATA_DIR + '/reads', text.match(/^\\S+:/m)[0] + '\\n')
    if (text.startsWith('open:')) process.exit(3)
  }
  process.on('SIGHUP', read)
  read()
  setInterval(() => {}, 1000)`

test.concurrent.for([{ signal: 'HUP' }, { onChange: 'restart' }])(
  'with %j, a comment only reaches the file, a new order reaches the program, and a deadly order goes back and is held',
  async (keys, { expect, onTestFinished }) => {
    const site = await Deployment.begin(1)
    onTestFinished(() => site.end())
    await site.startAgent('h1')
    const deploy = { command: ['node', '-e', router], data: true, render: { 'shop/web': '{data}/web.yaml' }, ...keys }
    const written = (name: string) => textOf(join(site.folder, 'h1/data/shop,web,web-0', name))
    const apply = async (text: string, ...flags: string[]) => {
      await writeTree(site.folder, { 'config/shop/web.yaml': text })
      const { code, stdout, stderr } = await site.apply({ web: { deploy } }, ...flags)
      return `${code} ${stdout}${stderr}`
    }
    const eventually = (name: string) => expect.poll(() => written(name), { timeout: 60_000 })
    const wait = ['--wait', '--timeout', '90s']
    expect(await apply('admin: 0640\nuser: off\nopen: 1.10\n', ...wait)).toMatch(/^0 /)
    await eventually('reads').toBe('admin:\n')

    const commented = '# Routes\nadmin: 0640 # first\nuser: off\nopen: 1.10\n'
    expect(await apply(commented, ...wait)).toMatch(/^0 /)
    await eventually('web.yaml').toBe(commented)
    const reordered = 'user: off\nadmin: 0640\nopen: 1.10\n'
    await writeTree(site.folder, { 'config/shop/web.yaml': reordered })
    const plan = await site.keeper('plan', join(site.folder, 'config'))
    expect(plan.stdout).toMatch(/1 of 1 process affected.*the same values for 1 process.*order or spelling of/s)
    expect(await apply(reordered, '--now', ...wait)).toMatch(/^0 /)
    await eventually('reads').toBe('admin:\nuser:\n')

    const deadly = 'open: 1.10\nuser: off\nadmin: 0640\n'
    expect(await apply(deadly, ...wait)).toMatch(/^5 /)
    await eventually('web.yaml').toBe(reordered)
    expect(await apply(`${deadly}# again\n`)).toMatch(/^4 .*held/is)
    expect(await apply(reordered)).toMatch(/^0 /)
    expect((await site.keeper('status')).stdout).not.toMatch(/held/)
  },
)
