import { expect, onTestFinished, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { scopeOf } from '../../runtime/testing/scope.js'
import { ManualClock } from '../../session/testing/manual-clock.js'
import { SharedLog } from '../../session/testing/shared-log.js'
import { MemberPoller } from './members.js'
import { Notices } from './notices.js'

const settle = () => new Promise((resolve) => setImmediate(resolve))

/** A leader and a follower. The test runs their rounds. */
function pair() {
  const clock = new ManualClock()
  const seen = { symptoms: [], questions: 0, wakes: 0 }
  const { members } = new SharedLog(clock, ['n1', 'n2'])
  const [leader, follower] = members.map((member) => {
    const notices = new Notices({ member, clock }, () => seen.symptoms.length > 0)
    onTestFinished(() => notices.close())
    return notices
  })
  const reports = {
    async all() {
      seen.questions++
      return { answers: [{ symptoms: seen.symptoms }], unreachable: [] }
    },
  }
  const platform = { member: members[0], clock }
  const sources = { rows: { gather: async () => ({ rows: [], silent: [] }) } }
  const asker = new MemberPoller({ platform, reports, sources, notices: leader }, () => seen.wakes++)
  const looking = follower.open(scopeOf(members[1], undefined, clock))
  async function round(needsEvidence = false) {
    clock.advance(limits.problemIdleCheckMs)
    looking.reconcile()
    await settle()
    await asker.ask([], needsEvidence)
    return seen.questions
  }
  return { seen, round }
}

test('a leader asks members that are well once, and again in the round in which one has a symptom', async () => {
  const { seen, round } = pair()
  expect([await round(), await round(), await round()]).toEqual([1, 1, 1])
  seen.symptoms = [{ kind: 'certificate' }]
  expect([await round(), seen.wakes]).toEqual([2, 1])
  seen.symptoms = []
  expect([await round(), await round()]).toEqual([3, 3])
})

test('it asks in each round while it needs evidence', async () => {
  const open = pair()
  expect([await open.round(true), await open.round(true)]).toEqual([1, 2])
})
