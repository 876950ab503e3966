import { rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { Keeper } from '@keeper/sdk'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { onTerminal } from '../harness/terminal.js'
import { writeTree } from '../harness/tree.js'
import { chromiumPath } from './browser.js'
import { Shop } from './shop.js'

// The tests tell one story, in order.
describe.skipIf(!chromiumPath || process.platform !== 'linux')('what the console says of a result', () => {
  let shop, oncall, ops
  const edges = []
  const press = ({ page }, name) => page.getByRole('button', { name }).last().click()
  const type = ({ page }, text) => page.getByLabel('Text of').fill(text)
  const isTyping = ({ page }) => page.evaluate("document.activeElement.matches('main input')")
  const lines = ({ page }) => page.locator('.log .wide').allTextContents()

  async function send({ page }, reason) {
    await page.getByLabel('Reason').fill(reason)
    await page.click('[type=submit]')
  }

  async function close({ page }) {
    await page.keyboard.press('Escape')
    await page.locator('dialog').waitFor({ state: 'detached' })
  }

  async function park(name) {
    await shop.publish('filled', { [`${name}.yaml`]: 'a: 1\n' })
    await expect(shop.publish('emptied', { [`${name}.yaml`]: '{}\n' })).rejects.toThrow('parked')
  }

  beforeAll(async () => {
    shop = await Shop.begin(3)
    await shop.open({
      ...shop.role('cart', { count: 3 }, { rollout: { steps: [1, 2], watch: '10m' } }),
      ...shop.role('stock'),
      ...shop.role('login', {}, { drain: '1s', stop: '1s' }),
      'shop/cart.yaml': 'pool: 10\n',
      'shop/stock.yaml': 'pool: 10\n',
      'shop/login.yaml': 'pool: 10\n',
      'shop/edge.yaml': 'pool: 10\nport: 80\n',
      'shop/edge@zone=bj.yaml': 'pool: 20\nport: 81\n',
      'shop/edge@zone=sh.yaml': 'port: 82\n',
      'billing/rates.yaml': 'a: 1\n',
      'mail/both.yaml': 'port: 80\n',
      'mail/both@role=out.yaml': 'port: 83\n',
      '_keeper/settings.yaml': 'audiences:\n  mail/both: { cluster: mail, role: [in, out] }\n',
    })
    const common = { cluster: 'shop', role: 'edge', token: shop.tokens.ops, stateDir: false, ttlMs: 300_000 }
    const endpoints = [shop.deployment.cluster.process('n1').endpoint]
    for (let at = 0; at < 60; at++) {
      const labels = { zone: at < 20 ? 'bj' : 'sh' }
      const logger = { info() {}, warn() {} }
      edges.push(await Keeper.join({ ...common, endpoints, instance: `edge-${at}`, labels, logger, telemetry: false }))
      await edges[at].config('shop/edge')
    }
    oncall = await shop.logIn('oncall')
    ops = await shop.logIn('ops', 'n2')
    await oncall.shows('65 processes are fine')
  })
  afterEach(() => expect(shop.faults).toEqual([]))
  afterAll(async () => {
    await Promise.allSettled(edges.map((edge) => edge.leave()))
    await shop?.end()
  })

  test('the approval of a rollout shows its diff, the skipped steps and a newer pause, and then counts the processes', async () => {
    const revision = await shop.publish('larger pools', { 'shop/cart.yaml': 'pool: 20\n' })
    await oncall.go('rollouts')
    await oncall.shows(`1 of 3 shop/cart is healthy with ${revision}`)
    await press(oncall, `Approve ${revision}`)
    await oncall.shows(/pool 10 → 20.*step 1 of 3. The remaining steps are skipped. 1 of 3 processes/, 'dialog')
    await shop.command('rollout', 'pause', 'shop/cart', '--reason', 'let me look')
    await send(oncall, 'the canary is well')
    await oncall.shows(/paused it at step 1 of 3. “let me look”.*Nothing was done/, 'dialog')
    await oncall.page.click('[type=submit]')
    await oncall.shows(new RegExp(`Accepted as ${revision}.*3/3 applied`), 'dialog')
    await close(oncall)
  })

  test('the outcome of an edit counts the processes that its plan counted, as --wait does', async () => {
    await oncall.go('edit/shop/edge')
    await type(oncall, '# why\npool: 10\nport: 80\n')
    await oncall.shows('changes 0 processes', '.plan')
    await type(oncall, 'pool: 10\nport: 90\n')
    await oncall.shows(/no running process gets this change, because .*edge@zone=bj.yaml.*edge@zone=sh.yaml/, '.plan')
    await type(oncall, 'pool: 11\nport: 80\n')
    await oncall.shows('changes 40 processes', '.plan')
    await send(oncall, 'one more')
    await oncall.shows('40/40 applied, 20 unchanged', '.arrival')
    expect(await shop.command('undo', 'shop/edge', '--wait')).toContain('40/40 applied, 20 unchanged')
  })

  test('a wait counts the processes that its plan counted, also when an overlay is moved or removed', async () => {
    await shop.command('release', 'shop/edge')
    const overlay = { 'shop/edge@instance=edge-30.yaml': 'pool: 12\n' }
    const folder = await writeTree(join(shop.deployment.folder, 'config'), overlay)
    const apply = () => shop.command('apply', folder, '--source', 'ci', '--wait', '1')
    expect(await apply()).toContain('1/1 applied, 59 unchanged')
    const moved = join(folder, 'shop/edge@instance=edge-31.yaml')
    await rename(join(folder, Object.keys(overlay)[0]), moved)
    expect(await shop.command('apply', folder, '--source', 'ci', '--wait')).toContain('2/2 applied, 58 unchanged')
    await rm(moved)
    expect(await apply()).toContain('1/1 applied, 59 unchanged')
  })

  test('the value "as seen by" a label is that of its overlay', async () => {
    await oncall.go('config/shop/edge?as=zone%3Dbj')
    await oncall.shows(/port81.*edge@zone=bj/, 'tr')
  })

  test('"as seen by" does not choose among the roles of an audience', async () => {
    await oncall.go('config/mail/both?as=zone%3Dbj')
    await oncall.shows('it is for cluster=mail role=in|out')
    await oncall.go('config/mail/both?as=role%3Dout')
    await oncall.shows(/port83/, 'tr')
  })

  test('a rollback is refused after a publish that its preview did not show, and is previewed again', async () => {
    await shop.publish('more', { 'shop/stock.yaml': 'pool: 20\n' })
    await oncall.go('config/shop/stock')
    await press(oncall, 'Roll shop/stock back')
    await oncall.shows('/pool 20 → 10', 'dialog')
    const newer = await shop.publish('a colleague', { 'shop/stock.yaml': 'pool: 30\n' })
    await send(oncall, 'as before')
    await oncall.shows(/pool 30 → 10.*Nothing was done. Read the new preview/, 'dialog')
    expect(await shop.command('history', 'shop/stock', '--limit', '1')).toContain(newer)
    await oncall.page.click('[type=submit]')
    await oncall.shows('1/1 applied', 'dialog')
    await close(oncall)
  })

  test('a release does not end a hold that is newer than the page', async () => {
    await press(oncall, 'Release shop/stock')
    await shop.command('rollback', 'shop/stock', '--to', '~1', '--reason', 'a colleague')
    await send(oncall, 'the files have it')
    await oncall.shows(/the hold on shop.stock changed in r\d+/, 'dialog')
    expect(await shop.command('status')).toContain('shop/stock')
    await close(oncall)
    await shop.command('release', 'shop/stock')
  })

  test('a scale does not overwrite a newer count', async () => {
    await oncall.go('roles')
    await press(oncall, 'Scale shop/cart')
    await oncall.page.getByLabel('Count').fill('5')
    await oncall.shows(/deploy.count 3 → 5/, 'dialog')
    await shop.command('scale', 'shop/cart', '4')
    await send(oncall, 'more carts')
    await oncall.shows(/deploy.count 4 → 5.*Nothing was done/, 'dialog')
    await close(oncall)
  })

  test('an undo that cannot work cannot be sent', async () => {
    await oncall.go('config/shop/stock')
    await oncall.page.route('**/preview?*', async (route) => {
      await shop.publish('again', { 'shop/stock.yaml': 'pool: 40\n' })
      await route.continue()
    })
    await press(oncall, 'Undo r')
    await oncall.shows('changed since', 'dialog')
    await oncall.page.unrouteAll()
    await oncall.page.getByLabel('Reason').fill('too late')
    expect(await oncall.page.isDisabled('[type=submit]')).toBe(true)
    await close(oncall)
  })

  test('the approver and the reason are in the history and the timeline', async () => {
    await park('shop/fees')
    await oncall.go('rollouts')
    await press(oncall, 'Approve')
    await send(oncall, 'agreed with sales')
    await oncall.shows('Accepted as r', 'dialog')
    await oncall.go('config/shop/fees')
    await oncall.shows(/emptied.*Approved by .*token:oncall.*agreed with sales/, 'tr')
    await oncall.go('timeline')
    await oncall.shows(/shop.fees, approved by .*token:oncall.*agreed with sales.*emptied/, 'tr')
    expect(await shop.command('history', 'shop/fees')).toMatch(/token:oncall.*agreed with sales/)
  })

  test('a colleague who publishes the text of a draft is named, and a logout drops the draft', async () => {
    await ops.go('edit/shop/stock')
    await type(ops, 'pool: 50\n')
    await shop.publish('the same idea', { 'shop/stock.yaml': 'pool: 50\n' })
    await ops.shows(/published r\d+ while you edited.*the same idea.*same text as your draft/, '[role=alert]')
    await type(ops, 'pool: 51\n')
    await press(ops, 'Log out')
    await ops.shows('Log in', 'h1')
    expect(await ops.page.evaluate('sessionStorage.length')).toBe(0)
  })

  test('a team sees the action of a partly hidden change set, and no claim about a hidden config', async () => {
    const team = await shop.logIn('team')
    await team.go('timeline?kind=published')
    await team.shows(/apply by .*shop.cart.* and others.*First values/, 'tr')
    await team.go('config/billing/rates')
    await team.shows('lacks the permission read', '[role=alert]')
    expect(await team.page.textContent('main')).not.toContain('No connected process')
    await team.page.close()
  })

  test('a colleague in another time zone sees the same lines at the same address', async () => {
    const east = await shop.logIn('ops', 'n1', { timezoneId: 'Asia/Shanghai' })
    const west = await shop.logIn('ops', 'n1', { timezoneId: 'America/New_York' })
    await east.go('timeline?kind=held')
    await press(east, 'UTC')
    const inShanghai = (minutes) => new Date(Date.now() + (480 + minutes) * 60_000).toISOString().slice(11, 16)
    for (const [label, minutes] of [
      ['Since', -30],
      ['Until', 30],
    ]) {
      await east.page.getByLabel(label).fill(inShanghai(minutes))
      await east.page.keyboard.press('Enter')
      expect(await isTyping(east)).toBe(true)
    }
    expect(await east.page.getByLabel('Since').inputValue()).toMatch(/^\d{4}-\d\d-\d\d \d\d:\d\d \+08:00$/)
    await press(west, 'UTC')
    await west.page.goto(east.page.url())
    for (const tab of [east, west]) await tab.shows('shop/stock is held', '.log')
    expect(await lines(west)).toEqual(await lines(east))
    await Promise.all([east.page.close(), west.page.close()])
  })

  test('typing into a search keeps the focus, and searches beyond the page and the earlier lines', async () => {
    await oncall.go('processes?page=2')
    await oncall.shows('Page 2 of 2')
    await oncall.page.getByLabel('Filter').click()
    await oncall.page.keyboard.type('edge-57', { delay: 30 })
    await expect
      .poll(() => oncall.page.locator('main > table:not(.map) tbody tr, .scroll tbody tr').allTextContents())
      .toEqual([expect.stringContaining('edge-57')])
    for (const address of ['timeline?until=3', 'timeline/r3']) {
      await oncall.go(address)
      await oncall.shows('up to r')
      await oncall.page.getByLabel('Filter').click()
      await oncall.page.keyboard.type('the same idea')
      await oncall.shows('the same idea', '.log')
      expect(await isTyping(oncall)).toBe(true)
    }
  })

  test('"Go to" opens a host, and opens no config for an unknown word', async () => {
    for (const [word, text] of [
      ['h1', '1 host'],
      ['nonsense', 'No config matches.Choose a config'],
    ]) {
      await oncall.page.getByLabel('Go to').fill(word)
      await oncall.page.keyboard.press('Enter')
      await oncall.shows(text)
    }
  })

  test('a switch to English outlasts a reload of an address with ?lang=zh', async () => {
    await oncall.page.goto('/?lang=zh#/hosts')
    await press(oncall, 'English')
    await oncall.page.reload()
    await oncall.shows('1 host', 'h1')
  })

  test('an undo offers to restart a hung role, although another role crashes with the change', async () => {
    await shop.publish('bad', { 'shop/stock.yaml': 'database: none\n', 'shop/login.yaml': 'batch: 0\n' }, '--now')
    await oncall.go('')
    await oncall.shows('stock-0 keeps exiting')
    await oncall.shows('login-0 does not answer')
    await press(oncall, 'Undo r')
    await oncall.shows('Then restart login-0', 'dialog')
    await send(oncall, 'both are down')
    await oncall.shows('2/2 applied', 'dialog')
    await close(oncall)
  })

  test('ps fits a terminal, and gives each reason once; a pipe gets all columns', async () => {
    await shop.command(
      'stop',
      'shop/edge',
      '--yes',
      '--reason',
      'a reason that would make each row wider than the terminal',
    )
    const env = { ...shop.deployment.env, KEEPER_TOKEN: shop.tokens.ops }
    for (const columns of [120, 80]) {
      const { shown } = await onTerminal(['ps'], env, { columns })
      expect(shown.split('\n').filter((line) => line.length > columns)).toEqual([])
      expect(shown).toMatch(
        columns === 120 ? /^INSTANCE +ROLE +STATE +HEALTH .*CPU +MEMORY .*HOST .*CURRENT\n/ : /^INSTANCE/,
      )
      expect(shown.match(/: stopped .* by /g), shown).toHaveLength(1)
    }
    expect(await shop.command('ps')).toMatch(/^INSTANCE +ROLE +STATE +SLOT .* FDS .*WHY NOT\n/)
  })

  test('a host whose processes cannot leave is draining, and is a problem', async () => {
    await oncall.go('process/cart-0')
    await press(oncall, 'Drain host h1')
    await send(oncall, 'bad memory')
    await oncall.shows('draining, 6 processes cannot leave', 'dialog')
    await close(oncall)
    await oncall.shows('Resume host h1', 'button')
    await oncall.go('')
    await oncall.shows('6 processes cannot leave host h1')
    expect(await shop.command('host', 'list')).toContain('draining')
    await shop.command('host', 'resume', 'h1')
  })

  test('without a quorum, the rollout and the parked change set are still shown, as old', async () => {
    const tree = { 'shop/stock.yaml': 'pool: 50\n', 'shop/login.yaml': 'pool: 10\n', 'shop/cart.yaml': 'pool: 30\n' }
    await shop.publish('tax', { 'shop/tax.yaml': 'a: 1\n', ...tree })
    await expect(shop.publish('no tax', { 'shop/tax.yaml': '{}\n' })).rejects.toThrow('parked')
    await oncall.go('rollouts')
    await oncall.shows('1 of 4 shop/cart is healthy')
    for (const name of ['n2', 'n3']) await shop.deployment.cluster.kill(name, 'SIGKILL')
    await oncall.page.evaluate(`window.texts = []
      new MutationObserver(() => texts.push(document.body.textContent)).observe(document.body, { subtree: true, childList: true, characterData: true })`)
    await oncall.shows('What it shows may be old', '[role=note]')
    await oncall.shows(/is being rolled out to shop.cart.*It was at step 1 of 3.*shop.tax.*no tax/)
    expect((await oncall.page.evaluate('texts')).join()).not.toMatch(/Nothing is being|No change set is/)
  })

  test('a frozen keeper gets its banner before the request for it is given up', async () => {
    const { pid } = shop.deployment.cluster.process('n1')
    const failed = []
    oncall.page.on('requestfailed', (request) => failed.push(request.url()))
    process.kill(pid, 'SIGSTOP')
    await oncall
      .shows('This page has no news from its keeper', '[role=alert]')
      .finally(() => process.kill(pid, 'SIGCONT'))
    expect(failed).toEqual([])
  })
})
