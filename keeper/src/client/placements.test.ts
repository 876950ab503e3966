import { expect, test } from 'vitest'
import { limits } from '../base/limits.js'
import { untilFinished } from './placements.js'

const timeoutOf = (left) =>
  untilFinished({ signal: new AbortController().signal }, async () => left, -1).catch(({ message }) => message)

test('a wait that times out names each process that is left, with its reason', async () => {
  const stuck = (name) => ({ name, state: 'running', reason: 'no other host takes it', up: true })
  const left = [stuck('db-0'), { name: 'web-0', state: 'backoff', reason: 'exit code 1', up: false }, stuck('db-1')]
  expect(await timeoutOf(left)).toContain(
    '3 to go · web-0 backoff: exit code 1; db-0, db-1 running: no other host takes it',
  )
})

test('a wait for many processes names a bounded number of them', async () => {
  const left = Array.from({ length: 2 * limits.waitsShownMax + 3 }, (_, at) => ({
    name: `p${at}`,
    state: 'failed',
    reason: `${at}`,
  }))
  expect(await timeoutOf(left)).toMatch(/; also p\d+(?:, p\d+)+ and 3 more$/)
})
