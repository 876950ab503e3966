import { expect, test } from 'vitest'
import { requireLinux } from './platform.js'

test('on macOS and Windows the agent says that it needs Linux', () => {
  expect(() => requireLinux('linux')).not.toThrow()
  for (const name of ['darwin', 'win32'] as const) expect(() => requireLinux(name)).toThrow('the agent needs Linux')
})
