/** What goes into an import comes out of the compiler, or is listed as left out. */
import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest'
import { compileTree } from '../../compiler/config/compiler.js'
import { readTree } from '../../compiler/source/read-tree.js'
import { effective } from '../../compiler/testing/effective.js'
import { runImport } from '../commands/import.js'
import { openApollo } from './apollo.js'
import { openConsul } from './consul.js'
import { openEtcd } from './etcd.js'
import type { ImportSource } from './item.js'
import { openNacos } from './nacos.js'
import { parseSourceAddress } from './source-address.js'
import { zipOf } from './testing/zip.js'

let folder: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-import-'))
})
afterEach(() => rm(folder, { recursive: true, force: true }))

async function imported(source: ImportSource) {
  const [out, { signal }] = [join(folder, 'out'), new AbortController()]
  const { examples, notes } = await runImport(source, { out, cluster: 'push', signal, progress: () => {} })
  const output = compileTree(await readTree(out))
  expect(output.diagnostics.filter(({ severity }) => severity !== 'note')).toEqual([])
  const get = (name: string, labels = 'idc=none') =>
    effective(output, `push/${name}`, `cluster=push role=${name} ${labels}`)
  return { get, left: examples.map(({ path }) => path), notes }
}

async function saved(bytes: Buffer | string, name = 'export') {
  await writeFile(join(folder, name), bytes)
  return join(folder, name)
}

async function serving(listener: RequestListener) {
  const server = createServer(listener).listen(0, '127.0.0.1')
  onTestFinished(() => server.close().closeAllConnections())
  await once(server, 'listening')
  return `127.0.0.1:${(server.address() as AddressInfo).port}`
}

const failing = () => serving((_, response) => response.writeHead(503).end('no leader'))
const base64 = (text: string) => Buffer.from(text).toString('base64')

const texts = {
  jdbc: 'jdbc:mysql://db:3306/rooms?useSSL=false',
  token: 'YWJjZA==',
  tokens: 'YWJjZA==\nYWJjZGU=\n',
  hooks: 'http://a/?id=7\nhttps://b/?id=8',
  bindDn: 'cn=room,dc=example',
  flag: '-Dx=y',
  notice: 'Note: closed at 22:00\n',
  id: '10000000000000000',
  empty: '',
  path: ' C:\\users\\房间',
  'host:80': 'NO',
  _own: '007',
}
const values = {
  ...Object.fromEntries(Object.entries(texts).map(([key, text]) => [`push/room/${key}`, text])),
  'push/room/constructor': 'x',
  'push/log.properties': 'out=Console\nout.layout=Simple\n',
  'push/common': '{"a": 1}',
  'push/debug': 'true',
  'push/broken.json': '{',
}
const entries = Object.entries(values).sort(([a], [b]) => (a < b ? -1 : 1))

test.each(
  Object.entries({
    'Consul, saved by PowerShell': async () => {
      const text = JSON.stringify(entries.map(([key, value]) => ({ key, value: base64(value) })))
      return openConsul(await saved(Buffer.from(`\ufeff${text}`, 'utf16le')))
    },
    Nacos: async () => openNacos(await saved(zipOf(values))),
    'etcd, which changes between pages and whose first server fails': async () => {
      let newest = 7
      const host = await serving(async (request, response) => {
        const asked = (await json(request)) as { key: string; range_end: string; revision: string }
        const isFirst = (Number(asked.revision) || newest) === 7
        const all = entries.filter(([key]) => key >= atob(asked.key) && key < atob(asked.range_end))
        const kvs = all
          .slice(0, 3)
          .map(([key, value]) => ({ key: base64(key), value: base64(isFirst ? value : 'later') }))
        response.end(JSON.stringify({ header: { revision: String(newest++) }, kvs, more: all.length > 3 }))
      })
      return openEtcd(parseSourceAddress(`http://${await failing()},http://${host}/push`, 0))
    },
  }),
)('%s gives back its values', async (_, open) => {
  const { get, left } = await imported(await open())
  expect(get('room')).toEqual(texts)
  expect(get('log')).toEqual({ out: 'Console', 'out.layout': 'Simple' })
  expect([get('common'), get('common/values')]).toEqual([{ a: 1 }, { debug: true }])
  expect(left).toEqual(['push/broken.json', 'push/room/constructor'])
})

const items = (pairs: object) =>
  JSON.stringify(Object.entries(pairs).map(([key, value], lineNum) => ({ key, value, lineNum, comment: 'a\nb' })))

test('Apollo 2 gives back its items, and each cluster its own values', async () => {
  const zip = zipOf({
    'PRO/push+default+room.properties': items({ ...texts, '': '' }),
    'PRO/push+bj+room.properties': items({ flag: 'bj' }),
    'PRO/push+default+gate.yml': items({ content: 'a: 1\nb: {c: 2, d: 3}' }),
    'PRO/push+bj+gate.yml': items({ content: 'b: {c: 4}' }),
    'PRO/push+default+old.json': '[{"key": "a", "value": "b"}]',
    'PRO/push+default+none.properties': '[]',
    'PRO/push+default+cut.properties': '[{"id":0,',
  })
  const { get, left } = await imported(await openApollo(await saved(zip), 'pro'))
  expect([get('room'), get('room', 'idc=bj')]).toEqual([texts, { flag: 'bj' }])
  expect([get('gate'), get('gate', 'idc=bj')]).toEqual([{ a: 1, b: { c: 2, d: 3 } }, { b: { c: 4 } }])
  expect([get('old'), get('none')]).toEqual([[{ key: 'a', value: 'b' }], {}])
  expect(left).toEqual(['PRO/push+default+cut.properties'])
})

test('Apollo’s comment #--- begins no document, and a cluster with several documents is left out', async () => {
  const lines = [
    { key: 'spring.x', value: '1' },
    { key: '', comment: '#---' },
    { key: 'a', value: '1' },
  ]
  const zip = zipOf({
    'PRO/push+default+room.properties': JSON.stringify(lines),
    'PRO/push+default+gate.yml': items({ content: 'a: 1\n---\nb: 1' }),
    'PRO/push+bj+gate.yml': items({ content: 'a: 2' }),
  })
  const { get, left } = await imported(await openApollo(await saved(zip), 'pro'))
  expect([get('room'), get('gate')]).toEqual([
    { spring: { x: '1' }, a: '1' },
    { a: 1, b: 1 },
  ])
  expect(left).toEqual(['push/gate@idc=bj'])
})

test('a namespace of Apollo that was exported alone is one config', async () => {
  const { get } = await imported(await openApollo(await saved(items(texts), 'room.properties'), undefined))
  expect(get('room')).toEqual(texts)
})

test('a running Consul takes a token, and a folder that vanishes and a key of a session are listed', async () => {
  const answers: Record<string, string> = {
    'push/': '["push/gone/", "push/leader", "push/max"]',
    'push/leader': '[{"Value": "cjE=", "Session": "adf4238a"}]',
    'push/max': '[{"Value": "NQ=="}]',
  }
  const host = await serving(({ url = '', headers }, response) => {
    const answer = answers[url.replace(/^\/v1\/kv\/|\?.*/g, '')]
    response.writeHead(headers['x-consul-token'] !== 't' ? 403 : answer ? 200 : 404).end(answer)
  })
  await expect(imported(await openConsul(await failing()))).rejects.toMatchObject({ code: 'E_CONNECTION' })
  await expect(imported(await openConsul(`${host}/push`))).rejects.toThrow('--token')
  const { get, left } = await imported(await openConsul(`${await failing()},${host}/push`, { token: 't' }))
  expect([get('common'), left]).toEqual([{ max: 5 }, ['push/gone/', 'push/leader']])
})

test('an export of Consul loses its locks, and the keys of other namespaces do not mix with the default’s', async () => {
  const file = await saved(`[
    { "key": "push/room/a", "flags": 0, "value": "MQ==", "namespace": "team" },
    { "key": "push/room/b", "flags": 42, "value": "Mg==" },
    { "key": "push/room/leader", "flags": 3304740253564472344, "value": "" },
    { "key": "push/room/permits", "flags": "16210313421097356768", "value": "" }
  ]`)
  const { get, left } = await imported(await openConsul(file))
  expect([get('room'), left]).toEqual([{ b: 2 }, ['push/room/a', 'push/room/leader', 'push/room/permits']])
})

test('Nacos reads a data id by its extension whatever its type, and leaves out an encrypted one', async () => {
  const zip = zipOf({
    '.metadata.yml': 'metadata:\n- { group: push, dataId: room.yaml, type: properties }',
    'push/room.yaml': 'db:\n  port: 1\n',
    'push/cipher-aes-db.properties': 'password=open',
  })
  const { get, left, notes } = await imported(await openNacos(await saved(zip)))
  expect([get('room'), left]).toEqual([{ db: { port: 1 } }, ['push/cipher-aes-db.properties']])
  expect(notes.map(({ reason }) => reason)).toEqual(['nacosBeta', 'nacosLayers'])
})

test('an import names what it guessed, and the folders of Spring’s profiles', async () => {
  const pairs = { 'push/motd': 'Note: closed\nUntil: noon', 'push/room,prod/max': '5', 'push/gate': '{}' }
  const file = await saved(JSON.stringify(Object.entries(pairs).map(([key, text]) => ({ key, value: base64(text) }))))
  expect((await imported(await openConsul(file))).notes).toMatchObject([
    { reason: 'consulSessions' },
    { reason: 'guessedFormat', paths: ['push/motd'] },
    { reason: 'guessedTypes' },
    { reason: 'springProfiles', paths: ['push/room,prod'] },
  ])
})
