import { hostname } from 'node:os'
import { isMainThread, Worker } from 'node:worker_threads'
import { expecting, placeOf, tokenHeader } from '@keeper/proto/wire'
import { messageOf } from '../errors.js'
import { limits } from '../limits.js'
import type { ResolvedOptions } from '../options.js'
import { type Route, type ThreadData, threadSource } from './stack-thread.js'
import { clearInterval, setInterval } from './timers.js'

export interface StackOffers {
  /** Makes the thread try this endpoint first. Pass the keeper that has the session. */
  prefer(endpoint: string | undefined): void
  close(): void
}

/** Starts the thread that sends this process's stack while it is blocked. A failure only logs a warning. */
export function offerStacks(options: ResolvedOptions): StackOffers | undefined {
  const { namespace, cluster, role, instance, endpoints, tls, token, logger } = options
  const warn = (error: unknown): void =>
    logger.warn({ error }, `keeper: this process gives no stacks: ${messageOf(error)}`)
  const routeTo = (endpoint: string): Route => {
    const name = tls?.serverName
    return {
      endpoint,
      // An empty token tests whether `tokenHeader` would send a token to this endpoint.
      sendsToken: 'authorization' in tokenHeader('', endpoint, tls !== undefined),
      // As in tls.ts, a keeper that was not configured may have a certificate for its own address only.
      names: name === undefined ? [] : [name, ...(endpoints.includes(endpoint) ? [] : [placeOf(endpoint).host])],
      servername: name && expecting(name).servername,
    }
  }
  try {
    if (!isMainThread) throw new Error('it has joined in a worker thread')
    const workerData: ThreadData = {
      beats: new Int32Array(new SharedArrayBuffer(4)),
      routes: endpoints.map(routeTo),
      tls,
      token,
      process: [namespace, `${cluster}/${role}/${instance}`, hostname(), process.pid],
      limits: limits.stacks,
    }
    // The program's preloads and loaders must not run in this thread.
    const worker = new Worker(threadSource(), { eval: true, workerData, execArgv: [], env: {} }).on('error', warn)
    worker.unref()
    const timer = setInterval(() => Atomics.add(workerData.beats, 0, 1), limits.stacks.beatMs).unref()
    return {
      prefer(endpoint) {
        if (endpoint) worker.postMessage([...new Set([endpoint, ...endpoints])].map(routeTo))
      },
      close() {
        clearInterval(timer)
        void worker.terminate()
      },
    }
  } catch (error) {
    warn(error)
    return undefined
  }
}
