/** Slots, locks and commands work between the SDK of one version and the keepers of the other. */

import { setTimeout as sleep } from 'node:timers/promises'
import { Keeper, silentLogger } from '@keeper/sdk'
import { expect, onTestFinished, test } from 'vitest'
import { describeReleases, eventually, longTtlMs, Site } from './site.js'

const roleFile = '_keeper/roles/shop/till.yaml'

async function joinWithNewSdk(site: Site, instance: string) {
  const { endpoints } = site.deployment.cluster
  const names = { cluster: 'shop', role: 'till', instance }
  const keeper = await Keeper.join({ ...names, endpoints, stateDir: false, ttlMs: longTtlMs, logger: silentLogger })
  onTestFinished(() => keeper.leave())
  return keeper
}

/** The slots that `start` was given. */
function slotsOf(keeper) {
  const slots = []
  keeper.run({ needsSlot: true, start: ({ slot }) => void slots.push(slot) })
  return slots
}

/** Only a stall of this length between two reports of progress fails the slow command. */
const timeoutMs = 5_000
const progressMs = 250

/** A command that makes progress for longer than its `timeoutMs`. */
function sendSlowCommand(keeper) {
  const steps = (1.2 * timeoutMs) / progressMs
  keeper.onCommand('count', async (_, { progress }) => {
    for (let step = 1; step <= steps; step++) await sleep(progressMs).then(() => progress(step / steps))
    return 'counted'
  })
  return keeper.command(keeper.self.name, 'count', {}, { timeoutMs })
}

describeReleases((_release, built) => {
  test('its keepers give the new SDK a slot, a lock, a watch and answers', async () => {
    const site = await Site.begin(built(), 1, 'released')
    await site.publish({ [roleFile]: 'slots: 2' })
    const keeper = await joinWithNewSdk(site, 'till-1')
    const slots = slotsOf(keeper)
    await expect.poll(() => slots, eventually).toMatchObject([{ number: 0, of: 2 }])
    const lock = await keeper.lock('ledger')
    await lock.release()
    expect((await keeper.lock('ledger')).epoch).toBeGreaterThan(lock.epoch)
    const changes = keeper.kv.watch({ prefix: '' })
    const { revision } = await keeper.kv.put('a', 'b')
    expect((await changes.next()).value).toMatchObject({ revision })
    expect(await sendSlowCommand(keeper)).toMatchObject([{ state: 'done', result: 'counted' }])
  })

  test('its SDK starts anew when slots change, and picks as the new SDK does', async () => {
    const site = await Site.begin(built(), 1, 'new')
    await site.publish({ [roleFile]: 'slots: 2' })
    const both = [await site.join('till-1'), await joinWithNewSdk(site, 'till-2')]
    const slots = both.map(slotsOf)
    await expect.poll(() => slots.map(({ length }) => length), eventually).toEqual([1, 1])
    await site.publish({ [roleFile]: 'slots: 3' })
    await expect.poll(() => slots.map(({ length }) => length), eventually).toEqual([2, 2])
    const lists = await Promise.all(both.map((keeper) => keeper.discover('shop/till')))
    const [released, current] = lists.map((tills) =>
      Array.from({ length: 100 }, (_, at) => tills.slot(`k${at}`).number),
    )
    expect([current, new Set(current).size]).toEqual([released, 3])
    expect(await sendSlowCommand(both[0])).toMatchObject([{ state: 'done', result: 'counted' }])
  })
})
