/** Runs an artefact's installer as a child process, so that it neither blocks the agent nor grows its memory. */

import { fork } from 'node:child_process'
import { mkdir } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { type Installed, type InstallJob, type Notice, TransientError } from '../install/job.js'
import { limits } from '../limits.js'
import { removeTree } from '../permissions/as-user.js'
import { isUrl } from './wanted.js'

/** The path goes through `dist/`, so that it also works when tests run from `src/`. */
const installer = fileURLToPath(new URL('../../dist/install/main.js', import.meta.url))

class Pool {
  #free = limits.installersMax
  readonly #waiting: (() => void)[] = []

  async run<Result>(work: () => Promise<Result>): Promise<Result> {
    if (this.#free > 0) this.#free--
    else await new Promise<void>((resolve) => this.#waiting.push(resolve))
    return work().finally(() => {
      const next = this.#waiting.shift()
      if (next) next()
      else this.#free++
    })
  }
}

/** One pool for each server and one for local artefacts, so that a stalled server delays no other artefact. */
const pools = new Map<string, Pool>()

/** Runs the installer and retries transient failures. The caller removes `job.work`. Its errors are for people. */
export async function runInstaller(job: InstallJob, onProgress: (text: string) => void): Promise<Installed> {
  const { from } = job.artefact
  const server = isUrl(from) && URL.canParse(from) ? new URL(from).host : ''
  const pool = pools.get(server) ?? new Pool()
  pools.set(server, pool)
  for (let tries = 1; ; tries++) {
    await mkdir(job.work, { recursive: true, mode: 0o700 })
    try {
      return await pool.run(() => runOnce(job, onProgress))
    } catch (error) {
      if (!(error instanceof TransientError)) throw error
      if (tries === limits.fetchTries) throw new Error(`${error.message} (${tries} tries)`)
      onProgress(`${error.message} (try ${tries} of ${limits.fetchTries})`)
      await removeTree(job.work)
      await sleep(Math.max(limits.fetchRetryMs * 2 ** (tries - 1), Math.min(error.retryAfterMs, limits.backoffMsMax)))
    }
  }
}

/** Settles when the child has exited. The job goes over IPC, so that a login never appears in a command line. */
function runOnce(job: InstallJob, onProgress: (text: string) => void): Promise<Installed> {
  return new Promise((resolve, reject) => {
    const child = fork(installer, { cwd: job.folders[0], execArgv: [], stdio: ['ignore', 'ignore', 'ignore', 'ipc'] })
    let outcome: Installed | Error | undefined
    const end = (by: Installed | Error): void => {
      outcome ??= by
      child.kill('SIGKILL')
    }
    const timer = setTimeout(
      () => end(new Error(`it is not installed after ${limits.fetchMs / 60_000} minutes`)),
      limits.fetchMs,
    )
    child.on('message', (notice: Notice) => {
      if ('progress' in notice) onProgress(notice.progress)
      else if ('installed' in notice) end(notice.installed)
      else if (notice.retryAfterMs === undefined) end(new Error(notice.reason))
      else end(new TransientError(notice.reason, notice.retryAfterMs))
    })
    child.on('error', end).once('spawn', () => child.send(job))
    child.once('close', (code, signal) => {
      clearTimeout(timer)
      outcome ??= new Error(`its installer ended with ${signal ?? `exit code ${code}`}`)
      if (outcome instanceof Error) reject(outcome)
      else resolve(outcome)
    })
  })
}
