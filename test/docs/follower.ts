import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmod, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import { longElections, PATIENCE_MS, until } from '../harness/keeper-process.js'
import type { Step } from './blocks.js'
import { contains, matches } from './compare.js'

const root = join(import.meta.dirname, '../..')

/** Commands that only read: their answer may need a moment to become what the page shows. */
const readOnly =
  /^keeper (?:ledger|status|instances|history|secret list|member list|logs|profile \S+ --stack)\b[^|;&\n]*$/
const readPauseMs = 200
/** A shell may leave Ctrl-C to its child. */
const endMsMax = 10_000

/** A reader's copy of Keeper's repository. git takes this clone for it, so nothing asks the network. */
const repository = {
  KEEPER_REPO: 'git.example.com/ops/keeper.git',
  KEEPER_COMMIT: 'HEAD',
  GIT_CONFIG_COUNT: '2',
  GIT_CONFIG_KEY_0: `url.${pathToFileURL(root)}.insteadOf`,
  GIT_CONFIG_VALUE_0: 'https://git.example.com/ops/keeper',
  GIT_CONFIG_KEY_1: `url.${pathToFileURL(root)}.insteadOf`,
  GIT_CONFIG_VALUE_1: 'https://git.example.com/ops/keeper.git',
}

/** Signals a command and everything that it started. */
function kill({ pid }: ChildProcess, signal: NodeJS.Signals): void {
  if (pid !== undefined) process.kill(-pid, signal)
}

interface Terminal {
  readonly child: ChildProcess
  printed: string
  /** Characters of `printed` that earlier steps have matched. */
  seen: number
}

/**
 * Follows a page in an empty folder with the real command line. The ports 74xx of a page become free ports, so that
 * several pages can run at once.
 */
export class Follower {
  readonly folder: string
  readonly #terminals = new Map<string, Terminal>()
  /** Port on the page → port here. */
  readonly #ports = new Map<string, string>()
  /** What the page has set by `export NAME=word`. */
  readonly #exported: Record<string, string> = {}

  private constructor(folder: string) {
    this.folder = folder
  }

  static async begin(): Promise<Follower> {
    const follower = new Follower(await mkdtemp(join(tmpdir(), 'keeper-docs-')))
    await mkdir(join(follower.folder, '.bin'))
    const keeper = join(follower.folder, '.bin/keeper')
    await writeFile(keeper, `#!/bin/sh\nexec "${process.execPath}" "${root}/keeper/bin/keeper.js" "$@"\n`)
    await chmod(keeper, 0o755)
    await symlink(join(root, 'node_modules'), join(follower.folder, 'node_modules'))
    return follower
  }

  async follow(step: Step): Promise<void> {
    if (step.kind === 'file') await this.#save(step.path, step.text)
    else if (step.kind === 'run') await this.#run(step)
    else if (step.kind === 'watch') await this.#watch(step)
    else await this.#end(step.terminal)
  }

  async close(): Promise<void> {
    for (const name of [...this.#terminals.keys()]) await this.#end(name)
    await rm(this.folder, { recursive: true, force: true })
  }

  async #save(path: string, text: string): Promise<void> {
    await mkdir(dirname(join(this.folder, path)), { recursive: true })
    await writeFile(join(this.folder, path), text)
  }

  /** Repeats a command that only reads until it shows what the page shows, for a while. */
  async #run(step: Extract<Step, { kind: 'run' }>): Promise<void> {
    const since = performance.now()
    for (;;) {
      try {
        return await this.#runOnce(step)
      } catch (error) {
        if (!readOnly.test(step.command) || performance.now() - since > PATIENCE_MS) throw error
        await sleep(readPauseMs)
      }
    }
  }

  async #runOnce({ line, command, output, exit }: Extract<Step, { kind: 'run' }>): Promise<void> {
    const terminal = await this.#start(command)
    for (const [, name = '', word = ''] of command.matchAll(/^export (\w+)=([\w./-]+)$/gm)) this.#exported[name] = word
    const late = setTimeout(() => kill(terminal.child, 'SIGKILL'), PATIENCE_MS)
    await once(terminal.child, 'close')
    clearTimeout(late)
    const printed = this.#asOnPage(terminal.printed)
    const said = `line ${line}: $ ${command}\n--- printed (exit ${terminal.child.exitCode}) ---\n${printed}`
    if (terminal.child.exitCode !== exit)
      throw new Error(`${said}${await this.#errorFile(command)}--- the page says exit ${exit} ---`)
    if (output !== undefined && !matches(output, printed)) throw new Error(`${said}--- the page shows ---\n${output}`)
  }

  /** The errors that a command of the page wrote to a file. */
  async #errorFile(command: string): Promise<string> {
    const [, file] = / 2> (\S+)$/.exec(command) ?? []
    const text = file === undefined ? '' : await readFile(join(this.folder, file), 'utf8').catch(() => '')
    return text === '' ? '' : `--- ${file} ---\n${text}`
  }

  async #watch({ line, terminal: name, command, output }: Extract<Step, { kind: 'watch' }>): Promise<void> {
    if (command !== undefined) {
      await this.#end(name)
      this.#terminals.set(name, await this.#start(command))
    }
    const terminal = this.#terminals.get(name)
    if (!terminal) throw new Error(`line ${line}: nothing runs in terminal ${name}`)
    const isThere = () => contains(output, this.#asOnPage(terminal.printed.slice(terminal.seen)))
    await until(`line ${line}`, isThere).catch(() => {
      const printed = this.#asOnPage(terminal.printed)
      throw new Error(`line ${line}: in terminal ${name}\n--- printed ---\n${printed}--- the page shows ---\n${output}`)
    })
    terminal.seen = terminal.printed.length
  }

  async #end(name: string): Promise<void> {
    const terminal = this.#terminals.get(name)
    this.#terminals.delete(name)
    const { child } = terminal ?? {}
    if (!child || child.exitCode !== null || child.signalCode !== null) return
    const late = setTimeout(() => kill(child, 'SIGKILL'), endMsMax)
    kill(child, 'SIGINT')
    await once(child, 'close')
    clearTimeout(late)
  }

  async #start(command: string): Promise<Terminal> {
    const child = spawn('bash', ['-euo', 'pipefail', '-c', await this.#asHere(command)], {
      cwd: this.folder,
      env: await this.#environment(),
      stdio: ['ignore', 'pipe', 'pipe'],
      // A process group of its own, so that Ctrl-C reaches all of it.
      detached: true,
    })
    const terminal: Terminal = { child, printed: '', seen: 0 }
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk) => {
        terminal.printed += String(chunk)
      })
    return terminal
  }

  async #environment(): Promise<NodeJS.ProcessEnv> {
    const { KEEPER_DEBUG: _, ...env } = process.env
    return {
      ...env,
      ...this.#exported,
      // git may give a name of several words, which the comparison would not recognise.
      KEEPER_AUTHOR: 'ops@host',
      PATH: `${join(this.folder, '.bin')}:${join(root, 'node_modules/.bin')}:${process.env.PATH ?? ''}`,
      KEEPER_ENDPOINTS: await this.#asHere('127.0.0.1:7400'),
      KEEPER_STATE_DIR: join(this.folder, '.state'),
      KEEPER_SRC: root,
      ...repository,
      NO_COLOR: '1',
    }
  }

  /** Replaces the ports of the page, and the default ports of a keeper, by free ones. Slows elections down. */
  async #asHere(command: string): Promise<string> {
    const defaults = { client: 7400, peer: 7401, http: 7480 }
    let text = command
    if (/\bkeeper serve\b/.test(text)) {
      const missing = Object.entries(defaults).filter(([what]) => !text.includes(`--listen-${what}`))
      text = text.replace(
        'keeper serve',
        `keeper serve ${missing.map(([what, port]) => `--listen-${what} 127.0.0.1:${port}`).join(' ')}`,
      )
    }
    // A busy machine misses the shipped timeout.
    if (/--initial-cluster|--join/.test(text))
      text = text.replace('keeper serve', `keeper serve ${longElections.join(' ')}`)
    for (const [, port = ''] of text.matchAll(/\b127\.0\.0\.1:(74\d\d)\b/g))
      if (!this.#ports.has(port)) this.#ports.set(port, String(await freePort()))
    return text.replace(/\b127\.0\.0\.1:(74\d\d)\b/g, (all, port) => `127.0.0.1:${this.#ports.get(port) ?? all}`)
  }

  #asOnPage(text: string): string {
    let page = text.replaceAll(`${this.folder}/`, '').replaceAll(this.folder, '.')
    for (const [port, here] of this.#ports) page = page.replaceAll(`127.0.0.1:${here}`, `127.0.0.1:${port}`)
    return page
  }
}
