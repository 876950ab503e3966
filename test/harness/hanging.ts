import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { KeeperClient } from '../../keeper/src/client/client.js'
import { until } from './keeper-process.js'

export const hangingProgram: string = join(import.meta.dirname, 'hanging.mjs')

/** Waits until the end of its first session is stored. That comes one commit after the process has left `keeper ps`. */
export async function untilExpired(client: KeeperClient, target: string): Promise<void> {
  await until(`the end of the session of ${target}`, async () => {
    const known = await client.call('stacks', 'Exits', { target }).catch(() => undefined)
    return known?.exits[0]
  })
}

/** `hanging.mjs` as a process of the role shop/alone, without an agent. */
export class Hanging {
  readonly child: ChildProcess
  readonly exited: Promise<unknown[]>
  said = ''
  readonly #file: string

  constructor(folder: string, name: string, env: NodeJS.ProcessEnv, program = hangingProgram) {
    const own = { KEEPER_CLUSTER: 'shop', KEEPER_ROLE: 'alone', KEEPER_INSTANCE: name, KEEPER_STATE_DIR: folder }
    this.#file = join(folder, `${name}.hang`)
    this.child = spawn(process.execPath, [program], {
      cwd: folder,
      env: { ...process.env, ...own, KEEPER_STACKS: 'on', ...env },
    })
    this.exited = once(this.child, 'exit')
    for (const stream of [this.child.stdout, this.child.stderr])
      stream?.on('data', (chunk) => {
        this.said += chunk
      })
  }

  async says(text: string): Promise<void> {
    await until(`"${text}"`, () => this.said.includes(text)).catch((cause: unknown) => {
      throw new Error(`it said: ${this.said}`, { cause })
    })
  }

  async hang(way: string): Promise<void> {
    await writeFile(this.#file, way)
    await this.says(`begins to ${way}`)
  }

  release(): Promise<void> {
    return rm(this.#file, { force: true })
  }

  async end(): Promise<void> {
    this.child.kill('SIGKILL')
    await Promise.all([this.release(), this.exited])
  }
}
