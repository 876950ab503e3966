/** zkCli, as Debian packages it, against a keeper. `npm run interop` runs the client libraries. */

import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { blocksFor } from '../docs/tested-blocks.js'
import { create } from './client.js'
import { briefJvmFlags, newClient, newFolder, newKeeper, portOf } from './servers.js'

const zkCli = '/usr/share/zookeeper/bin/zkCli.sh'

const [serve = '', connect = ''] = blocksFor('docs/moving-in/zookeeper.md', import.meta.filename)
  .join('\n')
  .split('\n')

test.runIf(existsSync(zkCli))('zkCli reads a node, started as the manual says', async () => {
  const folder = await newFolder()
  const flags = serve.replace(':2181', ':0').split(' ').slice(2)
  const address = portOf(await newKeeper(folder, ...flags.map((word) => (word === 'data' ? folder : word))))
  await (await newClient(address)).must(create('/greeting', 'hello'))

  const args = connect.replace('127.0.0.1:2181', address).split(' ').slice(1)
  const env = { ...process.env, CLIENT_JVMFLAGS: briefJvmFlags.join(' ') }
  const { stdout } = await promisify(execFile)(zkCli, [...args, 'get', '/greeting'], {
    cwd: folder,
    env,
    timeout: 80_000,
  })
  expect(stdout.split('\n')).toContain('hello')
})
