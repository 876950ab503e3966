import { expect, test } from 'vitest'
import { seededRandom } from '../../../keeper/src/base/testing/seeded-random.js'
import { harms, Service } from './service.js'

const SEEDS = Number(process.env.KEEPER_START_SEEDS ?? 300)
const CALM_MS = 180_000

test.each(Array.from({ length: SEEDS }, (_, seed) => seed))(
  'a service always comes up again, seed %i',
  async (seed) => {
    const random = seededRandom(seed)
    const pick = (items) => items[Math.floor(random.unit() * items.length)]
    const runs = pick([true, true, false])
    const hasCallbacks = pick([true, false])
    const deployed = { hasAgent: pick([true, false]), readsEarly: pick([true, false, false]) }
    const service = new Service({ runs, hasCallbacks, runsAs: 'service', initMs: pick([0, 300, 4_000]), ...deployed })
    const story = [JSON.stringify(service.program)]
    let count = 0
    const publish = (word, names) => {
      const values = Object.fromEntries(names.map((name, at) => [name, `${at === 0 ? word : 'good'} ${++count}`]))
      story.push(JSON.stringify(values))
      return service.publish(values, 0).then(() => values)
    }
    const some = () => pick([['a'], ['b'], ['a', 'b'], ['b', 'a']])
    const events = {
      good: () => publish('good', some()),
      bad: () => publish(pick(harms), some()),
      kill() {
        service.kill()
        return service.start(0)
      },
      async 'bad while down'() {
        await service.stop()
        await events.bad()
        await service.start(0)
      },
      outage() {
        service.outage = pick([undefined, 'ends-main', 'ends-start', 'fails-start'])
        story.push(String(service.outage))
      },
      away: () => service.keepers.goDown(),
      back: () => service.keepers.comeBack(),
    }
    await publish('good', ['a', 'b'])
    await service.start()
    for (let round = 0; round < 4; round++) {
      for (let step = 0; step < 4; step++) {
        const [event, ms] = [pick(Object.keys(events)), pick([50, 700, 3_000, 20_000])]
        story.push(`${event}, then ${ms} ms`)
        await events[event]()
        await service.pass(ms)
      }
      story.push('calm')
      service.outage = undefined
      await service.pass(CALM_MS)
      const { crashes } = service
      await service.pass(20_000)
      expect([service.run.state, service.crashes], story.join('\n')).toEqual(['serving', crashes])
      expect(service.states, story.join('\n')).not.toContain('received')
    }
    service.keepers.comeBack()
    const isBehind = service.states.includes('needs restart')
    const mended = await publish('good', ['a', 'b'])
    await service.pass(CALM_MS)
    // No push makes up for a restart that is due.
    expect(service.states.includes('needs restart'), story.join('\n')).toBe(isBehind)
    if (isBehind) await service.stop().then(() => service.start())
    expect([service.values, service.states], story.join('\n')).toEqual([Object.values(mended), ['applied', 'applied']])
    service.kill()
  },
)
