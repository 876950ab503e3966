/** Runs the command that verifies a reload. Agents and `keeper exec` share it. */

import { setTimeout as sleep } from 'node:timers/promises'
import { limits } from '../limits.js'
import type { CheckReasons } from '../secrets/check-reasons.js'
import { type Check, type Refusal, runCheck } from './check.js'

/**
 * Repeats the command until it succeeds, for each of `files` if it names `{file}`. Resolves with the reason if it has
 * not within `limits.checkMs`.
 */
export async function whyUnverified(
  verify: Check,
  files: readonly string[],
  reasons: CheckReasons,
  signal: AbortSignal,
): Promise<string | undefined> {
  const endMs = performance.now() + limits.checkMs
  for (const file of verify.command.some((arg) => arg.includes('{file}')) ? files : ['']) {
    let refusal: Refusal | undefined = await runCheck(verify, file, signal)
    while (refusal) {
      if (performance.now() > endMs)
        return `the reload is not verified within ${limits.checkMs / 1_000} s: ${reasons.of(refusal)}`
      await sleep(limits.retryMs, undefined, { signal })
      refusal = await runCheck(verify, file, signal)
    }
  }
  return undefined
}
