import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { writeTree } from '../harness/tree.js'
import { chromiumPath } from './browser.js'
import { Shop } from './shop.js'

const stock = (pool, batch = 10) => `# 库存\npool: ${pool}\nbatch: ${batch}\n`
const onWindows = (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`

const talker = `
const { existsSync } = require('node:fs')
console.log('<img src=x onerror=alert(1)> \\x1b[31mred\\x1b[0m \\x1b]0;title\\x07 库存')
console.log('x'.repeat(10_000_000) + '\\nafter the long line')
setInterval(() => existsSync('flood') && console.log(('at ' + Date.now() + ' ' + '.'.repeat(80) + '\\n').repeat(1_000)), 100)`

// The tests tell one story, in order.
describe.skipIf(!chromiumPath || process.platform !== 'linux')('edits and logs in the console', () => {
  let shop, ann, bob, first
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
      'shop/stock.yaml': onWindows(stock(10)),
      'shop/stock.schema.json': '{ "type": "object", "properties": { "pool": { "type": "integer" } } }',
    })
    ;[first] = await revisions()
    ann = await shop.logIn('ann')
    bob = await shop.logIn('bob', 'n2')
    await ann.shows('4 processes are fine')
  })
  afterEach(() => expect(shop.faults).toEqual([]))
  afterAll(() => shop?.end())

  test('an error stands at its line and prevents the publish; the draft survives a reload', async () => {
    await edit(ann, stock('many'))
    await ann.page.reload()
    await ann.shows(/shop.stock.yaml:2:\d+ .pool/, '.plan')
    await ann.shows('/pool', '.editor p[style*="--at: 2"]')
    await ann.page.getByLabel('Reason').fill('more')
    expect(await ann.page.locator('[type=submit]').isDisabled()).toBe(true)
    await ann.fitsPhone('editor-error')
  })

  test('of two people who edit one config, the second sees the change of the first and keeps both', async () => {
    await edit(bob, stock(10, 5))
    await type(ann, stock(20))
    await ann.shows('shop/stock /pool 10 → 20 reaches 1 process', '.plan')
    await ann.fitsPhone('editor')
    await send(ann, 'more connections')
    await ann.shows(/1 of 1 processes has it.*shop.stock is held.*keeper pull shop.stock/)
    await ann.fitsPhone('published')
    await bob.shows(/token:ann.*while you edited.*more connections.*\+pool: 20/, '[role=alert]')
    await bob.fitsPhone('conflict')
    await press(bob, 'Merge both changes')
    await send(bob, 'smaller batches')
    await bob.shows('Accepted as r')
    await ann.shows(/token:bob.*replaced it/)
    const folder = join(shop.deployment.folder, 'config')
    await shop.command('pull', 'shop/stock', '-o', folder)
    expect(await readFile(join(folder, 'shop/stock.yaml'), 'utf8')).toBe(onWindows(stock(20, 5)))
  })

  test('a publish that is overtaken on its way overwrites nothing', async () => {
    await edit(bob, stock(30, 5))
    const sent = new Promise((resolve) => bob.page.route('**/actions/edit', resolve, { times: 1 }))
    await send(bob, 'late')
    await edit(ann, stock(500, 5))
    await send(ann, 'too many')
    await ann.shows(/0 of 1 processes.*stock-0.*exceeds the database's limit.*Undo r/, '.arrival')
    await (await sent).continue()
    await bob.shows(/You changed the same lines.*was changed while you edited it/)
    expect(await shop.command('get', 'shop/stock')).toContain('500')
    await press(bob, 'Discard my changes')
  })

  test('a config is rolled back to any revision, and released', async () => {
    await ann.go('config/shop/stock')
    await press(ann, `Roll shop/stock back to ${first}`)
    await ann.shows('/pool 500 → 10', 'dialog')
    await send(ann, 'as at first')
    await ann.shows('1 of 1 processes has it', 'dialog')
    await ann.page.keyboard.press('Escape')
    await press(ann, 'Release shop/stock')
    await ann.page.click('[type=submit]')
    await ann.shows('Accepted', 'dialog')
    expect(await shop.command('status')).not.toContain('held')
  })

  test('a rollout is paused, resumed and undone; an edit of its config waits for its end', async () => {
    await shop.publish('in steps', { 'shop/cart.yaml': 'pool: 20\n' })
    await edit(ann, 'pool: 30\n', 'shop/cart')
    await ann.shows(/shop.cart.*keeper undo/, 'form .wrong')
    await bob.go('rollouts')
    for (const name of ['Pause the rollout', 'Resume the rollout', 'Undo r']) {
      await press(bob, name)
      await send(bob, 'to be sure')
      await bob.shows('Accepted', 'dialog')
      await bob.page.keyboard.press('Escape')
    }
    await press(ann, 'Keep my text')
    await ann.shows('/pool 10 → 30 reaches 2 processes', '.plan')
  })

  test('a log shows markup and escapes as text, cuts a line of 10 MB, and keeps up with 10,000 lines a second', async () => {
    await ann.go('process/talker-0')
    await ann.shows('<img src=x onerror=alert(1)> red \\u{1b}]0;title\\u{7} 库存', '[role=log]')
    await ann.shows(/x … 9,998,000 more charactersafter the long line/, '[role=log]')
    await ann.fitsPhone('log')
    await writeTree(shop.deployment.folder, { 'srv/flood': '' })
    await ann.shows('It writes faster than the page shows')
    const later = Date.now() + 2_000
    const newest = async () => Number((await ann.page.textContent('[role=log]')).match(/\d{13}/g)?.at(-1))
    await expect.poll(newest, { timeout: 20_000 }).toBeGreaterThan(later)
    expect(await ann.page.locator('[role=log] > div').count()).toBeLessThanOrEqual(501)
    await shop.command('stop', 'shop/talker', '--yes')
  })

  test('a keeper that dies between plan and publish loses no text, and the others publish it once', async () => {
    const before = await revisions()
    await shop.command('leader', 'transfer', 'n1')
    for (const tab of [ann, bob]) {
      await edit(tab, stock(40))
      await tab.shows(/pool \d+ → 40/, '.plan')
    }
    await shop.deployment.cluster.kill('n1', 'SIGKILL')
    await Promise.all([send(ann, 'to a dead keeper'), send(bob, 'without a leader')])
    await ann.shows('It may have been done')
    await ann.shows('This tab keeps your text', '.when-cut-off')
    expect(await ann.page.getByLabel('Text of').inputValue()).toBe(stock(40))
    await bob.shows('Accepted as r')
    expect(new Set(await revisions()).size).toBe(new Set(before).size + 1)
  })
})
