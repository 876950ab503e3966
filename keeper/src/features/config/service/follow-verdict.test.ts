import { expect, test } from 'vitest'
import { withVerdict } from './follow-verdict.js'

/** The view of `--wait 50%` with its goal reached, while the leader has not judged yet. */
function halfWith(...processes) {
  const judging = {
    goal: { share: 0.5, count: 0, selector: {} },
    settling: { verdict: () => ({ is: 'pending', cause: 'arriving', reason: '', role: '' }) },
    assessment: { leader: { watches: {} } },
  }
  return withVerdict(
    { processes, enough: true, cannotSucceed: false, unbridged: [], refusedOutside: [] } as never,
    undefined,
    judging as never,
  )
}

test('a wait for a part of the processes ends at its goal', () => {
  expect(halfWith('applied', 'not yet')).toMatchObject({ enough: true })
})

test.each(['rejected', 'failed'])('beside a process that has %s, it waits for the verdict', (refusal) => {
  expect(halfWith('applied', refusal)).toMatchObject({ enough: false, cannotSucceed: false, awaitsVerdict: true })
})
