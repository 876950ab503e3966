/** Runs the installer of an artefact as a child process, so that its work takes neither the agent's time nor its memory. */

import { fork } from 'node:child_process'
import { mkdir } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { removeTree } from './as-user.js'
import { type Installed, type Job, type Notice, TransientError } from './install/job.js'
import { limits } from './limits.js'
import { isUrl } from './wanted.js'

/** This path holds from `src/` too, where tests begin. */
const installer = fileURLToPath(new URL('../dist/install/main.js', import.meta.url))

/** Lets so many installers run at a time. */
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

/** One for each server, and one for local artefacts, so that a server that stalls delays no other artefact. */
const pools = new Map<string, Pool>()

/** Tries again after a transient failure. `job.work` is left for the caller to remove. Rejects with a reason for people. */
export async function runInstaller(job: Job, onProgress: (text: string) => void): Promise<Installed> {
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

/** Settles when the child is gone. The job goes through its channel, because a login may stand in no command line. */
function runOnce(job: Job, onProgress: (text: string) => void): Promise<Installed> {
  return new Promise((resolve, reject) => {
    const child = fork(installer, { cwd: job.folders[0], execArgv: [], stdio: ['ignore', 'ignore', 'ignore', 'ipc'] })
    let outcome: Installed | Error | undefined
    const end = (by: Installed | Error): void => {
      outcome ??= by
      child.kill('SIGKILL')
    }
    const timer = setTimeout(
      () => end(new Error(`it is not there after ${limits.fetchMs / 60_000} minutes`)),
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
