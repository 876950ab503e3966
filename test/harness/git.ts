import { execFileSync } from 'node:child_process'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'

/** Path → text; null deletes the file. */
export type FileChanges = Readonly<Record<string, string | null>>

const FIRST_SECOND = 1_700_000_000
/** Several commits share a second, as those of a script do. */
const COMMANDS_PER_SECOND = 12

/** A bare repository with the branch `main`. Its clones' commits have dates that only depend on their order. */
export class Origin {
  readonly url: string
  readonly #folder: string
  #commands = 0

  constructor(folder: string) {
    this.#folder = folder
    mkdirSync(folder, { recursive: true })
    this.git(folder, 'init', '--bare', '--initial-branch=main', 'origin.git')
    this.url = pathToFileURL(join(folder, 'origin.git')).href
  }

  /** Gives the next commits a later date than all before. */
  later(): void {
    this.#commands += COMMANDS_PER_SECOND
  }

  git(cwd: string, ...args: string[]): string {
    const date = `${FIRST_SECOND + Math.floor(this.#commands++ / COMMANDS_PER_SECOND)} +0000`
    const dates = { GIT_AUTHOR_DATE: date, GIT_COMMITTER_DATE: date }
    const env = { PATH: process.env.PATH, GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1', ...dates }
    return execFileSync('git', args, { cwd, env, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] }).trim()
  }

  /** Clones the repository into the folder `name`, in place of an earlier clone. That is also its user's name. */
  clone(name: string, ...options: string[]): Clone {
    const folder = join(this.#folder, name)
    rmSync(folder, { recursive: true, force: true })
    const user = ['-c', `user.name=${name}`, '-c', `user.email=${name}@example.test`]
    this.git(this.#folder, '-c', 'init.defaultBranch=main', 'clone', ...user, ...options, this.url, name)
    return new Clone(this, folder)
  }
}

/** A checkout whose config directory is `config/`. */
export class Clone {
  readonly folder: string
  readonly config: string
  readonly #origin: Origin

  constructor(origin: Origin, folder: string) {
    this.#origin = origin
    this.folder = folder
    this.config = join(folder, 'config')
  }

  git(...args: string[]): string {
    return this.#origin.git(this.folder, ...args)
  }

  write(files: FileChanges): this {
    for (const [path, text] of Object.entries(files)) {
      const file = join(this.config, path)
      mkdirSync(dirname(file), { recursive: true })
      if (text === null) rmSync(file, { force: true })
      else writeFileSync(file, text)
    }
    return this
  }

  commit(files: FileChanges = {}, message = 'Change the configs'): this {
    this.write(files).git('add', '--all')
    this.git('commit', '--allow-empty', '--message', message)
    return this
  }

  push(): this {
    this.git('push', 'origin', 'HEAD:main')
    return this
  }

  pull(...options: string[]): this {
    this.git('pull', '--no-edit', '--no-rebase', ...options, 'origin', 'main')
    return this
  }
}
