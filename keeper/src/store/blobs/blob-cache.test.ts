import { expect, test } from 'vitest'
import { BlobCache } from './blob-cache.js'

test('a small blob keeps no larger buffer in the cache', () => {
  const cache = new BlobCache()
  cache.add('hash', Buffer.alloc(65_536, 'a').subarray(10, 13))
  const kept = cache.get('hash')
  expect([kept.toString(), kept.buffer.byteLength]).toEqual(['aaa', 3])
})
