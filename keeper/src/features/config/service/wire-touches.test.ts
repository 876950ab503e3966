import { expect, test } from 'vitest'
import { allRights, type Rights } from '../../../session/rights.js'
import { wireTouches } from './wire-touches.js'

test('a process that the client may not see is counted, but not named', () => {
  const rights: Rights = { ...allRights, may: (_permission, name) => name.startsWith('shop/') }
  expect(wireTouches([{ how: 'restart', count: 2, processes: ['bank/till/a', 'shop/till/b'] }], rights)).toEqual({
    groups: [{ how: 'restart', count: 2, processes: ['shop/till/b'] }],
  })
})
