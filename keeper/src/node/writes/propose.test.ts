import { createHash } from 'node:crypto'
import { expect, test } from 'vitest'
import { systemClock } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { BlobCollector } from '../../features/config/cleanup/blob-collector.js'
import { makeShop, type Shop } from '../../features/config/testing/shop.js'
import { scopeOf } from '../../runtime/testing/scope.js'
import type { Command, CommandBody } from '../../store/types.js'
import { putBlobs } from './propose.js'

const sha256 = (bytes: Uint8Array) => createHash('sha256').update(bytes).digest('hex')
const list = (word: string) =>
  Buffer.from(JSON.stringify(Array.from({ length: 60_000 }, (_, at) => (at === 30_000 ? word : `user-${at}`))))
const blobOf = (bytes: Buffer) => ({ hash: sha256(bytes), bytes })

/** A shop and what is proposed there. */
function shopOf(): { shop: Shop; proposed: CommandBody[]; put: (...all: Buffer[]) => Promise<void> } {
  const shop = makeShop()
  const proposed: CommandBody[] = []
  const propose = shop.member.propose.bind(shop.member)
  shop.member.propose = (command: Command) => {
    proposed.push(command.body)
    return propose(command)
  }
  const put = (...all: Buffer[]) => putBlobs(shop.member, 'test', all.map(blobOf), async () => {})
  return { shop, proposed, put }
}

const bytesIn = (proposed: readonly CommandBody[]) =>
  proposed.reduce((sum, body) => sum + (body.kind === 'blobPut' ? body.bytes.length : 0), 0)
const holds = ({ member }: Shop, bytes: Buffer) =>
  Buffer.compare(member.store.blob(sha256(bytes)) ?? Buffer.alloc(0), bytes) === 0

test('of a large value that changed only the pieces go into the log that are not there, and of one that did not, nothing', async () => {
  const { shop, proposed, put } = shopOf()
  await put(list('one'))
  expect(bytesIn(proposed)).toBe(list('one').length)
  proposed.length = 0
  await put(list('two'))
  expect(bytesIn(proposed)).toBeLessThan(list('two').length / 4)
  expect(holds(shop, list('one')) && holds(shop, list('two'))).toBe(true)
  proposed.length = 0
  await put(list('two'))
  expect(proposed).toEqual([])
})

test('a piece that is collected before the value is made of it comes in again', async () => {
  const { shop, put } = shopOf()
  await put(list('one'))
  const first = sha256(list('one'))
  const pieces = shop.member.store.blobPieces(first).map(({ hash }) => hash)
  const propose = shop.member.propose.bind(shop.member)
  let isCollected = false
  shop.member.propose = async (command: Command) => {
    if (command.body.kind === 'blobCompose' && !isCollected) {
      isCollected = true
      await propose({ principal: 'system', body: { kind: 'blobDelete', hashes: [first, ...pieces] } })
    }
    return propose(command)
  }
  await put(list('two'))
  expect(isCollected && holds(shop, list('two'))).toBe(true)
})

test('what a large value was made of is collected once nothing is made of it any more', async () => {
  const { shop, put } = shopOf()
  await put(list('one'), list('two'))
  const { store } = shop.member
  const [one, two] = [list('one'), list('two')].map((bytes) => store.blobPieces(sha256(bytes)).map(({ hash }) => hash))
  const lost = one?.filter((hash) => !two?.includes(hash)) ?? []
  expect(lost.length).toBeGreaterThan(0)
  shop.log.apply([{ principal: 'system', body: { kind: 'blobDelete', hashes: [sha256(list('one'))] } }])
  // the other is named by nobody either: it is read here all the time
  const collector = new BlobCollector({ member: shop.member, clock: systemClock }, scopeOf(shop.member))
  expect(await collector.round()).toBe(0)
  expect(await collector.round()).toBe(lost.length + 1)
  expect(await collector.round()).toBe(0)
  expect(await collector.round()).toBe(two?.length)
  expect([...store.blobHashes()]).toEqual([])
})

/** The bytes of each batch that `blobs` take, if a commit takes `msOf` the bytes of its batch. */
async function batchesOf(blobs: readonly Buffer[], msOf: (bytes: number) => number): Promise<number[]> {
  const { shop, proposed } = shopOf()
  const batches: number[] = []
  let nowMs = 0
  const monotonic = (): number => {
    const bytes = bytesIn(proposed.splice(0))
    if (bytes === 0) return nowMs
    batches.push(bytes)
    nowMs += msOf(bytes)
    return nowMs
  }
  await putBlobs(Object.assign(shop.member, { monotonic }), 'test', blobs.map(blobOf), async () => {})
  expect(blobs.every((bytes) => holds(shop, bytes))).toBe(true)
  return batches
}

const large = Buffer.from(seededRandom(1).bytes(8_000_000))

test('between far keepers a value of 8 MB takes four commits, and 3,000 small ones take eight', async () => {
  const batches = await batchesOf([large], () => 100)
  expect(batches).toHaveLength(4)
  expect(Math.max(...batches)).toBeLessThanOrEqual(limits.blobBatchBytesMax)
  const small = Array.from({ length: 3_000 }, (_, at) => Buffer.from(`value ${at}`))
  expect(await batchesOf(small, () => 100)).toHaveLength(8)
})

test.each([
  ['near keepers', () => 5],
  ['keepers on a slow link', (bytes: number) => bytes / 1_000],
])('between %s batches stay small, so that other writes pass between them', async (_, msOf) => {
  expect(Math.max(...(await batchesOf([large], msOf)))).toBeLessThanOrEqual(limits.blobChunkBytes)
})
