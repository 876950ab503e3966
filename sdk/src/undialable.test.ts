import { expect, test } from 'vitest'
import { undialable } from './undialable.js'

test.each([':9000', '0.0.0.0:9000', '[::]:9000', ':::9000', '[0:0::0]:9000', '*:9000', 'http://0.0.0.0:9000/a'])(
  '%s names no host',
  (address) => expect(undialable(address)).toMatch(/names no host.*:9000$/),
)

test.each(['room-1:0', '127.0.0.1:0', ':0', 'http://h:0/'])('%s has no port', (address) =>
  expect(undialable(address)).toMatch(/^port 0/),
)

test.each(['10.0.0.0:9000', '[::1]:9000', 'localhost:80', 'unix:/run/a:0', '/run/a.sock', 'https://h', ''])(
  '%j gets no warning',
  (address) => expect(undialable(address)).toBeUndefined(),
)
