import { createHash } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import { systemClock } from '../../../base/clock.js'
import { limits } from '../../../base/limits.js'
import { silentLogger } from '../../../base/logger.js'
import { encodePendingDeletes, PENDING_DELETES_KEY, readPendingDeletes } from '../../../model/pending-deletes.js'
import { putBlob } from '../../../node/writes/propose.js'
import { Controllers } from '../../../runtime/controller.js'
import { scopeOf } from '../../../runtime/testing/scope.js'
import { ManualClock } from '../../../session/testing/manual-clock.js'
import type { Command } from '../../../store/types.js'
import { compiled, makeShop, put, type Shop } from '../testing/shop.js'
import { BlobCollector, blobCollector } from './blob-collector.js'

const collectorOf = ({ member }: Shop, term = 1, signal?: AbortSignal) =>
  new BlobCollector({ member, clock: systemClock }, scopeOf(member, term, systemClock, signal))

const stray = Buffer.from('"nobody names me"')
const strayHash = createHash('sha256').update(stray).digest('hex')

async function shopWithStray(): Promise<{ shop: Shop; hash: string }> {
  const shop = makeShop()
  await shop.publish({ 'push/room.yaml': 'max: 1\n' })
  await shop.publish({ 'push/room.yaml': 'max: 2\n' })
  await putBlob(shop.member, 'test', strayHash, stray)
  return { shop, hash: strayHash }
}

test('a blob that nothing names goes in the second round; what history names stays', async () => {
  const { shop, hash } = await shopWithStray()
  const collector = collectorOf(shop)
  expect(await collector.round()).toBe(0)
  expect(shop.member.store.hasBlob(hash)).toBe(true)
  expect(await collector.round()).toBe(1)
  expect(shop.member.store.hasBlob(hash)).toBe(false)
  expect(readPendingDeletes(shop.member.store).modRevision).toBe(0)
  await shop.publisher.rollback({ name: 'push/room', stepsBack: 1, author: 'o', reason: '' })
  expect(shop.value('push/room')).toEqual({ max: 1 })
})

describe('thousands that nothing names, as there are pieces of large values', () => {
  async function shopWithMany(signal?: AbortSignal): Promise<{ shop: Shop; collector: BlobCollector }> {
    const { shop } = await shopWithStray()
    for (let at = 0; at < 2_500; at++) {
      const bytes = Buffer.from(`"stray ${at}"`)
      await putBlob(shop.member, 'test', createHash('sha256').update(bytes).digest('hex'), bytes)
    }
    const collector = collectorOf(shop, 1, signal)
    await collector.round()
    return { shop, collector }
  }

  test('go in one round', async () => {
    const { shop, collector } = await shopWithMany()
    expect(await collector.round()).toBe(2_501)
    expect(readPendingDeletes(shop.member.store).modRevision).toBe(0)
  })

  test('hold nobody up who stops', async () => {
    const stop = new AbortController()
    const { shop, collector } = await shopWithMany(stop.signal)
    const propose = shop.member.propose.bind(shop.member)
    shop.member.propose = (command: Command) => {
      if (command.body.kind === 'blobDelete') stop.abort()
      return propose(command)
    }
    expect(await collector.round()).toBeLessThan(2_501)
    expect(readPendingDeletes(shop.member.store).modRevision).toBe(0)
  })
})

test('a deposed leader deletes nothing', async () => {
  const { shop, hash } = await shopWithStray()
  const collector = collectorOf(shop, 9)
  await collector.round()
  await expect(collector.round()).rejects.toMatchObject({ code: 'E_NOT_LEADER' })
  expect(shop.member.store.hasBlob(hash)).toBe(true)
})

test('a value that is published while it is being deleted is written anew', async () => {
  const { shop } = await shopWithStray()
  const wanted = compiled({ 'center/z.yaml': 'a: 1\n' })
  for (const [hash, bytes] of wanted.blobs) await putBlob(shop.member, 'test', hash, bytes)
  const collector = collectorOf(shop)
  await collector.round()
  // The list is written; the delete waits until the publisher has met it and looks again.
  const propose = shop.member.propose.bind(shop.member)
  let publishing: Promise<unknown> | undefined
  let looks = 0
  shop.member.linearizableRead = async () => {
    looks++
  }
  shop.member.propose = async (command: Command) => {
    if (command.body.kind === 'blobDelete' && !publishing) {
      publishing = shop.publisher.publish({ source: 's', output: wanted, author: 'o', reason: '', action: 'apply' })
      await expect.poll(() => looks).toBeGreaterThan(1)
    }
    return propose(command)
  }
  expect(await collector.round()).toBeGreaterThan(1)
  await publishing
  expect(shop.value('center/z')).toEqual({ a: 1 })
  for (const hash of wanted.configs[0]?.files.map((file) => file.hash) ?? [])
    expect(shop.member.store.hasBlob(hash)).toBe(true)
})

test('a list that another leader left is finished a round later, and spares what is named', async () => {
  const { shop, hash } = await shopWithStray()
  const named = [...shop.member.store.blobHashes()].filter((other) => other !== hash)
  put(shop.log, PENDING_DELETES_KEY, encodePendingDeletes([hash, ...named]))
  const collector = collectorOf(shop)
  expect(await collector.round()).toBe(0)
  expect(shop.member.store.hasBlob(hash)).toBe(true)
  expect(await collector.round()).toBe(1)
  expect([...shop.member.store.blobHashes()].sort()).toEqual(named.sort())
})

test('rounds run on the leader, each interval', async () => {
  const { shop, hash } = await shopWithStray()
  const clock = new ManualClock()
  const options = { member: shop.member, clock, logger: silentLogger }
  const stop = new Controllers(options).run(blobCollector(options))
  await expect.poll(() => clock.pending).toBe(1)
  for (let round = 0; shop.member.store.hasBlob(hash); round++) {
    if (round > 2) throw new Error('never collected')
    clock.advance(limits.blobCollectIntervalMs)
    await expect.poll(() => clock.pending).toBe(1)
  }
  await stop()
  expect(clock.pending).toBe(0)
})
