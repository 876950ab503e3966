import { createHash } from 'node:crypto'
import { mkdtemp, rm } from 'node:fs/promises'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { parseHostPort } from '../../keeper/src/base/address.js'
import { limits } from '../../keeper/src/base/limits.js'
import { seededRandom } from '../../keeper/src/base/testing/seeded-random.js'
import { JuteWriter, Op } from '../../keeper/src/features/zookeeper/wire.js'
import { Code } from '../../keeper/src/store/tree/types.js'
import { KeeperProcess } from '../harness/keeper-process.js'
import {
  askWord,
  auth,
  children,
  create,
  exists,
  Flag,
  get,
  multi,
  multiRead,
  numbered,
  ping,
  type Request,
  remove,
  sasl,
  set,
  ZkClient,
} from './client.js'
import { listenFlags, newClient, portOf } from './servers.js'

let folder: string
let keeper: KeeperProcess
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-zookeeper-'))
  const digest = `root:${createHash('sha1').update('root:secret').digest('base64')}`
  const extra = [...listenFlags, '--zookeeper-super-digest', digest, '--zookeeper-max-timeout', '90s']
  keeper = await KeeperProcess.start({ dataDir: folder, extra })
})
afterAll(async () => {
  await keeper.kill('SIGKILL')
  await rm(folder, { recursive: true })
})

const newSocket = () => connect(parseHostPort(portOf(keeper)))
const word = (letters: string) => askWord(portOf(keeper), letters)

test('a new keeper takes its first client at once, and keeps timeouts within bounds', async () => {
  const granted = []
  for (const timeoutMs of [-1, 6_500, 1e6]) {
    const client = await ZkClient.connect(portOf(keeper), { timeoutMs })
    granted.push(client.timeoutMs)
    client.socket.destroy()
  }
  expect(granted).toEqual([4_000, 6_500, 90_000])
})

test('the answer to a connect has the read-only flag only if the request had it', async () => {
  for (const flag of [Buffer.alloc(0), Buffer.alloc(1)]) {
    const socket = newSocket()
    socket.write(new JuteWriter().begin().int(0).long(0).int(1).id(7n).buffer(Buffer.alloc(16)).raw(flag).end().take())
    expect((await buffer(socket)).length).toBe(40 + flag.length)
  }
})

test('a wrong password and an unknown session are told "expired", and the owner stays connected', async () => {
  const owner = await newClient(keeper)
  for (const session of [owner.session, -1n]) {
    const other = await newClient(keeper, { session, password: Buffer.from('wrong') })
    expect([other.session, other.timeoutMs, other.password]).toEqual([0n, 0, Buffer.alloc(16)])
    await other.closed
  }
  expect(await owner.codes(create('/owner'))).toEqual([0])
})

test('a client with a zxid from the future is closed without an answer, and the log says why', async () => {
  await expect(ZkClient.connect(portOf(keeper), { zxid: 2 ** 60 })).rejects.toThrow('connection lost')
  await expect.poll(() => keeper.errorOutput).toContain('of another ensemble')
})

test('a resumed session closes its old connection and gets the events that it missed', async () => {
  const [first, other] = [await newClient(keeper), await newClient(keeper)]
  await first.codes(create('/w'), create('/w/set'), create('/w/gone'), create('/w/same', '', Flag.ephemeral))
  await other.codes(set('/w/set', 'x'), remove('/w/gone'), create('/w/new'))
  const second = await newClient(keeper, first)
  await first.closed
  const lists = [['/w/set', '/w/gone', '/w/same'], ['/w/new', '/w/later'], ['/w', '/w/gone'], [], ['/w/new']]
  const body = (to: JuteWriter) => {
    to.long(first.zxid)
    for (const paths of lists) to.list(paths, (path) => to.text(path))
  }
  await second.must([Op.setWatches2, body])
  expect(second.events.splice(0)).toEqual(['3 /w/set', '2 /w/gone', '1 /w/new', '4 /w', '2 /w/gone'])
  await second.codes(set('/w/set', ''), set('/w/same', ''), create('/w/later'), create('/w/new/x'))
  expect(second.events).toEqual(['3 /w/same', '1 /w/later', '1 /w/new/x'])
  await second.must([Op.closeSession])
  expect(await other.codes(exists('/w/same'))).toEqual([Code.noNode])
})

test('lasting watches fire until they are removed, once for each change, and not for unreadable nodes', async () => {
  const zk = await newClient(keeper)
  const hidden = [{ scheme: 'digest', id: 'a:b', permissions: 31 }]
  await zk.codes(numbered(Op.addWatch, '/p', 0), numbered(Op.addWatch, '/p/r', 1), exists('/p/r', true))
  await zk.codes(create('/p'), create('/p/r'), create('/p/r/x'), set('/p/r/x', ''), create('/p/r/h', '', 0, hidden))
  expect(zk.events.splice(0)).toEqual(['1 /p', '1 /p/r', '4 /p', '1 /p/r/x', '3 /p/r/x'])
  const removal = numbered(Op.removeWatches, '/p/r', 3)
  expect(await zk.codes(removal, removal, remove('/p/r/x'), set('/p', ''))).toEqual([0, Code.noWatcher, 0, 0])
  expect(zk.events).toEqual(['3 /p'])
  expect(await zk.codes(get('/p/r/h'), auth('digest', 'root:secret'), get('/p/r/h'))).toEqual([Code.noAuth, 0, 0])
  zk.socket.destroy()
  await expect.poll(() => word('mntr')).toContain('zk_watch_count\t0\n')
})

test('pipelined reads see the writes before them and none behind them', async () => {
  const zk = await newClient(keeper)
  const failing = multi(remove('/o'), remove('/o'))
  const codes = await zk.codes(get('/o'), create('/o'), failing, create('/o'), get('/o'), remove('/o'), get('/o'))
  expect(codes).toEqual([Code.noNode, 0, 0, Code.nodeExists, 0, 0, Code.noNode])
})

test('bad requests get their error, and the connection lives', async () => {
  const zk = await newClient(keeper)
  expect(await zk.codes([77], [Op.getData], [Op.create], multi(get('/')))).toEqual([-6, -5, -5, -5])
  const long = '/'.padEnd(limits.zkPathChars, 'x')
  for (const path of ['/..', '/.', '//a', '/zookeeper/', 'a', '', '\ufeff/a', '/a\0', '/😀', `${long}x`])
    expect(await zk.codes(create(path)), path).toEqual([Code.badArguments])
  expect(await zk.codes(create('/zookeeper/../a'), create(long), create('/...'), remove('/'))).toEqual([-101, 0, 0, -8])
  expect(await zk.codes(auth('unknown', 'x'))).toEqual([Code.authFailed])
  await zk.closed
})

test('each request with damaged bytes is answered', async () => {
  const [zk, random] = [await newClient(keeper), seededRandom(1)]
  const sound = [create('/f', 'x'), set('/f', 'y'), children('/f'), multi(create('/f/a'), remove('/f/a'))]
  const leftOut: number[] = [Op.auth, Op.sasl, Op.closeSession, Op.ping]
  const types = Object.values(Op).filter((type) => !leftOut.includes(type))
  const damaged = Array.from({ length: 300 }, (_, at): Request => {
    const [type, body] = sound[at % sound.length] as Request
    const to = new JuteWriter()
    body?.(to)
    const bytes = to.take()
    bytes[random.below(bytes.length)] = random.below(256)
    return [at % 3 === 0 ? (types[random.below(types.length)] as number) : type, (out) => out.raw(bytes)]
  })
  expect(await zk.codes(...damaged, ping)).toEqual(expect.arrayContaining([0, Code.marshalling, Code.badArguments]))
})

test('the largest frame is stored and read many times over, and one more byte closes the connection', async () => {
  const zk = await newClient(keeper)
  const most = limits.zkFrameBytesMax - 1 - 24
  const large = set('/big', Buffer.alloc(most))
  expect(await zk.codes(create('/big'), large, large, large)).toEqual([0, 0, 0, 0])
  const bodies = await Promise.all(Array.from({ length: 20 }, () => zk.must(get('/big'))))
  expect(new Set(bodies.map((body) => body.buffer()?.length))).toEqual(new Set([most]))
  await expect(zk.ask(set('/big', Buffer.alloc(most + 1)))).rejects.toThrow('connection lost')
  await expect.poll(() => keeper.errorOutput).toContain('raise --zookeeper-max-request')
})

test('four-letter words are answered, also to a client that has ended its side', async () => {
  expect([await word('ruok\n'), await word('isro'), await word('GET / HTTP/1.1\r\n')]).toEqual(['imok', 'rw', ''])
  expect(await word('envi')).toContain('zookeeper.version=3.8.0')
  for (const letters of ['srvr', 'stat']) expect(await word(letters)).toContain('Mode: standalone\n')
  expect(await word('conf')).toContain('maxSessionTimeout=90000')
  expect(await word('crst')).toMatch(/^crst is not executed .*\nKeeper has no setting .* dump, /)
  expect(await word('srvr')).toMatch(/^Zookeeper version: [A-Za-z\d.-]+, built on /)
})

test('a multiRead with too large an answer or too many operations closes the connection', async () => {
  const [zk, other] = [await newClient(keeper), await newClient(keeper)]
  await zk.must(create('/wide', Buffer.alloc(1e6)))
  const reads = (path: string, count: number): Request => [
    Op.multiRead,
    (to) => {
      for (let at = 0; at < count; at++) to.int(Op.getData).boolean(false).int(-1).text(path).boolean(false)
      to.int(-1).boolean(true).int(-1)
    },
  ]
  const most = Math.floor(limits.zkMultiReadBytesMax / 1e6)
  expect(
    await zk.codes(reads('/wide', most), reads('x', limits.zkMultiOperationsMax), multiRead(remove('/wide'))),
  ).toEqual([0, 0, -5])
  await expect(zk.ask(reads('/wide', most + 1))).rejects.toThrow('connection lost')
  await expect(other.ask(reads('x', limits.zkMultiOperationsMax + 1))).rejects.toThrow('connection lost')
})

test.each([
  ['', 'give --zookeeper-jaas-file'],
  ['\x60\x0b\x06', 'no Kerberos'],
])('SASL with the token %j gets AuthFailed and a null token, and the log says: %s', async (token, words) => {
  const zk = await newClient(keeper)
  const { code, body } = await zk.ask(sasl(token))
  expect([code, body.buffer()]).toEqual([Code.authFailed, null])
  await zk.closed
  await expect.poll(() => keeper.errorOutput).toContain(words)
})

test('stat, cons and mntr count the requests, events and backlog of each client', async () => {
  const zk = await newClient(keeper)
  await zk.codes(exists('/counted', true), create('/counted', Buffer.alloc(1e6)), ping)
  const line = ` /127.0.0.1:${zk.socket.localPort}[1](queued=0,recved=3,sent=4`
  expect(await word('stat')).toContain(`${line})\n`)
  expect(await word('cons')).toContain(`${line},sid=0x${zk.session.toString(16)},lop=PING,`)
  const figure = async (name: string) => Number(new RegExp(`zk_${name}\t(.*)`).exec(await word('mntr'))?.[1])
  expect(await figure('avg_latency')).toBeGreaterThan(0)
  expect(await figure('max_latency')).toBeGreaterThan(await figure('avg_latency'))
  zk.socket.pause()
  const unread = zk.codes(...Array.from({ length: 60 }, () => get('/counted')))
  await expect.poll(() => figure('outstanding_requests')).toBeGreaterThan(0)
  zk.socket.resume()
  await unread
  expect(await figure('outstanding_requests')).toBe(0)
})
