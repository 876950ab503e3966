import { expect, test } from 'vitest'
import { definition } from './definition.js'
import { services } from './services.js'

test.each(Object.entries(services))('%s has the methods of the whole definition', (_, service) => {
  const whole = definition[Object.values(service)[0].path.split('/')[1]]
  expect(Object.keys(service)).toEqual(Object.keys(whole))
  for (const [name, method] of Object.entries(service)) {
    const { path, originalName, requestStream, responseStream } = whole[name]
    expect(method).toMatchObject({ path, originalName, requestStream, responseStream })
  }
})

test.each([
  [1.5, '1'],
  [0.5, '0'],
  [-3, '0'],
  [Number.NaN, '0'],
  [Number.POSITIVE_INFINITY, '9007199254740991'],
])('a time of %d in a response arrives as %s', (oldSinceMs, arrived) => {
  const { responseSerialize, responseDeserialize } = services.operations.List
  expect(responseDeserialize(responseSerialize({ oldSinceMs })).oldSinceMs).toBe(arrived)
})
