import { EventEmitter, once } from 'node:events'
import { expect, test, vi } from 'vitest'
import { KeeperError } from '../../base/errors.js'
import { publicError } from './wire-status.js'

test('a wait that ends because its client is gone is no internal error', async () => {
  const logger = { error: vi.fn() }
  const gone = new KeeperError('E_UNAVAILABLE', 'the client is gone')
  const thrown = await once(new EventEmitter(), 'drain', { signal: AbortSignal.abort(gone) }).catch((error) => error)
  expect(publicError(thrown, logger)).toBe(gone)
  expect(logger.error).not.toHaveBeenCalled()
})
