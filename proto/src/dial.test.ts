import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { sharedLookup } from './dial.js'

function fixture() {
  const asked = []
  const lookup = promisify(
    sharedLookup(
      (host) =>
        new Promise((resolve, fail) =>
          asked.push({ host, fail, answer: (address) => resolve([{ address, family: 4 }]) }),
        ),
    ),
  )
  const find = (host) => lookup(host, {})
  const learn = (host, address) => {
    const found = find(host)
    asked.at(-1).answer(address)
    return found
  }
  return { asked, find, learn }
}

test('dials of a slow name share one look-up, and other names are answered meanwhile', async () => {
  const { asked, find, learn } = fixture()
  const slow = [find('n3'), find('n3'), find('n3')]
  expect(await learn('n1', '127.0.0.1')).toBe('127.0.0.1')
  expect(asked.map(({ host }) => host)).toEqual(['n3', 'n1'])
  asked[0].answer('127.0.0.3')
  expect(await Promise.all(slow)).toEqual(Array(3).fill('127.0.0.3'))
})

test('a name that has moved gives its new address at the next dial', async () => {
  const { learn } = fixture()
  expect([await learn('n1', '127.0.0.1'), await learn('n1', '127.0.0.2')]).toEqual(['127.0.0.1', '127.0.0.2'])
})

test('a look-up that hangs gives the last good address, and its late answer serves later dials', async () => {
  const { asked, find, learn } = fixture()
  await learn('n1', '127.0.0.1')
  expect([await find('n1'), await find('n1'), asked.length]).toEqual(['127.0.0.1', '127.0.0.1', 2])
  asked[1].answer('127.0.0.2')
  await expect.poll(() => find('n1')).toBe('127.0.0.2')
})

test('a failed look-up gives the last good address, or else its error', async () => {
  const { asked, find, learn } = fixture()
  await learn('n1', '127.0.0.1')
  const [known, unknown] = [find('n1'), find('n2')]
  for (const { fail } of asked) fail(new Error('ENOTFOUND'))
  await expect(unknown).rejects.toThrow('ENOTFOUND')
  expect(await known).toBe('127.0.0.1')
})
