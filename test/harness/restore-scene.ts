/** A keeper that is restored from an old snapshot while the processes of `shop/api` serve. */

import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { freeAddress } from '../../keeper/src/transport/testing/free-address.js'
import { keeperCommand } from './command-line.js'
import { KeeperProcess } from './keeper-process.js'
import { ServiceProcess } from './service-process.js'
import { writeTree } from './tree.js'

export const eventually = { timeout: 30_000, interval: 100 }

/**
 * The snapshot has `gone-1` to `gone-3` and `same`. By now `same` and `late` serve. Each has the address `NAME:80`.
 * `files` are published before the snapshot.
 */
export async function openRestoreScene(files: Record<string, string> = { 'shop/api.yaml': 'a: 1' }) {
  const home = await mkdtemp(join(tmpdir(), 'keeper-restore-'))
  const [endpoint, http, zookeeper] = [await freeAddress(), await freeAddress(), await freeAddress()]
  const extra = ['--listen-http', http, '--listen-zookeeper', zookeeper]
  const serve = (folder: string) => KeeperProcess.start({ dataDir: join(home, folder), listenClient: endpoint, extra })
  let keeper = await serve('data')
  const backends: ServiceProcess[] = []
  onTestFinished(async () => {
    await Promise.all([keeper.kill('SIGKILL'), ...backends.map((one) => one.kill())])
    await rm(home, { recursive: true })
  })
  const run = (...args: string[]) => keeperCommand(args, { KEEPER_ENDPOINTS: endpoint })
  const must = async (...args: string[]) => expect(await run(...args)).toMatchObject({ code: 0 })
  const listed = async () => (await run('discover', 'shop/api')).stdout.match(/[\w-]+(?=:80)/g) ?? []
  const reach = (names: string[]) =>
    expect.poll(async () => new Set(await listed()), eventually).toEqual(new Set(names))
  function start(instance: string): ServiceProcess {
    const addresses = { tcp: `${instance}:80`, metrics: `${instance}:80` }
    const options = { cluster: 'shop', role: 'api', instance, addresses, endpoints: [endpoint], handleSignals: true }
    const backend = ServiceProcess.start(options, ({ keeper: own }) => void own.run())
    backends.push(backend)
    return backend
  }

  await must('apply', await writeTree(join(home, 'config'), files))
  const gone = ['gone-1', 'gone-2', 'gone-3'].map(start)
  start('same')
  await reach(['gone-1', 'gone-2', 'gone-3', 'same'])
  await must('snapshot', 'save', '--out', join(home, 'saved'))
  await Promise.all(gone.map((one) => one.kill('SIGTERM')))
  const late = start('late')
  await reach(['late', 'same'])
  await must('snapshot', 'restore', join(home, 'saved'), '--data-dir', join(home, 'restored'))
  return {
    endpoint,
    http,
    zookeeper,
    run,
    start,
    /** Replaces the keeper by the restored one. `late` stays away until the result is called. */
    async restore(): Promise<() => void> {
      late.signal('SIGSTOP')
      await keeper.kill('SIGKILL')
      keeper = await serve('restored')
      return () => late.signal('SIGCONT')
    },
  }
}
