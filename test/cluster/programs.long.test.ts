import { execFile } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { argumentsOf, blocksFor } from '../docs/tested-blocks.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess, PATIENCE_MS, until, withFolder } from '../harness/keeper-process.js'
import { RunningCommand } from '../harness/running-command.js'

const source = join(import.meta.dirname, 'go-program/main.go')

test('a Go program is measured and profiled, and the timeline tells how it ended', async () => {
  await withFolder(async (folder) => {
    const gate = join(folder, 'gate')
    await promisify(execFile)('go', ['build', '-o', gate, source], { cwd: folder })
    const keeper = await KeeperProcess.start({ dataDir: join(folder, 'data') })
    const env = { KEEPER_ENDPOINTS: keeper.endpoint }
    const address = await freeAddress()
    const stop = join(folder, 'stop')
    const [exec] = argumentsOf(blocksFor('docs/operating/diagnosis.md', import.meta.filename), {
      'http://127.0.0.1:6060': `http://${address}`,
      './gate': gate,
    })
    const program = new RunningCommand([...exec, address, stop], {
      ...env,
      KEEPER_STATE_DIR: join(folder, 'state'),
    })
    await program.says('serving\n')
    const used = await until(
      'a sample',
      async () => {
        const { stdout } = await keeperCommand(['ps', 'push/gate', '--output', 'json'], env)
        const one = JSON.parse(stdout || '{}')
        return one.rssBytes > 0 && one
      },
      PATIENCE_MS,
      500,
    )
    // The wrapper, a Node process, has several times as much.
    expect(used.rssBytes).toBeLessThan(40e6)
    expect(used.cpu).toBeGreaterThan(0)
    const profile = await keeperCommand(['profile', 'push/gate', '--seconds', '3', '--output', 'json'], env)
    const { functions } = JSON.parse(profile.stdout)
    expect(functions.map(({ name }) => name)).toContain('main.encodePresence')
    const heap = await keeperCommand(['profile', 'push/gate', '--heap', '--output', 'json'], env)
    expect(JSON.parse(heap.stdout).functions[0].name).toBe('main.remember')
    await writeFile(stop, '')
    expect(await program.ended()).toBe(3)
    const events = async () => (await keeperCommand(['events', '--last', '1', '--kind', 'left'], env)).stdout
    await expect.poll(events).toMatch(/gate-1 of push\/gate left · exit code 3 after [\d.]+ s, with \d+ MB at most/)
    await keeper.kill('SIGTERM')
  })
})
