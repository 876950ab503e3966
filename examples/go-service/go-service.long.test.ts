import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { keeperCommand } from '../../test/harness/command-line.js'
import { go, hasGo } from '../../test/harness/go.js'
import { KeeperProcess, until } from '../../test/harness/keeper-process.js'
import { RunningCommand } from '../../test/harness/running-command.js'

let folder: string
let config: string
let keeper: KeeperProcess | undefined
let gate: RunningCommand | undefined

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-go-'))
  config = join(folder, 'config')
  await cp(join(import.meta.dirname, 'config'), config, { recursive: true })
})

afterAll(async () => {
  await gate?.kill()
  await keeper?.kill('SIGTERM')
  await rm(folder, { recursive: true, force: true })
})

test.skipIf(!hasGo)(
  `a Go program is kept current, and its death is the ledger’s${hasGo ? '' : ' (skipped: no go on the PATH)'}`,
  async () => {
    const binary = join(folder, 'gate')
    // It uses Go's shared build cache, because an empty one makes a busy machine miss the test's timeout.
    await go(['build', '-o', binary, '.'], import.meta.dirname)
    keeper = await KeeperProcess.start({ dataDir: join(folder, 'data'), configDir: config })
    const env = { KEEPER_ENDPOINTS: keeper.endpoint }
    const rendered = join(folder, 'gate.json')
    const who = ['--as', 'cluster=push,role=gate,instance=gate-1']
    gate = new RunningCommand(
      ['exec', ...who, '--render', `push/gate=${rendered}`, '--signal', 'HUP', '--', binary, rendered],
      { ...env, KEEPER_STATE_DIR: join(folder, 'state') },
    )
    await gate.says('serving 1000 connections, idle 30s: hello\n')

    const file = join(config, 'push/gate.yaml')
    await writeFile(file, 'maxConnections: 2000\nidleMs: 2m\n')
    await gate.says('now 2000 connections, idle 2m0s: \n')
    const ledger = async () => (await keeperCommand(['ledger', 'push/gate'], env)).stdout
    const applied = await until('the ledger knows', async () => {
      const text = await ledger()
      return text.includes('1/1 signalled') && text
    })
    expect(applied).toMatch(/gate-1 +push\/gate +r(\d+) +r\1 +signalled/)

    await writeFile(file, 'maxConnections: 2000000\n')
    expect(await gate.ended()).toBe(3)
    expect(gate.stderr).toContain('this machine has no memory for them')
    expect(gate.stderr).toContain('the command ended with exit code 3')
    // Both edits were still watched, so the keeper takes both back.
    await expect
      .poll(async () => (await keeperCommand(['get', 'push/gate#/maxConnections'], env)).stdout)
      .toBe('1000\n')
  },
)
