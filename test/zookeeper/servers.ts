/** Servers and clients that end with the test that made them. */

import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import type { Blueprint } from '../bench/subjects/cluster.js'
import { zooKeeperBlueprint } from '../bench/subjects/zookeeper.js'
import { KeeperProcess, until } from '../harness/keeper-process.js'
import { type Resume, ZkClient } from './client.js'

export const listenFlags = ['--listen-zookeeper', '127.0.0.1:0']

/** A JVM that runs for seconds gains nothing from the optimising compiler or a parallel collector. */
export const briefJvmFlags = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-XX:-UsePerfData']

export const curatorJars = [
  ...['curator-x-discovery', 'curator-recipes', 'curator-framework', 'curator-client', 'zookeeper', 'guava'],
  ...['slf4j-api', 'jackson-core', 'jackson-databind', 'jackson-annotations'],
].map((name) => `/usr/share/java/${name}.jar`)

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
  const client = await until('a session', () => ZkClient.connect(endpoint, resume).catch(() => undefined))
  onTestFinished(() => void client.socket.destroy())
  return client
}

/** Waits until the server closes an idle connection, and gives up well before the session's own timeout would close it. */
export const closedByServer = (client: ZkClient): Promise<void> =>
  expect.poll(() => client.socket.destroyed, { timeout: client.timeoutMs / 2 }).toBe(true)

/** A real ZooKeeper for a test. `flags` go to its JVMs. */
export async function briefZooKeeper(folder: string, size: number, ...flags: string[]): Promise<Blueprint> {
  const blueprint = await zooKeeperBlueprint(folder, size)
  const launch = (at: number) => {
    const [java = '', ...args] = blueprint.launch(at).argv
    return { argv: [java, ...briefJvmFlags, ...flags, ...args] }
  }
  return { ...blueprint, launch }
}
