import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { type ProbeTarget, probe, programLimits } from '@keeper/agent/programs'
import { invalidArgument } from '../../base/errors.js'

/** Parses `--up` or `--metrics`: `8080`, `8080/healthz` or `http://127.0.0.1:8080/healthz`. Throws E_INVALID_ARGUMENT. */
export function parseUp(name: string, env: NodeJS.ProcessEnv = process.env, option = '--up'): ProbeTarget {
  const [, scheme, host = '127.0.0.1', digits, path] =
    /^(http:\/\/)?(?:(127(?:\.\d{1,3}){3}|localhost|\[::1\]):)?(\d{1,5})(\/[!-~]*)?$/.exec(name) ?? []
  const port = Number(digits)
  if (!(port >= 1 && port <= 65_535))
    throw invalidArgument(
      `${option}: expected a port on loopback, as 8080, 8080/healthz or http://127.0.0.1:8080/healthz, got "${name}"`,
    )
  const listed = new RegExp(`=\\s*\\[?([^,=\\]\\s]+)\\]?:${port}\\s*(?:,|$)`).exec(env.KEEPER_ADDRESSES ?? '')
  // An agent lists all ports, also those for loopback, and judges them itself.
  const listedAt = env.KEEPER_PROCESS ? undefined : listed?.[1]
  return { name, host: host.replace(/[[\]]/g, ''), port, path: path ?? (scheme && '/'), listedAt }
}

/** Probes a starting program until it is up. If `signal` aborts first, resolves at once with the last failure. */
export async function untilUp(target: ProbeTarget, signal: AbortSignal): Promise<string | undefined> {
  const aborted = once(signal, 'abort')
  let reason: string | undefined = `${target.name} does not answer`
  while (!signal.aborted) {
    reason = await Promise.race([probe(target), aborted.then(() => reason)])
    if (reason === undefined) break
    await Promise.race([sleep(programLimits.pollMs), aborted])
  }
  return reason
}
