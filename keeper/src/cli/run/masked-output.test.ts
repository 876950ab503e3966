import { once } from 'node:events'
import { Readable } from 'node:stream'
import { Mask } from '@keeper/agent/mask'
import { expect, test } from 'vitest'
import { passMasked } from './masked-output.js'

test('the output of a module has no secret, across chunks and at its end', async () => {
  const output = Readable.from(['a long-pa', 'ssword b\nlong-passw'].map((text) => Buffer.from(text)))
  const mask = new Mask(['long-password'])
  const written: unknown[] = []
  passMasked(
    output,
    () => mask,
    (bytes) => written.push(bytes),
  )
  await once(output, 'close')
  expect(written.join('')).toBe('a *** b\n***')
})
