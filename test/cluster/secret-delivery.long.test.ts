import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'

let folder
let keeper
let token

async function run(...args) {
  const { code, stdout, stderr } = await keeperCommand(args, { KEEPER_ENDPOINTS: keeper.endpoint, KEEPER_TOKEN: token })
  return { code, stdout, text: stdout + stderr }
}
async function put(name, value, ...more) {
  await writeFile(join(folder, 'value'), value)
  return run('secret', 'put', name, '--from-file', join(folder, 'value'), ...more)
}
const send = async (command, source, files) =>
  run(command, await writeTree(join(folder, source), files), '--source', source)
const as = (cluster, instance = 'api-1') => `cluster=${cluster},role=api,instance=${instance}`
const get = (cluster, query, headers = { authorization: `Bearer ${token}` }, instance = 'api-1') =>
  fetch(`http://${keeper.ready.http}/v1/configs/${cluster}/api?as=${as(cluster, instance)}${query}`, { headers })
const ack = (cluster, answer, more = {}) =>
  fetch(`http://${keeper.ready.http}/v1/acks`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({
      name: `${cluster}/api`,
      as: as(cluster),
      revision: Number(answer.headers.get('keeper-revision')),
      ...more,
    }),
  })
const refusal = async (answer) => `${(await answer).status} ${await (await answer).text()}`
const polling = () =>
  expect
    .poll(async () => (await fetch(`http://${keeper.ready.http}/metrics`)).text())
    .toMatch(/^keeper_http_polls_waiting\S* [1-9]/m)

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-secret-delivery-'))
  await keeperCommand(['secret', 'keygen', join(folder, 'key')])
  keeper = await KeeperProcess.start({
    dataDir: join(folder, 'data'),
    extra: ['--secret-key-file', join(folder, 'key')],
  })
  token = (await run('token', 'create', 'admin')).stdout.trim()
})
afterAll(async () => {
  await keeper?.kill('SIGTERM')
  await rm(folder, { recursive: true, force: true })
})

test('a value that would spoil a URL is refused from both sides, |url takes it, and an undo only warns', async () => {
  const remedy = /URL in url\/api#\/db: write \$\{secret:url\/pw\|url\}/
  const plain = { 'url/common.yaml': 'db: pg://u:${secret:url/pw}@h', 'url/api.yaml': 'db: ${ref:url/common#/db}' }
  await put('url/pw', 'by%2Fhand')
  expect(await send('apply', 'url', plain)).toMatchObject({ code: 0 })
  for (const option of ['--now', '--rollout'])
    expect(await put('url/pw', 'q7/4Zt+8k', option)).toMatchObject({ code: 2, text: expect.stringMatching(remedy) })
  const encoded = {
    'url/common.yaml': 'db: "pg://u:"',
    'url/api.yaml': 'db: ${ref:url/common#/db}${secret:url/pw|url}@h',
  }
  expect(await send('apply', 'url', encoded)).toMatchObject({ code: 0 })
  expect(await put('url/pw', "q7/4Zt+(8k')")).toMatchObject({ code: 0 })
  for (const command of ['plan', 'apply']) {
    const { code, text } = await send(command, 'url', {
      ...encoded,
      'url/api.yaml': encoded['url/api.yaml'].replace('|url', ''),
    })
    expect(code).not.toBe(0)
    expect(text).toMatch(remedy)
    expect(text).not.toContain('4Zt')
  }
  const answer = await get('url', '&secrets=values')
  const { db } = await answer.json()
  expect(db).toBe('pg://u:q7%2F4Zt%2B%288k%27%29@h')
  await ack('url', answer, { state: 'rejected', reason: `no login at ${db}` })
  expect((await run('ledger', 'url/api')).text).toContain('no login at pg://u:***@h')
  expect(await run('rollback', 'url/api', '--to', '~1')).toMatchObject({ code: 0, text: expect.stringMatching(remedy) })
})

test('a rotation ends the long poll of a reader with secrets, and --wait waits for its ack', async () => {
  await put('poll/key', 'first-key')
  await send('apply', 'poll', { 'poll/api.yaml': 'key: ${secret:poll/key}\nme: ${ref:process#/instance}' })
  const first = await get('poll', '&secrets=values')
  expect(await first.text()).toBe('{"key":"first-key","me":"api-1"}\n')
  expect(first.headers.get('cache-control')).toBe('no-store')
  await ack('poll', first)
  const byTag = get('poll', '&secrets=values&wait=30s', {
    authorization: `Bearer ${token}`,
    'if-none-match': first.headers.get('etag'),
  })
  const byRevision = get('poll', `&secrets=values&wait=30s&after=${first.headers.get('keeper-revision')}`)
  await polling()
  expect((await put('poll/key', 'second-key', '--wait', '--timeout', '1s')).code).not.toBe(0)
  for (const poll of [byTag, byRevision]) expect(await (await poll).json()).toMatchObject({ key: 'second-key' })
  expect((await run('ledger', 'poll/api')).text).not.toMatch(/api-1.*applied/)
  expect((await ack('poll', await byTag)).status).toBe(204)
  expect((await run('ledger', 'poll/api')).text).toMatch(/api-1.*applied/)
  await put('poll/key', 'first-key')
  const hashOf = (answer) => answer.headers.get('etag').split('.')[2]
  expect(hashOf(await get('poll', '&secrets=values'))).not.toBe(hashOf(first))
})

test('a reader keeps the former secret until its step of a rollout', async () => {
  await put('step/key', 'first-key')
  await send('apply', 'step', {
    'step/api.yaml': 'key: ${secret:step/key}',
    '_keeper/roles/step/api.yaml': 'rollout: { watch: 1h }',
  })
  const keys = () =>
    Promise.all(
      ['api-1', 'api-2', 'api-3'].map(
        async (one) => (await (await get('step', '&secrets=values', undefined, one)).json()).key,
      ),
    )
  await keys()
  expect((await put('step/key', 'second-key')).text).toContain('would skip the `rollout` of step/api')
  const { stdout } = await put('step/key', 'second-key', '--rollout')
  expect(await keys()).toContain('first-key')
  expect(await run('approve', /^r\d+/.exec(stdout)[0])).toMatchObject({ code: 0 })
  expect(await keys()).toEqual(['second-key', 'second-key', 'second-key'])
})

test('a reader that names its process gets no placeholder unasked', async () => {
  await put('text/key', 'first-key')
  const files = {
    'text/api.yaml': 'key: ${secret:text/key}',
    'text/api@zone=a.yaml': 'key: none',
    'text/api@zone=b.yaml': 'key: ${ref:process#/data}',
  }
  await send('apply', 'text', files)
  expect(await refusal(get('text', ''))).toMatch(/^400 .*add secrets=values/)
  expect(await run('ledger', 'text/api')).toMatchObject({ code: 0, stdout: expect.not.stringContaining('api-1') })
  expect(await (await get('text', '&secrets=names')).json()).toEqual({ key: '${secret:text/key}' })
  expect(await (await get('text', ',zone=a')).json()).toEqual({ key: 'none' })
  expect(await refusal(get('text', ',zone=b'))).toMatch(/^400 .*only its host knows/)
})

test('secrets need a proven identity that may join as the process', async () => {
  const bearer = async (name) => ({ authorization: `Bearer ${(await run('token', 'create', name)).stdout.trim()}` })
  const [own, reader] = [await bearer('own'), await bearer('reader')]
  expect(await refusal(get('text', '&secrets=values', {}))).toMatch(/^401 .*needs a token/)
  const lines = [
    { who: 'token:admin', may: ['all'] },
    { who: 'token:own', may: ['join'], as: 'text/api' },
    { who: 'token:reader', may: ['read'] },
  ]
  expect(await send('apply', 'access', { '_keeper/access.yaml': JSON.stringify(lines) })).toMatchObject({ code: 0 })
  expect(await (await get('text', '&secrets=values', own)).json()).toEqual({ key: 'first-key' })
  expect(await refusal(get('text', '&secrets=values', reader))).toMatch(/^403 .*lacks the permission join/)
  expect(await refusal(get('poll', '&secrets=values', own))).toMatch(/^403 /)
  expect(await refusal(get('text', '&secrets=values', { ...own, origin: 'http://localhost' }))).toMatch(
    /^403 .*browser/,
  )
})
