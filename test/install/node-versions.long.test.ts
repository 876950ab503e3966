import { execFile, spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { installMs, quickly, trust } from './packages.js'

const run = promisify(execFile)
/** A process of the previous release may run on any of them. */
const versions = [20, 22, 24, 26]
const pairs = versions.map((first) => [first, 26] as const)
const module = JSON.stringify(new URL('../../sdk/dist/edge/host-lock.js', import.meta.url))

/** A program that takes the lock `name`, and prints whether it got it. */
const current = `import(${module}).then((sdk) => sdk.takeHostLock(name)).then((lock) => tell(lock !== undefined))`

describe.runIf(process.platform === 'linux')('other versions of Node', () => {
  let folder: string

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'keeper-nodes-'))
    const options = { cwd: folder, env: { ...process.env, ...trust } }
    const nodes = versions.map((version) => `node-linux-${process.arch}@${version}`)
    const files = (await run('npm', ['pack', '--silent', ...nodes, ...quickly], options)).stdout.trim().split('\n')
    // An install would also write thousands of headers.
    for (const [at, file] of files.entries())
      await run('tar', ['-xzf', file, `--transform=s,.*,node${versions[at]},`, '--wildcards', '*/bin/node'], options)
  }, installMs)
  afterAll(() => rm(folder, { recursive: true, force: true }))

  /** Starts the programs one after the other, and gives which of them got the same lock. */
  async function holders(...programs: [version: number, code: string][]): Promise<boolean[]> {
    const head = `const name = '${randomUUID()}', tell = (got) => console.log(String(got)); process.stdin.resume();`
    const got: boolean[] = []
    for (const [version, code] of programs) {
      const child = spawn(join(folder, `node${version}`), ['-e', head + code])
      onTestFinished(() => void child.kill())
      got.push(JSON.parse(String(await once(child.stdout, 'data'))))
    }
    return got
  }

  test.each([20, 22])('the command refuses Node %i, and names the way out', async (version) => {
    const program = join(import.meta.dirname, '../../keeper/bin/keeper.js')
    await expect(run(join(folder, `node${version}`), [program, '--version'])).rejects.toMatchObject({
      code: 1,
      stderr: expect.stringContaining('install Node 26'),
    })
  })

  test.each(pairs)('a lock of the host that is held on Node %i is refused on Node %i', async (first, second) => {
    expect(await holders([first, current], [second, current])).toEqual([true, false])
  })
})
