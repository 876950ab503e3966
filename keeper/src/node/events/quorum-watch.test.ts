import { expect, test } from 'vitest'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { ManualClock } from '../../session/testing/manual-clock.js'
import type { MemberStatus } from '../types.js'
import { QuorumWatch } from './quorum-watch.js'

const { signal } = new AbortController()

/** A member of three whose leader is `leader`; 0 for none. */
function memberOf(state: { leader: number }) {
  const active = (id: number) => id === 1 || state.leader !== 0
  return {
    status: () => ({ leader: state.leader }) as MemberStatus,
    memberList: () => [1, 2, 3].map((id) => ({ id, voter: true, leads: false, active: active(id) })),
    linearizableRead: async () => {
      if (state.leader === 0) throw new KeeperError('E_UNAVAILABLE', 'no quorum')
    },
  }
}

test('without a leader old values are given to callers that take them, with since when; to others none', async () => {
  const clock = new ManualClock()
  const state = { leader: 2 }
  const silent: (readonly number[])[] = []
  const watch = new QuorumWatch(memberOf(state), clock, (ids) => silent.push(ids))
  expect(await watch.read({ orOld: true, signal })).toBe(0)
  state.leader = 0
  clock.advance(limits.quorumCheckMs)
  const since = clock.wall()
  expect(watch.lostSince, 'an election may be under way').toBe(0)
  clock.advance(limits.quorumWarnAfterMs)
  expect(watch.lostSince).toBe(since)
  expect(silent.at(-1)).toEqual([2, 3])
  expect(await watch.read({ orOld: true, signal })).toBe(since)
  await expect(watch.read({ orOld: false, signal })).rejects.toMatchObject({ code: 'E_UNAVAILABLE' })
  state.leader = 3
  clock.advance(limits.quorumCheckMs)
  expect([watch.lostSince, silent.at(-1)]).toEqual([0, []])
  watch.close()
})
