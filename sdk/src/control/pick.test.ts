import { expect, test } from 'vitest'
import { Picker, scattered } from './pick.js'
import type { Instance } from './types.js'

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

const fleet: Instance[] = Array.from({ length: 200 }, (_, at) => ({
  name: `r${at}`,
  role: 'push/room',
  state: 'active',
  labels: at % 7 === 0 ? {} : { zone: `z${at % 3}` },
  addresses: at % 11 === 0 ? {} : { tcp: `h${at % 40}:${80 + (at % 2)}` },
  load: (at % 5) / 20,
  weight: 100 * (at % 4),
}))

test.each([{}, { key: 'a' }, { key: 'b', near: { zone: 'z1' }, except: { zone: 'z2' } }])(
  'a few picks, which need no sort, are the first of many picks, for %o',
  (ask) => {
    const picker = new Picker(fleet)
    expect(picker.many({ ...ask, count: 20 }, 0)).toEqual(picker.many({ ...ask, count: 200 }, 0).slice(0, 20))
  },
)

test('a strategy that changes its list between two calls of `scattered` gets picks from the changed list', () => {
  const list = [...fleet]
  const [first] = scattered(list, { key: 'a', count: 2 })
  list.splice(list.indexOf(first), 1)
  expect(scattered(list, { key: 'a', count: 2 })).toEqual(scattered([...list], { key: 'a', count: 2 }))
})
