/**
 * nginx stays healthy when it refuses a reload, and `nginx -t` passes a port that is taken. Only a new worker shows that it runs the
 * new file. Agents and `keeper exec` share this.
 */

import { setTimeout as sleep } from 'node:timers/promises'
import { limits } from './limits.js'
import { otherPids, statOf, titleOf } from './proc.js'

/** Resolves with the reason why the program kept its old files, or undefined. */
export type Refusal = (signal: AbortSignal) => Promise<string | undefined>

/** Call it before the signal is sent. Other programs give no such evidence, so the result finds no refusal for them. */
export function watchReload(pid: number | undefined, name: string | undefined): Refusal {
  if (pid === undefined || name !== 'SIGHUP' || !isNginx(pid)) return async () => undefined
  const before = new Set(childrenOf(pid))
  // nginx reads its file as a check does, so it gets as much time.
  const endMs = performance.now() + limits.checkMs
  return async (signal) => {
    while (childrenOf(pid).every((child) => before.has(child))) {
      if (!isNginx(pid)) return `nginx ended after ${name}`
      if (performance.now() > endMs)
        return `nginx keeps its old file: it started no new worker within ${limits.checkMs / 1_000} s of ${name}. Its error log says why`
      await sleep(limits.reloadMs, undefined, { signal })
    }
    return undefined
  }
}

const isNginx = (pid: number): boolean => titleOf(pid).startsWith('nginx: master process')

const childrenOf = (pid: number): number[] => otherPids().filter((one) => statOf(one)?.parent === pid)
