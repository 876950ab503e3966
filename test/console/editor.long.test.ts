import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { writeTree } from '../harness/tree.js'
import { chromiumPath } from './browser.js'
import { Shop } from './shop.js'

const stock = (pool, batch = 10) => `# 库存\npool: ${pool}\nbatch: ${batch}\n`
const edge = (port, more = '') =>
  `hosts: [a, ${more}b]\nconf: |\n${Array.from({ length: 30 }, (_, at) => `  listen ${at % 20 === 4 ? port : at};\n`).join('')}`
const onWindows = (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`

const talker = `
const { existsSync } = require('node:fs')
console.log('<img src=x onerror=alert(1)> \\x1b[31mred\\x1b[0m \\x1b]0;title\\x07 库存')
console.log('x'.repeat(10_000_000) + '\\nafter the long line')
setInterval(() => existsSync('flood') && console.log(('at ' + Date.now() + ' ' + '.'.repeat(80) + '\\n').repeat(1_000)), 100)`

// The tests tell one story, in order.
describe.skipIf(!chromiumPath || process.platform !== 'linux')('edits and logs in the console', () => {
  let shop, oncall, ops, first
  const type = ({ page }, text) => page.getByLabel('Text of').fill(text)
  const press = ({ page }, name) => page.getByRole('button', { name }).last().click()
  const revisions = async () => (await shop.command('history', 'shop/stock')).match(/^r\d+/gm)

  async function edit(tab, text, name = 'shop/stock') {
    await tab.go(`config/${name}`)
    await press(tab, `Edit ${name}`)
    await type(tab, text)
  }

  async function send(tab, reason) {
    await tab.page.getByLabel('Reason').fill(reason)
    await tab.page.click('[type=submit]')
  }

  beforeAll(async () => {
    shop = await Shop.begin(3)
    await writeTree(shop.deployment.folder, { 'srv/talker.cjs': talker })
    await shop.open({
      ...shop.role('stock'),
      ...shop.role('cart', { count: 2 }, { rollout: { steps: [1], watch: '10m' } }),
      ...shop.role('talker', { command: [process.execPath, 'talker.cjs'] }),
      'shop/cart.yaml': 'pool: 10\n',
      'shop/edge.yaml': edge(80),
      'shop/stock.yaml': onWindows(stock(10)),
      'shop/stock.schema.json': '{ "type": "object", "properties": { "pool": { "type": "integer" } } }',
    })
    ;[first] = await revisions()
    oncall = await shop.logIn('oncall')
    ops = await shop.logIn('ops', 'n2')
    await oncall.shows('4 processes are fine')
  })
  afterEach(() => expect(shop.faults).toEqual([]))
  afterAll(() => shop?.end())

  test('an error stands at its line and prevents the publish; the draft survives a reload', async () => {
    await edit(oncall, stock('many'))
    await oncall.page.reload()
    await oncall.shows(/shop.stock.yaml:2:\d+ .pool/, '.plan')
    await oncall.shows('/pool', '.editor p[style*="--at: 2"]')
    await oncall.page.getByLabel('Reason').fill('more')
    expect(await oncall.page.locator('[type=submit]').isDisabled()).toBe(true)
    await oncall.fitsPhone('editor-error')
  })

  test('of two people who edit one config, the second sees the change of the first and keeps both', async () => {
    await edit(ops, stock(10, 5))
    await type(oncall, stock(20))
    await oncall.shows('shop/stock /pool 10 → 20 changes 1 process', '.plan')
    await oncall.fitsPhone('editor')
    await send(oncall, 'more connections')
    await oncall.shows(/1.1 applied.*shop.stock is held.*keeper pull shop.stock/)
    await oncall.fitsPhone('published')
    await ops.shows(/token:oncall.*while you edited.*more connections.*\+pool: 20/, '[role=alert]')
    await ops.fitsPhone('conflict')
    await press(ops, 'Merge both changes')
    await send(ops, 'smaller batches')
    await ops.shows('Accepted as r')
    await oncall.shows(/token:ops.*replaced it/)
    const folder = join(shop.deployment.folder, 'config')
    await shop.command('pull', 'shop/stock', '-o', folder)
    expect(await readFile(join(folder, 'shop/stock.yaml'), 'utf8')).toBe(onWindows(stock(20, 5)))
  })

  test('a publish that is overtaken on its way overwrites nothing', async () => {
    await edit(ops, stock(30, 5))
    const sent = new Promise((resolve) => ops.page.route('**/actions/edit', resolve, { times: 1 }))
    await send(ops, 'late')
    await edit(oncall, stock(500, 5))
    await send(oncall, 'too many')
    await oncall.shows(/0.1 applied.*stock-0.*exceeds the database's limit.*Undo r/, '.arrival')
    await (await sent).continue()
    await ops.shows(/You changed the same lines.*was changed while you edited it/)
    expect(await shop.command('get', 'shop/stock')).toContain('500')
    await press(ops, 'Discard my changes')
  })

  test('a config is rolled back to any revision, and released', async () => {
    await oncall.go('config/shop/stock')
    await press(oncall, `Roll shop/stock back to ${first}`)
    await oncall.shows('/pool 500 → 10', 'dialog')
    await send(oncall, 'as at first')
    await oncall.shows('1/1 applied', 'dialog')
    await oncall.page.keyboard.press('Escape')
    await press(oncall, 'Release shop/stock')
    await send(oncall, 'the files have it')
    await oncall.shows('Accepted', 'dialog')
    expect(await shop.command('events', '--kind', 'released')).toContain('the files have it')
    expect(await shop.command('status')).not.toContain('held')
  })

  test('a rollout is paused, resumed and undone; an edit of its config waits for its end', async () => {
    await shop.publish('in steps', { 'shop/cart.yaml': 'pool: 20\n' })
    await edit(oncall, 'pool: 30\n', 'shop/cart')
    await oncall.shows(/shop.cart.*keeper undo/, 'form .wrong')
    await ops.go('rollouts')
    for (const name of ['Pause the rollout', 'Resume the rollout', 'Undo r']) {
      await press(ops, name)
      await send(ops, 'to be sure')
      await ops.shows('Accepted', 'dialog')
      await ops.page.keyboard.press('Escape')
    }
    await press(oncall, 'Keep my text')
    await oncall.shows('/pool 10 → 30 changes 2 processes', '.plan')
    await oncall.shows('Sends a new value to 2: ', '.plan')
  })

  test('a log shows markup and escapes as text, cuts a line of 10 MB, and keeps up with 10,000 lines a second', async () => {
    await oncall.go('process/talker-0')
    await oncall.shows('<img src=x onerror=alert(1)> red \\u{1b}]0;title\\u{7} 库存', '[role=log]')
    await oncall.shows(/x … 9,998,000 more charactersafter the long line/, '[role=log]')
    await oncall.fitsPhone('log')
    await writeTree(shop.deployment.folder, { 'srv/flood': '' })
    await oncall.shows('It writes faster than the page shows')
    const later = Date.now() + 2_000
    const newest = async () => Number((await oncall.page.textContent('[role=log]')).match(/\d{13}/g)?.at(-1))
    await expect.poll(newest).toBeGreaterThan(later)
    expect(await oncall.page.locator('[role=log] > div').count()).toBeLessThanOrEqual(501)
    await shop.command('stop', 'shop/talker', '--yes')
  })

  test('the plan, the history and a rollback show a text by lines and a list by items, as text', async () => {
    const lines = /5\s*- listen 80;\s*5\s*\+ listen <img src=x>;.*25\s*\+ listen <img src=x>;.*1\s*\+ "new"/
    await edit(oncall, edge('<img src=x>', 'new, '), 'shop/edge')
    await oncall.shows(lines, '.plan')
    await send(oncall, 'another port')
    await oncall.shows('shop/edge is held')
    await oncall.go('config/shop/edge')
    await oncall.shows(lines, '.diff')
    expect(await oncall.page.locator('.diff img').count()).toBe(0)
    await oncall.fitsPhone('diff')
    await press(oncall, 'Roll shop/edge back')
    await oncall.shows(/25\s*\+ listen 80;.*1\s*- "new"/, 'dialog')
    await oncall.fitsPhone('diff-dialog')
    await oncall.page.keyboard.press('Escape')
    await edit(oncall, `# why\n${edge('<img src=x>', 'new, ')}`, 'shop/edge')
    await oncall.shows(/Comments, order or spelling of shop.edge.yaml\s*1\s*\+ # why/, '.plan')
  })

  test('a keeper that dies between plan and publish loses no text, and the others publish it once', async () => {
    const before = await revisions()
    await shop.command('leader', 'transfer', 'n1')
    for (const tab of [oncall, ops]) {
      await edit(tab, stock(40))
      await tab.shows(/pool \d+ → 40/, '.plan')
    }
    await shop.deployment.cluster.kill('n1', 'SIGKILL')
    await Promise.all([send(oncall, 'to a dead keeper'), send(ops, 'without a leader')])
    await oncall.shows('It may have been done')
    await oncall.shows('This tab keeps your text', '.when-cut-off')
    expect(await oncall.page.getByLabel('Text of').inputValue()).toBe(stock(40))
    await ops.shows('Accepted as r')
    expect(new Set(await revisions()).size).toBe(new Set(before).size + 1)
  })
})
