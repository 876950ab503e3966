import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { decodePprof } from '../../keeper/src/base/profile/pprof-file.js'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { keeperCommand } from '../harness/command-line.js'
import { go, hasGo } from '../harness/go.js'
import { RunningCommand } from '../harness/running-command.js'
import { writeTree } from '../harness/tree.js'
import { newFolder, newKeeper } from '../zookeeper/servers.js'
import { buildGoService } from './programs.js'

test.runIf(hasGo).each(['the SDK', 'a pprof address'])(
  '80,000 goroutines with labels of their own give a profile by %s',
  { timeout: 180_000 },
  async (way) => {
    const folder = await newFolder()
    const service = await buildGoService(folder)
    const config = await writeTree(join(folder, 'config'), { 'shop/chat.json': '{}' })
    const { endpoint } = await newKeeper(join(folder, 'data'), '--config-dir', config)
    const identity = { KEEPER_CLUSTER: 'shop', KEEPER_ROLE: 'chat', KEEPER_INSTANCE: 'chat-0' }
    const env = { ...identity, KEEPER_ENDPOINTS: endpoint, CONNECTIONS: '80000', LABELS: 'on' }
    if (way === 'the SDK') {
      const child = spawn(service, { env, stdio: 'ignore' })
      onTestFinished(() => child.kill('SIGKILL') && once(child, 'exit'))
    } else {
      const address = await freeAddress()
      const exec = new RunningCommand(['exec', '--pprof', `http://${address}`, '--', service, address, 'none'], env)
      onTestFinished(() => exec.kill())
    }
    const out = join(folder, 'goroutines.pb.gz')
    const profile = () => keeperCommand(['profile', 'chat-0', '--goroutine', '-o', out], { KEEPER_ENDPOINTS: endpoint })
    await expect.poll(async () => Object.values(await profile()).join()).toMatch(/80000 .*main\.readConnection/)
    expect(await go(['tool', 'pprof', '-top', '-lines', out])).toMatch(/80000 .*main\.readConnection \S+main\.go:\d+/)
    expect(Math.abs(decodePprof(readFileSync(out)).timeNanos / 1e6 - Date.now())).toBeLessThan(180_000)
  },
)
