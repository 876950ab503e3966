/** Where the processes of one instance find each other. The first to take a host lock is their lead. */

import cluster from 'node:cluster'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { rm } from 'node:fs/promises'
import { connect, createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type HostLock, takeHostLock } from '../edge/host-lock.js'
import { platform } from '../edge/platform.js'
import { privateTempDir } from '../edge/state-dir.js'
import { KeeperClientError, messageOf } from '../errors.js'
import { limits } from '../limits.js'
import type { ResolvedOptions } from '../options.js'
import { markRunning } from './crashes.js'
import type { Lead } from './lead.js'

const hasWorkers = (): boolean => Object.keys(cluster.workers ?? {}).length > 0

export class Meeting {
  readonly #options: ResolvedOptions
  readonly #name: string
  readonly #isParent: boolean
  readonly #ends: (() => void)[] = []
  #lock: HostLock | undefined

  /** `parentPid` is that of the primary or of `keeper exec`, so another program with this name is not taken for a worker. */
  constructor(options: ResolvedOptions, parentPid: number) {
    const { namespace, cluster, role, instance } = options
    const key = JSON.stringify([namespace, cluster, role, instance, parentPid])
    this.#options = options
    this.#name = `keeper-${createHash('sha256').update(key).digest('hex').slice(0, 20)}`
    this.#isParent = parentPid === process.pid
  }

  /** Resolves with a connection to the lead, or with undefined if this process leads. Rejects with E_CONNECTION. */
  async findLead(): Promise<Socket | undefined> {
    for (let attempt = 0; ; attempt++) {
      try {
        this.#lock = await takeHostLock(this.#name).catch(() => ({ close() {} }))
        if (this.#lock || (this.#isParent && !hasWorkers())) return undefined
        return await this.connect()
      } catch (error) {
        if (attempt * limits.leadRetryMs > limits.leadWaitMs)
          throw new KeeperClientError(
            'E_CONNECTION',
            `cannot reach the first process of this instance: ${messageOf(error)}`,
          )
      }
      await sleep(limits.leadRetryMs)
    }
  }

  async connect(): Promise<Socket> {
    const socket = connect(await this.#path())
    await once(socket, 'connect')
    this.#ends.push(() => socket.destroy())
    return socket
  }

  /** Lets workers connect. A program that forks none opens no socket. Never rejects. */
  async serve(lead: Lead): Promise<void> {
    const { program, logger } = this.#options
    const listen = (): Promise<void> =>
      this.#listen(lead).catch((error: unknown) =>
        logger.warn({ error }, `keeper: no worker can join: ${messageOf(error)}`),
      )
    if (!this.#isParent || program || hasWorkers()) return await listen()
    cluster.once('fork', listen)
    this.#ends.push(() => cluster.off('fork', listen))
  }

  close(): void {
    for (const end of this.#ends.splice(0)) end()
    this.#lock?.close()
  }

  /** Makes the end of a worker count as a crash until `close`. Never rejects. */
  async markWorker(): Promise<void> {
    if (cluster.isWorker)
      await this.#crashesFolder().then(
        (folder) => this.#ends.push(markRunning(folder)),
        () => {},
      )
  }

  async #crashesFolder(): Promise<string> {
    return join(await privateTempDir(), `${this.#name}.workers`)
  }

  async #listen(lead: Lead): Promise<void> {
    const path = await this.#path()
    lead.countCrashesIn(await this.#crashesFolder())
    if (platform.sockets !== 'pipe') await rm(path, { force: true })
    const server = createServer((socket) => {
      lead.accept(socket)
      const end = (): void => void socket.destroySoon()
      this.#ends.push(end)
      socket.on('close', () => this.#ends.includes(end) && this.#ends.splice(this.#ends.indexOf(end), 1))
    })
    this.#ends.push(() => server.close())
    await once(server.unref().listen({ path, exclusive: true }), 'listening')
    server.on('error', () => {})
  }

  /** In a folder of this user, because every user could connect to an abstract socket. */
  async #path(): Promise<string> {
    return platform.sockets === 'pipe' ? `\\\\.\\pipe\\${this.#name}-lead` : join(await privateTempDir(), this.#name)
  }
}
