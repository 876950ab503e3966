import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'

test('the example updates ten processes and takes a broken version back, and no request is refused', async () => {
  const { stdout } = await promisify(execFile)(process.execPath, [join(import.meta.dirname, 'dist/main.js')], {
    timeout: 200_000,
  })
  const last = stdout.slice(stdout.lastIndexOf('$ keeper ps'))
  expect(stdout).toContain('10 restarts')
  expect(last.match(/active .* web-1\.1 +h1/g)).toHaveLength(5)
  expect(last.match(/active .* web-1\.1 +h2/g)).toHaveLength(5)
  expect(last).toMatch(/\d{3,} requests were answered, 0 refused/)
  expect(existsSync(/start in (.*)/.exec(stdout)?.[1] ?? '.')).toBe(false)
}, 240_000)
