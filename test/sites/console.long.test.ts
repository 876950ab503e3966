import { request } from 'node:http'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { chromiumPath, launchBrowser, visit } from '../console/browser.js'
import { noCertificates } from '../harness/certificates.js'
import { until } from '../harness/keeper-process.js'
import { buildRelease, isInClone, newestRelease } from '../harness/older-keeper.js'
import { RunningCommand } from '../harness/running-command.js'
import { World } from './world.js'

const addressesOf = ({ stdout }) => stdout.match(/http:\S+/g) ?? []

describe.skipIf(noCertificates() || !chromiumPath || !isInClone(newestRelease))('keeper console', () => {
  let world: World
  let browser, served, tab, page

  async function open(command) {
    const url = new URL(await until('the address', () => addressesOf(command).at(-1)))
    const opened = await visit(browser, url.host)
    await opened.page.goto(url.href)
    return opened
  }

  beforeAll(async () => {
    world = await World.begin({ staging: {}, bj: {}, sh: {}, gz: {} }, { waves: ['staging', 'bj', 'sh'], watch: '10m' })
    await world.publish({ max: 1 })
    await world.populate(2)
    browser = await launchBrowser()
    served = world.start('console')
    tab = await open(served)
    page = tab.page
  })
  afterAll(async () => {
    await browser?.close()
    await world?.end()
  })

  test('on-call finds the guilty change at one site, and undoes it everywhere, in five clicks', async () => {
    await tab.shows('Nothing is wrong at any site.')
    await world.write({ max: 13, refusedAt: 'sh' })
    await world.run(...world.applyAll, '--watch', '0s', '--keep', '--reason', 'room 1.8.2')
    await tab.shows('Something is wrong at sh.')
    await tab.shows(/On its way: room 1.8.2.*Wave 3.*sh has it.*Wave 4.*gz does not have it/, 'section')
    await tab.fitsPhone('sites')
    const clicks = [
      () => page.locator('.also a', { hasText: 'sh' }).first().click(),
      async () => {
        await tab.shows('not enough memory', 'article')
        await tab.shows('room 1.8.2', 'article')
        await tab.fitsPhone('sites-one')
        await page.getByRole('button', { name: /^Undo r\d+…/ }).click()
      },
      async () => {
        await page.getByLabel('Reason').click()
        await page.keyboard.type('rooms refuse it')
      },
      async () => {
        await tab.shows('Undo it at staging, bj too.', 'dialog')
        await tab.fitsPhone('sites-undo')
        await page.getByRole('button', { name: 'Undo it at 3 sites' }).click()
      },
    ]
    for (const click of clicks) await click()
    for (const site of ['staging', 'bj'])
      await tab.shows(new RegExp(`${site}Accepted as r\\d+. 2/2 applied`), '.elsewhere')
    await tab.fitsPhone('sites-undone')
    await world.allHave(1)
    expect((await world.site('bj').changeSets())[0]).toMatchObject({
      action: 'undo',
      reason: 'rooms refuse it',
      principal: 'token:ops',
    })
    expect(await world.site('gz').changeSets()).toHaveLength(1)
  })

  test('the switch opens the same view at another site', async () => {
    await page.keyboard.press('Escape')
    await page.getByRole('link', { name: 'Processes', exact: true }).click()
    await page.getByLabel('Site', { exact: true }).selectOption('gz')
    await page.waitForURL(/_site\/gz\/#\/processes/)
    await tab.shows(JSON.parse(await world.site('gz').command('status', '--output', 'json')).clusterId, 'footer')
    await tab.shows('room-1')
  })

  test('a silent site is unknown in the first view, beside the others', async () => {
    world.shape('gz', { stalled: true })
    await page.getByLabel('Site', { exact: true }).selectOption('all')
    await tab.shows(/gz no answer in 3 s/)
    await tab.shows(/staging.*1\/1/, 'tr')
    await tab.fitsPhone('sites-silent')
    world.links.heal()
    await tab.shows(/gz.*1\/1/, 'tr')
    expect(tab.faults).toEqual([])
  })

  test('the key works once, and nobody else gets anything', async () => {
    const [first] = addressesOf(served)
    const { host, port } = new URL(first)
    const stranger = await visit(browser, host)
    await stranger.page.goto(first)
    await stranger.shows('No access')
    const token = await page.evaluate("localStorage.getItem('token')")
    const statusOf = (path, headers = {}, method = 'GET') =>
      new Promise((resolve, reject) =>
        request({ host: '127.0.0.1', port, path, headers, method }, (answer) => resolve(answer.resume().statusCode))
          .on('error', reject)
          .end(),
      )
    const own = { authorization: `Bearer ${token}` }
    expect(await statusOf('/_site/bj/v1/console/summary', own)).toBe(200)
    for (const route of ['console/summary', 'sites', 'names', 'spread'])
      expect(await statusOf(`/_site/bj/v1/${route}`)).toBe(401)
    expect(
      await statusOf('/_site/bj/v1/console/summary', { authorization: `Bearer ${world.site('bj').tokens.ops}` }),
    ).toBe(401)
    expect(await statusOf('/_site/bj/v1/console/summary', { ...own, host: `rebound.example:${port}` })).toBe(403)
    expect(
      await statusOf('/_site/bj/v1/console/actions/undo', { ...own, origin: 'http://other.example' }, 'POST'),
    ).toBe(403)
    for (const path of [
      'v1/configs/push/room',
      'v1/console/../configs/push/room',
      'v1/console/%2e%2e/configs/push/room',
    ])
      expect(await statusOf(`/_site/bj/${path}`, own)).toBe(404)
    // The second address is for another browser.
    await (await open(served)).shows('staging')
  })

  test('each site’s access file decides, and an HTTP port of another cluster gets no token', async () => {
    const foreign = world.site('gz').cluster.process('n1')
    await world.writeSites({ bj: { tokenFile: 'bj.ci' }, sh: { http: foreign.ready.http } })
    const limited = await open(world.start('console', '--site', 'bj,sh'))
    await limited.page.getByRole('link', { name: 'bj', exact: true }).last().click()
    await limited.shows('You lack the permission undo on push/room.')
    await limited.page.getByLabel('Site', { exact: true }).selectOption('sh')
    await limited.shows('is no HTTP port of the cluster')
    expect(foreign.errorOutput).not.toContain('refused')
  })

  test('it shows a site of the last release, and undoes there', async ({ onTestFinished }) => {
    const older = await World.begin({ old: { program: (await buildRelease(newestRelease)).program } })
    onTestFinished(() => older.end())
    await older.writeSites({ old: { http: older.site('old').cluster.process('n1').ready.http } })
    for (const room of [{ max: 1 }, { max: 13, refusedAt: 'old' }]) {
      await older.write(room)
      await older.site('old').command('apply', older.dir)
      if (room.max === 1) await older.populate(1)
    }
    const one = await open(older.start('console'))
    for (const [path, text] of [
      ['processes', 'room-0'],
      ['process/room-0', 'push/room'],
      ['config/push/room', 'What changed from'],
      ['edit/push/room', 'push/room.yaml'],
      ['rollouts', 'Configs on their way'],
      ['timeline', 'published'],
      ['profiles', 'rofile'],
      ['roles', 'push/room'],
      ['hosts', 'host'],
      ['', 'not enough memory'],
    ]) {
      await one.page.evaluate(`location.hash = '#/${path}'`)
      await one.shows(text)
    }
    await one.page.getByRole('button', { name: /^Undo r\d+…/ }).click()
    await one.shows('/max 13 → 1', 'dialog')
    await one.page.getByLabel('Reason').fill('rooms refuse it')
    await one.page.click('dialog [type=submit]')
    await one.shows('1/1 applied', 'dialog')
    expect(one.faults).toEqual([])
  })

  test('it serves one site without the file', async ({ onTestFinished }) => {
    const { env, tokens } = world.site('bj')
    const alone = new RunningCommand(['console'], { ...env, KEEPER_TOKEN: tokens.ops })
    onTestFinished(() => alone.kill())
    const one = await open(alone)
    await one.shows('token:ops', 'footer')
    expect(await one.page.getByLabel('Site', { exact: true }).count()).toBe(0)
    alone.signal('SIGINT')
    expect(await alone.ended()).toBe(0)
  })
})
