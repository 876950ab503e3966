import { once } from 'node:events'
import http2 from 'node:http2'
import { type AddressInfo, connect, createServer } from 'node:net'
import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import type { Random } from '../../base/random.js'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { ManualClock } from '../testing/manual-clock.js'
import { openListener } from './testing/listener.js'

const message = (length: number): Buffer => {
  const bytes = Buffer.alloc(5 + length, 7)
  bytes.writeUIntBE(length, 0, 5)
  return bytes
}

const attach = (session: http2.ClientHttp2Session): http2.ClientHttp2Stream =>
  session
    .request({ ':method': 'POST', ':path': '/keeper.v1.Sessions/Attach', 'content-type': 'application/grpc' })
    .on('error', () => {})

/** What a client writes that attaches twice, sends messages, and resets one stream. */
async function conversation(): Promise<Buffer> {
  const chunks: Buffer[] = []
  const server = createServer((socket) => socket.on('error', () => {}).on('data', (chunk) => chunks.push(chunk)))
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const session = http2.connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
  session.on('error', () => {})
  const [first, second] = [attach(session), attach(session)]
  for (const length of [20, 0, 3_000]) first.write(message(length))
  second.write(message(10))
  await expect.poll(() => Buffer.concat(chunks).includes(message(10))).toBe(true)
  const before = Buffer.concat(chunks).length
  second.close(http2.constants.NGHTTP2_CANCEL)
  await expect.poll(() => Buffer.concat(chunks).length).toBeGreaterThan(before)
  session.destroy()
  server.close()
  return Buffer.concat(chunks)
}

/** The same with a few octets changed, left out or put in, mostly behind the connection's first words. */
function mutated(bytes: Buffer, random: Random): Buffer {
  let all = Buffer.from(bytes)
  for (let left = random.below(4); left >= 0; left--) {
    const at = random.below(10) === 0 ? random.below(24) : 24 + random.below(all.length - 24)
    const kind = random.below(4)
    if (kind === 0) all[at] = random.below(256)
    else if (kind === 1) all[at] = (all[at] ?? 0) ^ (1 << random.below(8))
    else if (kind === 2) all = Buffer.concat([all.subarray(0, at), all.subarray(at + 1 + random.below(20))])
    else all = Buffer.concat([all.subarray(0, at), random.bytes(random.below(20)), all.subarray(at)])
  }
  return all
}

test('broken conversations harm no other client, and pings end what they leave behind', async () => {
  const clock = new ManualClock()
  const fixture = await openListener({ clock })
  const bytes = await conversation()
  const bystander = http2.connect(`http://127.0.0.1:${fixture.port}`)
  const stream = attach(bystander)
  const [, own] = [await once(stream, 'response'), fixture.attached[0]]
  const says = async (length: number) => {
    stream.write(message(length))
    await expect.poll(() => own?.messages.at(-1)?.length, { interval: 1 }).toBe(length)
  }
  for (let seed = 1; seed <= 300; seed++) {
    const socket = connect({ port: fixture.port, host: '127.0.0.1' }).on('error', () => {})
    socket.resume()
    socket.write(mutated(bytes, seededRandom(seed)))
    await says(seed)
    socket.destroy()
  }
  expect(fixture.attached.length).toBeGreaterThan(100)
  let pings = 0
  bystander.on('ping', () => pings++)
  for (const round of [1, 2, 3]) {
    clock.advance(limits.keepalivePingIntervalMs)
    // What it says third comes after its answer to a ping.
    for (const part of [1, 2, 3]) await says(round * 10 + part)
  }
  expect(pings, 'a connection that speaks needs no further ping').toBe(1)
  await expect.poll(() => [fixture.listener.connections, fixture.listener.streams]).toEqual([1, 1])
  expect(fixture.attached.slice(1).filter(({ closed }) => closed !== 1)).toEqual([])
  expect(own?.closed).toBe(0)
  bystander.destroy()
  await fixture.close()
}, 30_000)
