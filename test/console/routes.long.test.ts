import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Keeper, silentLogger } from '@keeper/sdk'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { KeeperProcess, until } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'

let folder, keeper
const edit = (text) => writeTree(join(folder, 'config'), { 'push/room.yaml': text })
const ask = (path, init) => fetch(`http://${keeper.ready.http}/${path}`, init)
const get = async (route) => (await ask(`v1/console/${route}`)).json()
const post = (action, body) =>
  ask(`v1/console/actions/${action}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  })

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-console-'))
  keeper = await KeeperProcess.start({ dataDir: join(folder, 'data'), configDir: await edit('port: 1\n') })
  await until('the first publish', async () => (await get('now')).lastChange)
})
afterAll(async () => {
  await keeper?.kill('SIGTERM')
  await rm(folder, { recursive: true, force: true })
})

test('the page is three files of less than 80 KB gzip, under a strict policy', async () => {
  const paths = ['', ...(await (await ask('')).text()).match(/assets\/console-\w+\.\w+/g)]
  expect(paths).toHaveLength(3)
  let bytes = 0
  for (const path of paths) {
    const { headers } = await ask(path, { method: 'HEAD' })
    expect(headers.get('content-security-policy')).toContain("default-src 'none'; script-src 'self';")
    bytes += Number(headers.get('content-length'))
  }
  expect(bytes).toBeLessThan(80_000)
})

test('a long poll waits while the view is the same, and ends with an edit', async () => {
  const poll = (wait, etag) => ask(`v1/console/summary?wait=${wait}`, { headers: { 'if-none-match': etag } })
  let etag = ''
  await until('a quiet keeper', async () => {
    const answer = await poll('300ms', etag)
    etag = answer.headers.get('etag')
    return answer.status === 304
  })
  const waiting = poll('20s', etag)
  await edit('port: 2\n')
  expect((await waiting).status).toBe(200)
  const { paths } = await until('the edit', async () => (await get('diff?name=push/room')).outcomes[0])
  expect(paths).toEqual([{ pointer: '/port', beforeJson: '1', afterJson: '2' }])
})

async function addEvents(count, word) {
  const client = new KeeperClient([keeper.endpoint])
  for (let at = 0; at < count; at++)
    await client.call('telemetry', 'SetProfiling', { off: at % 2 === 0, reason: `${word} ${at}` })
  client.close()
}

/** Ends a process badly, and waits until the timeline has `count` exits. */
async function crash(count) {
  const about = { cluster: 'push', role: 'room', instance: 'room-1', stateDir: false, profiling: false }
  const room = await Keeper.join({ ...about, endpoints: [keeper.endpoint], logger: silentLogger })
  await room.leave('exit code 1')
  await until('the exit', async () => (await get('events?kind=left')).events.length === count)
}

test('a crash loop on the first page counts its exits from long before that page', async () => {
  await crash(1)
  await crash(2)
  await addEvents(200, 'Between')
  await crash(3)
  expect((await get('events?fold=loops')).events.find(({ loop }) => loop)?.loop.exits).toBe(3)
})

test('the timeline comes in pages that leave no line out', async () => {
  await addEvents(110, 'Round')
  const first = await get('events?q=round')
  const second = await get(`events?q=round&until=${first.events.at(-1).revision - 1}`)
  expect([first.more, second.more]).toEqual([true, false])
  expect(new Set([...first.events, ...second.events].map(({ reason }) => reason)).size).toBe(110)
})

test.each([
  ['assets/..%2f..%2fpackage.json', 404, 'no such file'],
  ['v1/console/constructor', 404, 'there are summary, now'],
  ['v1/console/processes?sort=size', 400, 'expected one of state'],
  ['v1/console/processes?page=-1', 400, 'whole number'],
  ['v1/console/now?colour=red', 400, 'unknown parameter'],
  ['v1/console/now?namespace=a/b', 400, 'namespace'],
  ['v1/console/value', 400, 'is missing'],
  ['v1/console/history?name=no/such', 404, 'no config'],
  ['v1/console/actions/undo', 405, 'POST only'],
])('GET %s is refused with %i and the cause', async (path, status, words) => {
  const answer = await ask(path)
  expect([answer.status, await answer.text()]).toEqual([status, expect.stringContaining(words)])
})

test.each([
  [{ target: 'push/room', reason: 'bad' }, 403, 'only after a login'],
  [{ target: 'push/room', reason: ' ' }, 400, 'needs a reason'],
  [{ target: 7 }, 400, 'expected a string'],
  [null, 400, 'needs a target'],
])('without access, an undo of %j is refused with %i', async (body, status, words) => {
  const answer = await post('undo', body)
  expect([answer.status, await answer.text()]).toEqual([status, expect.stringContaining(words)])
})
