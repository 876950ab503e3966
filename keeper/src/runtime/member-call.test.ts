import { expect, test } from 'vitest'
import { systemClock } from '../base/clock.js'
import { SharedLog } from '../session/testing/shared-log.js'
import { MemberCall } from './member-call.js'

test('an answer of all members names those that gave none', async () => {
  const log = new SharedLog(systemClock, ['n1', 'n2', 'n3'])
  log.announce(3)
  const calls = log.members.map(
    (member) => new MemberCall(member, 'telemetry.usage', (asked) => `${asked} ${member.name}`),
  )
  calls[2].close()
  expect(await calls[0].all('hello')).toEqual({ answers: ['hello n2', 'hello n1'], unreachable: ['n3'] })
  expect(await calls[1].leader('hello')).toBe('hello n1')
})

test.each([
  ['text without quotes', 'push/room', { isText: true }, 'push/room'],
  ['nothing as no bytes', undefined, {}, ''],
  ['anything else as JSON', 'push/room', {}, '"push/room"'],
])('%s travels, as released members expect it', async (_, question, options, wire) => {
  const [asker, older] = new SharedLog(systemClock, ['n1', 'n2']).members
  const bodies = []
  older.onAsk('control.loads', (body) => {
    bodies.push(Buffer.from(body).toString())
    return new Uint8Array()
  })
  expect(await new MemberCall(asker, 'control.loads', () => {}, options).at(2, question)).toBeUndefined()
  expect(bodies).toEqual([wire])
})
