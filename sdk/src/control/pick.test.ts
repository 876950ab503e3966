import { expect, test } from 'vitest'
import { scattered } from './pick.js'

test('ordering a whole role with one port reads the addresses of each instance once or twice', () => {
  let reads = 0
  const instances = Array.from({ length: 300 }, (_, at) => ({
    ...({ name: `r${at}`, role: 'push/room', state: 'active', labels: {}, load: 0 } as const),
    get addresses() {
      reads++
      return { tcp: `h${at}:80` }
    },
  }))
  expect(new Set(scattered(instances, { count: 300 })).size).toBe(300)
  expect(reads).toBeLessThanOrEqual(600)
})
