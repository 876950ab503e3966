import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { platform } from '../../base/platform.js'

const bin = join(import.meta.dirname, '../../../bin/keeper.js')
let cwd: string

beforeEach(async () => {
  cwd = await mkdtemp(join(tmpdir(), 'keeper-launch-'))
})
afterEach(() => rm(cwd, { recursive: true, force: true }))

test('the launcher names Node as its interpreter, because package managers write their shims from that line', async () => {
  expect(await readFile(bin, 'utf8')).toMatch(/^#!\/usr\/bin\/env node\n/)
})

test('KEEPER_NODE_FLAGS reach Node, and the exit code of the command comes back', async () => {
  const env = { ...process.env, KEEPER_NODE_FLAGS: ' --cpu-prof  --cpu-prof-name one.cpuprofile' }
  const ran = promisify(execFile)(process.execPath, [bin, 'kv', 'nonsense'], { cwd, env })
  await expect(ran).rejects.toMatchObject({ code: 2, stderr: expect.stringMatching(/^error: unknown command/) })
  expect(await readdir(cwd)).toEqual(['one.cpuprofile'])
})

test.runIf(platform.hasSignals).each([
  ['SIGTERM', [0, null]],
  ['SIGKILL', [null, 'SIGKILL']],
] as const)('with KEEPER_NODE_FLAGS, %s to the started process ends the keeper', async (signal, ending) => {
  const anyPort = ['client', 'peer', 'http'].flatMap((port) => [`--listen-${port}`, '127.0.0.1:0'])
  const env = { ...process.env, KEEPER_NODE_FLAGS: '--no-deprecation' }
  const args = [bin, 'serve', '--data-dir', 'data', ...anyPort]
  const child = spawn(process.execPath, args, { cwd, env, stdio: ['ignore', 'pipe', 'ignore'] })
  await once(child.stdout, 'data')
  child.kill(signal)
  // `close` waits for every process that holds the pipe.
  expect(await once(child, 'close')).toEqual(ending)
})
