import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { Profile } from 'pprof-format'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { chromiumPath, launchBrowser, visit } from './browser.js'
import { roomConfig, Scene, services } from './scene.js'

const markup = '<img src=x onerror=alert(1)>'

// The tests tell one story, in order.
describe.skipIf(!chromiumPath)('the console of three keepers', () => {
  let folder, browser, scene, far, tab, page, revision, profilePath
  const get = async (route) => (await fetch(`http://${scene.http}/v1/console/${route}`)).json()

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'keeper-console-'))
    browser = await launchBrowser()
    scene = await Scene.begin(folder)
    await scene.start('n1', services('room', 1, 1, 'bj', { slows: true }))
    await scene.start('n3', [
      ...services('room', 2, 1, 'bj', { refusal: 'not enough memory' }),
      { options: { role: 'room', instance: markup, labels: { zone: markup } }, refusal: `${markup}\u202e` },
      ...services('gate', 1, 4, 'bj'),
    ])
    far = await scene.start('n2', services('room', 3, 12, 'sh'))
    tab = await visit(browser, scene.http, {
      permissions: ['clipboard-read', 'clipboard-write'],
      timezoneId: 'Asia/Shanghai',
    })
    page = tab.page
  })
  afterEach(() => expect(tab.faults).toEqual([]))
  afterAll(async () => {
    await browser?.close()
    await scene?.end()
    await rm(folder, { recursive: true, force: true })
  })

  test('Now says that nothing is wrong, and shows an edit without a reload', async () => {
    await tab.go('')
    await tab.shows(/Nothing is wrong.*19 processes are fine/)
    await scene.publish('fewer', roomConfig(100_000, 64), '--now')
    await tab.shows('/maxConnections 200000 → 100000')
  })

  test('a refusal names the change before it and leads to its reason', async () => {
    revision = await scene.publish(markup, roomConfig(250_000, 1), '--now')
    await tab.shows(`2 of 15 processes refuse push/room ${revision}`)
    await tab.shows('/maxConnections 100000 → 250000', 'article')
    await tab.shows(`keeper undo ${revision}`)
    const refusal = page.locator('article', { hasText: 'processes refuse' })
    const firstCommand = (within) => within.locator('.cmd code').first().textContent()
    expect(await firstCommand(refusal)).toMatch(/^keeper undo r\d+ --reason '.+'$/)
    // On a busy machine, a problem of slow processes comes first.
    const copiesTheFirst = async () => {
      await page.keyboard.press('c')
      return (await page.evaluate('navigator.clipboard.readText()')) === (await firstCommand(page.locator('main')))
    }
    await expect.poll(copiesTheFirst).toBe(true)
    await refusal.getByRole('link', { name: 'room-2' }).click()
    await tab.shows('room-2', 'h1')
    await tab.shows(`it refuses push/room ${revision}: push/room: not enough memory`)
    // The other process gives another reason, so the problem says whose it shows.
    await tab.shows(
      /2 of 15 processes refuse.*For (room-2: “push\/room: not enough memory|<img.*: “push\/room: <img)/,
      'article',
    )
    await tab.shows('push/room.yaml · ci')
  })

  test('the routes have the data of --output json', async () => {
    const { exceptions } = await get('config?name=push/room')
    const [ledger] = await scene.command('ledger', 'push/room')
    const ofRoom = (rows) => rows.find(({ instance }) => instance === 'room-2')
    expect(ofRoom(ledger.rows)).toMatchObject(ofRoom(exceptions))
    const { events } = await get('events?kind=published')
    expect(events.toReversed()).toEqual(await scene.command('events', '--kind', 'published'))
    expect((await get(`events?kind=joined&process=${encodeURIComponent(markup)}`)).events).toHaveLength(1)
    const [{ instance, role, state, host, labels, startedUnixMs }] = await scene.command('ps', 'room-2')
    expect((await get('process?name=room-2')).matches).toMatchObject([
      { instance, role, state, host, labels, startedUnixMs },
    ])
  })

  test('a config shows who runs it, its values and the difference of any two revisions', async () => {
    await page.keyboard.press('3')
    await tab.shows(`13 of 15 processes run ${revision}; 2 refuse`)
    await tab.shows(`${markup}\\u{202e}`)
    await tab.shows('/maxConnections250000push/room.yaml:2')
    await page.getByLabel(/^Old/).last().check()
    await page.reload()
    await tab.shows('/maxConnections 200000 → 250000', '.diff')
  })

  test('processes are filtered by the address and reached by keyboard', async () => {
    await page.keyboard.press('2')
    await page.getByLabel('Filter').fill('GATE zone=bj')
    await page.getByRole('button', { name: 'Process', exact: true }).press('Enter')
    await page.reload()
    await tab.shows('All 4')
    for (const key of ['j', 'ArrowDown', 'Enter']) await page.keyboard.press(key)
    await tab.shows('gate-2', 'h1')
    await page.keyboard.press('u')
    await tab.shows('UTC+8', 'header')
    await page.keyboard.press('/')
    await page.keyboard.type('room-1\n')
    await tab.shows('room-1', 'h1')
  })

  test('a profile names the function that blocks, and comes as pprof', async () => {
    await page.getByRole('button', { name: 'Take a CPU profile' }).click()
    await tab.shows('encodePresence takes', '.lead')
    profilePath = page.url().split('#/')[1]
    await page.locator('canvas').press('ArrowUp')
    await tab.shows('broadcast', '.under b')
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByText('Download pprof').click()])
    expect(Profile.decode(gunzipSync(await readFile(await download.path()))).stringTable.strings).toContain(
      'encodePresence',
    )
  })

  test('a slow process has the change before it, and seven charts with a line at the revision', async () => {
    await tab.go('process/room-1')
    await tab.shows(/room-1 is slow.*Beforer\d+ push/, 'article')
    await tab.shows(new RegExp(`connections.*${revision}`), '.chart')
    expect(await page.locator('.chart path').count()).toBe(7)
    await page.getByRole('slider').press('ArrowLeft')
    await tab.shows(/\d\d:\d\d:\d\d/, '.chart b')
  })

  test('the timeline stands still while it is read, and a rollout shows how far it is', async () => {
    await tab.go('timeline?kind=published')
    await tab.shows('fewer')
    await page.keyboard.press('j')
    const staged = await scene.publish('larger gates', { 'push/gate.yaml': 'maxConnections: 8000\n' })
    await tab.shows('1 new')
    expect(await page.textContent('.log')).not.toContain('larger gates')
    await page.getByText('1 new').click()
    await page.getByRole('link', { name: staged, exact: true }).click()
    await tab.shows('larger gates', '[aria-selected]')
    await page.keyboard.press('4')
    await tab.shows(`1 of 4 push/gate is healthy with ${staged}`)
    await tab.shows('keeper rollout pause push/gate')
  })

  test('each view fits 380 px, in dark mode and Chinese, and shows markup as text', async () => {
    const phone = await visit(browser, scene.http, {
      viewport: { width: 380, height: 700 },
      colorScheme: 'dark',
      locale: 'zh-CN',
    })
    for (const [path, ...texts] of [
      ['', '处异常', markup],
      ['processes', '19 个进程', markup],
      [`process/${encodeURIComponent(markup)}`, '获取调用栈', markup],
      ['config/push/room', '当前值', markup],
      ['roles', '2 个角色'],
      ['hosts', '尚无主机'],
      ['rollouts', '下发中的配置'],
      ['timeline', '新的在前', markup],
      [profilePath, '下载 pprof'],
    ]) {
      await phone.go(path)
      for (const text of texts) await phone.shows(text)
      expect(await phone.page.evaluate('document.documentElement.scrollWidth'), path).toBeLessThanOrEqual(380)
      expect(await phone.page.locator('img').count()).toBe(0)
    }
    expect(await phone.page.evaluate('getComputedStyle(document.documentElement).backgroundColor')).toBe(
      'rgb(21, 24, 27)',
    )
    expect(phone.faults).toEqual([])
    await phone.page.close()
  })

  test('the processes of a dead keeper are unknown: neither fine nor gone', async () => {
    await tab.go('')
    far.signal('SIGSTOP')
    const { rows } = await get('processes?q=keeper=n2+zone=sh')
    await scene.cluster.kill('n2', 'SIGKILL')
    await tab.shows(/Keeper n2 does not answer.*at n2 are unknown.*If one more fails.*s ago/, 'article')
    await page.getByText('which processes are unknown').click()
    await tab.shows(new RegExp(`19 processes.* ${rows.length} unknown`), 'h1')
    await tab.go('process/room-3')
    await tab.shows('Keeper n2 does not answer: its part is missing.')
  })

  test('without a quorum the page says so; without its keeper it keeps what it had', async () => {
    await tab.go('')
    await scene.cluster.kill('n3', 'SIGKILL')
    await tab.shows('Keeper n1 finds no leader')
    await tab.go('config/push/room')
    await tab.shows('/maxConnections250000push/room.yaml:2')
    await tab.shows('has had no quorum since', 'header')
    await tab.go('')
    await tab.shows('Keeper n1 finds no leader')
    await scene.cluster.kill('n1', 'SIGKILL')
    await tab.shows('no news from its keeper', 'header')
    await tab.shows('Keeper n1 finds no leader')
  })
})
