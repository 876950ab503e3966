import { expect, test } from 'vitest'
import { durationOf, spokenDuration } from './duration-text.js'

test.each([
  ['0s', '0 s', '0 s'],
  ['500ms', '500 ms', '500 ms'],
  ['90s', '90 s', '90 s'],
  ['119s', '2 min', '2 min'],
  ['60m', '60 min', '60 min'],
  ['150m', '3 h', '2.5 h'],
  ['26h', '26 h', '26 h'],
  ['80h', '3 d', '3.3 d'],
])('%s is spoken as %s, or with a decimal as %s', (text, whole, exact) => {
  expect([spokenDuration(durationOf(text)), spokenDuration(durationOf(text), 1)]).toEqual([whole, exact])
})
