/**
 * Real deadlines that are short enough to wait for. A busy machine misses them, so only a file that runs alone may ask
 * for them. All other tests get a long election timeout from `KeeperProcess`, and the SDK's own TTL of 15 s.
 */

import { expect } from 'vitest'

function requireAlone(): void {
  const { testPath = '' } = expect.getState()
  if (!testPath.endsWith('.alone.test.ts'))
    throw new Error(`${testPath} asks for a short timing: move the test into a file named *.alone.test.ts`)
}

/** The options of `keeper serve` for a test of elections, of a hung keeper or of a lost quorum: the shipped timeout. */
export function shortElections(): string[] {
  requireAlone()
  return ['--election-timeout', '600ms']
}

/** The TTL of a session whose expiry a test waits for. */
export function shortTtlMs(): number {
  requireAlone()
  return 3_000
}

/** The same for a process that takes its TTL from its environment. */
export const shortTtl = (): { KEEPER_TTL_MS: string } => ({ KEEPER_TTL_MS: String(shortTtlMs()) })
