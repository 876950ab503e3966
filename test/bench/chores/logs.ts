/** A process with a secret prints line by line under an agent, and `keeper logs` reads all of it. */

import { existsSync, statSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { join } from 'node:path'
import { until } from '../../harness/keeper-process.js'
import { type Chore, cpuMsOf, publish, settledAgent, timedKeeper, timedShell } from './timing.js'

const megabytes = { small: 4, large: 40 } as const
const LINE_BYTES = 100
const POLL_MS = 25

/** The secret comes first and last, because the agent has searched the whole log once it has masked the last one. */
const printer = (lines: number): string =>
  `awk 'BEGIN { print ENVIRON["TOKEN"]; for (n = 0; n < ${lines}; n++) { printf "%-99s\\n", "GET /api/things/" n " 200"; fflush() }; print ENVIRON["TOKEN"] }'`

async function endsMasked(file: string, bytes: number): Promise<boolean> {
  if (!existsSync(file) || statSync(file).size < bytes) return false
  await using handle = await open(file)
  const { buffer } = await handle.read({ position: bytes })
  return buffer.includes('***')
}

export const logs: Chore = async (site, size) => {
  const bytes = megabytes[size] * 1e6
  const lines = bytes / LINE_BYTES
  const log = join(site.folder, 'h1/processes/shop,loud,loud-0/log')
  await site.client.call('secrets', 'Put', { name: 'token', value: Buffer.from('the-token-of-the-shop') })
  const agent = await settledAgent(site)
  const beganCpuMs = cpuMsOf([agent])
  const command = ['sh', '-c', `${printer(lines)}; exec sleep 600`]
  await publish(site, { loud: { deploy: { command, env: { TOKEN: '${secret:token}' } } } })
  const beganMs = performance.now()
  await until('the masked log', () => endsMasked(log, bytes), undefined, POLL_MS)
  const written = {
    wallMs: performance.now() - beganMs,
    cpuMs: cpuMsOf([agent, ...site.scripts('log', 'loud-0'), ...site.pids('loud-0')]) - beganCpuMs,
  }
  const floor = await timedShell(site, `${printer(lines)} | cat > plain.log`)
  const servers = [agent, site.cluster.process('n1').pid]
  await timedKeeper(site, 'logs', 'loud-0')
  const serversCpuMs = cpuMsOf(servers)
  const { wallMs, cpuMs } = await timedKeeper(site, 'logs', 'loud-0', '--lines', String(lines))
  const read = { wallMs, cpuMs: cpuMs + cpuMsOf(servers) - serversCpuMs }
  return [
    { name: 'logWrite', what: `a process prints ${megabytes[size]} MB, until it is masked`, ...written, floor },
    { name: 'logRead', what: `keeper logs of ${megabytes[size]} MB`, ...read },
  ]
}
