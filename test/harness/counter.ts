import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Keeper, silentLogger } from '@keeper/sdk'
import { addSealingKey } from '../../keeper/src/cli/input/sealing-keys.js'
import { type Ended, keeperCommand } from './command-line.js'
import { KeeperProcess } from './keeper-process.js'
import { writeTree } from './tree.js'

/** Who joins. */
interface Who {
  readonly cluster: string
  readonly role?: string
  readonly instance: string
  readonly labels?: Record<string, string>
}

/** One keeper with a folder of its own, the command line that talks to it, and processes that join it. */
export class Counter {
  readonly folder: string
  readonly keeper: KeeperProcess
  /** With which the commands run. */
  readonly env: Record<string, string>
  readonly #processes: Keeper[] = []

  private constructor(folder: string, keeper: KeeperProcess, env: Record<string, string>) {
    this.folder = folder
    this.keeper = keeper
    this.env = env
  }

  /** `env` may be made of the folder. The keeper has a key for secrets. */
  static async open(env: (folder: string) => Record<string, string> = () => ({})): Promise<Counter> {
    const folder = await mkdtemp(join(tmpdir(), 'keeper-counter-'))
    const key = join(folder, 'secret.key')
    await addSealingKey(key)
    const keeper = await KeeperProcess.start({ dataDir: join(folder, 'data'), extra: ['--secret-key-file', key] })
    return new Counter(folder, keeper, { KEEPER_ENDPOINTS: keeper.endpoint, ...env(folder) })
  }

  run(...args: string[]): Promise<Ended> {
    return keeperCommand(args, this.env)
  }

  /** Runs `keeper secret VERB NAME` with this value. */
  async secret(verb: 'put' | 'rotate', name: string, value: string, ...args: string[]): Promise<Ended> {
    const file = join(await writeTree(this.folder, { 'secret.txt': value }), 'secret.txt')
    return await this.run('secret', verb, name, '--from-file', file, ...args)
  }

  /** A config directory of its own for a test. */
  directory(name: string, files: Readonly<Record<string, string>>): Promise<string> {
    return writeTree(join(this.folder, name), files)
  }

  async join({ role = 'room', labels = {}, ...who }: Who): Promise<Keeper> {
    const joined = await Keeper.join({
      ...who,
      role,
      labels,
      endpoints: [this.keeper.endpoint],
      stateDir: false,
      logger: silentLogger,
    })
    this.#processes.push(joined)
    return joined
  }

  async close(): Promise<void> {
    for (const one of this.#processes) await one.leave()
    await this.keeper.kill('SIGTERM')
    await rm(this.folder, { recursive: true, force: true })
  }
}
