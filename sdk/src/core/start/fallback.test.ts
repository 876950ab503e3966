import { expect, test } from 'vitest'
import { Entry } from '../entry.js'
import { Fallback } from './fallback.js'

test('a suspect of the last run needs no restart if it comes again after its mend, as after a restore', () => {
  const suspect = { name: 'push/room', revision: 2, hash: 'bad', state: 'refused' }
  const fallback = new Fallback({ suspects: [suspect], isDoubtful: false })
  expect(fallback.hasEndedStarts(suspect)).toBe(true)
  fallback.forgiveIfMended(new Entry(suspect.name, undefined), { name: suspect.name, revision: 3, hash: 'mended' })
  expect(fallback.hasEndedStarts(suspect)).toBe(false)
})
