/** Planted incidents on three keepers. Each is found by one command, and on the page by two clicks. */

import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { chromiumPath, launchBrowser, visit } from '../console/browser.js'
import { keeperCommand } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { go, hasGo } from '../harness/go.js'
import { until } from '../harness/keeper-process.js'
import { exactFrames } from '../harness/node-flags.js'
import { isLinux } from '../harness/system.js'
import { writeTree } from '../harness/tree.js'
import { buildGoService, bundleService } from './programs.js'

const timeout = 240_000

describe.runIf(isLinux && hasGo && chromiumPath)('incidents', { timeout }, () => {
  let site
  let browser
  /** The revisions of the dear versions and of the bad configs. */
  let deployed
  let spoiled
  const srv = (name) => join(site.folder, 'srv', name)
  // All processes join n3, so their profiles come from another member.
  const keeper = (...args) => keeperCommand(args, { KEEPER_ENDPOINTS: site.cluster.endpoints[0] })
  const http = () => site.cluster.process('n1').ready.http
  const soon = (what, look) => until(what, look, timeout - 30_000, 500)
  const kept = async (target) =>
    (await site.client.call('telemetry', 'KeptProfiles', { target, allKinds: true })).profiles
  const points = async (instance) => (await site.client.call('telemetry', 'Series', { instance })).points
  const revisionOf = ({ stdout }) => `r${JSON.parse(stdout.split('\n')[0]).revision}`

  async function profile(...args) {
    const { stdout, stderr } = await keeper('profile', ...args, '--output', 'json')
    expect(stdout, stderr).not.toBe('')
    return JSON.parse(stdout)
  }

  /** Opens a view, clicks, and waits for the headline. */
  async function onPage(name, path, clicks, headline) {
    const tab = await visit(browser, http())
    await tab.go(path)
    await clicks(tab.page, tab)
    await tab.shows(headline, '.lead')
    await tab.fitsPhone(`incident-${name}`)
    expect(tab.faults).toEqual([])
    await tab.page.close()
  }

  const configs = (bad) =>
    Object.fromEntries(
      ['gocpu', 'tscpu', 'goleak', 'tsleak', 'pile', 'mutex'].map((role) => [
        `shop/${role}.json`,
        JSON.stringify({ bad: bad && !role.endsWith('cpu') }),
      ]),
    )

  beforeAll(async () => {
    site = await Deployment.begin(3)
    const [go1, go2, ts1, ts2] = await Promise.all([
      buildGoService(srv('go/17')),
      buildGoService(srv('go/18'), true),
      bundleService(srv('ts/17')),
      bundleService(srv('ts/18'), true),
    ])
    browser = await launchBrowser()
    await site.startAgent('h1', [], { KEEPER_ENDPOINTS: site.cluster.endpoints[2] })
    const port = (await freeAddress()).split(':')[1]
    const [node, env] = [[process.execPath, ...exactFrames], { CONNECTIONS: '25000' }]
    const watched = (command) => ({ rollout: { steps: [1], watch: '25s' }, deploy: { count: 2, command } })
    const roles = {
      gocpu: watched([go1]),
      tscpu: watched([...node, ts1]),
      goleak: { deploy: { command: [go1] } },
      tsleak: { deploy: { command: [...node, ts1] } },
      pile: { expect: { goroutines: { below: 40_000 } }, deploy: { command: [go1], env } },
      mutex: { deploy: { command: [go1] } },
      plain: { deploy: { command: [go1, `127.0.0.1:${port}`, srv('bad')], env, pprof: `http://127.0.0.1:${port}` } },
    }
    await writeTree(join(site.folder, 'config'), configs(false))
    expect(await site.apply(roles)).toMatchObject({ code: 0 })
    for (const role of Object.keys(roles))
      await soon(`a routine profile of ${role}`, async () =>
        (await kept(`shop/${role}`)).some(({ kind }) => kind === 'cpu'),
      )
    await writeTree(join(site.folder, 'config'), configs(true))
    spoiled = revisionOf(await site.apply({}, '--now', '--output', 'json'))
    await writeFile(srv('bad'), '')
    deployed = revisionOf(
      await site.apply({ gocpu: watched([go2]), tscpu: watched([...node, ts2]) }, '--output', 'json'),
    )
  }, timeout)

  afterAll(async () => {
    await browser?.close()
    await site?.end()
  }, timeout)

  const rolloutOf = async (target) => (await site.client.call('rollouts', 'List', { target })).rollouts[0]

  test.concurrent.each([
    ['gocpu', 'main.checkTopic[...]'],
    ['tscpu', 'checkTopic'],
  ])('a dearer function of %s is named during the watch and afterwards, and nothing goes back', async (role, name) => {
    const target = `shop/${role}`
    const { profiles } = await soon('a comparison', async () => (await rolloutOf(target)).profiles && rolloutOf(target))
    expect(profiles).toMatchObject({ name, changed: `${role}-0`, unchanged: `${role}-1` })
    const { stdout } = await keeper('rollout', target)
    expect(stdout).toContain(`more expensive: ${name} (`)
    const [, ...words] = /keeper profile .*/.exec(stdout)[0].split(' ').slice(1)
    expect((await profile(...words)).ranked[0].name).toBe(name)
    const follow = async (page, tab) => {
      await tab.shows(`${name} takes`)
      await tab.fitsPhone(`canary-${role}`)
      await page.locator(`a[href$="${profiles.id}"]`).click()
    }
    await onPage(role, 'rollouts', follow, /checkTopic.* takes .* without the change/)
    await soon('the end of the rollout', async () => (await rolloutOf(target)).state !== 'running')
    expect((await rolloutOf(target)).state).toBe('done')
    const { ranked } = await profile(target, '--before', deployed)
    const unchanged = ranked.filter((one) => one.name.endsWith('signFrame'))
    expect([ranked[0].name, unchanged.length, unchanged[0].before.cost > 0]).toEqual([name, 1, true])
  })

  test.concurrent('a slow leak in Go ranks above its large table', async () => {
    await soon('a leak of 10 MB', async () => (await profile('shop/goleak', '--heap')).bytes > 116e6)
    expect((await profile('shop/goleak', '--heap')).ranked[0].name).toBe('main.loadTable')
    expect((await profile('shop/goleak', '--heap', '--before', spoiled)).ranked[0].name).toBe('main.rememberSession')
    const take = async (page) => {
      await page.getByRole('button', { name: 'Take a heap profile' }).click()
      await page.getByLabel('Compare').selectOption(spoiled.slice(1))
    }
    await onPage('goleak', 'process/goleak-0', take, 'main.rememberSession grew most')
  })

  test.concurrent('a slow leak in minified TypeScript has its name from the source', async () => {
    const [first] = (await profile('shop/tsleak', '--heap')).ranked
    expect(first).toMatchObject({ name: 'rememberSession', file: expect.stringMatching(/src\/service\.ts$/) })
    const open = (page) => page.getByRole('link', { name: 'Heap', exact: true }).click()
    await onPage('tsleak', 'process/tsleak-0', open, 'rememberSession allocated')
  })

  const isOver = (role) =>
    soon('the end of the incident', async () => (await keeper('logs', `${role}-0`)).stdout.includes('over'))

  test.concurrent.each(['pile', 'plain'])(
    'a pile-up in %s is named after its end, beside more connections',
    async (role) => {
      await isOver(role)
      const [first] = (await profile(`shop/${role}`, '--goroutine', '--since', '1h')).ranked
      expect(first).toMatchObject({ name: 'main.callBilling', cost: 19_000, before: { cost: 0 } })
      expect(await kept(`shop/${role}`)).toContainEqual(expect.objectContaining({ kind: 'goroutine', purpose: 'rise' }))
      await soon('a sample after it', async () => (await points(`shop/${role}/${role}-0`)).at(-1).goroutines < 30_000)
      const drag = async (page, tab) => {
        await tab.shows('Goroutines')
        await tab.fitsPhone(`charts-${role}`)
        const { x, y, width } = await page.locator('.chart', { hasText: 'Goroutines' }).locator('.plot').boundingBox()
        await page.mouse.move(x + width * 0.3, y + 20)
        await page.mouse.down()
        await page.mouse.move(x + width + 5, y + 20, { steps: 3 })
        await page.mouse.up()
      }
      await onPage(role, `process/${role}-0`, drag, 'main.callBilling grew most')
    },
  )

  test.concurrent('`expect` bounds the goroutines, and the ended problem leads to its profiles', async () => {
    const events = async () => (await keeper('events', '--kind', 'resolved', '--target', 'pile-0')).stdout
    await soon('the end of the problem', async () => /keeper profile shop\/pile --/.test(await events()))
    const { stdout } = await keeper('profile', 'shop/pile', '--list')
    const [, id] = /goroutine +44\d\d\d +problem unmet .* (\w+)$/m.exec(stdout)
    // A problem may end while its profile of time is being taken.
    expect(await events()).toMatch(new RegExp(`goroutine: --id ${id}|--list`))
    expect((await profile('shop/pile', '--id', id)).ranked[0].name).toBe('main.callBilling')
  })

  test.concurrent('contention of a mutex is named after its end, and a later profile has none of it', async () => {
    await isOver('mutex')
    await soon('its profile', async () =>
      (await kept('shop/mutex')).some(({ purpose, kind }) => `${purpose} ${kind}` === 'rise mutex'),
    )
    const past = await profile('shop/mutex', '--mutex', '--since', '1h')
    expect(past.ranked[0].name).toBe('main.saveRoom')
    expect((await profile('shop/mutex', '--mutex', '--seconds', '1')).waitedUs).toBeLessThan(past.waitedUs / 100)
    const open = (page) => page.getByRole('link', { name: 'Waiting for mutexes' }).click()
    await onPage('mutex', 'process/mutex-0', open, 'main.saveRoom has')
  })

  test('`go tool pprof` reads a role with lines, all sample types and labels, by its URL and from --out', async () => {
    const out = join(site.folder, 'heap.pb.gz')
    await profile('shop/gocpu', '--heap', '--out', out)
    for (const source of [`http://${http()}/v1/profiles/shop/gocpu/heap?since=1h`, out]) {
      const pprof = (...args) => go(['tool', 'pprof', ...args, source], site.folder, { PPROF_TMPDIR: site.folder })
      expect(await pprof('-top', '-lines', '-sample_index=alloc_space')).toMatch(/main\.loadTable \S+main\.go:\d\d/)
      expect(await pprof('-tags')).toMatch(/instance: .*(?:\n.*gocpu-[01]){2}/)
    }
  })
})
