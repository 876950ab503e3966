/** Artefacts from https servers on loopback, through the real installer. */

import { execSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { type AddressInfo, connect } from 'node:net'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { ArtefactServer, sumOf } from '../../../test/harness/artefact-server.js'
import { TestAuthority } from '../../../test/harness/certificates.js'
import { Artefacts } from '../artefacts/artefacts.js'
import { limits } from '../limits.js'
import { readAllowList } from '../permissions/allow-list.js'

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'keeper-download-')))
const authority = new TestAuthority(folder, 'ca')
const [server, other] = [await ArtefactServer.listen(authority), await ArtefactServer.listen(authority)]
const archive = execSync('echo hello > main; tar cz main', { cwd: folder })
const allowed = await readAllowList([userInfo().username], [folder])
const artefacts = new Artefacts(join(folder, 'agent/artefacts'), allowed, async ({ login = '' }) => login)
const usual = { ...limits }

beforeEach(() => {
  Object.assign(limits, usual, { fetchRetryMs: 1, fetchTries: 2 })
  for (const name of ['https_proxy', 'no_proxy']) for (const one of [name, name.toUpperCase()]) vi.stubEnv(one, '')
  vi.stubEnv('NODE_EXTRA_CA_CERTS', authority.ca)
})
afterAll(() => {
  Object.assign(limits, usual)
  vi.unstubAllEnvs()
  for (const one of [server, other]) one.close()
  rmSync(folder, { recursive: true })
})

const progress: string[] = []
const fetch = (from, more = {}) =>
  artefacts.fetch({ from, sha256: sumOf(archive), staysFile: false, ...more }, (text) => progress.push(text))
const mainOf = async (from, more = {}) => readFileSync(join(await fetch(from, more), 'main'), 'utf8')
const whole = (answer) => answer.end(archive)
const half = (answer, then) => answer.write(archive.subarray(0, 50), then)
const sized = (answer) => answer.setHeader('content-length', archive.length)

test.each([
  ['503', (answer) => answer.writeHead(503).end(), 'the server answers 503'],
  ['a cut', (answer) => half(sized(answer), () => answer.destroy()), 'the server cut the download after 50 of'],
  [
    'a cut between chunks',
    (answer) => half(answer, () => answer.destroy()),
    'the server cut the download after 50 bytes',
  ],
  ['a cut without a length', (answer) => answer.socket.end('HTTP/1.0 200 OK\r\n\r\nhalf'), 'may have cut it after 4'],
  ['a reset', (answer) => answer.destroy(), 'cannot reach 127.0.0.1'],
])('after %s the agent says why and tries again', async (name, fail, reason) => {
  const from = server.serve(`/${encodeURI(name)}`, (answer, _, count) => (count === 1 ? fail : whole)(answer))
  expect(await mainOf(from)).toBe('hello\n')
  expect(progress.at(-1)).toContain(reason)
})

test.each([
  ['before its answer', () => {}],
  ['within the body', (answer) => half(sized(answer), () => {})],
])('a server that stalls %s is given up', async (name, route) => {
  Object.assign(limits, { stallMs: 300 })
  await expect(fetch(server.serve(`/${encodeURI(name)}`, route))).rejects.toThrow(/stalls: no data for 0.3 s.*2 tries/)
  expect(readdirSync(join(folder, 'agent/artefacts')).filter((one) => one.endsWith('.part'))).toEqual([])
})

test.each([
  ['/absent', (answer) => answer.writeHead(404).end(), /answers 404$/],
  ['/page', (answer) => answer.end('<html>'), /its sha256 is/],
  ['/huge', (answer) => answer.writeHead(200, { 'content-length': 2 ** 34 }).write('x'), /takes more than/],
  ['/closed', (answer) => answer.writeHead(401).end(), /401: give a login in artefact.login/],
])('%s is refused at the first try', async (path, route, reason) => {
  await expect(fetch(server.serve(path, route))).rejects.toThrow(reason)
  expect(server.count(path)).toBe(1)
})

test('the sum is that of the stored file, whichever it is that Content-Encoding speaks of', async () => {
  const encoded = (bytes) => (answer) => answer.setHeader('content-encoding', 'gzip').end(bytes)
  expect(await mainOf(server.serve('/labelled.tar.gz', encoded(archive)))).toBe('hello\n')
  expect(await mainOf(server.serve('/twice.tar.gz', encoded(gzipSync(archive))))).toBe('hello\n')
  await expect(fetch(server.serve('/other.tgz', encoded('text')))).rejects.toThrow(`its sha256 is ${sumOf('text')}`)
})

test.each([
  ['ci:pä ss:word', `Basic ${Buffer.from('ci:pä ss:word').toString('base64')}`],
  ['token\r\n', 'Bearer token'],
  ['Bearer a:b', 'Bearer a:b'],
])('the login %j goes to its own server alone', async (login, header) => {
  const location = other.serve('/signed', whole)
  server.serve('/second', (answer) => answer.writeHead(307, { location }).end())
  const from = server.serve('/first', (answer) => answer.writeHead(302, { location: 'second' }).end())
  expect(await mainOf(from, { login })).toBe('hello\n')
  const sent = [...server.requests.slice(-2), other.requests.at(-1)].map((one) => one?.headers.authorization)
  expect(sent).toEqual([header, header, undefined])
})

test('the login of a URL is used, and stands in no reason', async () => {
  const from = server.serve('/', (answer) => answer.writeHead(403).end()).replace('//', '//ci:hunter%402@')
  await expect(fetch(from)).rejects.toThrow(/^artefact 127.0.0.1:\d+: the server answers 403: it refuses the login$/)
  expect(server.requests.at(-1)?.headers.authorization).toBe(`Basic ${btoa('ci:hunter@2')}`)
})

test('an unknown authority is named with its cure', async () => {
  vi.stubEnv('NODE_EXTRA_CA_CERTS', '')
  await expect(fetch(server.serve('/untrusted', whole))).rejects.toThrow(/certificate.*NODE_EXTRA_CA_CERTS/)
})

/** A proxy that wants the login `me:right`. */
async function startProxy() {
  const tunnels: unknown[] = []
  const proxy = createServer().on('connect', ({ url, headers }, socket) => {
    if (headers['proxy-authorization'] !== `Basic ${btoa('me:right')}`)
      return void socket.end('HTTP/1.1 407 No\r\n\r\n')
    tunnels.push(url)
    const onward = connect(Number(url?.split(':')[1]), '127.0.0.1', () => socket.write('HTTP/1.1 200 OK\r\n\r\n'))
    for (const one of [socket, onward]) one.on('error', () => {})
    socket.pipe(onward).pipe(socket)
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void proxy.close())
  const address = `127.0.0.1:${(proxy.address() as AddressInfo).port}`
  return { address, tunnels }
}

test('https_proxy is used with its login, except for no_proxy', async () => {
  const { address, tunnels } = await startProxy()
  const from = server.serve('/proxied', whole)
  vi.stubEnv('https_proxy', `http://me:wrong@${address}`)
  await expect(fetch(from)).rejects.toThrow(`artefact proxied: the proxy ${address} answers 407`)
  vi.stubEnv('https_proxy', `http://me:right@${address}`)
  expect(await mainOf(from)).toBe('hello\n')
  vi.stubEnv('no_proxy', 'localhost,127.0.0.0/8')
  expect(await mainOf(server.serve('/direct', whole))).toBe('hello\n')
  expect(tunnels).toEqual([new URL(from).host])
})

test('a large file comes whole through a proxy whose server answers before the request has its socket', async () => {
  const late = `const { prototype } = require('http').ClientRequest, { onSocket } = prototype
    prototype.onSocket = function (...args) {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300)
      onSocket.apply(this, args)
    }`
  writeFileSync(join(folder, 'late.cjs'), late)
  vi.stubEnv('NODE_OPTIONS', `--require "${folder}/late.cjs"`)
  onTestFinished(() => void vi.unstubAllEnvs())
  const { address, tunnels } = await startProxy()
  vi.stubEnv('https_proxy', `http://me:right@${address}`)
  const large = randomBytes(30e6)
  const from = server.serve('/large.bin', (answer) => answer.end(large))
  const stored = await fetch(from, { sha256: sumOf(large), staysFile: true })
  expect(sumOf(readFileSync(join(stored, 'large.bin')))).toBe(sumOf(large))
  expect(tunnels).toHaveLength(1)
})

test('a cut and a wrong certificate are noticed through a proxy', async () => {
  vi.stubEnv('https_proxy', `http://me:right@${(await startProxy()).address}`)
  const from = server.serve('/cut-tunnel', (answer) => half(sized(answer), () => answer.destroy()))
  await expect(fetch(from)).rejects.toThrow('the server cut the download')
  await expect(fetch(from.replace('127.0.0.1', 'other.invalid'))).rejects.toThrow(/other.invalid.*altnames/)
  vi.stubEnv('NODE_EXTRA_CA_CERTS', '')
  await expect(fetch(from)).rejects.toThrow(/certificate.*NODE_EXTRA_CA_CERTS/)
})
