import { expect, test } from 'vitest'
import { Lru } from './lru.js'

function cacheOf(entries) {
  const cache = new Lru<string>(6, (text) => text.length)
  for (const [key, text] of Object.entries<string>(entries)) cache.set(key, text)
  return cache
}

test('a new entry displaces as many of the least recently used as it needs', () => {
  const cache = cacheOf({ a: 'aa', b: 'bb', c: 'cc' })
  expect(cache.get('a')).toBe('aa')
  cache.set('d', 'ddd')
  expect([...cache.entries.keys()]).toEqual(['a', 'd'])
  expect(cache.size).toBe(5)
})

test('an entry above the limit displaces only its own earlier value', () => {
  const cache = cacheOf({ a: 'aa', b: 'bb' })
  cache.set('a', 'aaaaaaa')
  expect([...cache.entries]).toEqual([['b', 'bb']])
  expect(cache.size).toBe(2)
})
