/** The same commands at a keeper that wants client certificates, and at one without TLS. */

import { join } from 'node:path'
import { TestAuthority } from '../../harness/certificates.js'
import { KeeperProcess } from '../../harness/keeper-process.js'
import { writeTree } from '../../harness/tree.js'
import { type Chore, cpuMsOf, publish, type Times, timedKeeper } from './timing.js'

const valueBytes = { small: 500, large: 8_000_000 } as const

export const tls: Chore = async (site, size) => {
  const bytes = valueBytes[size]
  const authority = new TestAuthority(site.folder, 'ca')
  const server = authority.sign('keeper')
  const client = authority.sign('client')
  const lines = Array.from({ length: bytes / 100 }, (_, at) => String(at).padEnd(97, '.'))
  await writeTree(site.folder, { 'config/shop/value.json': JSON.stringify({ lines }) })
  await publish(site)
  const extra = ['--cert-file', server.cert, '--key-file', server.key, '--trusted-ca-file', authority.ca]
  const secure = await KeeperProcess.start({
    dataDir: join(site.folder, 'secure'),
    extra: [...extra, '--client-cert-auth'],
  })
  /** The first read fills the caches of the keeper and of the command. */
  async function get({ pid }: KeeperProcess, flags: readonly string[]): Promise<Times> {
    await timedKeeper(site, 'get', 'shop/value', ...flags)
    const beganCpuMs = cpuMsOf([pid])
    const { wallMs, cpuMs } = await timedKeeper(site, 'get', 'shop/value', ...flags)
    return { wallMs, cpuMs: cpuMs + cpuMsOf([pid]) - beganCpuMs }
  }
  try {
    const flags = ['--endpoints', secure.endpoint, '--cacert', authority.ca, '--cert', client.cert, '--key', client.key]
    await timedKeeper(site, 'apply', 'config', ...flags)
    const floor = await get(site.cluster.process('n1'), [])
    return [{ name: 'tls', what: `keeper get of ${bytes} bytes over TLS`, ...(await get(secure, flags)), floor }]
  } finally {
    await secure.kill('SIGKILL')
  }
}
