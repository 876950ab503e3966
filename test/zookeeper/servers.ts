/** Servers and clients that end with the test that made them. */

import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { KeeperProcess, until } from '../harness/keeper-process.js'
import { type Resume, ZkClient } from './client.js'

export const listenFlags = ['--listen-zookeeper', '127.0.0.1:0']

export const portOf = ({ ready }: KeeperProcess): string => (ready as { zookeeper?: string }).zookeeper as string

export async function newFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'keeper-zookeeper-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  return folder
}

export async function newKeeper(dataDir: string, ...extra: string[]): Promise<KeeperProcess> {
  const keeper = await KeeperProcess.start({ dataDir, extra: [...listenFlags, ...extra] })
  onTestFinished(async () => void (await keeper.kill('SIGKILL')))
  return keeper
}

/** Tries until the server answers, as real clients do. */
export async function newClient(server: KeeperProcess | string, resume?: Resume): Promise<ZkClient> {
  const endpoint = typeof server === 'string' ? server : portOf(server)
  const client = await until('a session', () => ZkClient.connect(endpoint, resume).catch(() => undefined), 20_000)
  onTestFinished(() => void client.socket.destroy())
  return client
}
