/** A closed keeper, whose processes send the profiles that each test makes up. */

import { readdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import { pprofOf } from '@keeper/proto'
import { KeeperClientError } from '@keeper/sdk'
import { Profile } from 'pprof-format'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { readPprof } from '../../keeper/src/base/profile/pprof.js'
import { chromiumPath, launchBrowser, visit } from '../console/browser.js'
import { argumentsOf, blocksFor } from '../docs/tested-blocks.js'
import { keeperCommand } from '../harness/command-line.js'
import { go, hasGo } from '../harness/go.js'
import { openTeams, team } from '../teams/two-teams.js'

let teams
beforeEach(async () => {
  teams = await openTeams([...team('push'), ...team('billing'), { who: 'token:push', may: ['join'], as: 'push/open' }])
})
afterEach(() => teams.close())

const decodePprof = (bytes) => Profile.decode(gunzipSync(bytes))
const figures = { stacks: [[[0], 500_000]], samples: 50, durationMs: 1_000, pauseMs: 0 }
const ofGo = { ...figures, frames: [['main.sign', 'main.go', 3]], cpuMs: 500 }
const ofNode = { ...figures, frames: [['sign', 'a.js', 3]], wall: true }

const keeper = (...args) =>
  keeperCommand(['profile', ...args], { KEEPER_ENDPOINTS: teams.keeper.addresses.client, KEEPER_TOKEN: 'push' })
const joinWith = (path, profile, more) =>
  teams.joined('push', `push/${path}`, {
    profiling: true,
    program: { usage() {}, profile: async () => profile },
    ...more,
  })
const textOf = async (token, path) => {
  const response = await teams.http(token, `/v1/profiles/${path}`)
  return `${response.status} ${await response.text()}`
}

test('the route obeys the access file, and labels each sample', async () => {
  await joinWith('main/a', ofGo, { version: '1.8.2' })
  await keeper('push/main')
  const file = decodePprof(
    Buffer.from(await (await teams.http('push', '/v1/profiles/push/main/cpu?seconds=60')).arrayBuffer()),
  )
  const labels = file.sample[0].label.map(({ key, str }) =>
    [key, str].map((at) => file.stringTable.strings[at]).join('='),
  )
  expect(labels).toEqual(['instance=a', 'version=1.8.2'])
  expect(await textOf('billing', 'push/main/cpu')).toMatch(/^403 .*read on push\/main/)
  expect(await textOf('billing', 'push/main/a/cpu')).toMatch(/^403/)
  expect(await textOf('wrong', 'push/main/cpu')).toMatch(/^401/)
  for (const [target, code] of [
    ['push/main', 'E_PERMISSION'],
    ['a', 'E_NOT_FOUND'],
  ])
    await expect(teams.call('billing', 'telemetry', 'MergeProfiles', { target })).rejects.toMatchObject({
      code,
      message: expect.not.stringContaining('one is from'),
    })
})

test.runIf(hasGo)('the commands of the manual show what was kept', async () => {
  const profile = async (_seconds, _signal, heap) => ({ ...ofGo, ...(heap && { heap: true, durationMs: 0 }) })
  profile.goroutines = async () => ({ ...ofGo, kind: 'goroutine', durationMs: 0 })
  await joinWith('main/a', ofGo, { program: { usage() {}, profile } })
  for (const kind of [[], ['--heap'], ['--goroutine']]) await keeper('push/main', ...kind)
  const [lookingBack, byHttp] = blocksFor('docs/reference/kept-profiles.md', import.meta.filename)
  const own = { 'push/room': 'push/main', '1h': 'now', '14:00': '1h', '14:30': 'now' }
  for (const [, ...args] of argumentsOf([lookingBack], own))
    expect((await keeper(...args)).stdout).toMatch(/main\.sign|request/)
  const here = byHttp
    .replaceAll(/https?:\/\/[^/]*/g, `http://:push@${teams.keeper.addresses.http}`)
    .replaceAll('push/room', 'push/main')
    .replace('until=1h', 'until=now')
    .replace(/^SSL_CERT_FILE=\S+ /m, '')
  for (const args of argumentsOf([here]))
    expect(await go(args, undefined, { PPROF_TMPDIR: teams.dataDir })).toMatch(/main\.sign|instance/)
})

test.runIf(hasGo)('`go tool pprof` takes a token in its URL, and shows a refusal', async () => {
  await joinWith('main/a', ofGo)
  await keeper('push/main')
  const { http } = teams.keeper.addresses
  const top = (token) =>
    go(['tool', 'pprof', '-top', `http://:${token}@${http}/v1/profiles/push/main/cpu`], undefined, {
      PPROF_TMPDIR: teams.dataDir,
    })
  expect(await top('push')).toContain('main.sign')
  await expect(top('billing')).rejects.toThrow(/403.*read on push\/main/)
  const basic = { authorization: `Basic ${btoa(':admin')}` }
  expect((await fetch(`http://${http}/metrics`, { headers: basic })).status).toBe(401)
})

test.each([
  ['push/main', '400 expected a path such as'],
  ['push/main/threads', '400 expected a path such as'],
  ['push/main/cpu?since=soon', '400 since: expected a duration'],
  ['push/main/cpu?since=1h&until=2h', '400 until "2h" is earlier'],
  ['push/main/cpu?from=1h', '400 unknown parameter "from"'],
  ['push/main/cpu?seconds=-1', '400 seconds: expected a whole number'],
  ['push/main/heap', '404 no heap profile of push/main is kept from that time'],
])('the route answers %s with %s', async (path, expected) => {
  expect(await textOf('push', path)).toContain(expected)
})

test('a range without profiles says when there is one', async () => {
  await joinWith('main/a', ofGo)
  await keeper('push/main')
  const { code, stderr } = await keeper('push/main', '--since', '2h', '--until', '1h')
  expect([code > 0, stderr]).toEqual([
    true,
    expect.stringMatching(/no cpu profile .* that time; one is from 20.* --list/),
  ])
  expect((await keeper('push/main', '--list', '--heap')).stdout).toBe(
    'no profile of push/main is kept that you may read\n',
  )
})

test('a scraper gets an empty file for an interval without profiles, and the page the nearest one', async () => {
  await joinWith('main/a', ofGo)
  await keeper('push/main')
  const scraped = await teams.http('push', '/v1/profiles/push/main/cpu?seconds=60&until=1m')
  expect(decodePprof(Buffer.from(await scraped.arrayBuffer())).sample).toEqual([])
  expect(await textOf('push', 'push/main/heap?seconds=60')).toMatch(/^404/)
  const shown = await teams.http('push', `/v1/console/profile?target=push/main&from=${Date.now() + 1}`)
  expect(await shown.json()).toMatchObject({ isNearest: true, profile: { samples: 50 } })
})

test('a time that spans a revision is compared without its earlier part, and has the newest lines', async () => {
  await joinWith('main/a', { ...ofGo, stacks: [[[0], 100_000]] }, { version: '1' })
  await keeper('a')
  const { revision } = await teams.apply('push', { 'push/main.yaml': 'size: 2' })
  await joinWith('main/b', { ...ofGo, frames: [['main.sign', 'main.go', 11]] }, { version: '2' })
  await keeper('b')
  expect((await keeper('push/main', '--since', '1h', '--before', `r${revision}`)).stdout).toMatch(
    /10\.0 % +50\.0 % +main\.sign +main\.go:11/,
  )
  expect((await keeper('push/main', '--since', '1h')).stdout).toMatch(/main\.go:11.*several versions: 1, 2/s)
  expect((await keeper('push/main', '--since', '1h', '--before', 'r99999')).stderr).toContain('after r99999')
})

test('a role has four processes, of which the output names three', async () => {
  for (const name of 'abcd') await joinWith(`main/${name}`, ofGo)
  expect((await keeper('push/main')).stdout).toMatch(/^push\/main {2}3 of 4 processes \(a, b, c\), 150 samples/)
  await keeper('d')
  expect((await keeper('push/main', '--since', '1h')).stdout).toMatch(/4 processes, 200 samples.*4 of 4 kept profiles/s)
})

test.each([
  ['as it is kept', false],
  ['as 0.14.0 kept it', true],
])('each pprof file of Node has its time, duration and period, %s', async (_, isOld) => {
  const out = join(teams.dataDir, 'out.pb.gz')
  const fileOf = async (...args) => {
    expect(await keeper(...args, '--out', out)).toMatchObject({ code: 0 })
    return readFileSync(out)
  }
  const beganMs = Date.now() - ofNode.durationMs - 1
  for (const name of ['a', 'b']) await joinWith(`main/${name}`, ofNode)
  const files = [await fileOf('push/main'), await fileOf('a')]
  const kept = join(teams.dataDir, 'profiles')
  const names = readdirSync(kept).filter((name) => name.endsWith('.pb.gz'))
  if (isOld) for (const name of names) writeFileSync(join(kept, name), pprofOf(ofNode))
  files.push(await fileOf('a', '--id', names[0].split('.')[0]), await fileOf('push/main', '--since', '1h'))
  files.push(await (await teams.http('push', '/v1/profiles/push/main/cpu?seconds=60')).bytes())
  for (const { timeNanos, durationNanos, periodType, stringTable } of files.map(decodePprof)) {
    expect(Number(timeNanos) / 1e6).toSatisfy((ms) => ms >= beganMs && ms <= Date.now() - ofNode.durationMs + 1)
    expect([durationNanos >= 1e9, stringTable.strings[periodType.type]]).toEqual([true, 'wall'])
  }
})

test('without a terminal, a heap that needs --yes does not hide the profiles of the others', async () => {
  const profile = () => Promise.reject(new KeeperClientError('E_REJECTED', 'it pauses', { longPause: true }))
  await joinWith('main/a', { ...ofNode, wall: undefined, heap: true })
  await joinWith('main/b', ofNode, { program: { usage() {}, profile } })
  expect(await keeper('push/main', '--heap')).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/1 of 2 processes .*0\.5 MB/),
    stderr: expect.stringContaining('push/main/b: it pauses; --yes takes it'),
  })
})

test('a role with both languages is not added up', async () => {
  await joinWith('main/a', { ...ofNode, wall: undefined, heap: true })
  await joinWith('main/b', { ...ofGo, heap: true, durationMs: 0 })
  for (const past of [[], ['--since', '1h']]) {
    const { code, stdout, stderr } = await keeper('push/main', '--heap', ...past)
    expect([code, stdout, stderr]).toEqual([
      0,
      expect.stringMatching(/1 of 2 processes .*0\.5 MB/),
      expect.stringContaining('Go and Node do not add up'),
    ])
  }
  for (const [name, profile] of Object.entries({ c: ofNode, d: ofGo })) await joinWith(`open/${name}`, profile)
  await keeper('push/open')
  expect((await keeper('push/open', '--since', '1h')).stderr).toContain(
    'left out: 1 profile, because those of Go and Node',
  )
  const file = decodePprof(Buffer.from(await (await teams.http('push', '/v1/profiles/push/open/cpu')).arrayBuffer()))
  expect(file.comment.map((at) => file.stringTable.strings[at])).toEqual([
    '1 of 2 kept profiles',
    expect.stringContaining('do not add up'),
  ])
})

test.each([
  ['cut', pprofOf(ofGo).subarray(0, 60), 'malformed'],
  ['huge when unpacked', gzipSync(Buffer.alloc(100e6)), 'too large'],
  ['huge', Buffer.alloc(3e6, 1), 'more than 2097152 bytes'],
])('a %s profile is refused, and the others count', async (_, pprof, message) => {
  await joinWith('main/a', { ...ofGo, pprof })
  await joinWith('main/b', ofGo)
  const { code, stdout, stderr } = await keeper('push/main')
  expect([code, stdout, stderr]).toEqual([
    0,
    expect.stringContaining('1 of 2 processes (b)'),
    expect.stringContaining(message),
  ])
})

test('a kept file that is cut is left out of a merge', async () => {
  for (const name of 'ab') await joinWith(`main/${name}`, ofGo)
  await keeper('push/main')
  const folder = join(teams.dataDir, 'profiles')
  const files = readdirSync(folder).filter((name) => name.endsWith('.pb.gz'))
  truncateSync(join(folder, files[0]), 40)
  expect(await keeper('push/main', '--since', '1h')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('1 profile, whose files are damaged'),
  })
  expect(
    readPprof(Buffer.from(await (await teams.http('push', '/v1/profiles/push/main/cpu')).arrayBuffer())).samples,
  ).toBe(50)
  truncateSync(join(folder, files[1]), 40)
  expect(await textOf('push', 'push/main/cpu')).toContain('404 the files of these profiles are damaged')
})

test.runIf(chromiumPath)('HTML and control characters in a name stay text, and an empty range leads on', async () => {
  const name = '<img src=x onerror=alert(1)>'
  await joinWith('open/a', { ...ofNode, frames: [[`${name}\u001b[2J`, '<b>.js', 1]] })
  await keeper('push/open')
  expect((await keeper('push/open', '--since', '1h')).stdout).not.toContain('\u001b')
  const browser = await launchBrowser()
  try {
    const tab = await visit(browser, teams.keeper.addresses.http)
    await tab.page.setExtraHTTPHeaders({ authorization: 'Bearer push' })
    await tab.go('profile?target=push/open/b&kind=cpu&from=1')
    await tab.shows('no cpu profile of push/open/b is kept from that time')
    await tab.page.getByRole('link', { name: 'that time in all of push/open' }).click()
    await tab.shows(name, '.lead')
    expect([await tab.page.locator('main img').count(), tab.faults]).toEqual([0, []])
  } finally {
    await browser.close()
  }
})
