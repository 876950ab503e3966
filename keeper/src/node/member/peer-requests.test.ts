import { expect, test } from 'vitest'
import { ManualClock } from '../../session/testing/manual-clock.js'
import { PeerRequests } from './peer-requests.js'

test('a question without an answer names its keeper', async () => {
  const clock = new ManualClock()
  const questions = new PeerRequests({ clock, nameOf: (id) => `n${id}`, send() {} })
  const asked = [2, 3].map((to) => questions.ask(to, 'space', new Uint8Array(), 5).catch(({ message }) => message))
  questions.lost(2)
  clock.advance(5)
  expect(await Promise.all(asked)).toEqual([
    'the connection to keeper n2 broke',
    'keeper n3 did not answer within 5 ms',
  ])
})
