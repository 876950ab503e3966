import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { writeTree } from '../harness/tree.js'
import { chromiumPath } from './browser.js'
import { Shop } from './shop.js'

const good = { login: 'hashMs: 5', cart: 'keep: 0', mail: 'batch: 10', order: 'database: db', stock: 'pool: 10' }
const bad = { login: 'hashMs: 400', cart: 'keep: 900', mail: 'batch: 0', order: 'database: bd', stock: 'pool: 500' }

// The incidents overlap. Each test has every click that leads from Now to the cause, and on to the repair.
describe.skipIf(!chromiumPath || process.platform !== 'linux')('five incidents in the console', () => {
  let shop, tab, page
  const revisions = {}

  async function begin(role) {
    revisions[role] = await shop.publish(`Tune ${role}`, { [`shop/${role}.yaml`]: `${bad[role]}\n` }, '--now')
  }

  async function problem(hasText) {
    await tab.go('')
    const article = page.locator('article', { hasText })
    // A problem needs samples, and its profile takes up to 30 s more.
    await article.waitFor({ timeout: 60_000 }).catch(() => tab.shows(hasText, 'article'))
    return article
  }

  /** `beforeSending` runs when the dialog is filled in. */
  async function undo(role, beforeSending) {
    await page.getByRole('button', { name: `Undo ${revisions[role]}…` }).click()
    await page.getByLabel('Reason').fill('it hurts')
    await beforeSending?.()
    await page.click('dialog [type=submit]')
    await tab.shows('Accepted as r', 'dialog')
    // The revert in the files, without which the next apply exits with 4.
    await writeTree(join(shop.deployment.folder, 'config'), { [`shop/${role}.yaml`]: `${good[role]}\n` })
  }

  beforeAll(async () => {
    shop = await Shop.begin(1)
    const deploys = { cart: { limits: { memory: '200MiB' } }, mail: { stacks: true } }
    const files = Object.entries(good).map(([role, text]) => ({
      ...shop.role(role, deploys[role], { drain: '1s' }),
      [`shop/${role}.yaml`]: `${text}\n`,
    }))
    await shop.open(Object.assign({}, ...files))
    tab = await shop.logIn('oncall')
    page = tab.page
    await tab.shows('5 processes are fine')
    for (const role of ['stock', 'order', 'mail', 'cart']) await begin(role)
  })
  afterEach(() => expect(shop.faults).toEqual([]))
  afterAll(() => shop?.end())

  test('a refused config has its reason on Now, and an edit repairs it', async () => {
    const article = await problem("a pool of 500 exceeds the database's limit")
    await article.getByRole('button', { name: 'Edit shop/stock' }).click()
    await page.getByLabel('Text of').fill('pool: 50\n')
    await page.getByLabel('Reason').fill('a typo')
    await page.getByRole('button', { name: 'Publish' }).click()
    await tab.shows('1/1 applied')
  })

  test('an endless loop is named by its stack, and the undo restarts it', async () => {
    const article = await problem(/mail-0.*where it hangs/)
    await tab.fitsPhone('now')
    await article.getByRole('link', { name: 'where it hangs' }).click()
    await tab.shows(/Blocked for.*splitBatches.*shop.mjs:\d+/, '.stack')
    await tab.fitsPhone('loop')
    expect(await page.locator('.chart b', { hasText: /(^|\s)0\sms/ }).count()).toBe(0)
    // The dialog waits until the keeper has said whether this user may order the restart.
    let answer
    const answered = new Promise((resolve) => {
      answer = resolve
    })
    await page.route(/permission.*action=restart/, (route) => answered.then(() => route.continue()))
    await undo('mail', async () => {
      const isDisabled = await page.isDisabled('dialog [type=submit]')
      answer()
      expect(isDisabled).toBe(true)
      await tab.shows('Then restart mail-0', 'dialog')
    })
    await tab.shows('1/1 applied', 'dialog')
    await tab.fitsPhone('restarted')
  })

  test('a crash has its reason in the log of its exit, and its loop is one line of the timeline', async () => {
    // The last incident needs a profile from before it.
    await tab.go('profiles/shop/login')
    await tab.shows('login-0', 'td')
    await begin('login')
    await (await problem('order-0 keeps exiting')).getByRole('link', { name: 'its log and exits' }).click()
    await tab.shows('cannot reach the database at bd', '.exits details[open]')
    await tab.fitsPhone('crash')
    await undo('order')
    await tab.go('timeline')
    for (const [label, text] of [
      ['Process', 'order-0'],
      ['Since', '10m'],
    ]) {
      await page.getByLabel(label, { exact: true }).fill(text)
      await page.keyboard.press('Enter')
    }
    await tab.shows(/order-0 of shop.order exited \d+ times since/, 'tr:has(.k.wrong)')
    await expect.poll(() => page.textContent('.log')).not.toContain('mail-0')
    expect(await page.locator('.log tr', { hasText: /exited|ended on/, hasNotText: 'is bad for' }).count()).toBe(1)
    await tab.fitsPhone('timeline')
    await tab.go('timeline?to=1h')
    await tab.shows('No lines to show')
  })

  test('a leak in Node names the command for its profile, and its chart outlives the kill', async () => {
    await problem(/cart-0 was killed for its memory.*keeper profile --heap/)
    await tab.fitsPhone('leak')
    await undo('cart')
    await tab.go('process/cart-0')
    await tab.shows('memory', '.exits summary')
    // Each process has a line of its own, which begins with its first sample.
    const lines = page.locator('.chart', { hasText: 'Memory' }).locator('path')
    await expect.poll(() => lines.getAttribute('d')).toMatch(/M.+M/)
    await tab.fitsPhone('leak-process')
  })

  test('an expensive function leads a profile that is compared with one from before the change', async () => {
    const name = `where its time goes, compared with before ${revisions.login}`
    await (await problem(name)).getByRole('link', { name }).click()
    await tab.shows(/hashPasswords takes.*it took/, '.lead')
    await tab.shows(/of the wall time; CPU [\d.]+\s% of a core/)
    await tab.fitsPhone('expensive')
    await undo('login')
    await tab.shows(/1.1 applied.*Still open: login-0 is slow/, 'dialog')
    await tab.fitsPhone('undo')
    await tab.go('config/shop/login')
    await tab.shows(revisions.login, '.figures')
    await tab.fitsPhone('figures')
  })
})
