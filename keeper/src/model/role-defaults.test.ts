import { hash } from 'node:crypto'
import { expect, test } from 'vitest'
import { decodeRole } from './role.js'

function specOf(file) {
  const bytes = Buffer.from(JSON.stringify(file))
  return decodeRole({ variants: [{ hash: hash('sha256', bytes) }] }, () => bytes)
}

test('a role file with its defaults written out means the same as one without', () => {
  const deploy = { command: ['bill'], at: '0 0 * * *' }
  const place = { hosts: {}, apart: ['zone', 'host'], hostLost: 600_000 }
  const written = {
    takeBack: true,
    whenCutOff: 'stop',
    start: 60_000,
    drain: 30_000,
    stop: 15_000,
    deploy: { ...deploy, count: 1, data: false, stacks: false, timeZone: 'UTC', retries: 0, place },
  }
  expect(specOf(written)).toEqual(specOf({ deploy }))
})
