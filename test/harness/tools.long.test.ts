import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'

/** What a tool says and with what it exits. */
const run = (file: string, ...args: string[]) =>
  new Promise<{ code: unknown; stdout: string; stderr: string }>((resolve) => {
    const main = join(import.meta.dirname, '..', file)
    execFile(process.execPath, ['--import', 'tsx', main, ...args], (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, stdout, stderr }),
    )
  })

test.each([
  'sim/main.ts',
  'sim/fleet/main.ts',
  'sim/crowd/main.ts',
  'mutants/main.ts',
  'cluster/torture.ts',
  'bench/main.ts',
  'conformance/main.ts',
  'interop/main.ts',
  'sim/porcupine/main.ts',
])('%s has a --help with examples', async (file) => {
  expect(await run(file, '--help')).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^npm run .*Examples?:/s),
    stderr: '',
  })
})

// Every tool but the bench reads its options with `toolOptions`, as the second does.
test.each(['bench/main.ts', 'sim/porcupine/main.ts'])('%s gives no stack trace for a slip', async (file) => {
  expect(await run(file, '--slip')).toMatchObject({
    code: 2,
    stdout: '',
    stderr: expect.stringMatching(/^.*--slip.*--help\n$/),
  })
})
