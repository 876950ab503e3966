import { afterEach, expect, test } from 'vitest'
import { systemClock } from '../../../base/clock.js'
import { silentLogger } from '../../../base/logger.js'
import { seededRandom } from '../../../base/testing/seeded-random.js'
import { recordKey } from '../../../model/records.js'
import { Controllers } from '../../../runtime/controller.js'
import { type LogMember, SharedLog } from '../../../session/testing/shared-log.js'
import { Publisher } from '../publish/publisher.js'
import { compiled } from '../testing/shop.js'
import { PublisherLease } from './publisher-lease.js'

const cleanups: (() => Promise<unknown>)[] = []
afterEach(async () => {
  for (const clean of cleanups.splice(0)) await clean()
})

function holdLease(member: LogMember | undefined, at: number): PublisherLease {
  if (!member) throw new Error('no such member')
  const lease = new PublisherLease({
    member,
    clock: systemClock,
    random: seededRandom(at),
    controllers: new Controllers({ member, clock: systemClock, logger: silentLogger }),
    source: 'team',
    memberName: member.name,
    directory: `/config-${member.name}`,
    onChange: () => {},
  })
  lease.start()
  cleanups.push(() => lease.close())
  return lease
}

const taken = (lease: PublisherLease) => expect.poll(() => lease.condition() !== undefined).toBe(true)

test('one member holds the lease and the others know its name; after its release the next holds it at once', async () => {
  const log = new SharedLog(systemClock, ['n1', 'n2'])
  const first = holdLease(log.members[0], 1)
  await taken(first)
  const second = holdLease(log.members[1], 2)
  expect(second.condition()).toBeUndefined()
  expect(second.holder()).toMatchObject({ name: 'n1', directory: '/config-n1' })
  await first.close()
  await taken(second)
})

test('one whose lease ran out passes to another, and the one before can publish no more', async () => {
  const log = new SharedLog(systemClock, ['n1', 'n2'])
  const [one] = log.members
  const first = holdLease(one, 1)
  await taken(first)
  const condition = first.condition()
  await first.pass()
  await taken(holdLease(log.members[1], 2))
  if (!one || !condition) throw new Error('no member holds the lease')
  const publisher = new Publisher({ member: one, clock: { ...systemClock, setTimer: soon }, random: seededRandom(3) })
  const who = { source: 'team', author: 'o', reason: '', action: 'watch' }
  const output = compiled({ 'push/room.yaml': 'max: 1\n' })
  await expect(publisher.publish({ ...who, output, guardedBy: [condition] })).rejects.toMatchObject({
    code: 'E_CONFLICT',
  })
  expect(one.store.get('system', recordKey('default', 'config', 'push/room'))).toBeUndefined()
})

/** Backoff is not what is tested. */
const soon = (_ms: number, act: () => void) => systemClock.setTimer(0, act)
