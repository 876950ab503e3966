/** At a limit the job works; just above it there is a refusal with a way out. */
import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as grpc from '@grpc/grpc-js'
import { services } from '@keeper/proto'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { limits } from '../../keeper/src/base/limits.js'
import { diagnosticsOf } from '../../keeper/src/compiler/testing/effective.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess } from '../harness/keeper-process.js'

let folder: string
let keeper: KeeperProcess
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-limits-'))
  keeper = await KeeperProcess.start({ dataDir: join(folder, 'data') })
})
afterAll(async () => {
  await keeper.kill('SIGKILL')
  await rm(folder, { recursive: true, force: true })
})

const overlays = (count: number) =>
  JSON.stringify(Array.from({ length: count }, (_, at) => ({ when: { zone: `z${at}` }, set: { at } })))

test.each<[keyof typeof limits, (size: number) => Record<string, string>, string]>([
  ['fileBytesMax', (size) => ({ 'push/a.json': `["${'x'.repeat(size - 4)}"]` }), 'split it'],
  ['segmentBytesMax', (size) => ({ [`push/${'a'.repeat(size - 5)}.json`]: '{}' }), 'longer than'],
  ['nestingDepthMax', (size) => ({ 'push/a.json': '['.repeat(size) + ']'.repeat(size) }), 'deeper than'],
  ['nestingDepthMax', (size) => ({ 'push/a.yaml': `${'- '.repeat(size)}1` }), 'deeper than'],
  ['nestingDepthMax', (size) => ({ 'push/a.toml': `${'a.'.repeat(size - 1)}a=1` }), 'deeper than'],
  ['nestingDepthMax', (size) => ({ 'push/a.properties': `${'a.'.repeat(size - 1)}a=1` }), 'deeper than'],
  ['valuesPerFileMax', (size) => ({ 'push/a.csv': `a,b,c,d\n${'1,2,3,4\n'.repeat(Math.ceil(size / 4))}` }), 'split it'],
  [
    'overlayCombinationsMax',
    (size) => ({ 'push/a.json': '{}', 'push/a.overlays.json': overlays(size - 1) }),
    'split the',
  ],
])('%s (%#) compiles, and one more is refused', (name, files, message) => {
  expect(diagnosticsOf(files(limits[name]))).toEqual([])
  expect(diagnosticsOf(files(limits[name] + 1))).toEqual([expect.stringContaining(message)])
})

test('YAML with too many values is refused before it is parsed', () => {
  expect(diagnosticsOf({ 'push/a.yaml': `[${'1,'.repeat(limits.yamlScalarsMax)}1` }).join()).toContain(
    'write it as JSON',
  )
})

test('kv put takes the largest value from a pipe, and refuses a larger file', async () => {
  const bin = join(import.meta.dirname, '../../keeper/bin/keeper.js')
  const kv = (args: string[], input = '') =>
    spawnSync(process.execPath, [bin, '--endpoints', keeper.endpoint, 'kv', ...args], {
      input,
      encoding: 'utf8',
      maxBuffer: 2 ** 24,
    })
  const value = 'x'.repeat(limits.valueBytesMax)
  expect(kv(['put', 'k', '-'], value).stderr).toBe('')
  expect(kv(['get', 'k']).stdout.length).toBe(value.length + 1)
  await writeFile(join(folder, 'value'), `${value}x`)
  expect(kv(['put', 'k', '--from-file', join(folder, 'value')]).stderr).toMatch(/split it.*E_TOO_LARGE/)
})

test('the command line goes past an HTTP proxy', async () => {
  const proxy = createServer().listen(0, '127.0.0.1')
  onTestFinished(() => void proxy.close())
  await once(proxy, 'listening')
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`
  const env = { KEEPER_ENDPOINTS: keeper.endpoint, http_proxy: url, https_proxy: url, no_proxy: '' }
  expect(await keeperCommand(['kv', 'put', 'k', 'v'], env)).toMatchObject({ code: 0 })
})

test('of too many watches on one connection, those above the limit are refused', async () => {
  const client = new grpc.Client(keeper.endpoint, grpc.credentials.createInsecure(), { 'grpc.enable_http_proxy': 0 })
  onTestFinished(() => client.close())
  const { path, requestSerialize, responseDeserialize } = services.kv.Watch as grpc.MethodDefinition<object, object>
  const watch = () =>
    new Promise<string>((resolve) => {
      const call = client.makeServerStreamRequest(path, requestSerialize, responseDeserialize, {
        key: Buffer.from('k'),
      })
      call.on('data', () => resolve('open')).on('error', ({ message }) => resolve(message))
    })
  // The HTTP/2 client of Node closes its own connection when it has queued 5,000 frames.
  const atOnce = 1_000
  const answers = []
  while (answers.length <= limits.watchersMax)
    answers.push(...(await Promise.all(Array.from({ length: atOnce }, watch))))
  expect(answers.filter((answer) => answer === 'open')).toHaveLength(limits.watchersMax)
  expect([...new Set(answers)]).toEqual(['open', expect.stringMatching(/RESOURCE_EXHAUSTED.*watch a prefix/)])
})
