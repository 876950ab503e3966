import { expect, test } from 'vitest'
import { judgeRestart } from './quorum.js'

const member = (name: string, more = {}) => ({ name, role: 'follower', active: true, match: '10', ...more })
const leader = member('a', { role: 'leader' })

test('a restart is safe while the other voters are a quorum', () => {
  const three = [leader, member('b'), member('c')]
  expect(judgeRestart(three, 'a', 10)).toEqual({ kind: 'safe', staying: ['b', 'c'] })
  const five = [...three, member('d'), member('e', { active: false })]
  expect(judgeRestart(five, 'b', 10)).toEqual({ kind: 'safe', staying: ['a', 'c', 'd'] })
})

test('a voter counts only if it is active and has the newest entry, and a learner never does', () => {
  for (const lack of [{ active: false }, { match: '9' }]) {
    const members = [leader, member('b'), member('c', lack), member('d', { role: 'learner' })]
    expect(judgeRestart(members, 'b', 10)).toEqual({ kind: 'at-risk', missing: ['c'] })
  }
})

test('one or two voters cannot spare one, but they can spare a learner', () => {
  expect(judgeRestart([leader], 'a', 10)).toEqual({ kind: 'too-few', voters: 1 })
  expect(judgeRestart([leader, member('b')], 'b', 10)).toEqual({ kind: 'too-few', voters: 2 })
  expect(judgeRestart([leader, member('b', { role: 'learner' })], 'b', 10)).toEqual({ kind: 'safe', staying: ['a'] })
})
