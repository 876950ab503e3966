/**
 * Detects a reload that nginx refused. nginx stays healthy then, and `nginx -t` does not notice a port that is in use.
 * Only a new worker proves that it runs the new file. Agents and `keeper exec` share this.
 */

import { setTimeout as sleep } from 'node:timers/promises'
import { limits } from './limits.js'
import { otherPids, statOf, titleOf } from './proc.js'

/** Resolves with the reason why the program kept its old files, or undefined. */
export type ReloadCheck = (signal: AbortSignal) => Promise<string | undefined>

/** Returns a check of whether a reload worked. Call it before the signal. It detects refusals only for nginx. */
export function watchReload(pid: number | undefined, name: string | undefined): ReloadCheck {
  if (pid === undefined || name !== 'SIGHUP' || !isNginx(pid)) return async () => undefined
  const before = new Set(childrenOf(pid))
  // A reload parses the file as a check does, so it gets the same timeout.
  const endMs = performance.now() + limits.checkMs
  return async (signal) => {
    // Waits for a child that did not exist before the signal.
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
