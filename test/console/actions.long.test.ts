import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { actions } from '../../keeper/src/features/console/actions.js'
import { followCommand, keeperCommand } from '../harness/command-line.js'
import { KeeperProcess, until } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'
import { chromiumPath, launchBrowser, visit } from './browser.js'

const accessFile = `
- { who: 'token:admin', may: [all] }
- { who: 'token:oncall', may: [read, undo], on: [push/] }
- { who: 'token:ops', may: [read, command, publish], on: [push/] }
- { who: 'token:lead', may: [read, deploy, approve, undo], on: [push/] }
- { who: 'token:guest', may: [read], on: [push/] }
`

// The tests tell one story, in order.
describe.skipIf(!chromiumPath)('the console where access is set up', () => {
  let agent, folder, browser, keeper, tab, page
  const tokens = {}
  const environment = () => ({ KEEPER_ENDPOINTS: keeper.endpoint, KEEPER_TOKEN: tokens.admin ?? '' })
  const command = async (...args) => (await keeperCommand(args, environment())).stdout.trim()
  const apply = async (files) => command('apply', await writeTree(join(folder, 'config'), files))
  const ask = (who, route, body) =>
    fetch(`http://${keeper.ready.http}/v1/console/${route}`, {
      headers: { 'content-type': 'application/json', ...(who && { authorization: `Bearer ${tokens[who]}` }) },
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    })

  async function logIn(token) {
    await page.getByLabel('Token').fill(token)
    await page.keyboard.press('Enter')
  }

  /** Presses a button, types the reason, and closes the dialog once it has the answer. */
  async function press(name, reason, answer = 'Accepted') {
    await page.getByRole('button', { name }).and(page.locator(':enabled')).first().press('Enter')
    expect(await page.locator('dialog [type=submit]').isDisabled()).toBe(true)
    await page.getByLabel('Reason').fill(reason)
    await tab.shows(name, 'dialog [type=submit]:enabled')
    const sent = page.waitForRequest((request) => request.method() === 'POST')
    await page.keyboard.press('Enter')
    await tab.shows(answer, 'dialog')
    // Behind a proxy without TLS, the keeper knows its own page by this header.
    expect((await sent).headers()).toHaveProperty('x-keeper-console')
    await page.keyboard.press('Escape')
  }

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'keeper-console-'))
    browser = await launchBrowser()
    keeper = await KeeperProcess.start({ dataDir: join(folder, 'data') })
    for (const name of ['admin', 'oncall', 'guest', 'ops', 'lead'])
      tokens[name] = await command('token', 'create', name)
    await apply({ '_keeper/access.yaml': accessFile, 'push/room.yaml': 'port: 1\n', 'billing/rates.yaml': 'a: 1\n' })
    await apply({ 'push/room.yaml': 'port: 2\n' })
    tab = await visit(browser, keeper.ready.http)
    page = tab.page
  })
  afterEach(() => expect(tab.faults).toEqual([]))
  afterAll(async () => {
    await browser?.close()
    await agent?.end()
    await keeper?.kill('SIGKILL')
    await rm(folder, { recursive: true, force: true })
  })

  test.each(['now', 'names', 'configs', 'events'])('%s has only what the token may read', async (route) => {
    expect(await (await ask('admin', route)).text()).toContain('billing/rates')
    const seen = await (await ask('guest', route)).text()
    expect(seen).toContain('push/room')
    expect(seen).not.toContain('billing')
    expect((await ask(undefined, route)).status).toBe(401)
  })

  test('a link opens after the login, and a forbidden button says so before the click', async () => {
    await tab.go('config/push/room')
    await logIn('mistyped')
    await tab.shows('token', '[role=alert]')
    await logIn(tokens.guest)
    await tab.shows('You lack the permission undo on push/room.')
    await tab.shows('You lack the permission publish on push/room.')
    expect(await page.locator('main .act:enabled').count()).toBe(0)
    await tab.fitsPhone('forbidden')
    await page.getByText('Log out').click()
  })

  test('an undo whose answer is lost is done once, under the name of the token', async () => {
    await logIn(tokens.oncall)
    await page.route('**/actions/undo', (route) => route.fetch().then(() => route.abort()), { times: 1 })
    await page.getByRole('button', { name: 'Undo r' }).click()
    await tab.shows('push/room /port 2 → 1', 'dialog')
    await page.getByLabel('Reason').fill('wrong port')
    await page.click('dialog [type=submit]')
    await tab.shows('It may have been done', 'dialog')
    await tab.shows('push/room is held')
    await page.click('dialog [type=submit]')
    await tab.shows('Accepted as r', 'dialog')
    await page.keyboard.press('Escape')
    const { entries } = await (await ask('admin', 'history?name=push/room')).json()
    expect(entries).toMatchObject([
      { action: 'undo', reason: 'wrong port', author: expect.stringContaining('token:oncall') },
      {},
      {},
    ])
  })

  test('a revoked token clears the page', async () => {
    await command('token', 'revoke', 'oncall')
    await tab.shows('Log in', 'h1')
    await logIn(tokens.admin)
  })

  test('a parked change set is approved', async () => {
    await apply({ 'billing/rates.yaml': '{}\n' })
    await tab.go('rollouts')
    await press('Approve', 'no rates any more')
    await tab.shows('No change set is parked')
    expect(await command('get', 'billing/rates')).toContain('{}')
  })

  test('a process of an agent is restarted and stopped, and its host is drained', async () => {
    const allowed = ['--allow-user', userInfo().username, '--allow-dir', folder]
    agent = followCommand(['agent', '--name', 'h1', '--data-dir', join(folder, 'agent'), ...allowed], environment())
    await apply({
      // It ends with the keeper.
      '_keeper/roles/push/gate.yaml': `deploy: { command: [tail, --pid=${keeper.pid}, -f, /dev/null] }\n`,
      '_keeper/roles/push/saver.yaml': 'deploy: { command: [sh, -c, exit 3] }\n',
    })
    const starts = () => agent.lines.filter((line) => line.includes('gate-0: started')).length
    await until('the first start', () => starts() === 1)
    await tab.go('')
    await tab.shows(/saver-0 keeps exiting.*keeper logs push.saver.saver-0/, 'article')
    await tab.go('process/gate-0')
    await press('Restart', 'it leaks')
    await until('the second start', () => starts() === 2)
    await press('Drain and stop', 'it still leaks')
    await press('Drain host h1', 'bad memory')
    await tab.go('')
    await tab.shows(/gate-0 is stopped.*it still leaks.*Host h1 takes no processes.*bad memory/, '.also')
  })

  test('a host is resumed, a process is started, and control is paused and resumed', async () => {
    await tab.go('hosts')
    await tab.shows(/h1.*draining.*bad memory/, 'tr')
    await tab.fitsPhone('hosts')
    await press('Resume host h1', 'new memory')
    await tab.go('')
    await press('Start push/gate/gate-0', 'it is mended')
    await tab.go('roles')
    await tab.shows('push/gate11', 'tr')
    await press('Pause control', 'network works')
    await tab.go('process/gate-0')
    await press('Restart', 'during the pause', /Its restart has not ended yet.*paused/)
    await tab.go('roles')
    await press('Resume control', 'they are done')
  })

  test('a role is scaled up and watched; scaling down waits for an approval, and is rejected', async () => {
    const scale = async (count, plan) => {
      await page.getByRole('button', { name: 'Scale push/gate' }).click()
      await page.getByLabel('Count').fill(count)
      await tab.shows(plan, 'dialog')
      await page.getByLabel('Reason').fill('for the final')
      await page.click('dialog [type=submit]')
    }
    await scale('2', /deploy.count . → 2/)
    await tab.shows('2/2 applied', 'dialog')
    await page.keyboard.press('Escape')
    await tab.shows(/push.gate22.*held/, 'tr')
    await tab.fitsPhone('roles')
    await scale('0', 'It will be parked')
    await tab.shows('it waits for approval', 'dialog')
    await tab.go('rollouts')
    await press('Reject', 'too few')
    await tab.shows('No change set is parked')
  })

  test('the route `permission` predicts the verdict of each action', async () => {
    const json = async (...args) => (await ask(...args)).json()
    for (const who of ['guest', 'ops', 'lead'])
      for (const action of Object.keys(actions)) {
        const { revision, path } = await json('admin', 'file?name=push/room')
        const targets = [
          [/^(undo|approve|reject)$/, `r${revision}`],
          [/^(rollback|plan|edit|release)$/, 'push/room'],
          [/^(scale|pause|resume)$/, 'push/gate'],
          [/./, 'push/gate/gate-9'],
        ]
        const [, target] = targets.find(([names]) => names.test(action))
        const { lacks } = await json(who, `permission?action=${action}&target=${target}`)
        const request = { target, reason: 'test', revision, path, text: 'port: 3\n', count: 2 }
        const { status } = await ask(who, `actions/${action}`, request)
        expect([who, action, status === 403]).toEqual([who, action, lacks !== undefined])
      }
  })
})
